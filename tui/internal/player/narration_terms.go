package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/tui/internal/chrome"
)

// primer returns what the first step of a lesson says only outside the course, or "" at any other moment.
func (n narration) primer() string {
	b := n.branch
	isStarting := n.tree.showsLiveRun() && b.awaitsOpening()
	if n.item != nil || b.stepIndex() > 0 || isStarting {
		return ""
	}
	return walkthrough.Primer(b.rec, n.moment.Cursor)
}

// primerIsOpening reports whether the primer prepares for a question in the first step. It then takes the place of that
// step's other text, and of its definition.
func (n narration) primerIsOpening() bool {
	return n.primer() != "" && walkthrough.Opening(n.branch.rec) != ""
}

// newTerm returns the term that the current step introduces. In the course, it omits those of earlier items, unless an
// opening recalls one for its question.
func (n narration) newTerm() (course.Term, bool) {
	if n.primerIsOpening() {
		return course.Term{}, false
	}
	b := n.branch
	t, ok := course.NewTerm(b.terms, b.step.From, b.eventCount())
	if !ok {
		return course.Term{}, false
	}
	return t, n.item == nil || n.itemIntroduces(t) || n.opening() != ""
}

func (n narration) itemIntroduces(t course.Term) bool {
	return slices.ContainsFunc(n.item.Definitions(), func(d course.Definition) bool { return strings.EqualFold(d.Name, t.Name) })
}

func (n narration) showsDefinitions() bool {
	return course.IsLesson(n.branch.rec.Plan.Scenario) || n.item != nil || n.opening() != ""
}

// putsDefinitionsFirst reports whether a definition may take the lines of a call that has not changed the lock. It may only where
// the user is assumed to know no term: in the course, and in a lesson that has a primer.
func (n narration) putsDefinitionsFirst() bool {
	return n.item != nil || course.ItemOfLesson(n.branch.rec.Plan.Scenario.Lesson()).Primer != ""
}

// definition renders the definition of the current step's new term, if the player shows it.
func (n narration) definition(w int) []string {
	if text := n.definitionText(); text != "" {
		return chrome.WrapProse(text, w)
	}
	return nil
}

func (n narration) definitionText() string {
	term, ok := n.newTerm()
	if !ok || !n.showsDefinitions() {
		return ""
	}
	return n.look.Transliterate(i18n.WithLabel(n.look.Paint(look.Title, term.Name), term.Means))
}

// newTermHint names the current step's new term and the key that explains it. It returns "" if there is no such term, or the
// hint is wider than width.
func (n narration) newTermHint(width int) string {
	term, ok := n.newTerm()
	hint := "  " + n.look.Paint(look.Faint, format(n.look, "term.new", "term", term.Name))
	if !ok || look.Width(hint) > width {
		return ""
	}
	return hint
}
