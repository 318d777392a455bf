package cause

func deletionCases() []ruleCase {
	afterLoss := func(d *Deletion) { d.FollowsLoss = true }
	afterExpiry := func(d *Deletion) { d.FollowsExpiry = true }
	ofOwn := func(call Call) Cause { return OfEarlyDeletion(znodesOf("me", first)[0], call, 1) }
	return []ruleCase{
		rule(DeletesInAcquire, OfDeletion, Deletion{Client: "me", Call: InAcquire}, afterLoss),
		rule(DeletesInGiveUp, OfDeletion, Deletion{Client: "me", Call: InGiveUp}, afterLoss),
		rule(DeletesInRelease, OfDeletion, Deletion{Client: "me", Call: InRelease}, afterExpiry),
		rule(RepeatedDelete, OfDeletion, Deletion{Client: "me", FollowsLoss: true}, afterExpiry),
		rule(LateDelete, OfDeletion, Deletion{Client: "me", FollowsExpiry: true}, func(d *Deletion) { d.FollowsExpiry = false }),
		rule(EarlyRelease, ofOwn, InRelease, func(call *Call) { *call = InGiveUp }),
		rule(DeletedOwn, ofOwn, InAcquire, func(call *Call) { *call = InRelease }),
	}
}
