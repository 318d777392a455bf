package sweep

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	checker "lockstep/internal/check"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var logsEndings = flag.Bool("sweep.endings", false, "log the link and the ending of each run that TestFinish plays out")

// TestFinish plays lessons out after a fault. With -sweep.all, it tries every lesson and its variants, and each fault of the
// menu at two moments.
func TestFinish(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range lessonsToTry(t, "two-locks", "gc-pause", "table") {
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			rng := randomFor(lesson)
			t.Run("default", func(t *testing.T) { playOutEach(t, recordLesson(t, lesson), rng, true) })
			for _, v := range variantsOf(t, lesson) {
				t.Run(v.name, func(t *testing.T) { playOutEach(t, v.record(t), rng, false) })
			}
		})
	}
}

// A variant is a lesson with its fix, or with another lock.
type variant struct {
	name   string
	record func(*testing.T) *scenarios.Recording
}

// hostLessons has a lesson for each service with leases. Every bundled lock of that service is tried in it.
var hostLessons = []string{"redis-lock", "table"}

func variantsOf(t *testing.T, lesson string) (variants []variant) {
	s := loadLesson(t, lesson)
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	if plan.Params["fixed"] == false {
		variants = append(variants, variant{name: "fixed", record: func(t *testing.T) *scenarios.Recording {
			return uitest.RecordScenario(t, s, "fixed", "true")
		}})
	}
	if !slices.Contains(hostLessons, lesson) {
		return variants
	}
	for _, name := range recipe.Names() {
		if r, _ := recipe.Find(name); r.On != plan.Recipe.On || name == plan.Lock {
			continue
		}
		variants = append(variants, variant{name: name, record: func(t *testing.T) *scenarios.Recording {
			rec, err := record(t, plan).WithOtherLock(t.Context(), name, nil)
			if err != nil {
				t.Fatal(err)
			}
			return rec
		}})
	}
	return variants
}

// playOutEach checks the endings of base's what-ifs. Storing and replaying each of them takes most of the time.
func playOutEach(t *testing.T, base *scenarios.Recording, rng *rand.Rand, checksStorage bool) {
	moves := faultsAtTwoMoments(t, base)
	if !*all {
		moves = []scenarios.Move{randomrun.Pick(rng, moves)}
	}
	laws := &endingLaws{base: base, verdicts: map[checker.Fault]checker.Status{}}
	for _, m := range moves {
		if err := playOutAfter(t, laws, m, checksStorage); err != nil {
			t.Errorf("%v at event %d: %v", m, m.At, err)
		}
	}
}

func faultsAtTwoMoments(t *testing.T, base *scenarios.Recording) (moves []scenarios.Move) {
	steps := base.Steps()
	for _, i := range slices.Compact([]int{len(steps) / 4, len(steps) * 2 / 3}) {
		_, faults := randomrun.MovesAt(t, base, steps[i].End)
		moves = append(moves, faults...)
	}
	return moves
}

func playOutAfter(t *testing.T, laws *endingLaws, m scenarios.Move, checksStorage bool) error {
	idle, err := laws.base.Branch(t.Context(), m, nil)
	if err != nil {
		return err
	}
	rec, err := idle.Branch(t.Context(), idle.FinishMove(), nil)
	if err != nil {
		return err
	}
	if rec.Stopped != nil {
		return rec.Stopped
	}
	if len(rec.Moves) != len(idle.Moves)+1 {
		return fmt.Errorf("it has the moves %v", rec.Moves)
	}
	late, err := playOutLate(t, idle, rec)
	if err != nil {
		return err
	}
	if f := rec.Findings().Ending; f != nil && *logsEndings {
		atLastStep := late.Findings().Ending
		t.Logf("\t%s\t%s\t%s\tfrom the last step: %s, overhold: %t", f.Kind, linkOf(rec), recap.Ending(rec.Trace, f),
			atLastStep.Kind, atLastStep.Overhold != nil)
	}
	r := drivenRun{Recording: rec, ctx: t.Context(), parent: idle, move: rec.Moves[len(idle.Moves)]}
	err = errors.Join(r.checkStepOfMove(), r.checkFaultsEnded(), r.checkEnding(), checkSuccessors(rec),
		laws.checkIdleLease(rec), laws.checkIdleLease(late), laws.checkAgreesWithChecker(t, rec, m))
	if checksStorage {
		err = errors.Join(err, r.checkLink(), r.checkTraceFile(), r.checkScenario())
	}
	return err
}

// playOutLate plays a run out from its last step, as links of earlier releases do. That is inTime, unless the run has an overhold.
func playOutLate(t *testing.T, idle, inTime *scenarios.Recording) (*scenarios.Recording, error) {
	move, steps := idle.FinishMove(), idle.Steps()
	last := steps[len(steps)-1].End
	if move.At == last {
		return inTime, nil
	}
	move.At = last
	return idle.Branch(t.Context(), move, nil)
}

func (r drivenRun) checkFaultsEnded() error {
	end := r.Trace.Head()
	for n, p := range end.Procs {
		isDownServer := p.Health == trace.Crashed && r.Trace.Nodes[n].Role != trace.Process
		if isDownServer || p.Health == trace.Paused {
			return fmt.Errorf("%s is still %v", r.Trace.Nodes[n].Name, p.Health)
		}
	}
	if len(end.Links) > 0 {
		return fmt.Errorf("the links %v are still faulty", end.Links)
	}
	for c, n := r.Trace.Cursor(), r.move.At; n < r.Trace.Len(); n++ {
		if e := c.At(n); e.Kind == trace.Fault && e.Fault == fault.Restart && r.Trace.Nodes[e.Node].Role == trace.Process {
			return fmt.Errorf("it restarts the client %s", r.Trace.Name(e.Node))
		}
	}
	return nil
}

// checkEnding compares the kind of the ending with the trace's own summary.
func (r drivenRun) checkEnding() error {
	f := r.Findings().Ending
	if (f != nil) != r.Plan.UsesLock() {
		return fmt.Errorf("the ending is %+v, but UsesLock is %v", f, r.Plan.UsesLock())
	}
	isUnsafe := len(r.Trace.Summary().Violations) > 0 || r.Result.Account.Lost > 0
	switch {
	case f == nil:
		return nil
	case isUnsafe != (f.Kind == findings.Unsafe || f.Overhold != nil):
		return fmt.Errorf("the ending is %s, with the overlaps %v", f.Kind, r.Trace.Summary().Violations)
	case isUnsafe:
		return nil
	case f.Kind == findings.Blocked:
		return r.checkStaysBlocked(f.Finding.Clients)
	case f.Kind == findings.Unknown, slices.ContainsFunc(r.Trace.Head().Procs, trace.Proc.WantsLock):
		return fmt.Errorf("a client waits, but the ending is %s", f.Kind)
	}
	return nil
}

// checkStaysBlocked lets ten more minutes pass.
func (r drivenRun) checkStaysBlocked(clients []string) error {
	later, err := r.Branch(r.ctx, scenarios.ActAt(r.Trace.Len(), "wait 10m"), nil)
	if err != nil {
		return err
	}
	for _, client := range clients {
		n, _ := r.Trace.NodeNamed(client)
		before, after := r.Trace.Head().Procs[n], later.Trace.Head().Procs[n]
		if after.Phase != before.Phase || after.Since != before.Since {
			return fmt.Errorf("%s is %v ten minutes later", client, after.Phase)
		}
	}
	return later.Stopped
}
