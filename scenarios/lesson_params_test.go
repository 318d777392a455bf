package scenarios

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios/internal/expression"
)

// A lesson's expectations hold across the allowed values of each parameter.
func TestLessonsPassWithAllowedValues(t *testing.T) {
	tier.Slow(t)
	for _, name := range Names() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, err := Lesson(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, p := range s.Params {
				for _, v := range tier.Sample(t, 2, sampleValues(p), name+p.Name) {
					plan, err := s.Bind(map[string]string{p.Name: expression.Format(v)})
					if err != nil {
						continue // invalid in combination with the other defaults
					}
					checkExpectations(t, plan)
				}
			}
		})
	}
}

func checkExpectations(t *testing.T, plan *Plan) {
	t.Helper()
	w, err := Simulate(plan.Setup(1, false))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	r, err := Run(t.Context(), plan, w, 1)
	if err != nil {
		t.Errorf("%v: %v", plan.Overrides(), err)
		return
	}
	for _, e := range r.Expectations {
		if !e.OK {
			t.Errorf("%v: %s: %v", plan.Overrides(), e.Text, e.Got)
		}
	}
}

// sampleValues returns some allowed values of a parameter: its bounds, and values near to and far from the default.
func sampleValues(p Param) []any {
	if p.OneOf != nil {
		return p.OneOf
	}
	switch d := p.Default.(type) {
	case bool:
		return []any{true, false}
	case time.Duration:
		return valuesInRange(p, d/200, d/10, d/4, d/2, d*3/4, d*9/10, d*11/10, d*5/4, d*2, d*5, d*20)
	case int:
		return slices.DeleteFunc(valuesInRange(p, d/2, d-1, d+1, 2*d, 10*d), func(v any) bool { return v.(int) > 200 })
	}
	return nil
}

func valuesInRange[T cmp.Ordered](p Param, values ...T) []any {
	var all []any
	if p.Min != nil {
		values = append(values, p.Min.(T))
	}
	if p.Max != nil {
		values = append(values, p.Max.(T))
	}
	slices.Sort(values)
	for _, v := range slices.Compact(values) {
		if (p.Min == nil || v >= p.Min.(T)) && (p.Max == nil || v <= p.Max.(T)) {
			all = append(all, v)
		}
	}
	return all
}
