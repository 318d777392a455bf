package player

import (
	"os"
	"path/filepath"
	"regexp"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/internal/textedit"
	"lockstep/tui/userio"
)

const (
	draftSuffix  = ".draft"
	draftPattern = `\.draft(-\d+)?` // matches the suffix of any draft
)

// SaveDraft writes unsaved text in the built-in editor to a draft next to the edited file or, failing that, in the
// temporary directory. It returns a notice for the user, or "" if there was nothing to save.
func (m *Model) SaveDraft() string {
	top := m.overlay
	switch o := top.(type) {
	case *confirmDialog:
		top = o.previous
	case *pager:
		top = o.previous
	}
	e, ok := top.(*editor)
	if !ok || e.area.String() == e.original {
		return ""
	}
	text := e.restoreComments(e.area.String())
	m.currentBranch().writeCopy() // a later session finds the draft through this file; on failure, the draft is still tried
	draft, err := userio.WriteNew(e.file+draftSuffix, []byte(text))
	if err != nil {
		draft, err = userio.WriteNew(filepath.Join(os.TempDir(), filepath.Base(e.file)+draftSuffix), []byte(text))
	}
	if err != nil {
		return msg.T("draft.failed", "why", err, "text", text)
	}
	e.removeDraft()
	return msg.T("draft.saved", "file", shellPath(draft))
}

// findDraft returns the newest draft for a file, or "" if there is none. conflicts reports whether the file has changes
// that the draft may lack.
func (m *Model) findDraft(file string) (draft string, conflicts bool) {
	dir := filepath.Dir(file)
	draft, modTime := newestFile(dir, regexp.QuoteMeta(filepath.Base(file))+draftPattern)
	if draft == "" && dir == m.copyDir() && dir != m.opts.Locks {
		// Earlier releases kept the drafts of exercises with those of other lessons.
		draft, _ = newestFile(m.opts.Locks, copyPattern(m.branches[0].rec.Plan)+draftPattern)
		return draft, m.isChanged(file)
	}
	info, err := os.Stat(file)
	return draft, err == nil && info.ModTime().After(modTime)
}

// offerDraft asks whether to restore the file's newest draft. A declined draft stays on disk.
func (e *editor) offerDraft(m *Model) {
	draft, conflicts := m.findDraft(e.file)
	text, err := os.ReadFile(draft)
	if err != nil {
		return
	}
	m.overlay = &confirmDialog{m.format("draft.restore", "file", shellPath(draft)), func(m *Model) tea.Cmd {
		code := e.translate(string(text))
		e.change(false, func() { e.area.Set(code, textedit.Position{}) })
		e.draft, m.overlay = draft, e
		if conflicts {
			e.onDisk = "" // makes saving report the conflict
		}
		return nil
	}, e}
}

// removeDraft deletes the draft file that the editor's text was restored from, if any.
func (e *editor) removeDraft() {
	os.Remove(e.draft)
}
