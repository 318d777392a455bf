package player

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/tui/internal/textedit"
)

// draftSynced reports that writing an editor's draft has started to fail, or works again.
type draftSynced struct {
	editor *editor
	err    error
}

// updateDraft records the editor's text, and returns a command that writes it. The command does not depend on later
// messages, so the draft is written even if the next key hangs the program.
func (e *editor) updateDraft() tea.Cmd {
	if e.isModified() {
		e.draft.Set(e.restoreComments(e.area.String()))
	} else {
		e.draft.Clear()
	}
	wasFailing := e.draftErr != nil
	return func() tea.Msg {
		if err := e.draft.Sync(); (err != nil) != wasFailing {
			return draftSynced{e, err}
		}
		return nil
	}
}

// resumeDraft restores the file's newest draft. If that may not be the user's latest work on the file, it asks first. A
// declined draft stays on disk.
func (e *editor) resumeDraft(wb workbench) request {
	draft, ok := wb.files.findDraft(e.file)
	if !ok {
		return notify(draft.problem)
	}
	if !textedit.CanHold(e.translate(draft.text)) {
		return notify(format(wb.look, "notice.lock.fixed", "why", format(wb.look, "lock.unsupported", "file", shellPath(draft.path))))
	}
	restore := func() request {
		code := e.translate(draft.text)
		e.area.Set(code, endOfChanges(e.original, code)) // not an undo step, which would discard it without a question
		e.draft.Adopt(draft.path, draft.text)
		if draft.conflicts {
			e.onDisk = "" // makes saving report the conflict
		}
		return nil
	}
	if draft.conflicts || draft.isShared {
		return askFirst{phraseOf(wb.look, "draft.restore", "file", shellPath(draft.path)), restore}
	}
	restore()
	return notify(format(wb.look, "draft.restored"))
}

// endOfChanges returns the end of the last line of edited that differs from original, which is probably where the user
// was typing.
func endOfChanges(original, edited string) textedit.Position {
	before, after := strings.Split(original, "\n"), strings.Split(edited, "\n")
	i, j := len(before)-1, len(after)-1
	for i >= 0 && j > 0 && before[i] == after[j] {
		i--
		j--
	}
	return textedit.Position{Line: j + 1, Column: len(after[j]) + 1}
}
