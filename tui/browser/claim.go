package browser

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/scenarios/claims"
)

// claimed are entries for what articles say. Most of it is judged by lessons, which are there already.
func claimed(lessons []*entry) ([]*entry, error) {
	all, err := claims.All()
	if err != nil {
		return nil, err
	}
	var entries []*entry
	read := map[string]*scenarios.Scenario{}
	for _, e := range lessons {
		read[e.lesson] = e.scenario
	}
	for _, c := range all {
		r := &c.Runs[0]
		if read[r.Lesson] == nil {
			if read[r.Lesson], err = r.Scenario(); err != nil {
				return nil, err
			}
		}
		e := &entry{chapter: English.Say("claims"), claim: &c}
		e.plays(r, read[r.Lesson])
		entries = append(entries, e)
	}
	return entries, nil
}

// plays lets the entry start a run that judges its claim.
func (e *entry) plays(r *claims.Run, s *scenarios.Scenario) {
	shown := *s
	shown.Title, shown.Goal, shown.Tags = e.claim.Says, English.Say("claims.ask"), nil
	e.scenario, e.values = &shown, r.Set
}

// judged is the verdict, and what there was to see. From now on the entry starts the run that speaks against the claim, if one does.
func (m *Model) judged(e *entry) string {
	c := *e.claim
	c.Runs = slices.Clone(c.Runs) // Judge fills in their templates
	if err := c.Judge(m.opts.Context); err != nil {
		return err.Error()
	}
	if against := slices.IndexFunc(c.Runs, func(r claims.Run) bool { return !r.Speaks }); against > 0 {
		s, err := c.Runs[against].Scenario()
		if err != nil {
			return err.Error()
		}
		e.plays(&c.Runs[against], s)
	}
	text := "**" + i18n.Sentence(c.Verdict()) + "**\n\n"
	for _, r := range c.Runs {
		text += "- " + r.Saw + "\n"
	}
	return text
}
