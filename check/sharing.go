package check

import (
	"context"

	"lockstep/scenarios"
)

// sharing records a run in which a reader waits for another reader. That violates no property of a check, so it is only a
// warning.
func (pr *prober) sharing(ctx context.Context) (*Outcome, error) {
	hasModes := len(pr.largestPlans()) > 1
	if !pr.wantsVariants() || !hasModes || pr.out.randomOnly {
		return nil, nil
	}
	reader, writer, err := sharingJobs(pr.sizes[0], pr.largestPlans()[0].Recipe.Places)
	if err != nil || reader == nil {
		return nil, err
	}
	pr.out.Unshared, err = findUnshared(ctx, pr.largestPlans()[0], reader, writer, pr.out.ignoredDelays)
	return nil, err
}

// sharingJobs returns a job that two clients can perform at once on a lock with the given number of permits, and one that
// they cannot. Either is nil if no plan has such a job.
func sharingJobs(plans []*scenarios.Plan, permits int) (reader, writer []scenarios.Task, err error) {
	for _, p := range plans {
		job := p.Job(p.Processes[0])
		r, err := searchAlone(p, job)
		switch {
		case err != nil:
			return nil, nil, err
		case countAcquires(job) > 1 || r.totalPermits == 0:
		case 2*r.totalPermits <= permits:
			reader = job
		default:
			writer = job
		}
	}
	return reader, writer, nil
}

// findUnshared returns a run in which two readers cannot hold the lock together, as the exercises on read/write locks do, or
// nil if it finds none. writer may be nil.
func findUnshared(ctx context.Context, p *scenarios.Plan, reader, writer []scenarios.Task, ignoreDelays bool) (*Finding, error) {
	if len(p.Processes) < 2 {
		return nil, nil
	}
	jobs := [][]scenarios.Task{reader, reader}
	if writer != nil && len(p.Processes) > 2 {
		jobs = append(jobs, writer)
	}
	const bothReaders = 1<<0 | 1<<1
	o := Options{Apart: true, MostStates: variantStates, ignoreDelays: ignoreDelays, goal: goal{together: bothReaders}}
	r, err := Search(ctx, firstClients(p, len(jobs)).WithJobs(jobs), o)
	if err != nil || r.Mistake == nil {
		return nil, err
	}
	r.Mistake.noteUnshared()
	if r.Mistake.symptom != unshared && r.Mistake.symptom != unsharedLivelock {
		return nil, nil
	}
	return r.Mistake, nil
}

// warnings describes the behavior that is probably a bug, but violates no property.
func (r *Result) warnings() []string {
	all := r.tolerance.warnings()
	if r.Unshared != nil {
		all = append(all, envMsg.T("warning.unshared", "who", r.Unshared.client))
	}
	return all
}
