package cause

import (
	"cmp"
	"slices"

	"lockstep/trace"
)

// A Leftover is a znode that its creator no longer uses.
type Leftover struct {
	Znode
	SessionEnded bool   // its creator crashed, or its session expired, before it could delete the znode
	IsLate       bool   // its creator had begun to release the lock, or had given up
	Steps        []Step // of the acquire that created it

	Cleanup Cleanup
}

// A Cleanup is the call that should have deleted a znode: a release, or the end of an acquire that failed.
type Cleanup struct {
	Call  Call
	Start Code
	Steps []Step
	Line  int // of the call's definition, or at which the acquire failed

	Error     string // that ended a release or give_up, or ""
	ErrorLine int
}

// OfLeftover explains why a znode has not been deleted.
func OfLeftover(l Leftover) Cause {
	return firstKnown(l.createdLate, l.outlivesSession, l.afterLostCreate, l.wasReplaced, l.afterUnansweredRequest,
		l.afterError, l.afterRefusal, l.afterWrongDelete, l.withoutDelete)
}

func (l *Leftover) blame(kind Kind, line int) Cause {
	return Cause{Kind: kind, Client: l.Creator, Znode: l.Path, Line: line}
}

func (l *Leftover) isDeletedBy(s Step) bool { return IsDelete(s) && s.Path == l.Path }

// mayBeDeletedBy includes any multi, because a trace does not hold its operations in typed form.
func (l *Leftover) mayBeDeletedBy(s Step) bool { return l.isDeletedBy(s) || s.Op == trace.Multi }

func (l *Leftover) createdLate() Cause {
	if !l.IsLate {
		return Cause{}
	}
	return l.blame(LateCreate, l.Line)
}

func (l *Leftover) outlivesSession() Cause {
	if !l.SessionEnded || l.Ephemeral {
		return Cause{}
	}
	return l.blame(Persistent, l.Line)
}

// afterLostCreate detects a znode whose creator has never learned that it exists.
func (l *Leftover) afterLostCreate() Cause {
	isNamed := func(s Step) bool {
		_, isKept := s.stored(l.Path)
		return isKept || l.isDeletedBy(s)
	}
	hasLearned := slices.ContainsFunc(l.Steps, isNamed) || slices.ContainsFunc(l.Cleanup.Steps, isNamed)
	if !l.ReplyLost || hasLearned {
		return Cause{}
	}
	if l.Cleanup.Call == InRelease && !l.wasReplaced().IsKnown() {
		return Cause{} // it has held the lock with this znode
	}
	return ofLostCreate(l.Znode, l.Steps)
}

// ofLostCreate explains a znode whose create had no reply. steps are those of the acquire that created it.
func ofLostCreate(z Znode, steps []Step) Cause {
	c := Cause{Kind: Orphan, Client: z.Creator, Znode: z.Path, Line: z.Line}
	isLostCreate := func(s Step) bool { return isCreate(s) && s.Outcome == Unanswered }
	later := steps[slices.IndexFunc(steps, isLostCreate)+1:]
	for _, s := range later {
		if s.Sequential || s.Action != Request {
			break
		}
		if s.examines(z) {
			c.Kind = UnrecognizedOrphan
			c.Line = s.Then.Test()
		}
	}
	if c.Kind == Orphan && slices.ContainsFunc(later, func(s Step) bool { return s.Path == z.Path && !z.IsSequential() }) {
		c.Kind = OwnAsRival
	}
	return c
}

// wasReplaced detects a znode whose creator has joined the same queue again in the same acquire.
func (l *Leftover) wasReplaced() Cause {
	for _, s := range l.Steps {
		second := Znode{Path: s.Created, Line: s.Line}
		if l.Precedes(second) {
			return l.blame(SecondZnode, rejoiningLine(l.Steps, l.Znode, second)).with(second)
		}
	}
	return Cause{}
}

// rejoiningLine returns the line at which a client decided to create a second znode. If one helper has created both, the
// mistake may be to call it again.
func rejoiningLine(steps []Step, first, second Znode) int {
	joined, i := lastStep(steps, func(s Step) bool { return s.Created == first.Path })
	rejoined, j := lastStep(steps, func(s Step) bool { return s.Created == second.Path })
	if i < 0 || j <= i || joined.Line != rejoined.Line {
		return second.Line
	}
	if joined.OuterLine != rejoined.OuterLine {
		return rejoined.OuterLine
	}
	if previous := steps[j-1]; previous.Outcome == Unanswered {
		return cmp.Or(previous.Then.Comparison, second.Line)
	}
	return second.Line
}

// afterUnansweredRequest detects a cleanup that has ended with a request that had no reply.
func (l *Leftover) afterUnansweredRequest() Cause {
	last, _ := lastStep(l.Cleanup.Steps, IsRequest)
	if last.Outcome != Unanswered {
		return Cause{}
	}
	c := l.blame(LostCleanup, last.Line)
	c.Operation = last.Op.String()
	return c
}

func (l *Leftover) afterError() Cause {
	if l.Cleanup.Error == "" {
		return Cause{}
	}
	c := l.blame(FailedCleanup, l.Cleanup.ErrorLine)
	c.Value = l.Cleanup.Error
	return c
}

func (l *Leftover) afterRefusal() Cause {
	deletion, _ := lastStep(l.Cleanup.Steps, l.isDeletedBy)
	if deletion.Outcome != Refused {
		return Cause{}
	}
	c := l.blame(RefusedDelete, deletion.Line)
	c.Value = deletion.Error
	return c
}

func (l *Leftover) afterWrongDelete() Cause {
	wrong, i := lastStep(l.Cleanup.Steps, func(s Step) bool { return IsDelete(s) && s.Outcome == Missing })
	if i < 0 || slices.ContainsFunc(l.Cleanup.Steps, l.mayBeDeletedBy) {
		return Cause{}
	}
	c := l.blame(WrongDelete, wrong.Line)
	c.Value = wrong.Path
	return c
}

// withoutDelete detects a cleanup that has not tried to delete the znode. It blames the condition that skipped the delete.
func (l *Leftover) withoutDelete() Cause {
	if slices.ContainsFunc(l.Cleanup.Steps, l.mayBeDeletedBy) {
		return Cause{}
	}
	last, _ := lastStep(l.Cleanup.Steps, IsRequest)
	line := cmp.Or(last.Then.Test(), l.Cleanup.Start.Test(), last.Line, l.Cleanup.Line)
	if l.Cleanup.Call == InRelease {
		return l.blame(NotReleased, line)
	}
	return l.blame(NoCleanup, line)
}
