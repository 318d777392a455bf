package cause

import (
	"cmp"
	"slices"

	"lockstep/trace"
	"lockstep/zk"
)

// OfEntry explains why a client entered the critical section out of turn, that is, why its acquire returned too early.
// The caller must first establish that it did, for example with [Acquire.IsOutOfTurn], because some rules also match a
// correct lock.
func OfEntry(a Acquire) Cause {
	return firstKnown(a.fromStaleState, a.afterUnansweredRequest, a.afterExpiry, a.withoutRequest, a.withFormerZnode,
		a.withoutQueueing, a.withMisplacedPrefix,
		// The remaining rules may assume that a.Steps is not empty, because withoutRequest did not match.
		a.afterMisordering, a.afterWrongPath, a.afterDeadline, a.afterLastRetry,
		a.afterWait, a.afterNodeExists, a.withoutWaiting, a.withoutZnode, a.withoutListing, a.despiteListing)
}

// OfUnorderedEntry is like [OfEntry] for a lock whose znodes do not show whose turn it is. It applies only the rules that
// never match a correct lock.
func OfUnorderedEntry(a Acquire) Cause {
	return firstKnown(a.fromStaleState, a.withoutRequest, a.afterBlindWrite, a.withoutRivalCheck)
}

// OfPartialExpiry explains the entry of a client that needs several znodes, and has lost one of them with its session. A rival
// must have taken that place, and the client must not have queued for it again.
func OfPartialExpiry(a Acquire, lost Znode) Cause {
	replaces := func(z Znode) bool { return z.Path == lost.Path || z.sharesQueue(lost) }
	if len(a.Own) == 0 || slices.ContainsFunc(a.Own, replaces) || !slices.ContainsFunc(a.Rivals, replaces) {
		return Cause{}
	}
	return a.blame(ExpiredPart, a.Own[0].Line).about(lost).with(a.Own[0])
}

// OfIgnoredRemoval explains the entry of a client whose only znode has been deleted from outside, as by an operator. The
// client is at fault only if a reply has shown it that.
func OfIgnoredRemoval(a Acquire, lost Znode) Cause {
	_, created := a.last(func(s Step) bool { return s.Created == lost.Path })
	reply, i := a.last(func(s Step) bool { return s.foundFree(lost.Path) })
	if len(a.Own) > 0 || created < 0 || i < created {
		return Cause{}
	}
	return a.blame(NoZnode, cmp.Or(reply.Then.Test(), reply.Line)).about(lost)
}

// firstKnown returns the cause from the first rule that matches. A rule that does not match returns the zero Cause.
func firstKnown(rules ...func() Cause) Cause {
	for _, rule := range rules {
		if c := rule(); c.IsKnown() {
			return c
		}
	}
	return Cause{}
}

// IsOutOfTurn reports whether the znodes show that the client has no right to the lock: its current session owns no
// znode, or a rival's znode is ahead of its own.
func (a *Acquire) IsOutOfTurn() bool {
	_, _, isBehind := a.rivalAhead()
	return isBehind || !slices.ContainsFunc(a.Own, isCurrent)
}

func isCurrent(z Znode) bool { return !z.Former }

// rivalAhead returns the client's first znode in a queue, and the nearest znode of a rival that is ahead of it.
func (a *Acquire) rivalAhead() (own, rival Znode, ok bool) {
	for _, own := range a.Own {
		isFirstInQueue := !slices.ContainsFunc(a.Own, func(z Znode) bool { return z.Precedes(own) })
		for _, rival := range slices.Backward(a.Rivals) {
			if isFirstInQueue && rival.Precedes(own) {
				return own, rival, true
			}
		}
	}
	return Znode{}, Znode{}, false
}

// fromStaleState detects a client that believes that it holds the lock because of an earlier acquire.
func (a *Acquire) fromStaleState() Cause {
	if !a.HasTried || len(a.Own) > 0 || slices.ContainsFunc(a.Steps, IsRequest) {
		return Cause{}
	}
	return a.blame(StaleState, a.Start.Test())
}

func (a *Acquire) withoutRequest() Cause {
	if slices.ContainsFunc(a.Steps, IsRequest) {
		return Cause{}
	}
	return a.blame(NoRequest, cmp.Or(a.Start.Test(), a.Start.Last))
}

// withFormerZnode detects a client that restarted and mistook the znode of its former session for its own.
func (a *Acquire) withFormerZnode() Cause {
	if len(a.Own) == 0 || slices.ContainsFunc(a.Own, isCurrent) {
		return Cause{}
	}
	return a.blame(FormerSession, a.adoptionLine(a.Own[0])).about(a.Own[0])
}

