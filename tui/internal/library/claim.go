package library

import (
	"slices"
	"strings"

	"lockstep/internal/course/claims"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// claimEntries returns a list entry for each claim. A claim is a statement about locks that package claims tests by
// simulation. To avoid loading a scenario twice, claimEntries reuses those of the given lessons.
func claimEntries(lessons []*entry) ([]*entry, error) {
	all, err := claims.All()
	if err != nil {
		return nil, err
	}
	var entries []*entry
	byName := map[string]*scenarios.Scenario{}
	for _, e := range lessons {
		byName[e.lesson] = e.scenario
	}
	for _, c := range all {
		r := &c.Runs[0]
		if byName[r.Lesson] == nil {
			if byName[r.Lesson], err = r.Scenario(); err != nil {
				return nil, err
			}
		}
		e := &entry{chapter: messages.English().T("claims"), claim: &c}
		e.setRun(r, byName[r.Lesson])
		entries = append(entries, e)
	}
	return entries, nil
}

// setRun configures a claim's entry to play run r of scenario s, with the text of the claim as the title.
func (e *entry) setRun(r *claims.Run, s *scenarios.Scenario) {
	titled := *s
	titled.Title, titled.Goal, titled.Tags = e.claim.Says, messages.English().T("claims.ask"), nil
	titled.Questions = nil
	e.scenario, e.values = &titled, r.Set
}

// judgeClaim tests the entry's claim and returns the verdict and observations as Markdown, or the text of an error. If
// a run contradicts the claim, judgeClaim makes the entry play the first such run.
func (m *Model) judgeClaim(e *entry) string {
	c := *e.claim
	c.Runs = slices.Clone(c.Runs) // Judge modifies the runs in place
	if err := c.Judge(m.opts.Context); err != nil {
		return i18n.ErrorText(err)
	}
	if refuting := slices.IndexFunc(c.Runs, func(r claims.Run) bool { return !r.Speaks }); refuting > 0 {
		s, err := c.Runs[refuting].Scenario()
		if err != nil {
			return i18n.ErrorText(err)
		}
		e.setRun(&c.Runs[refuting], s)
	}
	var text strings.Builder
	text.WriteString("**" + i18n.Sentence(c.Verdict()) + "**\n\n")
	for _, r := range c.Runs {
		text.WriteString("- " + r.Saw + "\n")
	}
	return text.String()
}
