package sweep

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// An experiment is one change that a learner can make to a lesson: a fault or a parameter value.
type experiment struct {
	lesson string

	base  *scenarios.Recording // the run that the fault is injected into, or nil for a parameter
	step  int                  // index of the step after which the fault is injected
	fault scenarios.MoveOption

	param, value string

	source string // a generated scenario, which replaces the lesson
}

func (x experiment) String() string {
	if x.source != "" {
		return describeGenerated(x)
	}
	if x.base == nil && x.param == "" {
		return "lesson " + x.lesson
	}
	if x.base == nil {
		return fmt.Sprintf("lesson %s with %s=%s", x.lesson, x.param, x.value)
	}
	return fmt.Sprintf("lesson %s with the fault %q after step %d", x.lesson, x.fault.Text, x.step+1)
}

// run returns the experiment's recording and, for a fault, its preview. The recording is nil if the lesson rejects the
// parameter value because it conflicts with another setting.
func (x experiment) run(t *testing.T) (rec *scenarios.Recording, preview string) {
	t.Helper()
	if x.source != "" {
		return recordGenerated(t, x), ""
	}
	if x.base == nil && x.param == "" {
		return recordLesson(t, x.lesson), ""
	}
	if x.base == nil {
		plan, err := loadLesson(t, x.lesson).Bind(map[string]string{x.param: x.value})
		if err != nil {
			return nil, ""
		}
		return record(t, plan), ""
	}
	rec, err := x.base.Branch(t.Context(), x.fault.Move, nil)
	if err == nil {
		preview, err = x.base.Preview(t.Context(), x.fault.Move)
	}
	if err != nil {
		t.Fatalf("%v: %v", x, err)
	}
	return rec, preview
}

// loadLesson returns a built-in lesson or, if the name ends in ".yaml", a scenario file.
func loadLesson(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	load := scenarios.Lesson
	if strings.HasSuffix(name, ".yaml") {
		load = scenarios.Find
	}
	s, err := load(name)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func record(t *testing.T, plan *scenarios.Plan) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// recordLesson runs a lesson with its default parameters.
func recordLesson(t *testing.T, name string) *scenarios.Recording {
	t.Helper()
	plan, err := loadLesson(t, name).Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return record(t, plan)
}

// recordFirstEdition is like recordLesson, for tests that refer to steps by number. The steps of an edition never change.
func recordFirstEdition(t *testing.T, name string) *scenarios.Recording {
	t.Helper()
	if strings.HasSuffix(name, ".yaml") {
		return recordLesson(t, name)
	}
	return uitest.RecordEdition(t, name, 1)
}

// faultsAt returns an experiment for each fault that the menu offers at a step of a lesson.
func faultsAt(t *testing.T, base *scenarios.Recording, step int) (all []experiment) {
	t.Helper()
	options, err := base.OptionsAt(t.Context(), base.Steps()[step].End)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range options.Faults() {
		all = append(all, experiment{lesson: base.Plan.Scenario.Lesson(), base: base, step: step, fault: o})
	}
	return all
}

// paramBounds returns an experiment for each bound or listed value of a lesson's parameters, other than the defaults.
// The number of clients is limited to maxClients.
func paramBounds(t *testing.T, lesson string, maxClients int) (all []experiment) {
	t.Helper()
	for _, p := range loadLesson(t, lesson).Params {
		values := p.Choices()
		if p.Name == "n" {
			p.Max = min(p.Max.(int), maxClients)
		}
		if len(values) == 0 && p.Min != nil && p.Max != nil {
			values = []string{fmt.Sprint(p.Min), fmt.Sprint(p.Max)}
		}
		for _, v := range values {
			if v != fmt.Sprint(p.Default) {
				all = append(all, experiment{lesson: lesson, param: p.Name, value: v})
			}
		}
	}
	return all
}

// drawExperiment returns a random experiment with at most maxClients clients. About one in four changes a parameter,
// either to a bound or to a value between its default and a bound.
func drawExperiment(t *testing.T, rng *rand.Rand, maxClients int) experiment {
	t.Helper()
	for {
		lesson := randomrun.Pick(rng, scenarios.Names())
		if rng.IntN(4) > 0 {
			base := recordLesson(t, lesson)
			if faults := faultsAt(t, base, rng.IntN(len(base.Steps()))); len(faults) > 0 {
				return randomrun.Pick(rng, faults)
			}
		} else if bounds := paramBounds(t, lesson, maxClients); len(bounds) > 0 {
			x, params := randomrun.Pick(rng, bounds), loadLesson(t, lesson).Params
			p := params[slices.IndexFunc(params, func(p scenarios.Param) bool { return p.Name == x.param })]
			if bound, err := time.ParseDuration(x.value); err == nil && p.Type == scenarios.Duration && rng.IntN(2) == 0 {
				from := p.Default.(time.Duration)
				x.value = (from + time.Duration(rng.Float64()*float64(bound-from))).Round(50 * time.Millisecond).String()
			}
			return x
		}
	}
}
