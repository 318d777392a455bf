package check

import (
	"context"

	"lockstep/scenarios"
)

// sharing looks for a run in which a reader waits for another reader, as the exercises on read/write locks do. That
// violates no property of a check, so it is only a warning.
func (pr *prober) sharing(ctx context.Context) (*Outcome, error) {
	p := pr.largestPlans()[0]
	if !pr.wantsVariants() || len(pr.largestPlans()) == 1 || pr.out.randomOnly || len(p.Processes) < 2 {
		return nil, nil
	}
	var reader, writer []scenarios.Task
	for _, mix := range pr.sizes[0] {
		job := mix.Job(mix.Processes[0])
		r, err := searchAlone(mix, job)
		switch {
		case err != nil || countAcquires(job) > 1 || r.totalPermits == 0:
		case 2*r.totalPermits <= p.Recipe.Places: // two such clients fit at once
			reader = job
		default:
			writer = job
		}
	}
	if reader == nil {
		return nil, nil
	}
	jobs := [][]scenarios.Task{reader, reader}
	if writer != nil && len(p.Processes) > 2 {
		jobs = append(jobs, writer)
	}
	o := Options{Apart: true, MostStates: variantStates, ignoreDelays: pr.out.ignoredDelays, goal: goal{together: 1<<0 | 1<<1}}
	r, err := Search(ctx, firstClients(p, len(jobs)).WithJobs(jobs), o)
	if err == nil && r.Mistake != nil {
		r.Mistake.noteUnshared()
		if r.Mistake.symptom == unshared || r.Mistake.symptom == unsharedLivelock {
			pr.out.Unshared = r.Mistake
		}
	}
	return nil, err
}

// warnings describes the behavior that is probably a bug, but violates no property.
func (r *Result) warnings() []string {
	all := r.tolerance.warnings()
	if r.Unshared != nil {
		all = append(all, envMsg.T("warning.unshared", "who", r.Unshared.client))
	}
	return all
}
