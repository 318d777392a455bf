package lifeline

import (
	"sort"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var faultMarks = map[fault.Kind]MarkKind{
	fault.Crash:  Crash,
	fault.Pause:  Pause,
	fault.Cut:    Partition,
	fault.Resume: Recovery,
	fault.Heal:   Recovery,
}

// row returns the whole row of a line, without its name.
func (r *Run) row(l *line, hideFuture bool) Row {
	row := Row{Client: l.Client, Status: l.status(), Alarm: l.isSilent || l.hasExpired()}
	row.Spans = append([]Span{{Kind: Alive, From: l.Start().At, To: l.until()}}, l.survivedSilences()...)
	row.addContacts(l, Contact)
	row.addContacts(l, KeepAlive) // it matters more than a request at the same place
	for _, f := range l.Faults {
		row.Marks = append(row.Marks, Mark{Kind: faultMarks[f.Kind], At: f.At})
	}
	switch timer := l.Timer(); {
	case l.Ending == view.TimedOut:
		row.addTimeout(l, l.expiredTimer())
		row.addWaitForCheck(l, l.expiredTimer())
	case !l.runsDown():
	case hideFuture:
		row.Spans = append(row.Spans, Span{Kind: row.timeoutKind(), From: timer.At, To: l.now})
	case r.hasEnsemble:
		row.addTimeout(l, timer)
		if timer.Due() < l.now {
			row.Spans = append(row.Spans, Span{Kind: Silence, From: timer.Due(), To: l.now})
		}
	default:
		row.addTimeout(l, timer)
		row.addWaitForCheck(l, timer)
		if r.isExact {
			row.Marks = append(row.Marks, Mark{Kind: Expiry, At: timer.Deadline, IsForecast: true})
		}
	}
	if l.hasExpired() {
		row.Marks = append(row.Marks, Mark{Kind: Expiry, At: l.until()})
	}
	return row
}

// until returns the time at which the line ends so far. A lease ends at its deadline, even if the server removes the key later.
func (l *line) until() trace.Time {
	switch {
	case l.Ending == view.NotEnded:
		return l.now
	case l.Ending == view.TimedOut && !l.isSession():
		return min(l.End.At, l.Timer().Deadline)
	}
	return l.End.At
}

// runsDown reports whether the line will time out unless something changes. Nothing renews a lease by itself.
func (l *line) runsDown() bool {
	if l.Ending != view.NotEnded || l.ForcedBy != view.Never {
		return false
	}
	return l.isSilent || !l.isSession()
}

// expiredTimer returns the timer that has expired the line, cut off at that moment. It need not be the latest: the trace of real
// servers records a contact even if it comes too late.
func (l *line) expiredTimer() view.ExpiryTimer {
	expired := l.Timer()
	for i := len(l.Timers) - 2; i >= 0 && expired.Due() > l.End.At; i-- {
		if l.Timers[i].Due() <= l.Timers[i+1].At {
			expired = l.Timers[i]
		}
	}
	expired.Deadline = min(expired.Deadline, l.End.At)
	return expired
}

// survivedSilences returns the gaps between two contacts in which a fault occurred.
func (l *line) survivedSilences() (spans []Span) {
	for _, f := range l.Faults {
		next := sort.Search(len(l.Contacts), func(i int) bool { return l.Contacts[i].Event > f.Event })
		if next == len(l.Contacts) {
			break
		}
		from, to := l.Contacts[next-1].At, l.Contacts[next].At
		isRepeat := len(spans) > 0 && spans[len(spans)-1].From == from
		if f.Kind.IsRecovery() && !isRepeat {
			length := story.Duration(to.Sub(from))
			spans = append(spans, Span{Silence, from, to, []string{msg.T("status.silent", "time", length), length}})
		}
	}
	return spans
}

func (row *Row) addContacts(l *line, kind MarkKind) {
	for _, c := range l.Contacts {
		if c.IsKeepAlive == (kind == KeepAlive) {
			row.Marks = append(row.Marks, Mark{Kind: kind, At: c.At})
		}
	}
}

func (row *Row) timeoutKind() SpanKind {
	if row.Alarm {
		return Silence
	}
	return Lease
}

// addTimeout adds the timeout of a session or lease.
func (row *Row) addTimeout(l *line, t view.ExpiryTimer) {
	length := Length(t.Length)
	if !l.isSession() {
		row.Spans = append(row.Spans, Span{row.timeoutKind(), t.At, t.Deadline, []string{msg.T("span.lease", "time", length), length}})
		return
	}
	if heard := l.LastContact().At; heard < t.At { // by a follower, but only the leader runs the timeout
		row.Spans = append(row.Spans, Span{Alive, heard, t.At, []string{msg.T("span.relay"), msg.T("span.relay.short")}})
	}
	row.Spans = append(row.Spans, Span{Silence, t.At, t.Due(), []string{msg.T("span.timeout", "time", length), length}})
	row.Marks = append(row.Marks, Mark{Kind: Timeout, At: t.Due(), IsForecast: t.Due() > l.now})
}

// addWaitForCheck adds the time from the end of a session's timeout to the server's check. A lease has no such wait.
func (row *Row) addWaitForCheck(l *line, t view.ExpiryTimer) {
	if l.isSession() {
		labels := []string{msg.T("span.tick.long"), msg.T("span.tick"), msg.T("span.tick.short")}
		row.Spans = append(row.Spans, Span{Tick, t.Due(), t.Deadline, labels})
	}
}

// status describes the end of a line, or else its last contact.
func (l *line) status() string {
	end := instant(l.until())
	last := l.LastContact()
	elapsed := roundedUp(l.now.Sub(last.At))
	switch {
	case l.Ending == view.Forced:
		return msg.T("status.forced")
	case l.Ending == view.TimedOut && l.IsEndInferred:
		return msg.T("status.expired.inferred", "time", end)
	case l.Ending == view.TimedOut:
		return msg.T("status.expired", "time", end)
	case l.Ending == view.Closed && l.isSession():
		return msg.T("status.closed", "time", end)
	case l.Ending == view.Closed:
		return msg.T("status.removed", "time", end)
	case l.isSession() && l.isSilent:
		return msg.T("status.silent", "time", elapsed)
	case l.isSession():
		return msg.T("status.heard", "time", elapsed)
	case last.IsKeepAlive:
		return msg.T("status.renewed", "time", elapsed)
	}
	return msg.T("status.set", "time", elapsed)
}

// roundedUp formats the time since a contact. Countdowns round down, so the two add up to the timeout.
func roundedUp(d time.Duration) string {
	const precision = 10 * time.Millisecond
	if d >= time.Second {
		d = (d + precision - 1).Truncate(precision)
	}
	return story.Duration(d)
}
