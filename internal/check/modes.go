package check

import (
	"context"
	"errors"
	"slices"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// alone returns a plan in which only the first client of p runs, with the given job.
func alone(p *scenarios.Plan, job []scenarios.JobTask) *scenarios.Plan {
	c := *p
	c.Processes = p.Processes[:1]
	return c.WithJobs([][]scenarios.JobTask{job})
}

// searchAlone searches the first few states of a single client's job.
func searchAlone(p *scenarios.Plan, job []scenarios.JobTask) (*Result, error) {
	return Search(context.Background(), alone(p, job), Options{MostStates: 500})
}

// supportsDowngrade reports whether a single client can perform a downgrade twice. It must not depend on an expiry,
// because a client that waits for its own lease to end has lost the lock rather than downgraded it.
func supportsDowngrade(p *scenarios.Plan, downgrade []scenarios.JobTask) bool {
	job := slices.Concat(downgrade, downgrade)
	if r, err := searchAlone(p, job); err != nil || !r.Complete {
		return false
	}
	m, err := newModel(context.Background(), alone(p, job), &Options{}, recipe.Abstraction{})
	if err != nil {
		return false
	}
	defer m.close()
	s := m.newSoloRun(m.initialState(Budget{}), 0)
	for holds := 2 * 3; holds > 0; { // each downgrade has three holds
		mv, ok := move{kind: proceed}, true
		if s.state.clients[0].CanProceed {
			holds--
		} else {
			mv, ok = s.next(maxSoloMoves)
		}
		if !ok {
			return false
		}
		s.apply(s.state, mv)
	}
	return true
}

// checkDefaultMode returns an error if the recipe evidently expects its callers to name a mode, but does not declare
// its modes. Checking it with my.mode set to None would blame the lock for a call that it does not support.
func checkDefaultMode(p *scenarios.Plan) error {
	jobs := p.JobVariants()
	modes := p.Recipe.Modes()
	if len(jobs) == 1 || len(modes) < 2 || p.Recipe.DeclaredModes() != nil {
		return nil
	}
	r, err := searchAlone(p, jobs[0])
	if err != nil || r.Mistake == nil {
		return nil
	}
	if isError := r.Mistake.Kind == RuntimeError || r.Mistake.Kind == UnexpectedError; !isError {
		return nil
	}
	for _, job := range jobs[1:] {
		if countAcquires(job) > 1 {
			continue
		}
		if named, err := searchAlone(p, job); err != nil || named.Mistake != nil {
			return nil
		}
	}
	return errors.New(envMsg.T("error.default-mode", "cause", r.Mistake.ending(), "modes", quoteModes(modes)))
}

func quoteModes(modes []string) string { return `"` + strings.Join(modes, `", "`) + `"` }

// usesMode reports whether a client of p acquires the lock in the given mode.
func usesMode(p *scenarios.Plan, mode string) bool {
	uses := func(t scenarios.JobTask) bool { return t.Does == "acquire" && t.Mode == mode }
	return slices.ContainsFunc(p.Processes, func(name string) bool { return anyTask(p.Job(name), uses) })
}

// noteUntriedModes records the modes that the recipe compares with my.mode but no client uses. If the checker chose the
// modes, that makes the verdict inconclusive. If a scenario's jobs chose them, it is only an assumption.
func (out *LockVerdict) noteUntriedModes(mixes []*scenarios.Plan) {
	recipe := mixes[0].Recipe
	untried := func(mode string) bool {
		return !slices.ContainsFunc(mixes, func(p *scenarios.Plan) bool { return usesMode(p, mode) })
	}
	for _, mode := range recipe.ComparedModes() {
		if untried(mode) {
			out.untriedModes = append(out.untriedModes, mode)
		}
	}
	if declared := recipe.DeclaredModes(); out.untriedModes != nil && declared != nil && !slices.ContainsFunc(declared, untried) {
		out.addDoubt(envMsg.T("doubt.modes", "modes", quoteModes(out.untriedModes)))
	}
}

// defaultModeHint returns advice if a counterexample has a client without a mode although the recipe names several
// modes. Otherwise it returns "".
func defaultModeHint(p *scenarios.Plan) string {
	if modes := p.Recipe.Modes(); len(modes) > 1 && p.Recipe.DeclaredModes() == nil && usesMode(p, "") {
		return envMsg.T("hint.default-mode", "modes", quoteModes(modes))
	}
	return ""
}
