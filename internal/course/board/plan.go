package board

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
)

// ChallengePlan returns the plan in which a challenge's clients compete for its lock.
func ChallengePlan(c *catalog.Challenge) (*scenarios.Plan, error) {
	s, err := scenarios.ForLock(cmp.Or(c.Lock, "herd")) // a plan needs a recipe even if no job calls it
	if err != nil {
		return nil, err
	}
	p, err := s.Bind(map[string]string{"n": strconv.Itoa(c.Clients)})
	if err == nil && c.Code != "" {
		p, err = p.WithScript(c.Name+".star", c.Code)
	}
	if err != nil || c.Job == nil {
		return p, err
	}
	var job []scenarios.JobTask
	for _, does := range c.Job {
		job = append(job, scenarios.JobTask{Does: does})
	}
	return p.WithJobs(slices.Repeat([][]scenarios.JobTask{job}, c.Clients)), nil
}

// LessonPlan returns the plan of the lesson to which a win leads.
func LessonPlan(c *catalog.Challenge) (*scenarios.Plan, error) {
	s, err := scenarios.Lesson(c.Lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}
