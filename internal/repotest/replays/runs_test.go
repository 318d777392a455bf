package replays

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/scenarios"
	"lockstep/trace"
)

// These are the numbers of seeds. They exceed minFaultyRuns, because some runs have no fault, or one in a server.
const (
	drivenSeeds    = 450
	generatedSeeds = 450
)

// maxChain is the largest number of moves in a driven run.
const maxChain = 6

func seededCases(seeds uint64, run func(t *testing.T, seed uint64) *scenarios.Recording) (cases []testCase) {
	for seed := range seeds {
		cases = append(cases, testCase{fmt.Sprint(seed), func(t *testing.T) *subject { return &subject{run: run(t, seed)} }})
	}
	return cases
}

// drivenCases makes chains of random moves in the ZooKeeper lessons, some of them on three simulated servers.
func drivenCases(t *testing.T) []testCase {
	var lessons []*scenarios.Plan
	for _, name := range scenarios.Names() {
		if plan := lessonPlan(t, name); plan.Recipe.On == recipe.ZooKeeper {
			lessons = append(lessons, plan)
		}
	}
	return seededCases(drivenSeeds, func(t *testing.T, seed uint64) *scenarios.Recording {
		rng := rand.New(rand.NewPCG(seed, 0))
		lesson := record(t, lessons[seed%uint64(len(lessons))])
		rec := randomrun.Pick(rng, randomrun.WithThreeServers(t, lesson))
		for range 2 + rng.IntN(maxChain-1) {
			move := randomrun.DrawNextMove(t, rng, rec)
			if move.IsFault() && !slices.Contains(rec.Plan.Processes, move.Fault.Node) {
				continue // most faults of a server would be refused
			}
			var err error
			if rec, err = rec.Branch(t.Context(), move, nil); err != nil {
				t.Fatal(err)
			}
		}
		return rec
	})
}

// generatedCases runs random scenarios on one, three or five simulated servers.
func generatedCases(*testing.T) []testCase {
	return seededCases(generatedSeeds, func(t *testing.T, seed uint64) *scenarios.Recording {
		return recordSource(t, []byte(randomrun.Scenario(seed, zooKeeperLocks())))
	})
}

func zooKeeperLocks() []*recipe.Recipe {
	return slices.DeleteFunc(randomrun.Locks(), func(r *recipe.Recipe) bool { return r.On != recipe.ZooKeeper })
}

func hasClientFault(rec *scenarios.Recording) bool {
	c := rec.Trace.Cursor()
	for n := range rec.Trace.Len() {
		if e := c.At(n); e.Kind == trace.Fault && slices.Contains(rec.Plan.Processes, rec.Trace.Name(e.Node)) {
			return true
		}
	}
	return false
}

func lessonPlan(t testing.TB, name string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	return bind(t, s)
}

func bind(t testing.TB, s *scenarios.Scenario) *scenarios.Plan {
	t.Helper()
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func record(t testing.TB, plan *scenarios.Plan) *scenarios.Recording {
	t.Helper()
	rec, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func recordSource(t testing.TB, source []byte) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("saved.yaml", source)
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	return record(t, bind(t, s))
}
