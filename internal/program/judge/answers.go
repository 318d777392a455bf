package judge

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"time"

	"lockstep/trace"
)

// This file judges the ways in which a call or a process ends.

var (
	// timeoutWords matches the errors with which locks report their own timeouts.
	timeoutWords = regexp.MustCompile(`(?i)timed?[ _-]?out|deadline|within \d|超时`)

	// znodePath matches a path in an error. A user may have named a znode after anything.
	znodePath = regexp.MustCompile(`(^|[\s'"(=:\[])/[^\s'",)\]]+`)

	// programmingError matches the exceptions and panics that only a mistake in the program raises. Their texts quote its names.
	programmingError = regexp.MustCompile(`\b(` + pythonMistakes + `|` + javaMistakes + `|` + goMistakes + `)\b`)
)

const (
	pythonMistakes = `(Name|UnboundLocal|Attribute|Type|Value|Key|Index|Import|ModuleNotFound|` +
		`ZeroDivision|Overflow|Syntax|NotImplemented|Recursion)Error`
	javaMistakes = `(NullPointer|ClassCast|IllegalArgument|NumberFormat|Arithmetic|` +
		`UnsupportedOperation|NoSuchElement|ClassNotFound)Exception|` +
		`\w*IndexOutOfBoundsException|(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod)Error`
	goMistakes = `runtime error`
)

// IsProgrammingError reports whether only a mistake in the program can have raised an error.
func IsProgrammingError(text string) bool { return programmingError.MatchString(text) }

// mayReportTimeout reports whether the error of a call can be the lock's way to give up.
func (c *Client) mayReportTimeout(e Event) bool {
	return c.Phase == trace.Acquiring && c.mayHaveTimedOut(e) && !IsProgrammingError(e.Text)
}

// reportsTimeout reports whether the error of a call can be the lock's way to give up, and says that it is.
func (c *Client) reportsTimeout(e Event) bool {
	return c.mayReportTimeout(e) && mentionsTimeout(e.Text)
}

func mentionsTimeout(errorText string) bool {
	return timeoutWords.MatchString(znodePath.ReplaceAllString(errorText, " "))
}

// givesUp reports whether the error of a call is the lock's own timeout. After a short wait, the error must say so.
func (s *State) givesUp(c *Client, e Event) bool {
	return s.hasRunOutOfTime(c, e) || c.reportsTimeout(e)
}

// answer judges the return of a call.
func (s *State) answer(c *Client, e Event) {
	acquiring := c.Phase == trace.Acquiring
	if acquiring && c.waitedForRival() && !c.watched { // notify measures the waits that end with a notification
		s.noteWait(e.Took)
	}
	s.endBurst(c, e)
	switch {
	case e.Kind == Unsupported:
		s.fallBackToAcquire(c)
	case e.Kind == Failed && s.givesUp(c, e):
		s.Notes.OwnTimeout = e.Text
		s.checkTimeout(c, e)
	case e.Kind == Failed:
		s.checkError(c, e)
	case e.Kind == TimedOut:
		s.checkTimeout(c, e)
	case acquiring:
		s.checkAcquire(c, e)
	default:
		s.noteEmptyRelease(c, e)
		s.setPhase(c, trace.Idle)
	}
}

// fallBackToAcquire turns a try that the program does not support into an acquire, which does not count as a fault.
func (s *State) fallBackToAcquire(c *Client) {
	if c.Timed {
		s.faults--
		s.tries--
	}
	c.call = Acquire
	c.Timed = false
}

// noteEmptyRelease marks the claims of c if its release has returned in e without sending a request. That is no violation
// yet, because a library may delete them in the background, but it explains a znode that stays.
func (s *State) noteEmptyRelease(c *Client, e Event) {
	sentRequest := c.releaseSent || e.Queued
	if c.Phase != trace.Releasing || sentRequest {
		return
	}
	for _, path := range s.ClaimsOf(c) {
		s.znodes[path].unreleased = true
	}
}

