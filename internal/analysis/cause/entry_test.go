package cause

import (
	"lockstep/internal/record/label"
	"lockstep/trace"
)

func entryCases() []ruleCase {
	ofPart := func(a Acquire) Cause { return OfPartialExpiry(a, Znode{Path: shared}) }
	dataChange := Step{Action: Wait, Outcome: Notified, Notice: trace.Msg{Op: trace.Set, Path: first}}
	read := request(trace.Get, shared, Succeeded)
	overwrite := Step{Op: trace.Set, Path: shared, Outcome: Succeeded, Overwrote: "rival"}
	return []ruleCase{
		rule(NoRequest, OfEntry, outside(shared), adds(list())),
		rule(StaleState, OfEntry, Acquire{Client: "me", HasTried: true}, func(a *Acquire) { a.Own = znodesOf("me", shared) }),
		rule(FormerSession, OfEntry, Acquire{Client: "me", Own: []Znode{{Path: shared, Former: true}}, Steps: []Step{read}},
			func(a *Acquire) { a.Own[0].Former = false }),
		rule(IgnoredLoss, OfEntry, outside(shared, request(trace.Create, shared, Unanswered)), adds(refusal())),
		rule(IgnoredLoss, OfEntry, outside(shared, request(trace.Create, shared, Unanswered), read), ends(0, Taken)),
		rule(ExpiredWaiter, OfEntry, Acquire{Client: "me", Expired: true, Steps: []Step{list()}},
			func(a *Acquire) { a.Own = znodesOf("me", third) }),
		rule(ExpiredPart, ofPart, queued(first, shared), func(a *Acquire) { a.Rivals = nil }),
		rule(WrongPath, OfEntry, queued(third, first, list(first, third), strayRead()), replaces(2, watch(first, Missing))),
		rule(LoopEnded, OfEntry, outside(shared, refusal().then(Code{Deadline: 2})), func(a *Acquire) { a.Rivals = nil }),
		rule(LoopEnded, OfEntry, outside(shared, refusal().then(Code{Loop: 2}), refusal()), func(a *Acquire) { a.Steps[1].Line++ }),
		rule(TimeoutAsTurn, OfEntry, queued(third, first, watch(first, Succeeded), wait(TimedOut)), adds(list(first, third))),
		rule(NoRecheck, OfEntry, queued(third, first, watch(second, Succeeded), wait(Notified)), adds(list(first, third))),
		rule(NoRecheck, OfEntry, queued(third, first, watch(second, Missing)), func(a *Acquire) { a.Steps[1].Existed = false }),
		rule(ChangeAsTurn, OfEntry, queued(third, first, watch(first, Succeeded), dataChange), replaces(2, wait(Notified))),
		rule(NoSecondCreate, OfEntry, outside(shared, refusal(), watch(shared, Succeeded), wait(Notified)), ends(0, Succeeded)),
		rule(NoWait, OfEntry, queued(third, first, watch(first, Succeeded)), func(a *Acquire) { a.Steps[1].Watch = false }),
		rule(IgnoredRefusal, OfEntry, outside(shared, refusal()), func(a *Acquire) { a.Steps[0].Creator = "me" }),
		rule(CheckThenCreate, OfEntry, outside(shared, request(trace.Exists, shared, Missing), refusal()), ends(0, Succeeded)),
		rule(CheckThenSet, OfUnorderedEntry, outside(shared, read, overwrite), func(a *Acquire) { a.Steps[1].Versioned = true }),
		rule(MisreadOwner, OfEntry, outside(shared, refusal(), read.then(Code{Comparison: 2})), replaces(1, read)),
		rule(MisreadOwner, OfEntry, outside(shared, request(trace.Create, shared, Unanswered), read.then(Code{Comparison: 2})),
			replaces(1, read)),
		rule(DeletedOwn, OfEntry, outside(first, join(second), leave(second)), ends(1, Missing)),
		rule(NoZnode, OfEntry, outside(first, list()), func(a *Acquire) { a.Own = znodesOf("me", second) }),
		rule(NoListing, OfUnorderedEntry, queued(first, shared), adds(list(first))),
	}
}

// strayRead asks for the first znode of the queue under another parent.
func strayRead() Step {
	return Step{Op: trace.Exists, Path: "/" + label.ZnodeName(first), Outcome: Missing}
}

func queueingCases() []ruleCase {
	adoption := list(first).then(stores(first))
	return []ruleCase{
		rule(FormerSession, OfQueueing, Acquire{Client: "me", Former: znodesOf("me", first), Steps: []Step{adoption}},
			adds(join(second))),
		rule(MistakenOwner, OfQueueing, outside(first, adoption), func(a *Acquire) { a.OwnFields = []string{"place"} }),
		rule(AssumedCreate, OfQueueing, outside(first, lostJoin(), list(first)), func(a *Acquire) { a.Steps[0].Created = third }),
		rule(StaleName, OfQueueing, Acquire{Client: "me", DeletedPlace: first, Steps: []Step{list()}}, adds(lostJoin())),
	}
}

func orderCases() []ruleCase {
	selects := func(prefix string) Step { return list(first).then(Code{Orders: []Order{{Line: 2, Prefix: prefix}}}) }
	both := list(first, third)
	sortsCorrectly := replaces(1, both.then(sortsByKey(first, third)))
	early := queued(third, first)
	early.Steps = []Step{list(), join(third)}
	return []ruleCase{
		rule(DroppedOwnName, OfDroppedName, queued(first, second, selects("x-")), func(a *Acquire) { a.IsShared = true }),
		rule(DroppedOwnName, OfDroppedName, queued(first, second, selects("x-")), replaces(1, selects("c-"))),
		rule(DroppedOwnName, OfWait, queued(first, second, selects("-")), replaces(1, selects("x-"))),
		rule(NoListing, OfEntry, queued(third, first), adds(request(trace.Get, first, Succeeded))),
		rule(EarlyListing, OfEntry, early, replaces(0, list(first))),
		rule(WrongDirectory, OfEntry, queued(third, first, request(trace.GetChildren, "/", Succeeded)), adds(both)),
		rule(SortedByName, OfEntry, queued(third, first, both.then(sortsByName(third, first))), adds(watch(first, Succeeded))),
		rule(SortedByName, OfEntry, queued(third, first, both.then(Code{Ranks: true, Last: 2})), func(a *Acquire) { a.IsShared = true }),
		rule(WrongSortKey, OfEntry, queued(third, first, both.then(sortsByKey(third, first))), sortsCorrectly),
		rule(Unsorted, OfEntry, queued(third, first, list(third, first).then(Code{Last: 2})),
			func(a *Acquire) { a.Steps[1].Then.Ranks = true }),
		rule(Overlooked, OfEntry, queued(third, first, both.then(sortsByKey(third))), sortsCorrectly),
		rule(WrongTest, OfEntry, queued(third, first, both), replaces(1, list(third))),
	}
}
