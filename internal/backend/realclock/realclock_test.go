package realclock_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

const (
	queue         = "lesson=queue,set=servers=3"
	crashedLeader = queue + ",move=254+do+crash+zk3"
	lostQuorum    = crashedLeader + ",move=391+do+crash+zk2"
	midHandover   = queue + ",move=278+do+crash+zk3"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

type whatIf struct {
	name, link        string
	isBetweenMessages bool
}

func whatIfs(t *testing.T) (all []whatIf) {
	t.Helper()
	for line := range strings.Lines(string(must(os.ReadFile("testdata/what-ifs.tsv")))) {
		if f := strings.Split(strings.TrimSpace(line), "\t"); !strings.HasPrefix(line, "#") {
			all = append(all, whatIf{f[0], f[1], f[2] == "between"})
		}
	}
	return all
}

// open returns the run of a link, with further moves, each after the last step.
func open(t *testing.T, link string, moves ...string) *scenarios.Recording {
	t.Helper()
	rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range moves {
		m := scenarios.ActAt(rec.FinishMove().At, text)
		if f, err := fault.Read(text); err == nil {
			m = scenarios.FaultAt(m.At, scenarios.DrivingFaultMove, f)
		}
		rec = must(rec.Branch(t.Context(), m, nil))
	}
	return rec
}

// saved returns the run of the scenario file to which a run is saved.
func saved(t *testing.T, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	var file bytes.Buffer
	if err := rec.Save(&file); err != nil {
		t.Fatal(err)
	}
	plan := must(must(scenarios.Parse("saved.yaml", file.Bytes())).Bind(nil))
	return must(scenarios.Record(t.Context(), plan, 0, nil, nil))
}

// A standIn is a simulation in the place of real servers.
type standIn struct {
	*scenarios.Simulation
	ignoresFaults bool
}

func (s standIn) Inject(f fault.Fault) error {
	if s.ignoresFaults {
		return nil
	}
	return s.Simulation.Inject(f)
}

func (s standIn) repeat(t *testing.T, rec *scenarios.Recording, changes ...func(*scenarios.Setup)) *scenarios.Recording {
	t.Helper()
	replay := must(realclock.Prepare(t.Context(), rec))
	setup := replay.Plan.Setup(rec.Seed, true)
	for _, change := range changes {
		change(&setup)
	}
	s.Simulation = must(scenarios.Simulate(setup))
	defer s.Close()
	return must(replay.Run(t.Context(), s, "The stand-in", nil))
}

func reasonOf(err error) replayable.Reason {
	if refusal, ok := errors.AsType[*replayable.Refusal](err); ok {
		return refusal.Reason
	}
	return ""
}

func TestWhatIfsSurviveAnotherClock(t *testing.T) {
	slower := func(s *scenarios.Setup) { s.Latency *= 3 }
	for _, c := range whatIfs(t) {
		t.Run(c.name, func(t *testing.T) {
			rec, finished := open(t, c.link), open(t, c.link, "finish")
			for form, rec := range map[string]*scenarios.Recording{
				"link": rec, "file": saved(t, rec), "finished link": finished, "finished file": saved(t, finished),
			} {
				v := standIn{}.repeat(t, rec, slower).Result.Verdict
				if got := v.Timed.BetweenMessages; (got != "") != c.isBetweenMessages {
					t.Errorf("%s: the fault between messages is %q", form, got)
				}
				if !v.Agrees() && !v.IsWarning() {
					t.Errorf("%s: %q", form, v.Sentences())
				}
			}
		})
	}
}

func TestDifference(t *testing.T) {
	for _, c := range []struct {
		name      string
		rec       *scenarios.Recording
		isWarning bool
		want      string
	}{
		{"settled", open(t, queue+",move=254+do+cut+zk3"), false, "Holding: c1 on real servers, but c3 in the simulator."},
		{"between messages", open(t, midHandover), true, "says nothing about the simulator"},
		{"another holder", open(t, queue+",move=254+do+cut+zk3", "release c3"), false, `differed before "go on c3"`},
		{"not blocked", open(t, lostQuorum, "release c1", "finish"), false, `differed before "restart zk3"`},
	} {
		result := standIn{ignoresFaults: true}.repeat(t, c.rec).Result
		text := strings.Join(result.Verdict.Sentences(), " ")
		if result.OK() || result.Verdict.IsWarning() != c.isWarning || !strings.Contains(text, c.want) {
			t.Errorf("%s: OK is %v, and the verdict is %q; want a difference with %q", c.name, result.OK(), text, c.want)
		}
	}
}

func TestMovesFollowTheWinnerOfARace(t *testing.T) {
	rec := open(t, "lesson=herd,set=servers=3,move=234+do+crash+zk3", "release c1", "pause c2", "finish")
	hadOtherWinner := false
	for seed := range uint64(4) {
		v := standIn{}.repeat(t, rec, func(s *scenarios.Setup) {
			s.Seed = seed + 1
			s.Jitter = 5 * time.Millisecond
		}).Result.Verdict
		if !v.Agrees() {
			t.Errorf("seed %d: %q", seed+1, v.Sentences())
		}
		hadOtherWinner = hadOtherWinner || !slices.Contains(v.Timed.Real.Expired, "c2")
	}
	if !hadOtherWinner {
		t.Error("c2 won every race")
	}
}

func TestNearestSettledStep(t *testing.T) {
	for form, rec := range map[string]*scenarios.Recording{
		"link": open(t, midHandover), "file": saved(t, open(t, midHandover)), "finished": open(t, midHandover, "finish"),
	} {
		notice := must(realclock.Preview(t.Context(), rec))
		if notice.Fault != "crash zk3" || notice.Settled == nil {
			t.Fatalf("%s: got %+v, want an offer for crash zk3", form, notice)
		}
		if moved := notice.Settled; moved.Moves[0].String() != "crash zk3" || moved.PlayedOut() != rec.PlayedOut() {
			t.Errorf("%s: the offer has the moves %v", form, moved.Moves)
		}
		if warning := must(realclock.Preview(t.Context(), notice.Settled)).Warning(); warning != "" {
			t.Errorf("%s: the offer has the warning %q", form, warning)
		}
	}
}

func TestNearestSettledStepFinishesInTime(t *testing.T) {
	rec := open(t, "lesson=redis-lock,edition=2,move=19+do+jump+clock+c3+by+10s,move=27+do+finish")
	offer := must(realclock.Preview(t.Context(), rec)).Settled
	if offer == nil {
		t.Fatal("there is no offer")
	}
	if overlaps := offer.Trace.Summary().Violations; !offer.PlayedOut() || len(overlaps) > 0 {
		t.Errorf("the offer has the moves %v and the overlaps %v", offer.Moves, overlaps)
	}
}

func TestCheck(t *testing.T) {
	const redis = "lesson=redis-failover,move=24+do+wait+2s"
	for _, c := range []struct {
		link, move string
		applies    bool
		want       replayable.Reason
	}{
		{"lesson=queue", "crash zk", false, ""},
		{crashedLeader, "pause zk1", true, ""},
		{crashedLeader, "disconnect c1", true, replayable.UnsupportedFault},
		{redis, "disconnect B", true, ""},
		{redis, "jump clock A by 1s", true, ""},
		{redis, "jump clock r1 by 1s", true, replayable.UnsupportedFault},
		{"lesson=table", "wait 1s", false, replayable.OtherService},
	} {
		rec := open(t, c.link, c.move)
		if applies, err := realclock.Applies(rec), realclock.Check(rec); applies != c.applies || reasonOf(err) != c.want {
			t.Errorf("%s, %s: got %v and %v, want %v and %q", c.link, c.move, applies, err, c.applies, c.want)
		}
	}
}

func TestIdleTimeIsLeftOut(t *testing.T) {
	rec := open(t, crashedLeader, "wait 3m", "release c1")
	if d := must(realclock.Prepare(t.Context(), rec)).Duration(); d > time.Minute {
		t.Errorf("the replay takes %v", d)
	}
	v := standIn{}.repeat(t, rec).Result.Verdict
	if text := strings.Join(v.Sentences(), " "); !v.Agrees() || !strings.Contains(text, "left out 150 s") {
		t.Errorf("got the verdict %q", text)
	}
}

func TestRepetitionClaimsNoEnding(t *testing.T) {
	repeated := standIn{}.repeat(t, open(t, crashedLeader, "start c6", "finish"))
	var file bytes.Buffer
	if err := repeated.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	reopened := must(scenarios.OpenTrace(&file))
	if repeated.Findings().Ending != nil || reopened.Findings().Ending != nil {
		t.Error("the run has an ending")
	}
	if got, want := reopened.Result.Verdict.Sentences(), repeated.Result.Verdict.Sentences(); !slices.Equal(got, want) {
		t.Errorf("the trace file has the verdict %q, want %q", got, want)
	}
}

func TestRunStopsWhenCanceled(t *testing.T) {
	replay := must(realclock.Prepare(t.Context(), open(t, crashedLeader)))
	simulation := must(scenarios.Simulate(replay.Plan.Setup(0, true)))
	defer simulation.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := replay.Run(ctx, simulation, "", func(string) { cancel() }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want %v", err, context.Canceled)
	}
}

func TestMoveJustBeforeAnExpiryIsAWarning(t *testing.T) {
	rec := open(t, "lesson=redlock-restart,move=35+do+cut+r2,move=63+do+finish") // c2 releases 3 ms before its lease ends
	v := standIn{}.repeat(t, rec).Result.Verdict
	if !v.IsWarning() || !strings.Contains(v.Sentences()[0], "just before a lease expired") {
		t.Errorf("got the verdict %q", v.Sentences())
	}
}

func TestReplayEndsSoonAfterItsClients(t *testing.T) {
	rec := open(t, "lesson=redis-failover,move=26+do+crash+s2", "finish") // s2 restarts after two idle minutes
	if d := must(realclock.Prepare(t.Context(), rec)).Duration(); d > 10*time.Second {
		t.Errorf("the replay takes %v", d)
	}
}

func TestProgressNamesWhatTheOutcomeAwaits(t *testing.T) {
	for want, rec := range map[string]*scenarios.Recording{
		"how the clients react": open(t, crashedLeader),
		"to expire":             open(t, crashedLeader, "crash c1"),
	} {
		replay := must(realclock.Prepare(t.Context(), rec))
		simulation := must(scenarios.Simulate(replay.Plan.Setup(rec.Seed, true)))
		defer simulation.Close()
		var lines []string
		must(replay.Run(t.Context(), simulation, "", func(line string) { lines = append(lines, line) }))
		if all := strings.Join(lines, "\n"); !strings.Contains(all, want) || !strings.Contains(lines[len(lines)-1], "waiting") {
			t.Errorf("the progress does not end in a wait with %q:\n%s", want, all)
		}
	}
}
