package caveat

import "lockstep/scenarios"

// HasNewerEdition reports whether s is a former edition of a lesson.
func HasNewerEdition(s *scenarios.Scenario) bool {
	n := s.Edition()
	return n > 0 && n < scenarios.LatestEdition(s.Lesson())
}

// NewerEdition returns the latest edition of p's lesson, with the lesson's own lock and the parameter values of p.
func NewerEdition(p *scenarios.Plan) (*scenarios.Plan, error) {
	latest, err := scenarios.Lesson(p.Scenario.Lesson())
	if err != nil {
		return nil, err
	}
	return latest.Bind(p.Values())
}
