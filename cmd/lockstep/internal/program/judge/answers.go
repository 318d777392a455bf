package judge

import (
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
	programmingError = regexp.MustCompile(`\b(` +
		`(Name|UnboundLocal|Attribute|Type|Value|Key|Index|Import|ModuleNotFound|ZeroDivision|Overflow|Syntax|NotImplemented|Recursion)Error|` +
		`(NullPointer|ClassCast|IllegalArgument|NumberFormat|Arithmetic|UnsupportedOperation|NoSuchElement|ClassNotFound)Exception|` +
		`\w*IndexOutOfBoundsException|(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod)Error|` +
		`runtime error)\b`)
)

// mayReportTimeout reports whether the error of a call can be the lock's way to give up.
func (c *Client) mayReportTimeout(text string) bool {
	return c.Phase == trace.Acquiring && c.mayHaveTimedOut() && !programmingError.MatchString(text)
}

func mentionsTimeout(text string) bool {
	return timeoutWords.MatchString(znodePath.ReplaceAllString(text, " "))
}

func (s *State) answer(c *Client, e Event) {
	acquiring := c.Phase == trace.Acquiring
	if acquiring && c.contended && !c.watched && (c.polled || c.waited) {
		s.noteWait(e.Took)
	}
	switch {
	case e.Kind == Unsupported:
		if c.Timed {
			s.faults--
			s.tries--
		}
		c.call, c.Timed = Acquire, false
	case e.Kind == Failed && c.mayReportTimeout(e.Text) && mentionsTimeout(e.Text):
		s.Notes.OwnTimeout = e.Text
		s.checkTimeout(c)
	case e.Kind == Failed:
		s.checkError(c, e.Text)
	case e.Kind == TimedOut:
		s.checkTimeout(c)
	case acquiring:
		s.checkAcquire(c, e)
	default:
		for _, path := range s.ClaimsOf(c) {
			s.znodes[path].unreleased = s.znodes[path].unreleased || c.Phase == trace.Releasing && !c.releaseSent && !e.Queued
		}
		s.setPhase(c, trace.Idle)
	}
}

// noteWait records how long a client has waited for a holder. After a fault, there may have been none.
func (s *State) noteWait(d time.Duration) {
	if s.triggers&^(AfterLongHold|AfterHighSequence) == 0 {
		s.Notes.LongestWait = max(s.Notes.LongestWait, d)
	}
}

// checkAcquire checks mutual exclusion and fairness when c acquires the lock.
func (s *State) checkAcquire(c *Client, e Event) {
	watching := c.WaitsOn != ""
	s.setPhase(c, trace.Holding)
	s.Notes.Acquired = true
	if c.woken {
		*s.Evidence.wakes(c.call), *s.known.wakes(c.call) = true, true
	}
	for _, o := range s.Clients {
		if o != c && o.Holds() && !c.Stale {
			s.noteOverlap(c, o, e, watching)
		}
		if o != c && o.In(trace.Acquiring) && o.QueueAt > 0 && o.QueueAt < c.startedAt && s.faults == 0 {
			s.Notes.Unfair = true
		}
	}
}

// checkTimeout checks that a client that has given up had a reason to. A short timeout can run out on any lock.
func (s *State) checkTimeout(c *Client) {
	if !c.Timed && !c.contended && !c.Excused {
		cause := Refused
		if c.woken {
			cause = Woken
		}
		s.report(Violation{Property: Availability, Symptom: Refusal, Reasons: []Reason{c.because(cause, "")}})
	}
	s.gaveUp = true
	s.setPhase(c, trace.Idle)
}

// checkError checks that a fault excuses the failure of a call.
func (s *State) checkError(c *Client, text string) {
	acquiring, mayBeTimeout := c.Phase == trace.Acquiring, c.mayReportTimeout(text)
	c.failure = Reason{Cause: CallFailed, Who: c.Index, Phase: c.Phase, Text: text}
	s.setPhase(c, trace.Failed)
	if c.Excused {
		return
	}
	s.checkTheft()
	v := Violation{Property: NoErrors, Symptom: Failure, Reasons: []Reason{c.failure}, errorKey: c.failure.errorKey()}
	if acquiring && s.missedDeletion(c) {
		v.Symptom = MissedWatch
	}
	switch {
	case c.Robbed:
		v.Symptom, v.Reasons = Theft, slices.Concat(v.Reasons, s.theft)
	case mayBeTimeout && !c.woken:
		v.Reasons = append(v.Reasons, c.because(MayBeTimeout, ""))
	case c.Fault != 0 && v.Symptom == Failure:
		v.Reasons = append(v.Reasons, c.because(HadRecovered, ""))
	}
	s.report(v)
}

// checkExit checks the exit of a client's process. Many services exit when their session expires.
func (s *State) checkExit(c *Client, e Event) {
	if !c.Expired {
		s.report(Violation{Property: NoExit, Symptom: Exit, Reasons: []Reason{{Cause: ProcessExited, Who: c.Index, Text: e.Text}}, Output: e.Output})
	}
}

// report records the first violation of the run, with the faults that have led to it.
func (s *State) report(v Violation) {
	if s.Violation != nil || s.Undecided {
		return
	}
	v.Triggers |= s.triggers
	if s.tries > 0 || s.gaveUp && v.Symptom != Refusal {
		v.Triggers |= AfterTimeout
	}
	for _, c := range s.Clients {
		if c.carriedOn != nil {
			v.Reasons = slices.Concat([]Reason{*c.carriedOn}, v.Reasons)
		}
		if c.burstLosses > 1 {
			v.Reasons = append(v.Reasons, Reason{Cause: LostInARow, Who: c.Index, Text: strconv.Itoa(c.burstLosses)})
		}
	}
	s.Violation = &v
}
