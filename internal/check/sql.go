package check

import (
	"math"
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A SQL statement may take several "serve" moves, and remains its client's first pending call until the last of them.
// While the statement waits for a lock, a "serve" move is enabled only if it makes the statement fail, either as a
// deadlock victim or because the client has canceled it.

// canServe reports whether the server can advance client i's first pending request.
func (w *world) canServe(i int) bool {
	wait := w.server.Wait(w.session(i))
	return wait == nil || wait.Deadlock || w.clients[i].Calls[0].Canceled
}

// canTimeOut reports whether client i's statement is waiting for a lock under a lock_timeout or statement_timeout. It
// returns false once the client has asked to cancel the statement.
func (w *world) canTimeOut(i int) bool {
	wait := w.server.Wait(w.session(i))
	return wait != nil && wait.Timeout != "" && !w.clients[i].Calls[0].Canceled
}

// cancelsStatement reports whether the next "serve" move cancels client i's statement.
func (w *world) cancelsStatement(i int) bool {
	return w.clients[i].Calls[0].Canceled && w.server.Wait(w.session(i)) != nil
}

// noteWait checks whether client i's SQL statement is waiting for a lock and, if so, records that the client is
// blocked. The model omits some details of such a wait. If FIFO order or an invariant depends on them, noteWait makes
// the check inconclusive.
func (m *model) noteWait(w *world, i int, at trace.SourcePos) {
	wait := w.server.Wait(w.session(i))
	if wait == nil {
		return
	}
	w.handleEvent(i, &client.Event{Kind: client.AcquireBlocked, Holds: w.holds[i]})
	if w.inOrder && !wait.Ordered {
		m.noteUnmodelled(msg.T("unmodelled.row-order", "at", position(m.recipe, at)))
	}
	for _, invariant := range m.plan.Invariants {
		if invariant.Selects("waits") {
			m.noteUnmodelled(msg.T("unmodelled.waiting", "at", position(m.recipe, at)))
		}
	}
}

// orphaning is the argument of a fault move that the client's waiting write outlives; see [store.Orphan]. The
// write then competes with whatever the client does on its next connection. A crash needs no such move, because the
// client does nothing more: the run equals one in which it crashes after the write.
const orphaning = math.MaxUint16

// resumeOrphans continues each statement that has outlived its connection and has been granted its lock. Such a
// statement has no move of its own, because it needs no message: it runs as soon as the lock is free.
func (m *model) resumeOrphans(w *world) {
	for {
		session, ready := w.server.ReadyOrphan()
		if !ready {
			return
		}
		e := m.server.Apply(w.server, store.Op{Kind: store.ResumeOrphan, Session: session})
		w.server = e.To
		i := int(session) % len(w.clients)
		w.noteChanges(i, e.Changes)
		for _, name := range e.Renewals {
			m.noteRenewal(w, i, name)
		}
	}
}

// resumeOrphans performs the simulator's equivalent of [model.resumeOrphans].
func (r *replay) resumeOrphans() {
	isReady := func(client trace.Node) bool {
		return slices.ContainsFunc(r.world.BlockTimers(client), func(t sim.Choice) bool { return r.world.TimerLabel(t) == label.OrphanTimer })
	}
	for r.sawOrphan && r.err == nil && r.world.Err() == nil {
		i := slices.IndexFunc(r.nodes.clients, isReady)
		if i < 0 {
			return
		}
		r.narrate(msg.English().T("run.orphan", "who", r.plan.Processes[i]))
		r.fireOnServer(i, label.OrphanTimer)
	}
}

// simulateOrphaning performs the simulator's equivalent of a fault move whose argument is orphaning.
func (r *replay) simulateOrphaning(i int, f Fault) {
	node := r.nodes.clients[i]
	r.sawOrphan = true
	r.inject(fault.Fault{Kind: fault.Disconnect, Node: r.plan.Processes[i], Operation: label.StatementOperation})
	r.drain(r.nodes.standalone(), node)
	if f == Restart {
		r.crash(i, true)
	} else {
		r.deliver(i)
	}
}

// simulateServe performs the simulator's equivalent of a "serve" move for client i.
func (r *replay) simulateServe(i int) {
	r.exchangeNotices(i)
	switch wait := r.state.server.Wait(r.state.session(i)); {
	case !r.state.server.Running(r.state.session(i)):
		r.deliverNext(r.nodes.standalone(), r.nodes.clients[i])
	case wait == nil || r.state.cancelsStatement(i):
		r.fireOnServer(i, label.ResumeTimer)
	case wait.Deadlock:
		r.fireOnServer(i, label.DeadlockTimer)
	}
}

// fireOnServer fires one of the timers that the server has set for client i's blocked request. meaning selects the
// timer, such as "resume" or "deadlock".
func (r *replay) fireOnServer(i int, meaning string) {
	timers := r.world.BlockTimers(r.nodes.clients[i])
	k := slices.IndexFunc(timers, func(t sim.Choice) bool { return r.world.TimerLabel(t) == meaning })
	if k < 0 {
		r.err = errDiverged
		return
	}
	r.observe(timers[k], func() { r.fireTimer(r.nodes.clients[i], scenarios.ScriptStep{Text: meaning}) })
}

// exchangeNotices delivers the messages that defer or cancel client i's SQL statement. The model has no moves for these
// messages.
func (r *replay) exchangeNotices(i int) {
	deliver := func(to, from trace.Node) bool {
		c, sent := r.inFlight(to, from)
		isNotice := sent && c.Message.Describe().Purpose.AboutWait()
		if isNotice {
			r.deliverNext(to, from)
		}
		return isNotice
	}
	for deliver(r.nodes.clients[i], r.nodes.standalone()) || deliver(r.nodes.standalone(), r.nodes.clients[i]) {
	}
}

// statementServer is a simulated server that runs statements in steps.
type statementServer interface {
	sim.Blocker
	StatementClock() int64
}

// resumedClient returns the client whose blocked statement is resumed by the simulator choice c, or -1 if there is
// none.
func (m *monitor) resumedClient(c sim.Choice) int {
	s, ok := m.world.Node(c.Node).(statementServer)
	if !ok || c.Message != nil {
		return -1
	}
	return slices.Index(m.nodes.clients, s.BlockedClient(c.Timer))
}

// requestChanges returns the changes that a request, or one step of it, has made on a server.
func (m *monitor) requestChanges(server, requester int) []store.Change {
	changes := m.inspect(server)
	store.MarkForeign(changes, int(m.proc(requester).Session))
	m.noteInterference(requester, changes)
	timestampsAreLeases := m.sawTimestamps && serviceOf(m.plan).Leases
	if timestampsAreLeases && len(changes) > 0 && m.lastRequests[requester] != nil {
		store.MarkOutdated(changes, m.lastRequests[requester].Describe().Text, m.serverTime(server), m.plan.World.Redis.Lease)
	}
	if s, ok := m.world.Node(m.nodes.servers[server]).(statementServer); ok {
		store.MarkStalled(changes, s.StatementClock(), m.serverTime(server), m.plan.World.Redis.Lease)
	}
	return changes
}
