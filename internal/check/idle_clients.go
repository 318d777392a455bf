package check

import (
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
)

// A client closes its session when its job ends. That deletes its ephemeral znodes and stops its background tasks, and
// so hides a release that leaves either behind. A real client may stay connected, which the checker represents by a
// final "wait" task: a client that holds no lock may wait forever.

// closesAfterRelease reports whether a client that runs the job closes its session right after using the lock.
func closesAfterRelease(p *scenarios.Plan, job []scenarios.JobTask) bool {
	return serviceOf(p).Sessions && hasTask(job, "release") && job[len(job)-1].Does != "wait"
}

// withIdleEnd returns a copy of p in which each client waits for an order before it closes its session.
func withIdleEnd(p *scenarios.Plan) *scenarios.Plan {
	return mapJobs(p, func(job []scenarios.JobTask) []scenarios.JobTask {
		if !closesAfterRelease(p, job) {
			return job
		}
		return append(slices.Clip(job), scenarios.JobTask{Does: "wait"})
	})
}

// Reduction: idle clients.
//
// Invariant: the search omits the final "wait" only while no state has a background task, or a client that closes a
// session that owns a record. At the first such state, it starts over with [withIdleEnd].
//
// Soundness: an idle client without tasks and records sends nothing and blocks nobody, so the other clients cannot tell
// it from a finished one. Every task appears in some state, because a close that ends one is never immediate.
//
// Tests: TestEnvironmentDependentBugs, TestBackgroundTasksOutliveTheJob.

// reliesOnClose reports whether the end of a client's job is about to clean up after the recipe.
func (m *model) reliesOnClose(w *world) bool {
	for i := range w.clients {
		needsCleanup := w.clients[i].Background || w.closesWithRecords(i)
		if needsCleanup && closesAfterRelease(m.plan, m.plan.Job(m.plan.Processes[i])) {
			return true
		}
	}
	return false
}

// closesWithRecords reports whether client i has ended its job, or is ending it, while its session still owns a record.
func (w *world) closesWithRecords(i int) bool {
	c := &w.clients[i]
	isClosing := !c.Busy && slices.ContainsFunc(c.Calls, isCloseRequest)
	jobIsOver := c.Finished || isClosing
	return jobIsOver && w.ownsRecords(i)
}

// staysIdle reports whether client i of a random run is idle and has chosen to remain so.
func (r *timedRun) staysIdle(i int) bool {
	return r.clients[i].stays && r.proc(i).Phase == trace.Idle && r.world.AwaitsOrder(r.nodes.clients[i], scenarios.GoOn)
}

// sessionAbandoned reports whether client i has stopped using its current session, which the server may still keep.
func (w *world) sessionAbandoned(i int) bool {
	return w.clients[i].Finished || w.clients[i].Proc.ConnState == trace.SessionClosed
}
