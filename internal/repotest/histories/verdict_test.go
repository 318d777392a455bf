package histories

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"lockstep/trace"
)

// traceBuilder builds a trace of clients c1 and c2, with sessions 1 and 2, and one server. Events are 100 ms apart.
type traceBuilder struct{ *trace.Trace }

const (
	c1 trace.Node = iota
	c2
	server
)

const sessionTimeout = 500 * time.Millisecond

func newTraceBuilder() traceBuilder {
	b := traceBuilder{trace.New(true)}
	b.AddNode("c1", trace.Process)
	b.AddNode("c2", trace.Process)
	b.AddNode("zk", trace.Server)
	for c := range server {
		b.event(trace.Event{Kind: trace.SessionUpdate, Node: c}, func(p *trace.Proc) { p.ConnState, p.Session = trace.Connected, int64(c)+1 })
		b.session(c, trace.SessionOpen)
	}
	return b
}

func (b traceBuilder) event(e trace.Event, change func(*trace.Proc)) int {
	e.At = trace.Time(b.Len()) * 1e8
	n := b.Add(&e)
	if change != nil {
		p := b.Head().Procs[e.Node]
		change(&p)
		b.SetProc(e.Node, p)
	}
	return n
}

func (b traceBuilder) session(c trace.Node, state trace.SessionState) {
	b.SetSession(int64(c)+1, trace.Session{State: state, Client: c, Timeout: int32(sessionTimeout.Milliseconds())})
}

func (b traceBuilder) phase(c trace.Node, phase trace.ProcPhase, text string) int {
	return b.event(trace.Event{Kind: trace.Phase, Node: c, Peer: trace.NoNode, Cause: -1, Text: text},
		func(p *trace.Proc) {
			hold := trace.Hold{Lock: "/lock"}
			if phase == trace.Holding && text != "" {
				hold = trace.Hold{} // a note from a process that already holds the lock
			}
			*p = p.Enter(phase, hold, trace.Time(b.Len()))
		})
}

func (b traceBuilder) note(c trace.Node, n note) int { return b.phase(c, trace.Holding, n.String()) }

// enqueue makes a process request the lock and receive a sequence number.
func (b traceBuilder) enqueue(c trace.Node, number int) {
	b.phase(c, trace.Acquiring, "")
	b.event(trace.Event{Kind: trace.Recv, Node: c, Peer: server, Cause: -1, Msg: trace.Msg{Class: trace.Reply, Op: trace.Create,
		Path: "/lock/lock-", Text: fmt.Sprintf("/lock/lock-%010d", number)}}, nil)
}

func (b traceBuilder) acquire(c trace.Node) int { return b.phase(c, trace.Holding, "") }

func (b traceBuilder) read(c trace.Node, value int) {
	b.note(c, note{kind: readCall})
	b.note(c, note{kind: readReturn, value: value})
}

func (b traceBuilder) write(c trace.Node, value int) {
	b.note(c, note{kind: writeCall, value: value})
	b.note(c, note{kind: writeReturn, value: value})
}

func (b traceBuilder) release(c trace.Node) {
	b.phase(c, trace.Releasing, "")
	b.phase(c, trace.Idle, "")
}

// ping records that the server receives a ping from a process, and returns the event's number.
func (b traceBuilder) ping(c trace.Node) int {
	return b.event(trace.Event{Kind: trace.Recv, Node: server, Peer: c, Cause: -1, Msg: trace.Msg{Class: trace.Ping}}, nil)
}

// expire expires a process's session. The cause is the number of the last event in which the server heard from the
// process.
func (b traceBuilder) expire(c trace.Node, cause int, inferred bool) int {
	n := b.event(trace.Event{Kind: trace.Expired, Node: server, Peer: c, Cause: cause, Inferred: inferred}, nil)
	b.session(c, trace.SessionTimeout)
	return n
}

// loseZnode records that a process has an ephemeral znode, and then that it disappears without a request.
func (b traceBuilder) loseZnode(c trace.Node) {
	const path = "/lock/lock-0000000000"
	b.SetZnode(server, path, trace.Znode{Mode: trace.EphemeralZnode, Owner: int64(c) + 1})
	b.event(trace.Event{Kind: trace.Work, Node: server, Peer: trace.NoNode, Cause: -1, Inferred: true,
		Work: trace.WorkInfo{Kind: trace.ZnodeDeleted, Path: path}}, nil)
	b.SetZnode(server, path, trace.Znode{})
}

func (b traceBuilder) crash(c trace.Node) int {
	return b.event(trace.Event{Kind: trace.Fault, Node: c, Peer: trace.NoNode, Cause: -1}, func(p *trace.Proc) { p.Health = trace.Crashed })
}

// idle advances time by a number of events.
func (b traceBuilder) idle(events int) {
	for range events {
		b.event(trace.Event{Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1}, nil)
	}
}

// verdict checks the trace and returns the result as text.
func (b traceBuilder) verdict() string {
	v := Check(Read(b.Trace), Claims{InOrder: true})
	lines := []string{fmt.Sprintf("%d acquired, %d incremented, %d stale", v.Acquisitions, v.Increments, len(v.Overlaps))}
	for _, f := range v.Findings {
		stale := ""
		if f.Stale {
			stale = ", stale"
		}
		lines = append(lines, fmt.Sprintf("%v%s at %d: %s", f.Property, stale, f.Event, f.Text))
	}
	return strings.Join(lines, "\n")
}

