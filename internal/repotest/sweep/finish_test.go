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
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var logsEndings = flag.Bool("sweep.endings", false, "log the link and the ending of each run that TestFinish plays out")

// TestFinish plays every lesson out after a fault. With -sweep.all, it tries each fault of the menu at two moments.
func TestFinish(t *testing.T) {
	tier.Slow(t)
	for i, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			base := recordLesson(t, lesson)
			moves := faultsAtTwoMoments(t, base)
			if !*all {
				moves = []scenarios.Move{randomrun.Pick(rand.New(rand.NewPCG(*seed, uint64(i))), moves)}
			}
			for _, m := range moves {
				if err := playOutAfter(t, base, m); err != nil {
					t.Errorf("%v at event %d: %v", m, m.At, err)
				}
			}
		})
	}
}

func faultsAtTwoMoments(t *testing.T, base *scenarios.Recording) (moves []scenarios.Move) {
	steps := base.Stops()
	for _, i := range slices.Compact([]int{len(steps) / 4, len(steps) * 2 / 3}) {
		_, faults := randomrun.MovesAt(t, base, steps[i].N)
		moves = append(moves, faults...)
	}
	return moves
}

func playOutAfter(t *testing.T, base *scenarios.Recording, m scenarios.Move) error {
	idle, err := base.Branch(t.Context(), m, nil)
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
	if len(rec.Moves) != 2 {
		return fmt.Errorf("it has the moves %v", rec.Moves)
	}
	if f := rec.Findings().Finish; f != nil && *logsEndings {
		t.Logf("\t%s\t%s\t%s", f.Kind, linkOf(rec), recap.Finish(rec.Trace, f))
	}
	r := drivenRun{Recording: rec, ctx: t.Context(), parent: idle, move: rec.Moves[1]}
	return errors.Join(r.checkStepOfMove(), r.checkLink(), r.checkTraceFile(), r.checkScenario(), r.checkFaultsEnded(), r.checkEnding())
}

func (r drivenRun) checkFaultsEnded() error {
	end := r.Trace.Head()
	for n, p := range end.Procs {
		isDownServer := p.Life == trace.Crashed && r.Trace.Nodes[n].Role != trace.Process
		if isDownServer || p.Life == trace.Paused {
			return fmt.Errorf("%s is still %v", r.Trace.Nodes[n].Name, p.Life)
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
	f := r.Findings().Finish
	if (f != nil) != r.Plan.UsesLock() {
		return fmt.Errorf("the ending is %+v, but UsesLock is %v", f, r.Plan.UsesLock())
	}
	isUnsafe := len(r.Trace.Summary().Violations) > 0 || r.Result.Account.Lost > 0
	switch {
	case f == nil:
		return nil
	case isUnsafe != (f.Kind == findings.Unsafe):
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
	later, err := r.Branch(r.ctx, scenarios.Move{At: r.Trace.Len(), Act: "wait 10m"}, nil)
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
