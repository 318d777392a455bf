package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
)

// maxOffers is the number of keys that a summary offers between Enter and the help, which lists all the others.
const maxOffers = 2

// keyHints returns the summary's only row of keys. If the row is too wide, it omits the title of the next lesson.
func (s *summary) keyHints(from host) []look.KeyHint {
	const margins = 2
	end := from.runEnd()
	offers := s.offers(end)
	offers = offers[:min(len(offers), maxOffers)]
	hints := slices.Concat([]look.KeyHint{s.proceedHint(end)}, offers, keybar.Of(keys.Summary))
	if s.leadsToOtherLesson(end) && look.Width(keybar.Join(end.look, hints...))+margins > end.width {
		hints[0] = end.runHint(keys.Proceed, format(end.look, "offer.next.short"), end.replay.continuesLive(s.next))
	}
	return hints
}

func (s *summary) leadsToOtherLesson(end runEnd) bool {
	return s.next != nil && s.next.Scenario != end.branch.rec.Plan.Scenario
}

// proceedHint says what Enter does, or else that the run has ended.
func (s *summary) proceedHint(end runEnd) look.KeyHint {
	switch {
	case s.leadsToOtherLesson(end):
		label := format(end.look, "offer.next", "title", i18n.Text(s.next.Scenario.Title))
		return end.runHint(keys.Proceed, label, end.replay.continuesLive(s.next))
	case s.next != nil:
		label := walkthrough.Format(end.look, "end.same", "values", strings.Join(end.branch.rec.Plan.Next().Settings(), " "))
		return end.runHint(keys.Proceed, label, end.replay.continuesLive(s.next))
	case end.exerciseIsOpen():
		return summaryHint(keys.Proceed, format(end.look, "offer.edit"))
	case end.item != nil:
		return summaryHint(keys.Proceed, course.ContinueLabel())
	case end.opts.After != nil:
		return summaryHint(keys.Proceed, format(end.look, "offer.map"))
	}
	return look.KeyHint{Label: keytext.Label("end")}
}

// offers returns what the user can do besides going on, the most useful first. The user's own work comes before other runs.
func (s *summary) offers(end runEnd) (hints []look.KeyHint) {
	b := end.branch
	if end.hasOpenExercise() && !end.exerciseFollows() && !end.exerciseIsOpen() {
		hints = append(hints, summaryHint(keys.Exercise, format(end.look, "offer.mend")))
	}
	if b.hasVerdict() {
		hints = append(hints, summaryHint(keys.Verify, format(end.look, "title.verdict")))
	}
	if end.tree.scriptedBranch() >= 0 && !end.tree.changesSetup(end.tree.current) { // another lock or set-up has interrupted no lesson
		hints = append(hints, summaryHint(keys.Back, end.tree.backLabel(end.look)))
	}
	if _, ok := end.replay.runOffer(end.look, end.opts, end.tree); ok && !b.isConfirmed() { // a confirmed run's summary is its verdict
		hints = append(hints, summaryHint(keys.Confirm, confirm.ShortLabel(b.rec)))
	}
	if s.alternative != nil && end.tree.current == 0 {
		label := format(end.look, "offer.try", "values", strings.Join(s.settings, " "))
		hints = append(hints, end.runHint(keys.Variant, label, end.replay.continuesLive(s.alternative)))
	}
	if b.canBeCompared() {
		hints = append(hints, end.runHint(keys.Compare, format(end.look, "offer.compare"), false))
	}
	return append(hints, keybar.For(keys.Summary, keys.Previous))
}

func summaryHint(a keys.Action, label string) look.KeyHint {
	return keybar.Labelled(keys.Summary, a, label)
}

// runHint returns the hint for a key that starts another run. It says so if that run leaves the real servers.
func (end runEnd) runHint(a keys.Action, label string, keepsBackend bool) look.KeyHint {
	if end.branch.rec.Real() && !keepsBackend {
		label = format(end.look, "offer.simulated", "offer", label)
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
