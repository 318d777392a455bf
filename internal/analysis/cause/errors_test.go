package cause

import "lockstep/trace"

func errorCases() []ruleCase {
	failure := func(call Call, steps ...Step) Failure {
		return Failure{Client: "me", Call: call, Root: root, Steps: steps}
	}
	create := request(trace.Create, "/lock/jobs/a-", Missing)
	lateCreate := create
	lateCreate.ParentExisted = true
	lateCreate.ParentDeleter = "rival"
	return []ruleCase{
		rule(NoParent, OfError, failure(InAcquire, create), func(f *Failure) { f.Steps[0].ParentExisted = true }),
		rule(DeletedParent, OfError, failure(InAcquire, lateCreate), func(f *Failure) { f.Steps[0].ParentDeleter = "" }),
		rule(NoDirectory, OfError, failure(InAcquire, Step{Op: trace.GetChildren, Path: "/jobs", Outcome: Missing}),
			func(f *Failure) { f.Steps[0].Existed = true }),
		rule(Vanished, OfError, failure(InAcquire, list(first), watch(first, Missing)), func(f *Failure) { f.Steps[1].Creator = "me" }),
		rule(UnhandledLoss, OfError, failure(InAcquire, watch(first, Unanswered)), func(f *Failure) { f.Call = InGiveUp }),
		rule(UnknownName, OfError, failure(InGiveUp, lostJoin()), func(f *Failure) { f.CleanupSteps = 1 }),
	}
}
