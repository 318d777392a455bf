package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/exercise"
	"lockstep/internal/ordered"
	"lockstep/internal/service/traits"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

// isConfirmed reports whether a real ZooKeeper has produced the current run by following a simulated one.
func (m *Model) isConfirmed() bool { return m.Recording().Result.Verdict != nil }

// confirmRun repeats the run on the screen on a real ZooKeeper. If the run is the result of that, it shows the verdict.
func confirmRun(m *Model) tea.Cmd {
	m.pause()
	switch rec := m.Recording(); {
	case m.isConfirmed():
		m.overlay = &pager{title: m.phrase("key.verify.short"), maxWidth: 76, closeKey: confirm.Key, previous: m.overlay,
			text: func(m *Model, w int) []string {
				return m.wrapParagraphs(confirm.Paragraphs(m.look, rec.Result.Verdict), w)
			}}
	case rec.Real():
		m.notice = m.format("notice.confirm.real")
	default:
		return confirm.Ask(rec)
	}
	return nil
}

// confirmCounterexample repeats the run of the latest verdict on a real ZooKeeper.
func (m *Model) confirmCounterexample() tea.Cmd {
	if m.currentBranch().verdict != nil {
		if run := m.judge().Run; run != nil {
			return confirm.Ask(run)
		}
	}
	m.notice = m.format("notice.confirm.none")
	return nil
}

// invitesConfirmation reports whether to name the key beside a run, which may be nil. Only a tree of znodes can be confirmed.
func invitesConfirmation(run *scenarios.Recording) bool {
	return run != nil && !run.Real() && traits.Of(run.Trace).Tree
}

// runOffer returns the hint for confirming the current run, and reports whether to show it. A lesson's own run has none, because it
// is not the user's work.
func (m *Model) runOffer() (hint look.KeyHint, ok bool) {
	rec := m.Recording()
	if m.isConfirmed() {
		return look.KeyHint{Key: confirm.Key, Label: m.format("key.verify.short")}, true
	}
	isUsers := m.current > 0 || m.currentBranch().isCounterexample || ordered.Needed(rec.Plan, rec.Moves)
	return confirm.Offer(), isUsers && invitesConfirmation(rec)
}

// withRunOffer writes the hint of [Model.runOffer] into the bottom border of a box. The key bar has no room for it.
func (m *Model) withRunOffer(box []string) []string {
	if hint, ok := m.runOffer(); ok && m.overlay == nil {
		return chrome.WithFooter(m.look, box, keybar.Hint(m.look, hint))
	}
	return box
}

// counterexampleOffer renders the hint for confirming the run of the verdict that the board or the editor shows, or returns "".
func (m *Model) counterexampleOffer() string {
	hint := confirm.Hint()
	var run *scenarios.Recording
	switch o := m.overlay.(type) {
	case *verdictScreen:
		if o.board != nil {
			run = o.Run
		}
	case *editor:
		if o.guide.verdict.Result == exercise.Failed {
			run, hint.Key = o.guide.verdict.Run, confirm.EditorKey
		}
	}
	if !invitesConfirmation(run) {
		return ""
	}
	return "  " + keybar.Hint(m.look, hint) + " "
}
