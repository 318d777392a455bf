package check

import (
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// simulate translates a move of the model into steps of the simulator.
func (r *replay) simulate(mv move) {
	i := int(mv.client)
	node, server := r.nodes.clients[i], r.nodes.standalone()
	if mv.hasClient() {
		r.start(i)
	}
	switch mv.kind {
	case serveLate:
		r.skipTime(r.longestLease() - r.model.minTTL(r.state))
		fallthrough
	case serve, serveSlowly:
		if _, sent := r.inFlight(server, node); !sent {
			r.deliver(i)
		}
		r.orderChildren(mv)
		r.simulateServe(i)
	case timeOut:
		r.fireOnServer(i, label.BlockTimer)
	case receive:
		r.exchangeNotices(i)
		if _, sent := r.inFlight(node, server); sent {
			r.deliverNext(node, server)
		}
	case reconnect:
		r.fireTimer(node, scenarios.ScriptStep{Text: label.RetryTimer})
		r.handshake(node)
	case fire:
		r.fireClientTimer(i, int(mv.arg))
	case proceed:
		r.performAt(scenarios.Release, r.nodes.clients[i])
	case access:
		r.accessAccount(i)
	case advanceClock:
		r.skipTime(r.model.clockAdvance(r.state, i))
	case expireEarly:
		r.sawFault = true
		r.noteStall()
		fallthrough
	case expireRecord:
		r.expire(r.counterpart(mv))
	case expireSession:
		r.expireSession(i, r.counterpart(mv).Name)
	case touch:
		r.simulateOperator("touch", mv)
	case replace:
		r.simulateOperator("replace", mv)
	default:
		r.simulateFault(mv)
	}
}

func (r *replay) simulateOperator(verb string, mv move) {
	operator := r.nodes.operator
	r.startProcess(operator)
	r.exchange(operator, func(trace.Class) bool { return true }) // the recipe's "start" function may make requests
	r.operate(verb, r.counterpart(mv).Name)
	r.exchange(operator, func(c trace.Class) bool { return c == trace.Request })
}

func (r *replay) simulateFault(mv move) {
	i := int(mv.client)
	node, server := r.nodes.clients[i], r.nodes.standalone()
	switch f, _ := mv.fault(); {
	case f == Deletion:
		r.simulateOperator("delete", mv)
	case f == Takeover:
		r.startAll(func() bool { return mv.arg == 0 })
		r.injectAt(fault.Crash, server)
		for k := range r.trackers {
			r.drain(server, r.nodes.clients[k])
		}
		r.injectAt(fault.Restart, server)
		for k := range r.trackers {
			r.deliver(k)
		}
	case f == Expiry && serviceOf(r.plan).Sessions:
		r.injectAt(fault.Expire, node)
		after := r.model.newWorld().copyFrom(r.state)
		r.model.apply(after, mv)
		if noticesLater := after.clients[i].CanReceive; noticesLater {
			r.deliverUntilHangup(i)
		} else {
			r.deliver(i)
		}
	case f == Crash && serviceOf(r.plan).Sessions:
		r.injectAt(fault.Crash, node)
		if r.state.hasSession(i) {
			r.perform(scenarios.ScriptStep{Kind: scenarios.Inject, Fault: fault.Fault{Kind: fault.Expire, Node: r.plan.Processes[i]}})
			r.inspectServers()
		}
	case mv.arg == orphaning:
		r.simulateOrphaning(i, f)
	default:
		for k := range mv.arg {
			if k == 0 {
				r.simulateServe(i)
			} else {
				r.deliverNext(server, node)
			}
		}
		if f == Crash || f == Restart {
			r.crash(i, f == Restart)
			return
		}
		r.injectAt(fault.Disconnect, node)
		r.drain(server, node)
		r.deliver(i)
	}
}

// crash crashes client i, discarding its pending requests, and optionally restarts it.
func (r *replay) crash(i int, restart bool) {
	node, server := r.nodes.clients[i], r.nodes.standalone()
	if _, sent := r.inFlight(server, node); sent {
		r.perform(scenarios.ScriptStep{Kind: scenarios.Inject, Fault: fault.Fault{Kind: fault.Disconnect, Node: r.plan.Processes[i]}})
	}
	r.injectAt(fault.Crash, node)
	r.drain(server, node)
	r.deliver(i)
	if restart {
		r.injectAt(fault.Restart, node)
		r.handshake(node)
	}
}

func (r *replay) injectAt(kind fault.Kind, node trace.Node) {
	r.inject(fault.Fault{Kind: kind, Node: r.sim.Trace().Name(node)})
}

// start starts client i unless it has already started. Clients normally start at their first move, so that a
// counterexample shows only those that matter.
func (r *replay) start(i int) {
	if r.startProcess(r.nodes.clients[i]) {
		r.due[i] = dueTimes(nil, 0, r.state.clients[i].Timers, r.now())
	}
}

// startProcess starts a client or the operator and connects it. It returns false if the process had already started.
func (r *replay) startProcess(node trace.Node) bool {
	if r.procAt(node).Phase != trace.NotStarted {
		return false
	}
	r.performAt(scenarios.Start, node)
	r.handshake(node)
	return true
}

func (r *replay) handshake(node trace.Node) {
	r.exchange(node, func(c trace.Class) bool { return c != trace.Request && c != trace.Close })
}

// exchange repeatedly delivers a process's next message and the server's replies. It stops when no message is in
// flight, when accept rejects the class of the next message, or after a fixed number of messages.
func (r *replay) exchange(node trace.Node, accept func(trace.Class) bool) {
	const limit = 100
	server := r.nodes.standalone()
	for range limit {
		if c, sent := r.inFlight(server, node); !sent || !accept(c.Message.Tag().Class) {
			return
		}
		r.deliverNext(server, node)
		r.drain(node, server)
	}
}

func (r *replay) accessAccount(i int) {
	node, account := r.nodes.clients[i], r.nodes.account
	if r.state.clients[i].pendingWrite.Write {
		r.deliverNext(account, node)
		return
	}
	r.drain(account, node)
	r.drain(node, account)
}

func (r *replay) fireClientTimer(i, index int) {
	timers := r.state.clients[i].Timers
	switch {
	case timers[index].After == recipe.LoopDeadline:
		r.err = errDiverged
	case timers[index].OnServer:
		r.fireTimer(r.nodes.clients[i], scenarios.ScriptStep{Text: label.BlockTimer})
	case timers[index].Deadline:
		r.skipTime(r.due[i][index] - r.now() + r.plan.World.Latency)
		r.narrate(msg.English().T("run.deadline", "who", r.plan.Processes[i], "after", timers[index].After))
	default:
		number := 1
		for _, t := range timers[:index] {
			if !t.Deadline && !t.OnServer {
				number++
			}
		}
		r.fireTimer(r.nodes.clients[i], scenarios.ScriptStep{Count: number})
	}
}

func (r *replay) fireTimer(node trace.Node, s scenarios.ScriptStep) {
	s.Kind = scenarios.Fire
	s.Pick.Node = r.sim.Trace().Name(node)
	r.perform(s)
}

func (r *replay) narrate(text string) {
	r.perform(scenarios.ScriptStep{Kind: scenarios.Say, Text: text})
}

func (r *replay) skipTime(d time.Duration) {
	if d > 0 {
		r.perform(scenarios.ScriptStep{Kind: scenarios.Skip, For: d})
	}
}

// counterpart finds the model's record with index mv.arg in the simulator. It returns the zero Record if the simulator
// has no such record.
func (r *replay) counterpart(mv move) store.Record {
	id := identify(r.state.server.Records, int(mv.arg))
	for k, rec := range r.records[0] {
		if identify(r.records[0], k) == id {
			return rec
		}
	}
	return store.Record{}
}

func (r *replay) expire(rec store.Record) {
	server := r.nodes.standalone()
	if rec.Name == "" {
		return // the record already expired together with another
	}
	d := r.timeLeft(0, &rec) + time.Millisecond
	if rec.Kind == store.Timestamp {
		d += r.gracePeriod
		r.noteRemovals([]store.Change{{Record: rec, Type: store.Removed}}, byServer)
	}
	r.skipTime(d)
	switch {
	case rec.Kind == store.Timestamp && serviceOf(r.plan).Tree: // the znode has no TTL, and stays
		r.narrate(storedMessages(r.plan).T("run.outdated", "name", rec.Subject))
	case rec.Kind != store.Container:
		r.narrate(storedMessages(r.plan).T("run.expiry", "name", rec.Subject))
	}
	if serviceOf(r.plan).Tree {
		r.fireTimer(server, scenarios.ScriptStep{Text: label.SweepTimer})
	} else if next, pending := r.inFlight(server, trace.NoNode); pending && !r.isBlockTimer(next) {
		r.deliverNext(server, trace.NoNode)
	}
	r.inspectServers()
}

// isBlockTimer reports whether a timer of the server resumes or ends a blocked request. The model has moves of its own
// for those, so an expiry must not fire them.
func (r *replay) isBlockTimer(c sim.Choice) bool {
	return r.resumedClient(c) >= 0 || slices.Contains(r.world.Timers(r.nodes.standalone(), label.BlockTimer), c)
}

func (r *replay) expireSession(i int, znode string) {
	for r.err == nil && r.world.Err() == nil && store.Find(r.records[0], znode) >= 0 {
		if r.proc(i).ConnState == trace.SessionClosed {
			r.injectAt(fault.Expire, r.nodes.clients[i])
		} else {
			r.narrate(msg.English().T("run.former", "who", r.plan.Processes[i]))
			r.performAt(scenarios.ExpireFormer, r.nodes.clients[i])
		}
		r.inspectServers()
	}
}

// inFlight returns the next message in flight from sender to receiver, and whether there is one. If sender is NoNode,
// it returns the receiver's next timer instead.
func (r *replay) inFlight(receiver, sender trace.Node) (sim.Choice, bool) {
	if r.err == nil && r.world.Err() == nil {
		for _, c := range r.world.Choices() {
			if c.Node == receiver && c.From == sender {
				return c, true
			}
		}
	}
	return sim.Choice{}, false
}

func (r *replay) deliverNext(to, from trace.Node) {
	r.world.DropStaleTimers()
	c, ok := r.inFlight(to, from)
	if !ok {
		r.err = errDiverged
		return
	}
	name := r.sim.Trace().Name
	r.observe(c, func() {
		r.perform(scenarios.ScriptStep{Kind: scenarios.Take, Pick: scenarios.Pick{Node: name(to), From: name(from)}})
	})
}

func (r *replay) drain(to, from trace.Node) {
	for _, ok := r.inFlight(to, from); ok; _, ok = r.inFlight(to, from) {
		r.deliverNext(to, from)
	}
}

func (r *replay) deliverUntilHangup(i int) {
	node, server := r.nodes.clients[i], r.nodes.standalone()
	for {
		if c, sent := r.inFlight(node, server); !sent || c.Message.Tag().Class == trace.Hangup {
			return
		}
		r.deliverNext(node, server)
	}
}

func (r *replay) deliver(i int) { r.drain(r.nodes.clients[i], r.nodes.standalone()) }
