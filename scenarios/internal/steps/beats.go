package steps

import (
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
)

// Beats divides a trace into beats. It returns the number of each beat's first event, and the retries that it found in
// the trace. Heartbeats and failed retries belong to the preceding beat. See the package documentation for the
// definition of a beat. Nothing after one of the moves that drive a run begins a beat before that move.
func Beats(t *trace.Trace, moves ...int) ([]int, *Retries) {
	f := beatFinder{
		trace:          t,
		moves:          moves,
		starts:         []int{0},
		newPhaseClient: trace.NoNode,
		starting:       map[trace.Node]bool{},
		lastRequest:    map[trace.Node]int{},
		commands:       map[trace.Node]command{},
		retries:        &Retries{byClient: map[trace.Node]*attempts{}},
	}
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return f.starts, f.retries
		}
		if e.N > 0 && f.beginsBeat(e, c.State()) {
			f.starts = append(f.starts, f.firstEvent(e))
			f.latestStart = *e
		}
		if first, found := f.earlierStart(e, c); found {
			if earlier, _ := slices.BinarySearch(moves, e.N+1); earlier > 0 {
				first = max(first, moves[earlier-1])
			}
			f.insert(first, c)
		}
		f.prev = *e
		if e.Kind == trace.Send && e.Msg.Class == trace.Request {
			f.lastRequest[e.Node] = e.N
		}
	}
}

// A beatFinder holds the state of the scan in Beats.
type beatFinder struct {
	trace          *trace.Trace
	moves          []int // event numbers of the moves that drive the run
	starts         []int
	prev           trace.Event
	latestStart    trace.Event            // the event that began the latest beat, according to beginsBeat
	starting       map[trace.Node]bool    // clients that have started but not yet acted
	lastRequest    map[trace.Node]int     // event number of each client's latest request
	newPhaseClient trace.Node             // the client that just entered a phase, whose first request joins the same beat
	commands       map[trace.Node]command // each client's latest command in its phase, as set by commandBeginsBeat
	retries        *Retries
}

type command struct {
	text   string
	server trace.Node
}

// firstEvent returns the event number at which a new beat starts, given the event e that triggers the beat. That is
// normally e itself. But if e is sent in immediate response to a message, the beat may start with the arrival of that
// message. It does so for a notification, and for a reply whose request was sent before the latest beat.
func (f *beatFinder) firstEvent(e *trace.Event) int {
	if e.Kind == trace.Expired && len(f.moves) > 0 && e.N > f.moves[0] { // released links depend on the steps of other runs
		return f.proposalOf(e)
	}
	if e.Kind != trace.Send || e.Cause != f.prev.N || f.prev.Kind != trace.Recv {
		return e.N
	}
	last := f.starts[len(f.starts)-1]
	if f.prev.Msg.Class == trace.Notice || f.prev.Msg.Class == trace.Reply && f.lastRequest[e.Node] < last {
		return max(f.prev.N, last+1)
	}
	return e.N
}

// proposalOf returns the number of the event with which an ensemble's leader proposed a session's expiry, if only servers have
// acted since. Otherwise it returns that of the expiry. The previous beat would last until the proposal, and so skip the timeout.
func (f *beatFinder) proposalOf(expiry *trace.Event) int {
	first := expiry.N
	if f.prev.Kind != trace.Work || f.prev.Work.Kind != trace.Commits {
		return first
	}
	c := f.trace.Cursor()
	for n := f.prev.N; n > f.starts[len(f.starts)-1]; n-- {
		e := c.At(n)
		isBetweenServers := e.Kind.HasMsg() && e.Msg.Class == trace.Peer
		if !isBetweenServers && !isIdle(&e) || e.At == f.latestStart.At {
			break
		}
		if isBetweenServers && e.Msg.Zxid == f.prev.Work.Number {
			first = n
		}
	}
	return first
}

