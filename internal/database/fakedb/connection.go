package fakedb

import (
	"slices"
	"time"

	"lockstep/internal/database"
	"lockstep/sim"
	"lockstep/trace"
)

const (
	// stepTime is the delay between two steps of a statement, during which other statements can run.
	stepTime = 200 * time.Microsecond
	// deadlockTimeout is how long a statement waits for a lock before it checks, once, for a deadlock. The value is
	// PostgreSQL's default.
	deadlockTimeout = time.Second
)

// connection is a client's connection, with its unfinished statements. Only the first of them runs.
type connection struct {
	sim.Connection
	pending    []pendingStatement
	timerID    int64          // identifies the connection's current timers, as their Arg; 0 if it has none
	scheduled  bool           // a timerResume timer is pending
	timeoutErr database.Error // error to report when timerTimeout fires
}

type pendingStatement struct {
	*statement
	arrival  int  // number of the trace event that records the statement's arrival
	deferred bool // the client has been sent a deferral
	canceled bool
}

func (s *Server) connection(client trace.Node) *connection {
	if i := slices.IndexFunc(s.connections, func(c connection) bool { return c.Peer == client }); i >= 0 {
		return &s.connections[i]
	}
	return nil
}

// accept returns the state of a connection, creating it if necessary. A new connection replaces the client's previous
// one.
func (s *Server) accept(id sim.Connection) *connection {
	if c := s.connection(id.Peer); c == nil || c.Connection != id {
		s.disconnect(id.Peer)
		s.connections = append(s.connections, connection{Connection: id})
	}
	return s.connection(id.Peer)
}

func (s *Server) disconnect(client trace.Node) {
	s.engine.Disconnect(int64(client))
	s.connections = slices.DeleteFunc(s.connections, func(c connection) bool { return c.Peer == client })
}

// Connections returns the connections to clients.
func (s *Server) Connections() (all []sim.Connection) {
	for _, c := range s.connections {
		all = append(all, c.Connection)
	}
	return all
}

// Recv handles a message from a client.
func (s *Server) Recv(p sim.Handle, from trace.Node, m sim.Message) {
	switch m := m.(type) {
	case *sim.Request:
		c := s.accept(sim.Connection{Peer: from, Conn: m.Conn})
		switch m := m.Message.(type) {
		case *statement:
			if c.pending = append(c.pending, pendingStatement{statement: m, arrival: p.Cause()}); len(c.pending) == 1 {
				s.reportStep(p, c, s.step(p, c))
			} else if c.pending[0].deferred {
				s.deferReplies(p, c)
			}
		case *cancellation:
			for i := range c.pending {
				c.pending[i].canceled = c.pending[i].canceled || c.pending[i].id == m.request.id
			}
			s.deferReplies(p, c) // replies must be sent in request order
			p.Send(from, &sim.Response{Conn: c.Conn, Message: &cancellation{m.request, trace.UpkeepDone}})
		}
	case sim.Hangup:
		if c := s.connection(from); c != nil && c.Conn == m.Conn {
			s.disconnect(from)
			s.updateTrace(p, true)
		}
	}
	s.schedule(p)
}

// step starts or resumes the first pending statement of a connection. If the statement is blocked, step ends it with
// ErrCanceled, because step is called for a blocked statement only after the client has canceled it.
func (s *Server) step(p sim.Handle, c *connection) database.Step {
	switch client := int64(c.Peer); {
	case !s.engine.Running(client):
		return s.engine.Start(client, now(p), c.pending[0].Statement)
	case s.engine.Blocked(client):
		return s.engine.Interrupt(client, database.ErrCanceled)
	default:
		return s.engine.Resume(client, now(p))
	}
}

