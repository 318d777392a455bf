package player

import (
	"lockstep/internal/i18n"
	"lockstep/tui/internal/textedit"
)

// A snapshot is the text of the editor and the position of its cursor.
type snapshot struct {
	text     string
	cursor   textedit.Position
	language string // of the comments in text
}

// editHistory holds the states that undo and redo restore, with the most recent last. The player keeps one for each
// file, so that it outlasts saving and running the code.
type editHistory struct {
	undo, redo []snapshot
	restorers  []func(string) string // undo the translation of each text that was loaded
	run        textedit.Run          // of the last edit; the next edit of that kind joins its undo step
	savedAt    textedit.Position     // the cursor when the file was last saved
}

// editHistories holds the history of each file.
type editHistories map[string]*editHistory

func (all editHistories) of(file string) *editHistory {
	if all[file] == nil {
		all[file] = &editHistory{}
	}
	return all[file]
}

const maxUndoSteps = 500

func (e *editor) snapshot() snapshot {
	return snapshot{e.area.String(), e.area.Cursor(), i18n.Language()}
}

// change applies an edit. If the text changes, it records an undo step, unless the edit continues a run.
func (e *editor) change(run textedit.Run, edit func()) {
	h, before := e.history, e.snapshot()
	edit()
	if e.area.String() == before.text {
		h.run = textedit.NoRun
		return
	}
	if run == textedit.NoRun || run != h.run {
		h.undo = append(h.undo[max(0, len(h.undo)+1-maxUndoSteps):], before)
	}
	h.redo = nil
	h.run = run
}

// travel restores the last state in from, if there is one, and appends the current state to to.
func (e *editor) travel(from, to *[]snapshot) {
	last := len(*from) - 1
	if last < 0 {
		return
	}
	s := (*from)[last]
	*from, *to = (*from)[:last], append(*to, e.snapshot())
	e.history.run = textedit.NoRun
	if s.language != i18n.Language() {
		s.text = e.translate(e.restoreComments(s.text))
	}
	e.area.Set(s.text, s.cursor)
}
