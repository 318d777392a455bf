package cause

import "lockstep/trace"

// leftBy returns a znode that is left after a call with the given steps.
func leftBy(call Call, steps ...Step) Leftover {
	return Leftover{Znode: znodesOf("me", first)[0], Cleanup: Cleanup{Call: call, Steps: steps}}
}

// orphanAt returns a znode whose create had no reply. The steps follow that create.
func orphanAt(path string, steps ...Step) Leftover {
	return Leftover{
		Path: path, Creator: "me", ReplyLost: true,
		Steps: append([]Step{{Op: trace.Create, Outcome: Unanswered}}, steps...),
	}
}

func leftoverCases() []ruleCase {
	z := Znode{Path: first, Creator: "me"}
	deletesIt := func(l *Leftover) { l.Cleanup.Steps = append(l.Cleanup.Steps, leave(first)) }
	return []ruleCase{
		rule(LateCreate, OfLeftover, Leftover{Znode: z, IsLate: true}, func(l *Leftover) { l.IsLate = false }),
		rule(Persistent, OfLeftover, Leftover{Znode: z, SessionEnded: true}, func(l *Leftover) { l.Ephemeral = true }),
		rule(Orphan, OfLeftover, orphanAt(first, list(first)), func(l *Leftover) { l.Steps[1].Then = stores(first) }),
		rule(OwnAsRival, OfLeftover, orphanAt(shared, refusal()), func(l *Leftover) { l.Cleanup.Call = InRelease }),
		rule(UnrecognizedOrphan, OfLeftover, orphanAt(first, list(first).then(Code{Condition: 2})),
			func(l *Leftover) { l.Steps[1].Children = nil }),
		rule(SecondZnode, OfLeftover, Leftover{Znode: z, Steps: []Step{join(second)}},
			func(l *Leftover) { l.Steps[0] = join("/other/a-0000000002") }),
		rule(LostCleanup, OfLeftover, leftBy(InRelease, request(trace.Delete, first, Unanswered)), deletesIt),
		rule(FailedCleanup, OfLeftover, Leftover{Znode: z, Cleanup: Cleanup{Error: "failed"}},
			func(l *Leftover) { l.Cleanup.Steps = []Step{request(trace.Delete, first, Unanswered)} }),
		rule(RefusedDelete, OfLeftover, leftBy(InRelease, request(trace.Delete, first, Refused)),
			func(l *Leftover) { l.Cleanup.Steps[0].Path = root }),
		rule(WrongDelete, OfLeftover, leftBy(InRelease, request(trace.Delete, shared, Missing)), deletesIt),
		rule(NotReleased, OfLeftover, leftBy(InRelease, list()), func(l *Leftover) { l.Cleanup.Steps[0].Op = trace.Multi }),
		rule(NoCleanup, OfLeftover, leftBy(InGiveUp), deletesIt),
	}
}
