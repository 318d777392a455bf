package check

import (
	"context"
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A pardon reports whether the grader accepts a finding that package findings has excused. It does not accept all of them,
// because the task may be to renew a lease, or to recover from a fault.
type pardon func(findings.Finding) bool

func pardonNothing(findings.Finding) bool { return false }

// unavoidableIn returns the pardon for an exercise's script, which accepts what also happens to the solution. If no solution
// runs, nothing shows that a finding is unavoidable.
func unavoidableIn(ctx context.Context, p *scenarios.Plan) pardon {
	if p.Exercise.Solution == nil {
		return pardonNothing
	}
	reference := *p
	reference.Recipe = p.Exercise.Solution
	run, err := runToCompletion(ctx, &reference)
	if err != nil {
		return pardonNothing
	}
	return func(f findings.Finding) bool {
		return slices.ContainsFunc(run.Findings().All(f.Kind), func(g findings.Finding) bool {
			hasSameClient := f.Kind == findings.Exclusion || g.Client() == f.Client() // any waiter may follow a stale holder
			return g.Status == findings.Excused && hasSameClient
		})
	}
}

// covers reports whether there are findings, and all are excused and pardoned.
func (accepts pardon) covers(all []findings.Finding) bool {
	counts := func(f findings.Finding) bool { return f.Status != findings.Excused || !accepts(f) }
	return len(all) > 0 && !slices.ContainsFunc(all, counts)
}

// firstBlamed returns the first of the clients whose findings the pardon does not cover, or "".
func (accepts pardon) firstBlamed(clients []string, all []findings.Finding) string {
	for _, name := range clients {
		own := slices.DeleteFunc(slices.Clone(all), func(f findings.Finding) bool { return !slices.Contains(f.Clients, name) })
		if !accepts.covers(own) {
			return name
		}
	}
	return ""
}

func runToCompletion(ctx context.Context, p *scenarios.Plan) (*scenarios.Recording, error) {
	return scenarios.Record(ctx, p, 0, []scenarios.Move{scenarios.CompleteAt(0)}, nil)
}

// scriptFailure runs p until every client has finished or is stuck. It returns the failure, or nil if there is none.
func scriptFailure(ctx context.Context, p *scenarios.Plan, accepts pardon) (*Counterexample, error) {
	run, err := runToCompletion(ctx, p)
	if err != nil {
		return nil, err
	}
	f := &Counterexample{Run: run, steps: len(p.Script)}
	r, report := run.Result, run.Findings()
	waiter := accepts.firstBlamed(r.Waiting, report.All(findings.Progress))
	failed := accepts.firstBlamed(failedClients(run.Trace), report.All(findings.Error))
	switch {
	case run.Stopped != nil:
		f.Kind = RuntimeError
	case len(r.Violations) > 0 && !accepts.coversOverlaps(run):
		f.Kind = TooManyHolders
	case waiter != "":
		f.Kind = Stuck
		f.client = waiter
		f.function = "acquire"
		f.symptom = leftWaiting
	case failed != "":
		f.Kind = UnexpectedError
		f.client = failed
	case r.AcquireError != "":
		f.Kind = UnexpectedError
	default:
		return nil, nil
	}
	return f, nil
}

// coversOverlaps reports whether the run's overlaps are acceptable. If the holders write, only fencing makes them so.
func (accepts pardon) coversOverlaps(run *scenarios.Recording) bool {
	if r := run.Result; r.Writes.Accepted != 0 {
		return r.Account.Lost == 0
	}
	return accepts.covers(run.Findings().All(findings.Exclusion))
}

func failedClients(t *trace.Trace) (names []string) {
	for n, p := range t.Head().Procs {
		if p.Phase == trace.Failed {
			names = append(names, t.Name(trace.Node(n)))
		}
	}
	return names
}