func TestCheckVerdict(t *testing.T) {
	for _, test := range []struct {
		name string
		do   func(b traceBuilder)
		want string
	}{
		{"sequential holders", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.acquire(c1)
			b.enqueue(c2, 1)
			b.read(c1, 0)
			b.write(c1, 1)
			b.phase(c1, trace.Releasing, "")
			b.acquire(c2) // before c1 receives the reply to its release
			b.phase(c1, trace.Idle, "")
			b.read(c2, 1)
			b.write(c2, 2)
			b.release(c2)
		}, "2 acquired, 2 incremented, 0 stale"},
		{"concurrent holders", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			b.acquire(c2)
		}, "2 acquired, 0 incremented, 0 stale\n" +
			"mutual exclusion at 7: c2 acquired at event 7 (0.700 s) although c1, which had acquired at event 6 (0.600 s), had not let go and its session lived"},
		{"out of order", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c2)
			b.release(c2)
			b.acquire(c1)
		}, "2 acquired, 0 incremented, 0 stale\n" +
			"first come at 6: c2 acquired with number 1 at event 6 (0.600 s) before c1, which had number 0 and acquired at event 9 (0.900 s)"},
		{"a stale holder writes late", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			b.read(c1, 0)
			lastSeen := b.ping(c1)
			b.idle(5)
			b.expire(c1, lastSeen, false)
			b.acquire(c2)
			b.read(c2, 0)
			b.write(c2, 1)
			b.write(c1, 1)
		}, "2 acquired, 2 incremented, 1 stale\n" +
			"no lost update, stale at 22: c1 read 0 at event 8 (0.800 s) and wrote 1 at event 22 (2.200 s), " +
			"though its session had ended at event 15 (1.500 s) and it was no longer the holder; " +
			"c2 read 0 at event 18 (1.800 s) and wrote 1 at event 20 (2.000 s): an increment is lost"},
		{"an expiry is inferred after another client has acquired", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			lastSeen := b.ping(c1)
			b.idle(5)
			b.acquire(c2)
			b.expire(c1, lastSeen, true)
		}, "2 acquired, 0 incremented, 1 stale"},
		{"the leader expires a session after a follower has answered its ping", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			lastSeen := b.ping(c1)
			b.loseZnode(c1)
			b.acquire(c2)
			b.expire(c1, lastSeen, true)
		}, "2 acquired, 0 incremented, 1 stale"},
		{"a znode disappears while its session stays alive", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			b.loseZnode(c1)
			b.acquire(c2)
		}, "2 acquired, 0 incremented, 0 stale\n" +
			"mutual exclusion at 8: c2 acquired at event 8 (0.800 s) although c1, which had acquired at event 6 (0.600 s), had not let go and its session lived"},
		{"acquisition before the earliest possible expiry", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			lastSeen := b.ping(c1)
			b.idle(3)
			b.acquire(c2)
			b.idle(2)
			b.expire(c1, lastSeen, true)
		}, "2 acquired, 0 incremented, 0 stale\n" +
			"mutual exclusion at 11: c2 acquired at event 11 (1.100 s) although c1, which had acquired at event 6 (0.600 s), had not let go and its session lived"},
		{"acquisition while a crashed holder's session is alive", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			lastSeen := b.crash(c1)
			b.acquire(c2)
			b.idle(5)
			b.expire(c1, lastSeen, false)
		}, "2 acquired, 0 incremented, 0 stale\n" +
			"mutual exclusion at 8: c2 acquired at event 8 (0.800 s) although c1, which had acquired at event 6 (0.600 s), had not let go and its session lived"},
		{"acquire returns after the session has expired", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.expire(c1, b.ping(c1), false)
			b.acquire(c2)
			b.acquire(c1)
		}, "2 acquired, 0 incremented, 1 stale"},
		{"a write with an unknown outcome", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			b.read(c1, 0)
			b.note(c1, note{kind: writeCall, value: 1})
			lastSeen := b.crash(c1)
			b.expire(c1, lastSeen, false)
			b.acquire(c2)
			b.read(c2, 0) // c1's write had no effect
			b.write(c2, 1)
		}, "2 acquired, 1 incremented, 0 stale"},
		{"a stale write with an unknown outcome", func(b traceBuilder) {
			b.enqueue(c1, 0)
			b.enqueue(c2, 1)
			b.acquire(c1)
			b.read(c1, 0)
			b.expire(c1, b.ping(c1), false)
			b.acquire(c2)
			b.read(c2, 0)
			b.write(c2, 1)
			b.read(c2, 1)
			b.write(c2, 2)
			b.note(c1, note{kind: writeCall, value: 1})
			b.crash(c1)
			b.read(c2, 1)
		}, "2 acquired, 2 incremented, 1 stale\n" +
			"no lost update, stale at 20: c1 read 0 at event 8 (0.800 s) and began to write 1 at event 20 (2.000 s), " +
			"though its session had ended at event 10 (1.000 s) and it was no longer the holder; " +
			"c2 read 0 at event 13 (1.300 s) and wrote 1 at event 15 (1.500 s): an increment is lost"},
	} {
		b := newTraceBuilder()
		test.do(b)
		if got := b.verdict(); got != test.want {
			t.Errorf("%s:\n got %s\nwant %s", test.name, got, test.want)
		}
	}
}