// reportStep records the outcome of a step in the trace, and notifies the client if the statement is done or blocked.
// For a blocked statement it also sets the deadlock and timeout timers.
func (s *Server) reportStep(p sim.Handle, c *connection, step database.Step) {
	first := c.pending[0]
	c.timerID, c.scheduled, s.statementClock = 0, false, step.Clock
	s.updateTrace(p, true)
	if w := s.engine.Wait(int64(c.Peer), now(p)); w != nil {
		s.deferReplies(p, c)
		s.lastTimerID++
		c.timerID, c.timeoutErr = s.lastTimerID, w.Timeout
		if w.Timeout != "" {
			p.After(time.Duration(w.Limit)*time.Millisecond, sim.Timer{Kind: timerTimeout, Arg: c.timerID}, true)
		}
		p.After(deadlockTimeout, sim.Timer{Kind: timerDeadlock, Arg: c.timerID}, true)
	}
	if !step.Done {
		return
	}
	a := &response{request: first.statement, result: step.Result, err: step.Err, ttl: -1}
	a.timedOut = !p.FiredManually() && database.TimedOut(step.Err)
	if row := s.rows[first.row]; row.Kind != trace.NoKey && row.Expires != trace.Forever && row.Expires > p.Now() {
		a.ttl = row.Expires.Sub(p.Now()).Milliseconds()
	}
	c.pending = c.pending[1:]
	if first.deferred {
		p.Send(c.Peer, &sim.Push{Conn: c.Conn, Topic: first.topic(), Message: a})
	} else {
		p.Send(c.Peer, &sim.Response{Conn: c.Conn, Message: a})
	}
}

// deferReplies tells the client that the replies to its pending statements will be delayed. It sends at most one
// deferral message for each statement.
func (s *Server) deferReplies(p sim.Handle, c *connection) {
	for i, st := range c.pending {
		if st.deferred {
			continue
		}
		d := &deferral{request: st.statement, lockName: st.row}
		if w := s.engine.Wait(int64(c.Peer), now(p)); w != nil {
			d.lockName, d.limit = w.For, time.Duration(w.Limit)*time.Millisecond
		}
		c.pending[i].deferred = true
		p.Send(c.Peer, &sim.Response{Conn: c.Conn, Message: d})
	}
}

// schedule sets a timer for each connection whose first pending statement can continue or has been canceled, unless the
// connection already has one.
func (s *Server) schedule(p sim.Handle) {
	s.scheduleOrphans(p)
	for i := range s.connections {
		if c := &s.connections[i]; len(c.pending) > 0 && !c.scheduled && (c.pending[0].canceled || !s.Blocks(c.Peer)) {
			s.lastTimerID++
			c.timerID, c.scheduled = s.lastTimerID, true
			p.After(stepTime, sim.Timer{Kind: timerResume, Arg: c.timerID}, c.pending[0].repeated)
		}
	}
}

func (s *Server) fireStatementTimer(p sim.Handle, c *connection, kind int32) {
	client := int64(c.Peer)
	w := s.engine.Wait(client, now(p))
	if kind != timerResume && w == nil || kind == timerDeadlock && !w.Deadlock {
		return
	}
	recordResumption(p, c.pending[0].arrival, c.Peer)
	switch kind {
	case timerResume:
		s.reportStep(p, c, s.step(p, c))
	case timerDeadlock:
		s.reportStep(p, c, s.engine.Interrupt(client, database.ErrDeadlock))
	case timerTimeout:
		s.reportStep(p, c, s.engine.Interrupt(client, c.timeoutErr))
	}
	s.schedule(p)
}

// recordResumption records that the server continues a client's statement, which arrived in the given event.
func recordResumption(p sim.Handle, arrival int, client trace.Node) {
	work := trace.WorkInfo{Kind: trace.Resumes, About: client}
	p.SetCause(p.EventWithCause(arrival, trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: work}))
}

// Working reports to the simulator whether a statement other than a retry or renewal is scheduled to
// continue.
func (s *Server) Working() bool {
	if _, ready := s.engine.ReadyOrphan(); ready {
		return true
	}
	return slices.ContainsFunc(s.connections, func(c connection) bool { return c.scheduled && !c.pending[0].repeated })
}

// Blocks reports whether a client's statement waits for a lock.
func (s *Server) Blocks(client trace.Node) bool { return s.engine.Blocked(int64(client)) }

// BlockedClient returns the client whose statement the timer t continues or ends, or NoNode if there is none.
func (s *Server) BlockedClient(t sim.Timer) trace.Node {
	if o := s.orphanOf(t); o != nil {
		return o.client()
	}
	for _, c := range s.connections {
		if t.Kind != timerExpire && t.Arg == c.timerID {
			return c.Peer
		}
	}
	return trace.NoNode
}

// StatementClock returns the earliest time read by the statement that ran last, in milliseconds. It returns 0 if that
// statement has not read the time. See [database.Step.Clock].
func (s *Server) StatementClock() int64 { return s.statementClock }