// beginsBeat reports whether e begins a beat.
func (f *beatFinder) beginsBeat(e *trace.Event, s *trace.State) bool {
	switch e.Kind {
	case trace.Send:
		switch {
		case e.Msg.Class == trace.Access:
			return e.Msg.Op == trace.Set // the read that precedes the write does not begin a beat
		case e.Msg.Purpose == trace.Cancel:
			return e.Msg.Class == trace.Upkeep
		case e.Msg.Class != trace.Request || e.Msg.Again:
			return false
		case e.Msg.IsCommand():
			return f.commandBeginsBeat(e)
		}
		begin := e.Node != f.newPhaseClient
		f.newPhaseClient = trace.NoNode
		return begin
	case trace.Phase:
		delete(f.commands, e.Node)
		switch phase := s.Procs[e.Node].Phase; phase {
		case trace.Acquiring, trace.Releasing, trace.Failed:
			f.newPhaseClient = e.Node
			started := phase == trace.Acquiring && f.starting[e.Node]
			delete(f.starting, e.Node)
			return !started && !(phase == trace.Releasing && f.simultaneousRelease(e, s))
		}
	case trace.SessionUpdate:
		return s.Procs[e.Node].ConnState == trace.Disconnected || s.Procs[e.Node].ConnState == trace.SessionExpired
	case trace.Expired:
		// A key may expire lazily, during a command.
		duringCommand := f.prev.Kind == trace.Recv && f.prev.Node == e.Node && f.prev.Msg.IsCommand()
		return !duringCommand && !f.repeatsOtherServer(e)
	case trace.Work:
		if f.noteStart(e, s) {
			return f.latestStart.At != e.At || !f.repeatsOtherServer(e)
		}
		// A sentinel begins a beat when it suspects the master or starts an election.
		return (e.Work.Kind == trace.Suspects || e.Work.Kind == trace.Campaigns) && !f.repeatsOtherServer(e)
	case trace.Fault, trace.Say:
		return true
	}
	return false
}

// noteStart records the client in f.starting if e starts a client that has no session, and reports whether it did so.
// The client's first attempt to acquire the lock then joins the beat of its start.
func (f *beatFinder) noteStart(e *trace.Event, s *trace.State) bool {
	if e.Work.Kind != trace.Starts || f.trace.Nodes[e.Node].Role != trace.Process || s.Procs[e.Node].ConnState != trace.NoSession {
		return false
	}
	f.starting[e.Node] = true
	return true
}

// simultaneousRelease reports whether the latest beat is another client's release at the same time as e.
func (f *beatFinder) simultaneousRelease(e *trace.Event, s *trace.State) bool {
	n := &f.latestStart
	return n.Kind == trace.Phase && n.At == e.At && n.Node != e.Node && s.Procs[n.Node].Phase == trace.Releasing
}

// commandBeginsBeat reports whether the Redis or database command that e sends begins a beat. Every command does,
// except UNSUBSCRIBE, the first command of a phase, and a command that is repeated on a different server.
func (f *beatFinder) commandBeginsBeat(e *trace.Event) bool {
	if e.Msg.Purpose == trace.Unsubscribe {
		return false
	}
	last, known := f.commands[e.Node]
	current := command{e.Msg.Text, e.Peer}
	f.commands[e.Node] = current
	return known && (last.text != current.text || last.server == current.server)
}

// repeatsOtherServer reports whether the latest beat began with the same event as e, but on a different server.
func (f *beatFinder) repeatsOtherServer(e *trace.Event) bool {
	n := &f.latestStart
	if e.Key == "" && e.Kind != trace.Work {
		return false
	}
	sameEvent := n.Kind == e.Kind && n.Key == e.Key && n.Work == e.Work && n.Peer == e.Peer
	return sameEvent && n.Node != e.Node
}

// earlierStart returns the number of an earlier event that e reveals to be the start of a beat, if there is one. For
// example, a retry begins a beat only if it acquires the lock, which is not known until later. It also records a
// client's event in f.retries.
func (f *beatFinder) earlierStart(e *trace.Event, c *trace.Cursor) (first int, ok bool) {
	if e.Node == trace.NoNode {
		return 0, false
	}
	if c.Trace().Nodes[e.Node].Role == trace.Process {
		phase := c.State().Procs[e.Node].Phase
		if first, ok := f.retries.add(e, phase); ok || e.Kind != trace.Phase {
			return first, ok
		}
		// Other clients may have acted between the request and the reply that grants the lock.
		return e.Cause, phase == trace.Holding && f.latestStart.Node != e.Node && f.prev.N == e.Cause && f.prev.Msg.IsCommand()
	}
	for d := range trace.ChangesOf[*trace.ServerRoleChange](e.Changes) { // a sentinel demotes a former master
		if d.Old.Kind == trace.Master && d.New.Kind == trace.Replica && e.Cause >= 0 {
			return e.Cause, true
		}
	}
	return 0, false
}

// insert adds a beat that starts at the given event, unless one already does. Any later beat that begins with the
// expiry of a key is merged into the beat before it.
func (f *beatFinder) insert(first int, c *trace.Cursor) {
	i, known := slices.BinarySearch(f.starts, first)
	if known {
		return
	}
	after := slices.DeleteFunc(slices.Clone(f.starts[i:]), func(n int) bool {
		e := c.At(n)
		return servicetraits.ExpiresOwnedKey(&e)
	})
	f.starts = append(append(f.starts[:i], first), after...)
}
