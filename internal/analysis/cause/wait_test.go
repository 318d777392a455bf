package cause

import "lockstep/trace"

func waitCases() []ruleCase {
	holder := queued(first, third, join(second))
	holder.Own = znodesOf("me", first, second)
	holder.Own[0].Held = true

	twice := queued(first, third, join(second))
	twice.Own = znodesOf("me", first, second)

	orphaned := outside(third, lostJoin(), join(second))
	orphaned.Own = znodesOf("me", first, second)
	orphaned.Own[0].ReplyLost = true

	foreign := queued(first, shared, list(shared, first), watch(shared, Succeeded))
	foreign.Rivals[0].Creator = ""

	notified := outside(shared, watch(shared, Succeeded), wait(Notified))
	notified.HadTime = true

	parentWatch := watch(root, Succeeded)
	parentWatch.IsParent = true

	rival := Acquire{Client: "rival", Own: znodesOf("rival", shared, second), Steps: []Step{watch(first, Succeeded)}}
	ofDeadlock := func(a Acquire) Cause { return OfDeadlock(a, rival) }

	return []ruleCase{
		rule(NotReentrant, OfWait, holder, func(a *Acquire) { a.Own[0].Held = false }),
		rule(SecondZnode, OfWait, twice, func(a *Acquire) { a.Own[0].Former = true }),
		rule(Orphan, OfWait, orphaned, func(a *Acquire) { a.Own[0].ReplyLost = false }),
		rule(WaitsForDeleted, OfWait, outside(third, watch(shared, Missing), wait(Pending)), ends(1, Notified)),
		rule(WrongPath, OfWait, queued(third, first, list(first, third), strayRead()), replaces(1, list(second, third))),
		rule(WaitsForItself, OfWait, queued(third, first, watch(third, Succeeded)), adds(watch(first, Succeeded))),
		rule(WaitsForSuccessor, OfWait, queued(second, third, watch(third, Succeeded)), replaces(1, watch(first, Succeeded))),
		rule(MissedTurn, OfWait, queued(first, third, list(first, third), wait(Pending)), adds(watch("/gate", Succeeded))),
		rule(WatchesParent, OfWait, outside(first, parentWatch, wait(Pending)), func(a *Acquire) { a.Steps[0].Op = trace.GetChildren }),
		rule(LateChildWatch, OfWait, queued(second, third, list(first, second), list(second).watching(), wait(Pending)),
			func(a *Acquire) { a.Steps[2].Then.Comparison = 2 }),
		rule(StaleListing, OfWait, queued(second, third, list(first, second), watch(first, Missing), watch(first, Missing)),
			adds(list(second))),
		rule(ForeignChild, OfWait, foreign, func(a *Acquire) { a.Rivals[0].Creator = "rival" }),
		rule(Rejoined, OfWait, outside(first, leave(second), join(third)), replaces(0, leave("/lock/gate/a-0000000001"))),
		rule(IgnoredNotification, OfWait, notified, func(a *Acquire) { a.HadTime = false }),
		rule(LockOrder, ofDeadlock, queued(first, shared, refusal(), watch(shared, Succeeded)), replaces(1, list())),
	}
}

func fairnessCases() []ruleCase {
	rival := Acquire{Client: "rival", Own: znodesOf("rival", shared), Steps: []Step{watch(first, Succeeded)}}
	ofWaiter := func(a Acquire) Cause { return OfOvertaking(rival, a) }
	ofWinner := func(a Acquire) Cause { return OfOvertaking(a, rival) }
	ofHerd := func(a Acquire) Cause { return OfHerd(a, rival) }
	winner := outside(first, request(trace.Create, shared, Succeeded))
	winner.Own = znodesOf("me", shared)
	return []ruleCase{
		rule(NoQueue, ofWaiter, outside(shared, refusal()), adds(join(first))),
		rule(Rejoined, ofWaiter, outside(second, join(first), leave(first), join(third)), replaces(1, leave(shared))),
		rule(JumpedQueue, ofWinner, winner, adds(list(first))),
		rule(SharedWatch, ofHerd, queued(third, second, watch(first, Succeeded)), replaces(1, watch(second, Succeeded))),
		rule(Polls, OfPolling, outside(shared, wait(TimedOut)), ends(0, Notified)),
	}
}