// noteWait records how long a client has waited for a holder. After a fault, there may have been none.
func (s *State) noteWait(d time.Duration) {
	const harmless = AfterLongHold | AfterHighSequence | AfterSweep // they affect no process or connection
	if s.triggers&^harmless == 0 {
		s.Notes.LongestWait = max(s.Notes.LongestWait, d)
	}
}

// checkAcquire checks mutual exclusion and fairness when c acquires the lock.
func (s *State) checkAcquire(c *Client, e Event) {
	watching := c.WaitsOn != ""
	c.entry = s.entryOf(c, e)
	s.setPhase(c, trace.Holding)
	s.Notes.Acquired = true
	s.LockedOut = nil
	s.noteSleep(c)
	s.endStall()
	if c.woken {
		*s.Evidence.wakes(c.call) = true
		*s.known.wakes(c.call) = true
	}
	for _, o := range s.Clients {
		if o == c {
			continue
		}
		o.wait.metHolder = true
		if o.Holds() && !c.Stale { // a stale client may have won the lock before o did
			s.noteOverlap(c, o, e, watching)
		}
		if c.overtakes(o) && s.faults == 0 { // a fault can cost a client its place
			s.Notes.Unfair = true
		}
	}
}

// checkError checks that a fault excuses the failure of a call.
func (s *State) checkError(c *Client, e Event) {
	acquiring := c.Phase == trace.Acquiring
	mayFail := c.mayFail()
	mayBeTimeout := c.mayReportTimeout(e) && !s.answersRefusal(c)
	foundExisting := c.FoundExisting
	c.failure = Reason{Cause: CallFailed, Who: c.Index, Phase: c.Phase, Text: e.Text}
	s.setPhase(c, trace.Failed)
	if mayFail {
		return
	}
	s.checkTheft()
	v := Violation{Property: NoErrors, Symptom: Failure, Reasons: []Reason{c.failure}, errorKey: c.failure.errorKey()}
	if acquiring && s.missedDeletion(c) {
		v.Symptom = MissedWatch
	}
	switch {
	case c.Robbed:
		v.Symptom = Theft
		v.Reasons = slices.Concat(v.Reasons, s.theft)
	case acquiring && c.wait.lostParent():
		v.Symptom = DeletedParent
		v.Reasons = append(v.Reasons, c.becauseOf(ParentDeleted, c.wait.refusal.deleter, c.wait.refusal.path))
	case acquiring && v.Symptom == Failure && c.wait.lostChild():
		v.Symptom = VanishedChild
		v.Reasons = append(v.Reasons, c.because(ChildVanished, c.wait.refusal.path))
	case foundExisting != nil:
		v.Symptom = CreateRace
		v.Reasons = append(v.Reasons, *foundExisting)
	case mayBeTimeout && c.contended && !c.woken:
		v.Reasons = append(v.Reasons, c.because(MayBeTimeout, ""))
	case c.Fault != 0 && v.Symptom == Failure: // c is not excused, so the fault came before this acquire
		v.Reasons = append(v.Reasons, c.because(HadRecovered, ""))
	}
	s.report(v)
}

// existingParent returns a reason if request m of c, which has just been served, is the create of a znode that another client
// has created to stay, such as the parent of the queue. Otherwise it returns nil.
func (s *State) existingParent(c *Client, m trace.Msg) *Reason {
	z := s.znodes[m.Path]
	if m.Op != trace.Create || m.Append || z == nil {
		return nil
	}
	if z.isClaim || z.owner == nil || z.owner == c {
		return nil
	}
	return new(c.becauseOf(CreatedFirst, z.owner, m.Path))
}

// MayHaveKeptLock reports whether the release of c has failed and may have left the lock taken.
func (s *State) MayHaveKeptLock(c *Client) bool {
	releaseFailed := c.In(trace.Failed) && c.failure.Phase == trace.Releasing
	return releaseFailed && s.MayHaveClaim(c)
}

