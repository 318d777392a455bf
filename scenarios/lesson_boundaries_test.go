package scenarios

import (
	"maps"
	"slices"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios/internal/expression"
)

// A lesson's expectations hold for each combination of its parameters' bounds and defaults.
func TestLessonsPassAtBoundaries(t *testing.T) {
	tier.Slow(t)
	for _, name := range sampleLessons(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, err := Lesson(name)
			if err != nil {
				t.Fatal(err)
			}
			var plans []*Plan
			for _, values := range boundaryCombinations(s.Params) {
				plan, err := s.Bind(values)
				if err != nil {
					t.Logf("%v is rejected: %v", values, err)
					continue
				}
				plans = append(plans, plan)
			}
			if len(plans) == 0 {
				t.Fatal("every combination is rejected")
			}
			plans = tier.Sample(t, 2, plans, name)
			for _, plan := range plans {
				checkExpectations(t, plan)
			}
			t.Logf("%d runs", len(plans))
		})
	}
}

func boundaryCombinations(params []Param) []map[string]string {
	if len(params) == 0 {
		return []map[string]string{{}}
	}
	var all []map[string]string
	for _, others := range boundaryCombinations(params[1:]) {
		for _, value := range boundaryValues(params[0]) {
			values := maps.Clone(others)
			values[params[0].Name] = value
			all = append(all, values)
		}
	}
	return all
}

// boundaryValues returns every choice of a parameter, or else its bounds and its default.
func boundaryValues(p Param) []string {
	const maxClients = 100
	if choices := p.Choices(); len(choices) > 0 {
		return choices
	}
	if p.Name == "n" {
		p.Max = min(p.Max.(int), maxClients)
	}
	var values []string
	for _, v := range []any{p.Min, p.Default, p.Max} {
		if v != nil {
			values = append(values, expression.Format(v))
		}
	}
	return slices.Compact(values)
}
