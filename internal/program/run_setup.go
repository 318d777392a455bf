package program

import (
	"context"
	"net"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/trace"
)

const maxPrinted = 40 // lines of each client's output in a trace

// newRun returns a run that has its server, and no clients yet.
func (ch *checker) newRun(ctx context.Context, h *host, p pace) *run {
	r := &run{checker: ch, pace: p, ctx: ctx, host: h, events: make(chan event, 64), done: make(chan struct{})}
	if h.local != nil && h.local.server != nil {
		r.server = h.local.server
	} else {
		r.server = zkserver.NewManual(ch.ZooKeeper, ch.TTL, english.T("run.start"))
	}
	r.trace = r.server.Trace()
	r.record = &judge.Record{Layout: ch.layout.Layout}
	r.seen = judge.NewState(r.record.Layout, judge.Knowledge{})
	for _, path := range ch.layout.parents {
		r.server.Mkdir(path)
	}
	r.resetStall()
	return r
}

func (r *run) close() {
	if r.restStep > 0 && r.steps[r.restStep:].faults() == 0 {
		r.steps = r.steps[:r.restStep] // a replay must rest too, and then takes these steps by itself
	}
	r.record.Schedule = r.steps.String()
	r.verdict = judge.Judge(r.record, r.learn(r.record))
	if err := r.server.Err(); err != nil { // the record lacks what the servers have done to the clients
		r.verdict.Violation = nil
		r.abandoned = err.Error()
	} else if v := r.verdict.Violation; v != nil {
		r.steps = r.steps.reproducing(v)
		r.locateViolation(v)
	} else if r.seen.Violation != nil { // other runs excuse it
		r.abandoned = msg.T("abandoned.excused")
	}
	close(r.done)
	for _, c := range r.clients {
		c.process.subscribe(c.id, nil, nil)
		c.process.call(c.id, "close")
	}
	if r.server.RejectedTTL() {
		r.rejectedTTL.Store(true)
	}
	r.closeErr = r.server.Close()
}

// open adds a client, and waits until it is ready or, for openTogether, has sent its first request.
func (r *run) open(a action) {
	r.add(judge.Event{Kind: judge.Open, Client: len(r.clients), Together: a == openTogether})
	c := &client{Client: r.seen.Clients[len(r.clients)], id: r.host.newClientID(), node: r.server.AddClient(), polls: map[string]int{}}
	c.startsTogether = a == openTogether
	c.awaitsPartition = slices.Contains(r.partitioned, c.Index)
	c.name = r.trace.Name(c.node)
	c.process = r.host.processes[c.Index%len(r.host.processes)]
	port := r.fixedPort
	var owner *client // nil for a shared port
	if port == nil {
		var err error
		if port, err = r.host.newPort(c.Index); err != nil {
			r.fail(err)
			return
		}
		owner = c
	}
	port.handler.Store(new(func(nc net.Conn) { r.readConn(owner, nc) }))
	r.clients = append(r.clients, c)
	r.steps = append(r.steps, step{client: c.Index, action: a})
	var onOutput func(string)
	if r.showOutput {
		onOutput = func(line string) { r.post(callsOf(c), func() { r.recordOutput(c, line) }) }
	}
	c.process.subscribe(c.id, func(a answer) { r.post(callsOf(c), func() { r.handleAnswer(c, a) }) }, onOutput)
	c.process.call(c.id, "open "+port.address())
	r.resetStall()
	r.awaitOpen(c)
	r.awaitConnections(c)
}

// awaitOpen waits until the call open of c has returned, or needs a step of the schedule.
func (r *run) awaitOpen(c *client) {
	if c.startsTogether { // its silence may mean that it waits for another client's open, inside their process
		r.touch(c)
		r.wait(func() bool { return !c.Busy() || len(c.requests) > 0 || r.silence(c) > toTicks(reconnectTime) })
		return
	}
	r.wait(func() bool { return !c.Busy() || r.stalled() })
	if c.Busy() && !r.over() {
		r.observeStall()
	}
}

// awaitConnections waits for the connections that a new client's library makes in the background. On a shared port, only
// their order shows whose they are, so the client that runs alone establishes how many to expect.
func (r *run) awaitConnections(c *client) {
	if r.fixedPort != nil && r.alone {
		r.wait(func() bool {
			if len(c.links) > 0 {
				return r.silence(c) > r.quiet/4
			}
			return r.silence(c) > r.quiet
		})
		r.layout.linksInOpen = len(c.links)
	} else {
		r.wait(func() bool { return len(c.links) >= r.layout.linksInOpen || r.silence(c) > r.patience })
	}
}

func (r *run) recordOutput(c *client, line string) {
	running := c.Phase != trace.NotStarted && !c.Crashed
	if running && c.printed < maxPrinted && !libraryLog.MatchString(line) {
		c.printed++
		r.observe(c, judge.Event{Kind: judge.Printed, Text: line})
		r.say(msg.English().T("run.prints", "who", c.name, "line", line))
	}
}