// adoptionLine returns the line at which the client mistook z for its own znode, or 0. That is the line that stored the
// name of z, or else the condition evaluated after the first reply that showed z.
func (a *Acquire) adoptionLine(z Znode) int {
	if line := a.assignmentLine(z); line != 0 {
		return line
	}
	for _, s := range a.Steps {
		isAboutZnode := isRead(s) && s.Path == z.Path
		if isAboutZnode || s.Lists(z.Path) {
			return cmp.Or(s.Then.Test(), s.Line)
		}
	}
	return 0
}

// afterUnansweredRequest detects a client that treated an unanswered request as successful.
func (a *Acquire) afterUnansweredRequest() Cause {
	last, i := a.last(IsRequest)
	if i < 0 || last.Outcome != Unanswered {
		return Cause{}
	}
	return a.blame(IgnoredLoss, cmp.Or(last.Then.Test(), last.Line)).at(last)
}

// afterExpiry detects a client that has not noticed the loss of its znode. It blames the last chance to do so.
func (a *Acquire) afterExpiry() Cause {
	if !a.Expired || len(a.Own) > 0 {
		return Cause{}
	}
	last, _ := a.last(func(Step) bool { return true })
	return a.blame(ExpiredWaiter, cmp.Or(last.Then.Test(), last.Line))
}

func (a *Acquire) withoutQueueing() Cause { return OfQueueing(*a) }

// afterWrongPath detects a client that has looked for a rival's znode in the wrong directory, and so believes that it is gone.
func (a *Acquire) afterWrongPath() Cause {
	last, _ := a.last(IsRequest)
	if !a.hasWrongPath(last) {
		return Cause{}
	}
	return a.blame(WrongPath, last.Line).at(last)
}

// afterDeadline detects a client that has entered because its time was up.
func (a *Acquire) afterDeadline() Cause {
	line := a.Steps[len(a.Steps)-1].Then.Deadline
	rival, hasRival := a.blockingRival()
	if line == 0 || !hasRival {
		return Cause{}
	}
	return a.blame(LoopEnded, line).about(rival)
}

// afterLastRetry detects a client that entered because its retry loop ended: its last step had the same
// outcome as an earlier one that caused a retry.
func (a *Acquire) afterLastRetry() Cause {
	last := a.Steps[len(a.Steps)-1]
	isRetryable := slices.Contains([]StepOutcome{Notified, TimedOut, Taken, Missing}, last.Outcome)
	isSame := func(s Step) bool { return s.Line == last.Line && s.Op == last.Op && s.Outcome == last.Outcome }
	_, i := lastStep(a.Steps[:len(a.Steps)-1], isSame)
	rival, hasRival := a.blockingRival()
	if !isRetryable || last.Line == 0 || i < 0 || !hasRival {
		return Cause{}
	}
	loop, _ := lastStep(a.Steps[i:], func(s Step) bool { return s.Line == last.Line && s.Then.Loop != 0 })
	line := cmp.Or(loop.Then.Loop, last.Then.Comparison) // the loop's own bound, or the test before a "break"
	if line == 0 {
		return Cause{}
	}
	return a.blame(LoopEnded, line).about(rival)
}

// blockingRival returns the rival's znode that should have blocked the client: the one ahead of it in the queue, or
// else the one that it requested most recently.
func (a *Acquire) blockingRival() (Znode, bool) {
	if _, rival, isBehind := a.rivalAhead(); isBehind {
		return rival, true
	}
	for _, s := range slices.Backward(a.LastRound()) {
		if rival, ok := find(a.Rivals, s.Path); ok {
			return rival, true
		}
	}
	return Znode{}, false
}

// afterWait detects a client that entered as soon as a wait ended, without checking the lock again.
func (a *Acquire) afterWait() Cause {
	request, i := a.last(IsRequest)
	waits := a.Steps[i+1:]
	wait, w := lastStep(waits, func(s Step) bool { return s.Action == Wait })
	watch, _ := lastStep(a.LastRound(), isWatch)
	changed, isRivalZnode := find(a.Rivals, wait.Notice.Path)
	foundDeleted := isRead(request) && request.Outcome == Missing && request.Existed
	switch {
	case wait.Outcome == Notified && wait.Notice.Op == trace.Set && isRivalZnode:
		return a.blame(ChangeAsTurn, wait.Line).about(changed)
	case wait.Outcome == Notified && wait.Notice.Op != trace.Set && watch.Watch:
		return a.afterChange(watch, wait.Line)
	case w >= 0 && wait.Outcome == TimedOut:
		return a.afterTimeout(wait)
	case w >= 0:
		return Cause{}
	case foundDeleted:
		return a.afterChange(request, request.Line)
	case len(waits) > 0:
		return a.afterTimeout(waits[len(waits)-1])
	}
	return Cause{}
}

