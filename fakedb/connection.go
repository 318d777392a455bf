package fakedb

import (
	"slices"
	"time"

	"lockstep/database"
	"lockstep/sim"
	"lockstep/trace"
)

const (
	// stepTime separates two steps of a statement, so that other statements can run in between.
	stepTime = 200 * time.Microsecond
	// deadlockTimeout is PostgreSQL's default. A waiter looks for a deadlock once, after this time.
	deadlockTimeout = time.Second
)

// connection is a client's connection, with its unfinished statements. Only the first of them runs.
type connection struct {
	sim.Connection
	pending   []pending
	timer     int64          // the Arg of its current timers, or 0
	scheduled bool           // they include a timerResume
	timeout   database.Error // what timerTimeout reports
}

type pending struct {
	*statement
	arrival  int  // the event
	deferred bool // the client knows that the reply will come later
	canceled bool
}

func (s *Server) connection(client trace.Node) *connection {
	if i := slices.IndexFunc(s.connections, func(c connection) bool { return c.Peer == client }); i >= 0 {
		return &s.connections[i]
	}
	return nil
}

// accept returns the state of a connection. A new one replaces the client's previous one.
func (s *Server) accept(id sim.Connection) *connection {
	if c := s.connection(id.Peer); c == nil || c.Connection != id {
		s.disconnect(id.Peer)
		s.connections = append(s.connections, connection{Connection: id})
	}
	return s.connection(id.Peer)
}

func (s *Server) disconnect(client trace.Node) {
	s.core.Leave(int64(client))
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
func (s *Server) Recv(p sim.Place, from trace.Node, m sim.Message) {
	switch m := m.(type) {
	case *sim.Question:
		c := s.accept(sim.Connection{Peer: from, Conn: m.Conn})
		switch m := m.Message.(type) {
		case *statement:
			if c.pending = append(c.pending, pending{statement: m, arrival: p.Cause()}); len(c.pending) == 1 {
				s.report(p, c, s.step(p, c))
			} else if c.pending[0].deferred {
				s.deferReplies(p, c)
			}
		case *cancellation:
			for i := range c.pending {
				c.pending[i].canceled = c.pending[i].canceled || c.pending[i].id == m.of.id
			}
			s.deferReplies(p, c) // questions are answered in order
			p.Send(from, &sim.Answered{Conn: c.Conn, Message: &cancellation{m.of, trace.UpkeepDone}})
		}
	case sim.Hangup:
		if c := s.connection(from); c != nil && c.Conn == m.Conn {
			s.disconnect(from)
			s.show(p, true)
		}
	}
	s.schedule(p)
}

// step advances the first statement of a connection.
func (s *Server) step(p sim.Place, c *connection) database.Step {
	switch client := int64(c.Peer); {
	case !s.core.Running(client):
		return s.core.Start(client, now(p), c.pending[0].Statement)
	case s.core.Blocked(client):
		return s.core.Interrupt(client, database.ErrCanceled)
	default:
		return s.core.Resume(client, now(p))
	}
}

// report records the outcome of a step, and tells the client if the statement is done or blocked.
func (s *Server) report(p sim.Place, c *connection, step database.Step) {
	first := c.pending[0]
	c.timer, c.scheduled, s.clock = 0, false, step.Clock
	s.show(p, true)
	if w := s.core.Wait(int64(c.Peer), now(p)); w != nil {
		s.deferReplies(p, c)
		s.timers++
		if c.timer, c.timeout = s.timers, w.Timeout; w.Timeout != "" {
			p.After(time.Duration(w.Limit)*time.Millisecond, sim.Timer{Kind: timerTimeout, Arg: c.timer}, true)
		}
		p.After(deadlockTimeout, sim.Timer{Kind: timerDeadlock, Arg: c.timer}, true)
	}
	if !step.Done {
		return
	}
	a := &answer{to: first.statement, result: step.Result, err: step.Err, lives: -1}
	a.expired = !p.Deliberate() && database.TimedOut(step.Err)
	if row := s.rows[first.row]; row.Kind != trace.NoKey && row.Expires != trace.Forever && row.Expires > p.Now() {
		a.lives = row.Expires.Sub(p.Now()).Milliseconds()
	}
	if c.pending = c.pending[1:]; first.deferred {
		p.Send(c.Peer, &sim.Push{Conn: c.Conn, Topic: first.topic(), Message: a})
	} else {
		p.Send(c.Peer, &sim.Answered{Conn: c.Conn, Message: a})
	}
}

// deferReplies tells a client that its statements have to wait.
func (s *Server) deferReplies(p sim.Place, c *connection) {
	for i, st := range c.pending {
		if st.deferred {
			continue
		}
		d := &deferral{of: st.statement, on: st.row}
		if w := s.core.Wait(int64(c.Peer), now(p)); w != nil {
			d.on, d.limit = w.For, time.Duration(w.Limit)*time.Millisecond
		}
		c.pending[i].deferred = true
		p.Send(c.Peer, &sim.Answered{Conn: c.Conn, Message: d})
	}
}

// schedule sets a timer for each statement that can continue.
func (s *Server) schedule(p sim.Place) {
	for i := range s.connections {
		if c := &s.connections[i]; len(c.pending) > 0 && !c.scheduled && (c.pending[0].canceled || !s.Blocks(c.Peer)) {
			s.timers++
			c.timer, c.scheduled = s.timers, true
			p.After(stepTime, sim.Timer{Kind: timerResume, Arg: c.timer}, c.pending[0].again)
		}
	}
}

func (s *Server) fireStatementTimer(p sim.Place, c *connection, kind int32) {
	client := int64(c.Peer)
	w := s.core.Wait(client, now(p))
	if kind != timerResume && w == nil || kind == timerDeadlock && !w.Deadlock {
		return
	}
	p.Because(p.EventBecause(c.pending[0].arrival, trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.Deed{What: trace.Resumes, About: c.Peer}}))
	switch kind {
	case timerResume:
		s.report(p, c, s.step(p, c))
	case timerDeadlock:
		s.report(p, c, s.core.Interrupt(client, database.ErrDeadlock))
	case timerTimeout:
		s.report(p, c, s.core.Interrupt(client, c.timeout))
	}
	s.schedule(p)
}

// Working implements [sim.Worker].
func (s *Server) Working() bool {
	return slices.ContainsFunc(s.connections, func(c connection) bool { return c.scheduled && !c.pending[0].again })
}

// Blocks reports whether a client's statement waits for a lock.
func (s *Server) Blocks(client trace.Node) bool { return s.core.Blocked(int64(client)) }

// BlockedClient returns the client whose statement a timer continues or ends, or NoNode.
func (s *Server) BlockedClient(t sim.Timer) trace.Node {
	for _, c := range s.connections {
		if t.Kind != timerOver && t.Arg == c.timer {
			return c.Peer
		}
	}
	return trace.NoNode
}

// StatementClock returns [database.Step.Clock] for the latest step of any statement.
func (s *Server) StatementClock() int64 { return s.clock }
