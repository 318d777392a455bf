package steps

import (
	"slices"

	"lockstep/trace"
)

// Beats returns the first event of each beat. Heartbeats and failed retries belong to the preceding beat.
func Beats(t *trace.Trace) ([]int, *Retries) {
	f := beatFinder{t: t, begins: []int{0}, wants: trace.NoNode, starting: map[trace.Node]bool{}, asked: map[trace.Node]int{}, commands: map[trace.Node]command{}, retries: &Retries{by: map[trace.Node]*attempts{}}}
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return f.begins, f.retries
		}
		if e.N > 0 && f.begin(e, c.State()) {
			f.begins = append(f.begins, f.first(e))
			f.newest = *e
		}
		if first, worth := f.late(e, c); worth {
			f.insert(first, c)
		}
		if f.before = *e; e.Kind == trace.Send && e.Msg.Class == trace.Request {
			f.asked[e.Node] = e.N
		}
	}
}

// beatFinder holds the state of the scan.
type beatFinder struct {
	t        *trace.Trace
	begins   []int
	before   trace.Event
	newest   trace.Event            // the first event of the latest beat
	starting map[trace.Node]bool    // clients that have started but not yet acted
	asked    map[trace.Node]int     // the newest request of each process
	wants    trace.Node             // the client that just entered a phase; its first request joins that beat
	commands map[trace.Node]command // each client's latest command in its current phase
	retries  *Retries
}

type command struct {
	text string
	to   trace.Node
}

// first returns the first event of the beat that e begins. For a request, that is the message that prompted it, unless
// that message is the previous beat's reply.
func (f *beatFinder) first(e *trace.Event) int {
	if e.Kind != trace.Send || e.Cause != f.before.N || f.before.Kind != trace.Recv {
		return e.N
	}
	last := f.begins[len(f.begins)-1]
	if f.before.Msg.Class == trace.Notice || f.before.Msg.Class == trace.Reply && f.asked[e.Node] < last {
		return max(f.before.N, last+1)
	}
	return e.N
}

// begin reports whether a beat begins with an event.
func (f *beatFinder) begin(e *trace.Event, s *trace.State) bool {
	switch e.Kind {
	case trace.Send:
		switch {
		case e.Msg.Class == trace.Access:
			return e.Msg.Op == trace.Set // the preceding read is not a beat
		case e.Msg.Aim == trace.Cancel:
			return e.Msg.Class == trace.Upkeep
		case e.Msg.Class != trace.Request || e.Msg.Again:
			return false
		case e.Msg.IsCommand():
			return f.commanded(e)
		}
		begin := e.Node != f.wants
		f.wants = trace.NoNode
		return begin
	case trace.Phase:
		delete(f.commands, e.Node)
		switch phase := s.Procs[e.Node].Phase; phase {
		case trace.Acquiring, trace.Releasing, trace.Failed:
			f.wants = e.Node
			started := phase == trace.Acquiring && f.starting[e.Node]
			delete(f.starting, e.Node)
			return !started && !(phase == trace.Releasing && f.together(e, s))
		}
	case trace.Told:
		return s.Procs[e.Node].View == trace.Disconnected || s.Procs[e.Node].View == trace.SessionExpired
	case trace.Expired:
		// A key may expire lazily, during a command.
		asked := f.before.Kind == trace.Recv && f.before.Node == e.Node && f.before.Msg.IsCommand()
		return !asked && !f.echoes(e)
	case trace.Work:
		if f.starts(e, s) {
			return f.newest.At != e.At || !f.echoes(e)
		}
		// A failover attempt begins.
		return (e.Work.What == trace.Suspects || e.Work.What == trace.Campaigns) && !f.echoes(e)
	case trace.Fault, trace.Say:
		return true
	}
	return false
}

// starts reports whether a client without a session starts. The start joins the client's first action.
func (f *beatFinder) starts(e *trace.Event, s *trace.State) bool {
	if e.Work.What != trace.Starts || f.t.Nodes[e.Node].Role != trace.Process || s.Procs[e.Node].View != trace.NoSession {
		return false
	}
	f.starting[e.Node] = true
	return true
}

// together reports whether two clients release at the same time.
func (f *beatFinder) together(e *trace.Event, s *trace.State) bool {
	n := &f.newest
	return n.Kind == trace.Phase && n.At == e.At && n.Node != e.Node && s.Procs[n.Node].Phase == trace.Releasing
}

// commanded reports whether a command begins a beat. Unsubscribing does not, nor does sending the same command to the next
// server.
func (f *beatFinder) commanded(e *trace.Event) bool {
	if e.Msg.Aim == trace.Deafen {
		return false
	}
	last, known := f.commands[e.Node]
	now := command{e.Msg.Text, e.Peer}
	f.commands[e.Node] = now
	return known && (last.text != now.text || last.to == now.to)
}

// echoes reports whether a server repeats what another did at the start of the latest beat.
func (f *beatFinder) echoes(e *trace.Event) bool {
	n := &f.newest
	return (e.Key != "" || e.Kind == trace.Work) && n.Kind == e.Kind && n.Key == e.Key && n.Work == e.Work && n.Peer == e.Peer &&
		n.Node != e.Node
}

// late returns an earlier event that e shows to be the start of a beat.
func (f *beatFinder) late(e *trace.Event, c *trace.Cursor) (first int, worth bool) {
	if e.Node == trace.NoNode {
		return 0, false
	}
	if c.Trace().Nodes[e.Node].Role == trace.Process {
		phase := c.State().Procs[e.Node].Phase
		if first, worth := f.retries.add(e, phase); worth || e.Kind != trace.Phase {
			return first, worth
		}
		// Other clients may have acted between the request and the reply that grants the lock.
		return e.Cause, phase == trace.Holding && f.newest.Node != e.Node && f.before.N == e.Cause && f.before.Msg.IsCommand()
	}
	for _, change := range e.Changes { // a sentinel demotes a former master
		if d, ok := change.(*trace.DutyChange); ok && d.Old.Kind == trace.Master && d.New.Kind == trace.Replica && e.Cause >= 0 {
			return e.Cause, true
		}
	}
	return 0, false
}

// insert adds a beat. It absorbs later beats that begin with the expiry of a key.
func (f *beatFinder) insert(first int, c *trace.Cursor) {
	i, known := slices.BinarySearch(f.begins, first)
	if known {
		return
	}
	after := slices.DeleteFunc(slices.Clone(f.begins[i:]), func(n int) bool {
		e := c.At(n)
		return e.Kind == trace.Expired && e.Key != ""
	})
	f.begins = append(append(f.begins[:i], first), after...)
}
