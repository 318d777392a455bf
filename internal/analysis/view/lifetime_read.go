package view

import (
	"slices"
	"time"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A slot holds one lifetime at a time: a client's session, or its lease on one key.
type slot struct {
	client trace.Node
	key    string
}

type lifetimeReader struct {
	*Lifetimes
	trace   *trace.Trace
	cursor  *trace.Cursor
	servers int
	latest  map[slot]*Lifetime
	open    map[trace.Node][]*Lifetime // the lifetimes that have not ended, by client
}

func readLifetimes(t *trace.Trace, events int) *Lifetimes {
	r := &lifetimeReader{
		Lifetimes: &Lifetimes{FirstServerFault: Never, events: events, sessions: map[int64]*Lifetime{}},
		trace:     t,
		cursor:    t.Cursor(),
		latest:    map[slot]*Lifetime{},
		open:      map[trace.Node][]*Lifetime{},
	}
	r.servers = len(ServersAt(r.cursor).Nodes)
	for range events {
		e, _ := r.cursor.Next()
		r.readEvent(e)
	}
	return r.Lifetimes
}

func (r *lifetimeReader) readEvent(e *trace.Event) {
	if e.Kind == trace.Fault {
		r.readFault(e)
	}
	if key, ok := servicetraits.ExpiredKey(e); ok {
		r.expireLeases(e, key)
	}
	for _, change := range e.Changes {
		switch c := change.(type) {
		case *trace.SessionChange:
			r.readSession(e, c)
		case *trace.KeyChange:
			r.readKey(e, c)
		}
	}
	if e.Kind == trace.Recv && r.has(e.Node, trace.Server) && r.has(e.Peer, trace.Process) {
		r.readContact(e)
	}
}

func (r *lifetimeReader) has(n trace.Node, role trace.Role) bool {
	return n != trace.NoNode && r.trace.Nodes[n].Role == role
}

func instantOf(e *trace.Event) Instant { return Instant{e.N, e.At} }

func (r *lifetimeReader) begin(e *trace.Event, s slot) *Lifetime {
	l := &Lifetime{Client: s.client, Key: s.key, Contacts: []Contact{{Instant: instantOf(e)}}, ForcedBy: Never}
	if previous := r.latest[s]; previous != nil {
		previous.Next = l
	}
	r.latest[s] = l
	r.open[s.client] = append(r.open[s.client], l)
	r.All = append(r.All, l)
	return l
}

// end ends l, unless it is nil or has ended.
func (r *lifetimeReader) end(e *trace.Event, l *Lifetime, how EndReason) {
	if !l.isOpen() {
		return
	}
	l.Ending = how
	l.End = instantOf(e)
	l.IsEndInferred = e.Inferred
	r.open[l.Client] = slices.DeleteFunc(r.open[l.Client], func(other *Lifetime) bool { return other == l })
}

func (l *Lifetime) isOpen() bool { return l != nil && l.Ending == NotEnded }

func (r *lifetimeReader) readSession(e *trace.Event, c *trace.SessionChange) {
	l := r.sessions[c.ID]
	if l == nil && hasTimer(c.New) {
		l = r.begin(e, slot{client: c.New.Client})
		l.Session = c.ID
		r.sessions[c.ID] = l
	}
	switch {
	case !l.isOpen():
	case hasTimer(c.New):
		l.Timers = append(l.Timers, ExpiryTimer{instantOf(e), timeoutOf(c.New), c.New.Deadline})
	case c.New.State == trace.SessionEnded:
		r.end(e, l, Closed)
	case c.New.State == trace.SessionTimeout && r.isForced(e, l):
		r.end(e, l, Forced)
	case c.New.State == trace.SessionTimeout:
		r.end(e, l, TimedOut)
	}
}

// isForced reports whether the expiry e of a session was ordered, by a fault or by the model checker.
func (r *lifetimeReader) isForced(e *trace.Event, l *Lifetime) bool {
	return l.ForcedBy != Never || e.Cause < 0 || r.cursor.At(e.Cause).Kind == trace.Fault
}

// hasTimer reports whether a session of a known client is open, and the trace has its deadline.
func hasTimer(s trace.Session) bool {
	hasDeadline := s.Deadline > 0 && s.Deadline != trace.Forever
	return s.State == trace.SessionOpen && s.Client != trace.NoNode && s.Timeout > 0 && hasDeadline
}

func timeoutOf(s trace.Session) time.Duration { return time.Duration(s.Timeout) * time.Millisecond }

// readContact reads a message that a server receives from a client.
func (r *lifetimeReader) readContact(e *trace.Event) {
	l := r.sessionOf(e.Peer)
	if !l.isOpen() || !renewsSession(&e.Msg) {
		return
	}
	l.Contacts = append(l.Contacts, Contact{instantOf(e), e.Msg.Class == trace.Ping})

	// The trace has no change for a message that leaves the deadline on the same tick. One that should have moved the deadline
	// has reached only a follower, and restarts the timeout when the leader hears of it.
	timer := l.Timer()
	if timer.Event != e.N && e.At.Add(timer.Length) < timer.Deadline {
		timer.Instant = instantOf(e)
		l.Timers = append(l.Timers, timer)
	}
}

// sessionOf returns the session to which a message of a client belongs, or nil. A client that has none can still have a message
// of its latest one in flight.
func (r *lifetimeReader) sessionOf(client trace.Node) *Lifetime {
	if id := r.cursor.State().Procs[client].Session; id != 0 {
		return r.sessions[id]
	}
	return r.latest[slot{client: client}]
}

func renewsSession(m *trace.Msg) bool {
	switch m.Class {
	case trace.Ping, trace.Request, trace.Upkeep:
		return m.Op != trace.Auth
	case trace.Open:
		return !m.New
	}
	return false
}

func (r *lifetimeReader) readKey(e *trace.Event, c *trace.KeyChange) {
	if r.servers > 1 {
		return
	}
	lessees := r.lessees(c.New)
	for _, client := range r.lessees(c.Old) {
		if !slices.Contains(lessees, client) {
			r.end(e, r.latest[slot{client, c.Key.Name}], Closed)
		}
	}
	if c.New.Expires <= e.At {
		return
	}
	for _, client := range lessees {
		s := slot{client, c.Key.Name}
		l := r.latest[s]
		switch {
		case !l.isOpen():
			l = r.begin(e, s)
		case c.New.Expires == l.Timer().Deadline:
			continue
		default:
			l.Contacts = append(l.Contacts, Contact{instantOf(e), c.New.Expires > l.Timer().Deadline})
		}
		l.Timers = append(l.Timers, ExpiryTimer{instantOf(e), c.New.Expires.Sub(e.At), c.New.Expires})
	}
}

// lessees returns the owners of a key that expires, or only NoNode if it has no token. It returns nil for any other key.
func (r *lifetimeReader) lessees(k trace.Key) []trace.Node {
	if k.Kind == trace.NoKey || k.Expires <= 0 || k.Expires == trace.Forever {
		return nil
	}
	if owners := r.trace.Owners(k); len(owners) > 0 {
		return owners
	}
	return []trace.Node{trace.NoNode}
}

// expireLeases ends every lease on a key, although the event names at most one owner.
func (r *lifetimeReader) expireLeases(e *trace.Event, key string) {
	for client := trace.NoNode; int(client) < len(r.trace.Nodes); client++ {
		r.end(e, r.latest[slot{client, key}], TimedOut)
	}
}

func (r *lifetimeReader) readFault(e *trace.Event) {
	if r.has(e.Node, trace.Resource) || r.has(e.Peer, trace.Resource) {
		return
	}
	client := e.Node
	if !r.has(client, trace.Process) {
		client = e.Peer
	}
	if !r.has(client, trace.Process) {
		r.FirstServerFault = min(r.FirstServerFault, e.N)
		return
	}
	switch e.Fault {
	case fault.Expire:
		if l := r.sessionOf(client); l.isOpen() {
			l.ForcedBy = min(l.ForcedBy, e.N)
		}
	case fault.Crash, fault.Pause, fault.Resume, fault.Cut, fault.Heal: // a restart does not resume a session or lease
		for _, l := range r.open[client] {
			l.Faults = append(l.Faults, ClientFault{instantOf(e), e.Fault})
		}
	}
}
