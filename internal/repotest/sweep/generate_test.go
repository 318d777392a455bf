package sweep

import (
	"flag"
	"fmt"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var numGenerated = flag.Int("sweep.generated", 0, "number of generated scenarios, or 0 for a sample; their seeds count up from -sweep.seed")

// sweepGenerated audits generated scenarios in parallel subtests.
func sweepGenerated(t *testing.T, r *report) {
	const shards = 4
	n := numTrials(t, *numGenerated, 12, 40)
	for shard := range shards {
		t.Run(fmt.Sprint(shard), func(t *testing.T) {
			t.Parallel()
			for i := shard; i < n; i += shards {
				r.audit(t, generatedExperiment(*seed+uint64(i)))
				r.audit(t, newSessionExperiment(*seed+uint64(i)))
			}
		})
	}
}

func generatedExperiment(seed uint64) experiment {
	return experiment{lesson: "generated", param: "seed", value: fmt.Sprint(seed), source: randomrun.Scenario(seed, randomrun.Locks())}
}

func newSessionExperiment(seed uint64) experiment {
	x := generatedExperiment(seed)
	x.source = randomrun.NewSessionScenario(seed)
	return x
}

// describeGenerated says how to reproduce a generated experiment.
func describeGenerated(x experiment) string {
	return fmt.Sprintf("make long SUITE=sweep LESSONS=generated GENERATED=1 FIRST=%s, which runs:\n%s", x.value, x.source)
}

func recordGenerated(t *testing.T, x experiment) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("generated.yaml", []byte(x.source))
	if err != nil {
		t.Fatalf("%v\n%v", err, x)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatalf("%v\n%v", err, x)
	}
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatalf("%v\n%v", err, x)
	}
	return rec
}

// The generator must not degenerate into scenarios that stop early or leave out a feature. A few do stop, as when they
// close a client that has finished; the sweep checks their steps up to that point.
func TestGeneratedScenariosVary(t *testing.T) {
	const count = 200
	seen, stopped := map[any]bool{}, 0
	for seed := range uint64(count) {
		rec := recordGenerated(t, generatedExperiment(seed))
		if rec.Stopped != nil {
			stopped++
		}
		seen[rec.Plan.Recipe.On] = true
		for _, e := range rawEvents(rec.Trace) {
			if e.Kind == trace.Fault {
				seen[e.Fault] = true
			}
		}
	}
	if stopped > count/10 {
		t.Errorf("%d of %d scenarios stopped early", stopped, count)
	}
	for _, service := range []recipe.Service{recipe.ZooKeeper, recipe.Redis, recipe.RedisMasters, recipe.Database} {
		if !seen[service] {
			t.Errorf("no scenario uses %v", service)
		}
	}
	for _, kind := range fault.Kinds() {
		if !seen[kind] {
			t.Errorf("no scenario injects %v", kind)
		}
	}
}
