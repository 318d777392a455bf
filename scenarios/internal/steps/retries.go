package steps

import (
	"sort"

	"lockstep/trace"
)

// Retries tracks polling and lease renewals. An attempt is what a client does between two pauses. Only these attempts
// become steps: the one that acquires the lock, the first renewal of the run, and refused renewals.
type Retries struct {
	by      map[trace.Node]*attempts
	renewed bool
}

// attempts are those of one client.
type attempts struct {
	kept  []span     // in order
	at    trace.Time // the time of the client's last event
	first int        // the first request of the current attempt
	again bool       // that request repeats an earlier one
	index int        // the index of the current attempt in kept, or -1
}

// span is an inclusive range of events.
type span struct{ from, to int }

// add records a client's event, and returns the first event of the attempt once it proves significant.
func (r *Retries) add(e *trace.Event, phase trace.ProcPhase) (first int, worth bool) {
	if !e.Kind.HasMsg() && e.Kind != trace.Phase {
		return 0, false
	}
	t := r.by[e.Node]
	if t == nil {
		t = &attempts{at: -1, index: -1}
		r.by[e.Node] = t
	}
	asks := e.Kind == trace.Send && (e.Msg.Class == trace.Request || e.Msg.Class == trace.Upkeep)
	if asks && e.At != t.at {
		t.first, t.again, t.index = e.N, e.Msg.Again, -1
	}
	t.at = e.At
	switch {
	case e.Kind == trace.Phase:
		worth = t.again && phase == trace.Holding
		t.again = false
	case asks && e.Msg.Again && phase == trace.Holding:
		worth, r.renewed = !r.renewed, true
	case e.Kind == trace.Recv && e.Msg.Again:
		worth = e.Msg.Err == trace.TooLate
	}
	switch {
	case t.index >= 0 && (worth || e.Msg.Again):
		t.kept[t.index].to, worth = e.N, false
	case worth:
		t.index = len(t.kept)
		t.kept = append(t.kept, span{t.first, e.N})
	}
	return t.first, worth
}

// Repeats reports whether a message belongs to an insignificant attempt, or closes the connection of one.
func (r *Retries) Repeats(t *trace.Trace, e *trace.Event) bool {
	if !e.Kind.HasMsg() {
		return false
	}
	if e.Msg.Class == trace.Hangup {
		c := t.Cursor()
		for steps := 0; e.Cause >= 0 && e.Msg.Class == trace.Hangup && steps < 3; steps++ {
			cause := c.At(e.Cause)
			e = &cause
		}
	}
	if !e.Msg.Again {
		return false
	}
	n := e.Node
	if t.Nodes[n].Role != trace.Process {
		n = e.Peer
	}
	if t := r.by[n]; t != nil {
		i := sort.Search(len(t.kept), func(i int) bool { return t.kept[i].to >= e.N })
		return i == len(t.kept) || t.kept[i].from > e.N
	}
	return true
}
