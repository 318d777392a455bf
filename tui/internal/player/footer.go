package player

import (
	"slices"

	"lockstep/internal/course"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// keyBar renders the last line. Without a dialog, only its fourth entry depends on the situation.
func (m *Model) keyBar() string {
	if m.showsOverlay() {
		return keybar.Draw(m.look, m.w, m.overlayHints()...)
	}
	step := keys.Next
	if m.currentBranch().awaitsMove() {
		step = keys.Proceed
	}
	hints := slices.Concat(keybar.Hints(keys.Player, step, keys.Previous), m.moveHints(), m.editHints(), m.situationHints())
	hints = slices.Concat(hints, m.aboutHints(len(hints)), m.layoutHints(), keybar.Hints(keys.Player, keys.Help, keys.Leave))
	render := func(hints []look.KeyHint) string { return "  " + keybar.Join(m.look, hints...) }
	fits := func(hints []look.KeyHint) bool { return look.Width(render(hints)) <= m.w }
	paired := pairArrows(hints)
	pairingSavesHint := step == keys.Next && !fits(hints) && fits(paired)
	if len(hints) > keybar.MaxHints || pairingSavesHint {
		hints = paired
	}
	return keybar.Fit(m.look, render(hints), m.w)
}

// pairArrows returns a copy of the hints in which the first two, for the arrow keys, share an entry.
func pairArrows(hints []look.KeyHint) []look.KeyHint {
	arrows := keybar.ForPair(keys.Player, keys.Previous)
	arrows.Label = keytext.Label("step")
	return append([]look.KeyHint{arrows}, hints[2:]...)
}

// moveHints returns the hint for the menu of moves, if the run has one and the course has introduced it. An idle run offers
// to finish instead.
func (m *Model) moveHints() []look.KeyHint {
	switch {
	case m.injectsLive():
		return []look.KeyHint{keybar.Labelled(keys.Player, keys.WhatIf, keytext.Label("fault"))}
	case m.replay.repeated != nil:
		return keybar.Hints(keys.Player, keys.WhatIf)
	case m.Recording().Real() && !HasCounterpart(m.Recording()):
		return nil
	case m.opts.Item.Hides(course.Faults) && m.tree.scriptedBranch() < 0:
		return nil
	case m.currentBranch().awaitsMove(): // the first entry already opens the menu
		return []look.KeyHint{keybar.Labelled(keys.Player, keys.Last, usermove.Messages.T("finish"))}
	}
	return keybar.Hints(keys.Player, keys.WhatIf)
}

// editHints returns the hint for the editor while the code is open.
func (m *Model) editHints() []look.KeyHint {
	if !m.panes.isOpen(m.scannedBranch(), sourcePane) || m.Recording().Real() || m.opts.Item.Hides(course.Tools) {
		return nil
	}
	return keybar.Hints(keys.Player, keys.Edit)
}

// layoutHints returns the hint for the keys that open the other panes, while a large window has room to spare for them.
func (m *Model) layoutHints() []look.KeyHint {
	g := m.geometry()
	isClosed := g.isCalm() && !m.panes.asksForPanes()
	if !isClosed || g.spacing().Gap == 0 || m.currentBranch().awaitsMove() || m.opts.Item.Hides(course.Panes) {
		return nil
	}
	return []look.KeyHint{keybar.MorePanes(keys.Player)}
}

// situationHints returns the one hint that is most useful now, if any. The way out of a state comes before any offer.
func (m *Model) situationHints() []look.KeyHint {
	back := func(label string) []look.KeyHint {
		return []look.KeyHint{keybar.Labelled(keys.Player, keys.Back, label)}
	}
	b := m.currentBranch()
	_, hasOpenQuestion := m.predictions().openQuestion()
	switch {
	case m.autoplay.isOn:
		return keybar.Hints(keys.Player, keys.Play)
	case m.stepFilter().isSet():
		return back(m.format("bar.only", "what", m.look.Cut(m.stepFilter().label(), m.w/4)))
	case b.isCounterexample:
		return keybar.Hints(keys.Player, keys.Verify)
	case m.panes.zoomed:
		return back(keytext.Label("restore"))
	case m.panes.asksForPanes():
		return back(keytext.Label("close"))
	case b.hasVerdict():
		return keybar.Hints(keys.Player, keys.Verify)
	case m.tree.scriptedBranch() >= 0:
		return back(m.tree.backLabel(m.look))
	case hasOpenQuestion && !m.predictions().questionIsDue():
		return keybar.Hints(keys.Player, keys.Predict)
	case m.cutsExplanation():
		return keybar.Hints(keys.Player, keys.Explain)
	case m.tree.hasConcluded():
		return []look.KeyHint{keybar.Labelled(keys.Player, keys.Proceed, m.format("title.end"))}
	case m.opts.Item.Hides(course.Code):
		return nil
	case m.showsOfferedCode():
		return []look.KeyHint{keybar.Labelled(keys.Player, keys.Code, keytext.Label("hide-code"))}
	}
	return keybar.Hints(keys.Player, keys.Code)
}

// cutsExplanation reports whether the step's explanation has more lines than its box.
func (m *Model) cutsExplanation() bool {
	g := m.geometry()
	if g.isFolded() {
		return len(m.narration().requiredText(g.textWidth()-4)) > m.foldedExplanationHeight()-2
	}
	return !m.tooSmall() && len(m.narration().requiredText(m.w-4)) > m.explanationHeight()-2
}