// afterChange explains an entry after the client has learned that the znode of a request is deleted, or that its children
// have changed.
func (a *Acquire) afterChange(request Step, line int) Cause {
	own, rival, _ := a.rivalAhead()
	hasQueued := slices.ContainsFunc(a.Steps, func(s Step) bool { return isCreate(s) && s.Outcome == Succeeded })
	switch {
	case len(a.Own) == 0 && hasQueued:
		return Cause{} // its znode is gone, which withoutZnode reports
	case len(a.Own) == 0:
		return a.blame(NoSecondCreate, line).at(request)
	}
	c := a.blame(NoRecheck, line).about(rival).with(own)
	c.Operation = request.Op.String()
	return c
}

func (a *Acquire) afterTimeout(wait Step) Cause {
	rival, ok := a.blockingRival()
	if !ok {
		return Cause{}
	}
	return a.blame(TimeoutAsTurn, wait.Line).about(rival)
}

// afterNodeExists detects a client that has entered although its last create found the znode of a rival.
func (a *Acquire) afterNodeExists() Cause {
	create, i := a.last(isCreate)
	_, isRivalZnode := find(a.Rivals, create.Path)
	neededZnode := isRivalZnode || len(a.Own) == 0
	if create.Outcome != Taken || create.Creator == a.Client || !neededZnode {
		return Cause{}
	}
	for _, s := range a.Steps[i+1:] {
		switch examinesZnode := isRead(s) && s.Path == create.Path && s.Outcome == Succeeded; {
		case examinesZnode && s.Then.Comparison != 0 && s.Then.Comparison != create.Then.Comparison:
			return a.blame(MisreadOwner, s.Then.Comparison).at(s)
		case !examinesZnode || s.Watch:
			return Cause{}
		}
	}
	if i > 0 && a.Steps[i-1].foundFree(create.Path) {
		return a.blame(CheckThenCreate, create.Line).at(create)
	}
	return a.blame(IgnoredRefusal, create.Line).at(create)
}

// foundFree reports whether the reply to s has shown that there is no znode at a path.
func (s Step) foundFree(path string) bool {
	if isListing(s) {
		return s.Path == zk.Parent(path) && s.Children != nil && !s.Lists(path)
	}
	return isRead(s) && s.Path == path && s.Outcome == Missing
}

// withoutWaiting detects a client whose last step has set a watch on the znode of a rival.
func (a *Acquire) withoutWaiting() Cause {
	last := a.Steps[len(a.Steps)-1]
	rival, isRivalZnode := find(a.Rivals, last.Path)
	if !last.Watch || !isRead(last) || !isRivalZnode {
		return Cause{}
	}
	return a.blame(NoWait, cmp.Or(last.Then.Test(), last.Line)).about(rival)
}

func (a *Acquire) withoutZnode() Cause {
	if len(a.Own) > 0 {
		return Cause{}
	}
	create, i := a.last(isCreate)
	deletion, d := a.last(func(s Step) bool { return IsDelete(s) && s.Creator == a.Client && s.Outcome == Succeeded })
	switch {
	case d > i:
		return a.blame(DeletedOwn, deletion.Line).at(deletion)
	case create.Outcome == Unanswered:
		return a.afterLostCreate(create)
	}
	decision, _ := a.last(func(s Step) bool { return s.Then.Test() != 0 })
	return a.blame(NoZnode, decision.Then.Test())
}

// afterLostCreate explains the entry of a client whose create has not been executed.
func (a *Acquire) afterLostCreate(create Step) Cause {
	for _, rival := range a.Rivals {
		examinesRival := func(s Step) bool { return isRead(s) && s.Path == rival.Path && s.Then.Comparison != 0 }
		if slices.ContainsFunc(a.Steps, examinesRival) {
			return a.blame(MisreadOwner, a.adoptionLine(rival)).about(rival)
		}
	}
	return a.blame(IgnoredLoss, create.Line).at(create)
}

// withoutRivalCheck detects a client that created a znode with a name that no rival uses, and entered without
// checking for rivals.
func (a *Acquire) withoutRivalCheck() Cause {
	isUncontended := func(s Step) bool { return isCreate(s) && s.Outcome == Succeeded }
	if len(a.Own) != 1 || len(a.Rivals) == 0 || len(a.Steps) != 1 || !isUncontended(a.Steps[0]) {
		return Cause{}
	}
	if a.IsShared && !a.Own[0].IsSequential() {
		return Cause{} // the names may be those of different resources
	}
	return a.blame(NoListing, a.Own[0].Line).about(a.Rivals[0]).with(a.Own[0])
}

// afterBlindWrite detects a client that has read a znode and then set it without a version, although a rival had set it
// in between.
func (a *Acquire) afterBlindWrite() Cause {
	write, i := a.last(IsRequest)
	if write.Op != trace.Set || write.Outcome != Succeeded || write.Versioned || write.Overwrote == "" {
		return Cause{}
	}
	if _, read := lastStep(a.Steps[:i], func(s Step) bool { return isRead(s) && s.Path == write.Path }); read < 0 {
		return Cause{}
	}
	c := a.blame(CheckThenSet, write.Line).at(write)
	c.Other = write.Overwrote
	return c
}
