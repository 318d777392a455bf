package check

import (
	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
)

// Reduction: faults in one move.
//
// Invariant: a fault is one move. When a connection breaks, the server executes a prefix of the pending requests, drops
// their replies and closes the connection. When a client crashes, its session ends at once.
//
// Soundness: until its session ends, a crashed client looks like a slow one that crashes later. A client that has lost
// a reply does nothing visible before its next move, so other clients can act after the fault instead of during it.
// That argument fails if the server changes twice in the move, as when the close releases a database lock that the lost
// request has just taken. Such a request therefore also has a move that leaves its reply in flight, to be lost later.
//
// Tests: TestBuiltInRecipeVerdicts, TestClientsActBeforeAReplyIsLost.

// mayLoseReplyLater reports whether other clients must be able to act between client i's first pending request and the
// loss of its reply. That is the case if the request changes the server, and a broken connection may change it again.
func (m *model) mayLoseReplyLater(w *world, i int) bool {
	if w.faultsLeft[LostReply]+w.faultsLeft[LostConnection] == 0 || m.delayedDelivery || m.alwaysPrompt {
		return false
	}
	c := &w.clients[i]
	hasLaterRequest := len(c.Calls) > 1
	if !hasLaterRequest && !serviceOf(m.plan).Transactions {
		return false
	}
	if c.CanReceive || c.Calls[0].Canceled || !w.canServe(i) {
		return false // the reply would wait in line anyway, or the request has no effect
	}
	e := m.preview(w, i)
	if e.Reply == nil || e.To == w.server {
		return false
	}
	return hasLaterRequest || m.server.Apply(e.To, store.Op{Kind: store.Disconnect, Session: w.session(i)}).Changes != nil
}

// serveSlowly is like serve, but leaves the reply in flight.
func (m *model) serveSlowly(w *world, i int) {
	e := m.execute(w, i, w.clients[i].Calls[0], store.Serve)
	m.notify(w, e.Notifications)
	m.applyInput(w, i, client.Input{Kind: client.Reply, Arg: client.InFlight, Message: e.Reply})
}

// faultMoves appends the fault moves that are enabled in w. The argument of a fault move is:
//   - for a broken connection or a restart, how many pending requests the server still executes, or orphaning;
//   - for Deletion, the index of a record;
//   - for Takeover, 1 if clients that have not moved lose their first request, and 0 if they start later.
func (m *model) faultMoves(w *world, list []move) []move {
	add := func(enabled bool, f Fault, i, arg int) {
		if enabled && w.faultsLeft[f] > 0 {
			list = append(list, faultMove(f, i, arg))
		}
	}
	svc := serviceOf(m.plan)
	for i := range w.clients {
		c := &w.clients[i]
		if c.Finished || c.HaltErr != nil {
			continue
		}
		add(!m.hasTwin(w, i, i+1), Crash, i, 0)
		if m.hasTwin(w, i, i-1) {
			continue
		}
		hasSession := svc.Sessions && w.hasSession(i)
		holdsDatabaseLocks := svc.Leases && w.ownsRecords(i)
		add(hasSession || holdsDatabaseLocks, Expiry, i, 0)
		pending := len(c.Calls)
		if c.Offline {
			pending = 0
		}
		for executed := range pending + 1 {
			add(true, Restart, i, executed)
			add(executed < pending, LostRequest, i, executed)
			add(executed > 0 || c.ReplyInFlight, LostReply, i, executed)
			add(c.Connected || pending > 0, LostConnection, i, executed)
		}
		canOrphan := !m.alwaysPrompt && w.server.CanOrphan(w.session(i))
		for _, f := range []Fault{Restart, LostReply, LostConnection} {
			add(canOrphan, f, i, orphaning)
		}
	}
	if w.faultsLeft[Deletion] > 0 {
		for k := range w.server.Records {
			add(m.deletable.has(&w.server.Records[k]), Deletion, 0, k)
		}
	}
	add(true, Takeover, 0, 0)
	add(true, Takeover, 0, 1)
	return list
}

func (m *model) applyFault(w *world, f Fault, i, arg int) {
	c := &w.clients[i]
	session := w.session(i)
	switch {
	case f == Deletion:
		m.applyServerOp(w, store.Op{Kind: store.Remove, Arg: int64(arg)}, byOperator)
	case f == Takeover:
		m.applyServerOp(w, store.Op{Kind: store.Failover}, byServer)
		for k := range w.clients {
			if w.clients[k].started || arg == 1 {
				m.closeConnection(w, k, f)
			}
		}
	case f == Crash:
		m.crash(w, i)
		m.applyServerOp(w, store.Op{Kind: store.EndSession, Session: session}, byServer)
	case f == Expiry && serviceOf(m.plan).Sessions:
		w.history[i].sessionExpired = true
		m.applyServerOp(w, store.Op{Kind: store.EndSession, Session: session}, byServer)
		m.closeConnection(w, i, f)
	default:
		if arg == orphaning {
			m.applyServerOp(w, store.Op{Kind: store.Orphan, Session: session}, byServer)
			arg = 0
		}
		var notifications []store.Notification
		for _, call := range c.Calls[:arg] {
			notifications = append(notifications, m.execute(w, i, call, store.Serve).Notifications...)
		}
		m.applyServerOp(w, store.Op{Kind: store.Disconnect, Session: session}, byServer)
		w.noteFault(i, w.isLocal(f))
		if f == Restart {
			m.crash(w, i)
			c.State = m.automata[i].States[0]
			c.formerSessions++
			c.clockAdvanced = false
			m.applyInput(w, i, client.Input{Kind: client.Start})
		} else {
			m.applyInput(w, i, client.Input{Kind: client.Disconnect})
		}
		m.notify(w, notifications)
	}
}

func (m *model) crash(w *world, i int) {
	if c := &w.clients[i]; c.Access != nil && c.Access.Write && !c.pendingWrite.Write {
		c.pendingWrite = *c.Access
	}
	m.applyInput(w, i, client.Input{Kind: client.Crash})
	w.noteStop(i)
}

// closeConnection closes client i's connection from the server's side. Messages that the server has already sent still
// arrive.
//
// A holder may step down when it notices the hangup, but a paused one notices late. In that case, the hangup arrives in
// a move of its own, so that another client can acquire the lock first.
func (m *model) closeConnection(w *world, i int, cause Fault) {
	c := &w.clients[i]
	w.noteFault(i, w.isLocal(cause))
	c.started = true
	for c.CanReceive {
		m.applyInput(w, i, client.Input{Kind: client.Receive})
	}
	if !m.alwaysPrompt && m.stepsDown(w, i) {
		m.applyInput(w, i, client.Input{Kind: client.Hangup})
	} else {
		m.applyInput(w, i, client.Input{Kind: client.Disconnect})
	}
}

// stepsDown reports whether client i would end a hold as soon as it notices that its connection is closed.
func (m *model) stepsDown(w *world, i int) bool {
	holds := len(w.clients[i].Holds)
	return holds > 0 && len(m.transition(w, i, client.Input{Kind: client.Disconnect}).To.Holds) < holds
}
