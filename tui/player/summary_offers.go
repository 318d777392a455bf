package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// maxOffers is the number of keys that a summary offers between Enter and the help, which lists all the others.
const maxOffers = 2

// keyHints returns the summary's only row of keys. The title of the next lesson gives way to the other offers.
func (s *summary) keyHints(m *Model) []look.KeyHint {
	const margins = 2
	offers := s.offers(m)
	offers = offers[:min(len(offers), maxOffers)]
	hints := slices.Concat([]look.KeyHint{s.proceedHint(m)}, offers, keybar.Of(keys.Summary))
	if s.leadsToOtherLesson(m) && look.Width(keybar.Join(m.look, hints...))+margins > m.w {
		hints[0] = m.runHint(keys.Proceed, m.format("offer.next.short"), m.replay.continuesLive(s.next))
	}
	return hints
}

func (s *summary) leadsToOtherLesson(m *Model) bool {
	return s.next != nil && s.next.Scenario != m.Recording().Plan.Scenario
}

// proceedHint says what Enter does, or else that the run has ended.
func (s *summary) proceedHint(m *Model) look.KeyHint {
	switch {
	case s.leadsToOtherLesson(m):
		label := m.format("offer.next", "title", i18n.Text(s.next.Scenario.Title))
		return m.runHint(keys.Proceed, label, m.replay.continuesLive(s.next))
	case s.next != nil:
		label := told.Format(m.look, "end.same", "values", strings.Join(m.Recording().Plan.Next().Settings(), " "))
		return m.runHint(keys.Proceed, label, m.replay.continuesLive(s.next))
	case m.task().exerciseIsOpen():
		return summaryHint(keys.Proceed, m.format("offer.edit"))
	case m.opts.Item != nil:
		return summaryHint(keys.Proceed, course.ContinueLabel())
	case m.opts.After != nil:
		return summaryHint(keys.Proceed, m.format("offer.map"))
	}
	return look.KeyHint{Label: keytext.Label("end")}
}

// offers returns what the user can do besides going on, the most useful first. The user's own work comes before other runs.
func (s *summary) offers(m *Model) (hints []look.KeyHint) {
	t, b := m.task(), m.currentBranch()
	if t.hasOpenExercise() && !t.exerciseFollows() && !t.exerciseIsOpen() {
		hints = append(hints, summaryHint(keys.Exercise, m.format("offer.mend")))
	}
	if b.hasVerdict() {
		hints = append(hints, summaryHint(keys.Verify, m.format("title.verdict")))
	}
	if m.tree.scriptedBranch() >= 0 && !m.tree.changesSetup(m.tree.current) { // another lock or set-up has interrupted no lesson
		hints = append(hints, summaryHint(keys.Back, m.tree.backLabel(m.look)))
	}
	if _, ok := m.replay.runOffer(m.look, m.opts, m.tree); ok && !b.isConfirmed() { // a confirmed run's summary is its verdict
		hints = append(hints, summaryHint(keys.Confirm, confirm.ShortLabel(b.rec)))
	}
	if s.alternative != nil && m.tree.current == 0 {
		label := m.format("offer.try", "values", strings.Join(s.settings, " "))
		hints = append(hints, m.runHint(keys.Variant, label, m.replay.continuesLive(s.alternative)))
	}
	if b.canBeCompared() {
		hints = append(hints, m.runHint(keys.Compare, m.format("offer.compare"), false))
	}
	return append(hints, keybar.For(keys.Summary, keys.Previous))
}

func summaryHint(a keys.Action, label string) look.KeyHint {
	return keybar.Labelled(keys.Summary, a, label)
}

// runHint returns the hint for a key that starts another run. It says so if that run leaves the real servers.
func (m *Model) runHint(a keys.Action, label string, keepsBackend bool) look.KeyHint {
	if m.Recording().Real() && !keepsBackend {
		label = m.format("offer.simulated", "offer", label)
	}
	return summaryHint(a, label)
}

// canBeCompared reports whether there is a run to put beside this one: its parent, or one with other parameters.
func (b *branch) canBeCompared() bool {
	if b.rec.Captured() || b.isConfirmed() {
		return false
	}
	return b.rec.Parent != nil || len(b.rec.Plan.Params) > 0
}