// IsAssumedToExit reports whether c may have kept the lock after a fault that a release cannot be required to overcome. One
// retry overcomes a single loss, but any number of retries can run out.
func (s *State) IsAssumedToExit(c *Client) bool {
	return s.MayHaveKeptLock(c) && !c.mustCompleteRelease()
}

// mustCompleteRelease reports whether the client's latest release has met only a fault that every production lock meets: one
// lost connection, or a short outage. Its session has survived, and so has its znode.
func (c *Client) mustCompleteRelease() bool {
	isEveryday := c.releaseLosses == 1 || c.hadOutage
	return isEveryday && !c.Stale
}

// WasCutShort reports whether the call of c that ends in e has run out of time while Lockstep delayed its recovery from a fault.
// The call may then have abandoned its clean-up, through no fault of the lock.
func (c *Client) WasCutShort(e Event) bool {
	if e.Kind == Succeeded || !c.Excused {
		return false
	}
	awaitsServer := e.Queued && e.Silence >= noticeable
	isLate := c.recoveryDelay >= noticeable && e.Kind == Failed && mentionsTimeout(e.Text)
	return awaitsServer || isLate
}

// noteAssumedExit records that the rest of the run depends on the exit of c, which the program has not shown.
func (s *State) noteAssumedExit(c *Client) {
	c.assumedExit = true
	s.Notes.AssumedExit = cmp.Or(c.failure.Text, "error") // the program may have given no text
}

// checkExit checks the exit of a client's process. Many services exit when they lose their session, their znode or the
// servers, and one that cannot release the lock frees it that way.
func (s *State) checkExit(c *Client, e Event) {
	if c.Expired || c.removedClaim != "" || c.hadOutage || c.IsCut || s.MayHaveKeptLock(c) {
		return
	}
	reasons := []Reason{{Cause: ProcessExited, Who: c.Index, Text: e.Text}}
	if c.FoundExisting != nil {
		reasons = append(reasons, *c.FoundExisting)
	}
	s.report(Violation{Property: NoExit, Symptom: Exit, Reasons: reasons, Output: e.Output})
}

// followsTimeout reports whether a timeout may have led to a symptom. A refusal is itself an acquire that gives up.
func (s *State) followsTimeout(symptom Symptom) bool {
	if s.tries > 0 {
		return true
	}
	return s.gaveUp && symptom != Refusal
}

// isLeftoverOfOtherThan reports whether the violation is a znode that a client other than c has left behind.
func (v *Violation) isLeftoverOfOtherThan(c *Client) bool {
	return slices.ContainsFunc(v.Reasons, func(r Reason) bool { return r.Cause == LeftBehind && r.Who != c.Index })
}

// report records the first violation of the run, with the faults that have led to it.
func (s *State) report(v Violation) {
	if s.Violation != nil || s.Undecided {
		return
	}
	v.Triggers |= s.triggers
	if s.followsTimeout(v.Symptom) {
		v.Triggers |= AfterTimeout
	}
	for _, c := range s.Clients {
		if c.carriedOn != nil {
			v.Reasons = slices.Concat([]Reason{*c.carriedOn}, v.Reasons)
		}
		if c.retried != nil && !v.isLeftoverOfOtherThan(c) {
			v.Reasons = append(v.Reasons, *c.retried)
		}
		if c.assumedExit {
			v.Reasons = append(v.Reasons, Reason{Cause: AssumedExit, Who: c.Index, Text: c.failure.Text})
		}
		if c.partlyExpired {
			v.Reasons = append(v.Reasons, c.because(OneSession, ""))
		}
		if c.burstLosses.several() {
			v.Reasons = append(v.Reasons, Reason{Cause: LostInARow, Who: c.Index, Text: strconv.Itoa(int(c.burstLosses))})
		}
	}
	v.Reasons = slices.Concat(v.Reasons, s.swept)
	isLeftover := slices.ContainsFunc(v.Reasons, func(r Reason) bool { return r.Cause == LeftBehind })
	if s.triggers&AfterOutage != 0 && isLeftover {
		v.Reasons = append(v.Reasons, Reason{Cause: SessionsSurvived})
	}
	s.Violation = &v
}
