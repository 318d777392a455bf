package replays

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
)

// A subject is a simulated run to confirm.
type subject struct {
	run       *scenarios.Recording
	violation check.ViolationKind // that the checker reported, if the run is a counterexample

	description string // of the violation, in the words of the checker
	file        []byte // that "check --save" wrote
}

// A testCase finds its subject only when it runs, because that takes longer than the replay. find returns nil if the
// checker has no counterexample.
type testCase struct {
	name string
	find func(*testing.T) *subject
}

// subjects holds the results of find, which several tests need.
var subjects sync.Map

// subject is like find, but searches only once.
func (c testCase) subject(t *testing.T, group string) *subject {
	key := group + "/" + c.name
	s, isKnown := subjects.Load(key)
	if !isKnown {
		s = c.find(t)
		subjects.Store(key, s)
	}
	return s.(*subject)
}

// A demand is what a group's runs must achieve, apart from having no unexplained difference.
type demand int

const (
	mostReproduce demand = iota // see minShare
	allReproduce
	enoughFaults // see minFaultyRuns
)

type group struct {
	name   string
	demand demand
	sample int // number of cases that make test tries
	cases  func(*testing.T) []testCase
}

var groups = []group{
	{"challenges", allReproduce, 100, challengeCases},
	{"answers", mostReproduce, 12, func(t *testing.T) []testCase { return answerCases(t, onZooKeeper) }},
	{"faulty-locks", mostReproduce, 12, func(t *testing.T) []testCase { return bundledLockCases(t, onZooKeeper, true) }},
	{"working-locks", mostReproduce, 10, func(t *testing.T) []testCase { return bundledLockCases(t, onZooKeeper, false) }},
	{"other-locks", mostReproduce, 20, func(t *testing.T) []testCase { return otherLockCases(t, onZooKeeper) }},
	{"driven", enoughFaults, 15, drivenCases},
	{"generated", enoughFaults, 15, generatedCases},
}

// explained lists the differences that are no bug. ZooKeeper does not define the order of children, so the
// checker tries every order, and a counterexample may need one that the server does not give.
var explained = []realverdict.DifferenceKind{realverdict.ChildOrder}

// expectedRefusals lists the reasons for which a simulated ZooKeeper run may be refused.
var expectedRefusals = []replayable.Reason{replayable.ServerFault, replayable.StaleRead, replayable.Sweep, replayable.LargeSequence}

func TestReplays(t *testing.T) {
	target := realTarget(t)
	r := &report{}
	for _, g := range groups {
		t.Run(g.name, func(t *testing.T) {
			all := g.cases(t)
			chosen := tier.Sample(t, g.sample, all, g.name)
			counts := r.addGroup(g, len(chosen), len(all))
			for _, c := range chosen {
				t.Run(c.name, func(t *testing.T) {
					t.Parallel()
					t.Cleanup(func() {
						if t.Failed() {
							t.Logf("to repeat: make long SUITE=replays GROUP=%s CASE=%s", g.name, c.name)
						}
					})
					counts.add(replay(t, target, c.subject(t, g.name)))
				})
			}
		})
	}
	t.Log("\n" + r.String())
	for _, err := range r.unmetDemands() {
		t.Error(err)
	}
}

// realTarget returns a target whose runs share one temporary server.
func realTarget(t testing.TB) *backend.Target {
	testserver.NeedZooKeeper(t)
	target, err := backend.Parse("real")
	if err != nil {
		t.Fatal(err)
	}
	target.Log = func(text string) { t.Log(text) }
	t.Cleanup(target.Close)
	return target
}

// replay confirms a run, and fails the test if the server differs for an unknown cause. s may be nil.
func replay(t *testing.T, target *backend.Target, s *subject) result {
	if s == nil {
		return result{status: noRun}
	}
	if s.violation != check.NoViolation && !replayable.DependsOnOrder(s.run.Plan, s.run.Moves) {
		t.Error("lockstep run would play the counterexample on the real clock")
	}
	tracelaws.Assert(t, s.run.Trace)
	if refusal, ok := errors.AsType[*replayable.Refusal](replayable.Check(s.run)); ok {
		if !slices.Contains(expectedRefusals, refusal.Reason) {
			t.Errorf("refused for an unexpected reason: %v", refusal)
		}
		t.Logf("refused: %v", refusal)
		return result{status: refused, cause: string(refusal.Reason)}
	}
	confirmed, err := target.Confirm(t.Context(), s.run)
	if err != nil {
		t.Errorf("%v\n%s", err, linkOf(s.run))
		return result{status: differed, cause: "error"}
	}
	tracelaws.Assert(t, confirmed.Trace)
	v := confirmed.Result.Verdict
	res := result{status: reproduced, replies: v.Replies, hasClientFault: hasClientFault(s.run), isEnsemble: v.SimulatedServers > 0}
	text := strings.Join(v.Sentences(), " ")
	checkStuck(t, s.run, v)
	switch {
	case !v.Agrees():
		res.status, res.cause = differed, string(v.Difference.Kind)
		if slices.Contains(explained, v.Difference.Kind) {
			t.Log(text)
		} else {
			t.Errorf("after event %d: %s\n%s", v.Difference.Event, text, linkOf(s.run))
		}
	case s.isNamedBy(v):
	default:
		res.status, res.cause = differed, "outcome"
		t.Errorf("the checker found %q, but the verdict is: %s\n%s", s.violation, text, linkOf(s.run))
	}
	return res
}

// linkOf returns a command that confirms a run, or the reason why there is none.
func linkOf(rec *scenarios.Recording) string {
	link, err := rec.Link(0)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("lockstep run '%s' --on real", link)
}

// BenchmarkReplay confirms the win of each challenge on a running server. The median should be at most 300 ms.
func BenchmarkReplay(b *testing.B) {
	target := realTarget(b)
	confirm := func(s *subject) time.Duration {
		start := time.Now()
		confirmed, err := target.Confirm(b.Context(), s.run)
		if err != nil {
			b.Fatal(err)
		}
		if v := confirmed.Result.Verdict; !v.Agrees() {
			b.Fatal(v.Sentences())
		}
		return time.Since(start)
	}
	var wins []*subject
	for _, name := range catalog.ChallengeNames() {
		wins = append(wins, win(b, name))
	}
	confirm(wins[0]) // starts the server
	var times []time.Duration
	for b.Loop() {
		for _, s := range wins {
			times = append(times, confirm(s))
		}
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2].Seconds()*1000, "median-ms/replay")
}
