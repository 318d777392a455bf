package program

import (
	"maps"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// This file serves the requests of the lock, and writes the record of the run.

// observe adds an event about c to the record.
func (r *run) observe(c *client, e judge.Event) {
	e.Client = c.Index
	e.Queued = len(c.requests) > 0
	r.add(e)
}

func (r *run) add(e judge.Event) {
	r.record.Events = append(r.record.Events, e)
	r.seen.Apply(e)
	if r.seen.Undecided {
		r.abandon(msg.T("abandoned.ttl"))
	}
}

// process passes a client's next request to the server.
func (r *run) process(c *client, drop fault.Kind) {
	q := c.requests[0]
	c.requests = c.requests[1:]
	r.processBackground(c, q.preceding)
	r.locate(c, q)
	c.noteSession(q)
	if q.msg.Class == trace.Open {
		r.observe(c, judge.Event{Kind: judge.Connected, Msg: q.msg})
	}
	if q.msg.Append && r.steps.has(highSequence) {
		first := min(9, max(1, 11-len(r.clients))) // the clients reach 10 together
		r.server.SkipSequence(zk.Parent(q.msg.Path+"x"), int32(first))
	}
	if polls := c.repeats > judge.MinRepeats && isPlainRead(q.msg); polls && drop == 0 {
		q.link.ReceiveRepeat(q.frame)
	} else {
		q.link.Receive(q.frame, drop)
	}
	r.mostSessions = max(r.mostSessions, len(c.sessions()))
	r.observeZnodes(c)
}

// serve processes a request of the lock and observes its effects.
func (r *run) serve(c *client, drop fault.Kind) {
	m := c.next()
	claims := r.seen.Claims()
	unnotified := r.filter(func(o *client) bool { return o != c && o.In(trace.Acquiring) && o.held(trace.Notice) == 0 })
	if at, isSite := c.nextSite(); isSite {
		c.sent[at.op] = at.nth
	}
	r.stopWaiting(c)
	c.polls[r.stepKey(step{client: c.Index, action: serve})]++
	r.process(c, drop)
	if c.repeats > 0 && !slices.Equal(claims, r.seen.Claims()) {
		r.stall.churn = true
	}
	if drop != 0 {
		return
	}
	c.background.lastServed = m
	var woken []int
	for _, o := range unnotified {
		if o.held(trace.Notice) > 0 {
			woken = append(woken, o.Index)
		}
	}
	position := r.locations.lastPosition(c)
	r.observe(c, judge.Event{Kind: judge.Served, Msg: m, Repeats: c.repeats, Woken: woken, MayBeTask: r.tasks.has(m), Text: position})
	if m.Watch && c.Phase == trace.Acquiring {
		r.usesWatches.Store(true)
	}
}

// observeZnodes records the changes to the tree since its last call, which c has caused.
func (r *run) observeZnodes(c *client) {
	old, recorded := r.znodes, len(r.record.Events)
	r.znodes = map[string]trace.Znode{}
	for key, z := range r.state().Znodes {
		r.znodes[key.Path] = z
	}
	for _, path := range slices.Sorted(maps.Keys(old)) {
		if z, exists := r.znodes[path]; !exists || z.Czxid != old[path].Czxid {
			r.observe(c, judge.Event{Kind: judge.Deleted, Path: path, Text: r.locations.lastPosition(c)})
			delete(old, path)
		} else if z.Version != old[path].Version {
			r.observe(c, judge.Event{Kind: judge.Changed, Path: path})
		}
	}
	for _, path := range slices.Sorted(maps.Keys(r.znodes)) {
		if _, existed := old[path]; !existed {
			z := r.znodes[path]
			e := judge.Event{Kind: judge.Created, Client: r.clientAt(z.Creator), Path: path, Mode: z.Mode, MayBeTask: r.tasks.deletes(path)}
			e.Text = r.locations.lastPosition(c)
			r.add(e)
		}
	}
	hasChanged := len(r.record.Events) > recorded
	for _, o := range r.clients {
		if hasChanged && o != c {
			clear(o.polls)
		}
	}
}

// observeStall ends a run that cannot finish.
func (r *run) observeStall() {
	r.add(judge.Event{Kind: judge.Stalled, Took: r.sinceProgress().duration(), Churn: r.stall.churn})
	if r.stall.trace != nil {
		r.trace = r.stall.trace
		r.steps = r.steps[:r.stall.steps]
	}
}

// observeExits handles the clients whose processes have exited.
func (r *run) observeExits() {
	for _, c := range r.clients {
		if c.Crashed || r.over() || !c.process.hasExited() {
			continue
		}
		if len(r.events)+len(r.arrived) > 0 { // the process's last answers come before its exit
			continue
		}
		r.exit = c.process.exitError()
		if r.host.local != nil { // no fault excuses a panic in a Go test
			r.halted = c
			r.abandon(msg.T("abandoned.exit"))
			return
		}
		if r.isolation == sharedProcess && !r.showOutput {
			r.abandon(msg.T("abandoned.exit"))
			return
		}
		r.observe(c, judge.Event{Kind: judge.Exited, Text: c.process.exitStatus(), Output: c.process.lastOutput()})
		if !r.over() {
			r.allowedExit = r.exit
			r.say(english.T("run.exited", "who", c.name))
			r.inject(c, crash)
		}
	}
}
