package check

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// A counterexample is judged again when it runs, by package internal/analysis/findings, which sees only its scenario and its trace.
// This file writes the rules of the check into that scenario.

// promisesOf returns the rules under which f was found.
func (r *rules) promisesOf(f *Counterexample, p *scenarios.Plan) findings.Promises {
	promises := findings.Promises{
		FIFO:     r.inOrder,
		Progress: f.Kind == Stuck && f.symptom != rescued, // only then does the run end where no progress is possible
		Wakeup:   f.symptom == rescued,
		Recovery: r.goal.mustAcquire,
		Requests: r.maxRequests,
		Znode:    r.goal.znode,
	}
	for i, name := range p.Processes {
		if r.goal.mustShare(i) {
			promises.Together = append(promises.Together, name)
		}
	}
	if len(promises.Together) == 1 { // a client cannot share the lock with itself
		promises.Together = nil
	}
	for _, z := range p.World.Tree {
		if r.goal.unrelated.has(z.Path) {
			promises.Unrelated = append(promises.Unrelated, z.Path)
		}
	}
	return promises
}

// permitsSource returns the name of an exercise's solution, or "" if its "places" and "share" cannot differ from the answer's.
func permitsSource(answer, solution *recipe.Recipe) string {
	if solution == nil {
		return ""
	}
	hasShares := answer.Defines("share") || solution.Defines("share")
	switch {
	case answer.Permits == solution.Permits && !hasShares:
		return ""
	case slices.Contains(recipe.Names(), solution.Name):
		return solution.Name
	}
	return solution.Sources[0].File
}

// needlessWakeup returns the first violation of [scenarios.NoHerd] in a run, and reports whether there is one.
func needlessWakeup(run *scenarios.Recording) (findings.Finding, bool) {
	report := findings.Of(findings.Run{Trace: run.Trace, NoHerd: true})
	if f, ok := report.First(findings.Herd); ok {
		return f, true
	}
	return report.First(findings.Polling)
}
