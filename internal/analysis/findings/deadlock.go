package findings

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// minDeadlock is the shortest cycle of waits that counts as a deadlock. A shorter one may be only a view of messages in flight.
const minDeadlock = 100 * time.Millisecond

// A Deadlock is a cycle of waits that lasted until one of its clients dropped out.
type Deadlock struct {
	Clients []trace.Node
	Dropout trace.Node
	Exit    Exit // of the Dropout

	end int // the event at which it drops out
}

// An Exit is the way in which a client has left a deadlock.
type Exit string

const (
	GaveUp         Exit = "gave_up" // after a timeout or on an order
	Crashed        Exit = "crashed"
	SessionExpired Exit = "expired"
	AcquireFailed  Exit = "failed"
)

// brokenDeadlock returns the first deadlock that has ended since the user's first move, or nil.
func (j *judge) brokenDeadlock() *Deadlock {
	waits := status.Waits(j.Trace)
	c := j.Trace.Cursor()
	c.Seek(min(j.PlayOut.FirstMove, j.Trace.Len()))
	v := view.At(c)
	// The move may end a deadlock that has only just formed, and so has no period.
	for _, o := range status.Obstacles(j.Trace, v, status.All(c, v)) {
		if isCycle(o) {
			return j.endOfDeadlock(o.Owners, c.N(), waits)
		}
	}
	for _, w := range waits {
		for _, p := range w.Periods {
			if !isCycle(p.Obstacle) || p.Length() < minDeadlock || p.Event < j.PlayOut.FirstMove {
				continue
			}
			if d := j.endOfDeadlock(p.Owners, p.Event, waits); d != nil {
				return d
			}
		}
	}
	return nil
}

func isCycle(o status.Obstacle) bool { return o.Cause == status.Deadlocked && len(o.Owners) > 1 }

// endOfDeadlock finds the client that first leaves a cycle that exists before an event. It returns nil if a client gets its lock
// without that, as when the recipe backs off by itself.
func (j *judge) endOfDeadlock(cycle []trace.Node, event int, waits []*status.Wait) *Deadlock {
	var first *status.Wait
	for _, w := range waits {
		isInCycle := slices.Contains(cycle, w.Client) && w.Spans(event)
		if !isInCycle || w.End == nil {
			continue
		}
		if first == nil || w.EndEvent < first.EndEvent {
			first = w
		}
	}
	if first == nil {
		return nil
	}
	for _, l := range j.summary.Landmarks {
		isMeanwhile := event <= l.Event && l.Event <= first.EndEvent
		if isMeanwhile && slices.Contains(cycle, l.Node) && j.expiresSession(l) {
			return &Deadlock{Clients: cycle, Dropout: l.Node, Exit: SessionExpired, end: l.Event}
		}
	}
	d := &Deadlock{Clients: cycle, Dropout: first.Client, Exit: AcquireFailed, end: first.EndEvent}
	switch {
	case first.End.Acquires():
		return nil
	case first.End.New.Health == trace.Crashed:
		d.Exit = Crashed
	case first.TimedOut:
		d.Exit = GaveUp
	}
	return d
}

// expiresSession reports whether a landmark is the expiry of a client's current session, and not that of a key or row.
func (j *judge) expiresSession(l trace.Landmark) bool {
	return l.Kind == trace.ExpiryMark && j.Trace.Cursor().At(l.Event).Key == "" && !fact.ExpiresFormerSession(j.Trace, l.Event)
}
