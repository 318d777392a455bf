package cause

import (
	"slices"

	"lockstep/trace"
	"lockstep/zk"
)

// A Failure is a call that has ended with an error.
type Failure struct {
	Client string
	Call   Call
	Steps  []Step // of the call and, for give_up, of the acquire before it
	Line   int    // of the error
	Root   string // the lock's path

	CleanupSteps int // how many of the steps belong to give_up
}

// OfError explains an error by the reply that came just before it. Any other error says all that is known.
func OfError(f Failure) Cause {
	last, i := lastStep(f.Steps, func(Step) bool { return true })
	c := Cause{Client: f.Client, Line: last.Line}.at(last)
	isOwnRequest := f.Call != InGiveUp || f.CleanupSteps > 0
	switch {
	case i < 0 || !IsRequest(last):
	case !isOwnRequest && isCreate(last) && last.Outcome == Unanswered:
		c.Kind = UnknownName
		c.Line = f.Line
	case !isOwnRequest:
	case last.Outcome == Unanswered:
		c.Kind = UnhandledLoss
	case last.Outcome == Missing:
		c = f.afterMissing(last, c)
	}
	return c.orUnknown()
}

// afterMissing completes the cause of an error that follows the reply NoNode.
func (f *Failure) afterMissing(last Step, c Cause) Cause {
	isOwnZnode := last.Creator == f.Client
	wasListed := slices.ContainsFunc(f.Steps, func(s Step) bool { return s.Lists(last.Path) || s.Path == last.Path && s.Outcome == Taken })
	switch {
	case isCreate(last) && last.ParentDeleter != "":
		c.Kind = DeletedParent
		c.Znode = zk.Parent(last.Path + "0") // the name of a sequential znode may be only its number
		c.Other = last.ParentDeleter
	case isCreate(last) && !last.ParentExisted && zk.Parent(last.Path+"0") != f.Root:
		c.Kind = NoParent
		c.Znode = zk.Parent(last.Path + "0")
	case last.Op == trace.GetChildren && !last.Existed:
		c.Kind = NoDirectory
	case isRead(last) && wasListed && !isOwnZnode:
		c.Kind = Vanished
	}
	return c
}

// OfExpiredZnode explains why a client has a runtime error or waits forever at a line, after it has lost z with its session.
func OfExpiredZnode(z Znode, line int) Cause {
	return Cause{Kind: UnhandledExpiry, Client: z.Creator, Znode: z.Path, Line: line}
}
