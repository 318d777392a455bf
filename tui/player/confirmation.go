package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/backend/ordered"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

// isConfirmed reports whether real servers have produced the current run by repeating a simulated one.
func (m *Model) isConfirmed() bool { return m.Recording().Result.Verdict != nil }

// confirmRun repeats the run on the screen on real servers. If the run is the result of that, it shows the verdict.
func confirmRun(m *Model) tea.Cmd {
	m.pause()
	switch rec := m.Recording(); {
	case m.isConfirmed():
		m.overlay = &pager{title: m.phrase("title.verdict"), maxWidth: 76, closeKey: keys.Player.Key(keys.Confirm), previous: m.overlay,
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

// confirmCounterexample repeats the run of the latest verdict on real servers.
func (m *Model) confirmCounterexample() tea.Cmd {
	if m.currentBranch().verdict != nil {
		if run := m.judge().Run; run != nil {
			return confirm.Ask(run)
		}
	}
	m.notice = m.format("notice.confirm.none")
	return nil
}

// invitesConfirmation reports whether to name the key beside a run, which may be nil.
func (m *Model) invitesConfirmation(offer *confirm.Offer, run *scenarios.Recording) bool {
	return !m.opts.Item.Hides(course.Tools) && offer.AppliesOn(m.opts.Context, m.servers, run)
}

// runOffer returns the hint for confirming the current run, and reports whether to show it. A lesson's own run has none, because it
// is not the user's work.
func (m *Model) runOffer() (hint look.KeyHint, ok bool) {
	rec := m.Recording()
	if m.isConfirmed() {
		return keybar.Labelled(keys.Player, keys.Confirm, m.format("title.verdict")), true
	}
	isUsers := m.current > 0 || m.currentBranch().isCounterexample || ordered.Needed(rec.Plan, rec.Moves)
	return keybar.Labelled(keys.Player, keys.Confirm, confirm.Label(rec)), isUsers && m.invitesConfirmation(&m.currentBranch().runOffer, rec)
}

// branchOffers returns the hints for listing and saving the user's branches, where a branch is idle or ends.
func (m *Model) branchOffers() []look.KeyHint {
	switch b := m.currentBranch(); {
	case m.current == 0, !b.atEnd(), m.opts.Item.Hides(course.Tools):
		return nil
	case b.saved:
		return keybar.Hints(keys.Player, keys.Branches)
	}
	return keybar.Hints(keys.Player, keys.Branches, keys.Save)
}

// withRunOffer writes the hints of [Model.branchOffers] and [Model.runOffer] into the bottom border of a box. The key bar has
// no room for them.
func (m *Model) withRunOffer(box []string) []string {
	const corners = 8
	hints := m.branchOffers()
	if hint, ok := m.runOffer(); ok {
		hints = append(hints, hint)
	}
	for len(hints) > 1 && look.Width(keybar.Join(m.look, hints...)) > m.textWidth()-corners {
		hints = hints[:len(hints)-1]
	}
	if hints == nil || m.overlay != nil {
		return box
	}
	return chrome.WithFooter(m.look, box, keybar.Join(m.look, hints...))
}

// counterexampleOffer renders the hint for confirming the run of the verdict that the board or the editor shows, or returns "".
func (m *Model) counterexampleOffer() string {
	hint := keybar.For(keys.Board, keys.Confirm)
	var run *scenarios.Recording
	switch o := m.overlay.(type) {
	case *verdictScreen:
		if o.board != nil {
			run = o.Run
		}
	case *editor:
		if o.guide.verdict.Result == exercise.Failed {
			run, hint.Key = o.guide.verdict.Run, keys.Editor.Key(keys.Confirm)
		}
	}
	if !m.invitesConfirmation(&m.currentBranch().counterexampleOffer, run) {
		return ""
	}
	hint.Label = confirm.ShortLabel(run)
	return "  " + keybar.Hint(m.look, hint) + " "
}
