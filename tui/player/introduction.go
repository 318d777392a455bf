package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// Introduce makes the player define each glossary term below the step that first uses it, as a new user needs. It
// reports false if the run is not a lesson.
func (m *Model) Introduce() bool {
	m.definesTerms = m.Recording().Plan.Scenario.Lesson() != ""
	return m.definesTerms
}

// newTerms returns the terms that the current step introduces. In the course, it omits those of earlier items.
func (m *Model) newTerms() []told.Term {
	b := m.currentBranch()
	from := b.step.From
	if b.stepIndex() == 0 {
		from = 0 // the first step also shows the result of the setup
	}
	return slices.DeleteFunc(slices.Clone(b.terms), func(t told.Term) bool {
		return t.First < from || t.First >= b.eventCount() || m.opts.Item != nil && !m.itemIntroduces(t)
	})
}

func (m *Model) itemIntroduces(t told.Term) bool {
	return slices.ContainsFunc(m.opts.Item.Definitions(), func(d course.Definition) bool { return strings.EqualFold(d.Name, t.Name) })
}

func (m *Model) showsDefinitions() bool { return m.definesTerms || m.opts.Item != nil }

// definitions renders the definitions of the current step's new terms, if the player shows them. The lesson's own term
// is left to the summary.
func (m *Model) definitions(w int) (lines []string) {
	if !m.showsDefinitions() {
		return nil
	}
	for _, term := range m.newTerms() {
		if term.Name != i18n.Text(m.Recording().Plan.Card.Term) {
			lines = append(lines, look.Wrap(m.look.Transliterate(i18n.WithLabel(m.look.Paint(look.Title, term.Name), term.Means)), w)...)
		}
	}
	return lines
}

// newTermsHint returns a hint that lists the current step's new glossary terms and the key that shows their
// definitions. It includes as many terms as fit in width cells, and returns "" if there are none or none fits.
func (m *Model) newTermsHint(width int) string {
	if m.showsDefinitions() {
		return ""
	}
	hint, names := "", ""
	for _, w := range m.newTerms() {
		names = i18n.JoinItems(names, w.Name)
		longer := m.format("word.new", "words", names)
		if look.Width(longer) > width {
			break
		}
		hint = longer
	}
	return hint
}
