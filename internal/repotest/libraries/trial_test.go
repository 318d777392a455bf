package libraries

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/analysis/story"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A client is a library's connection and its lock on /lock.
type client interface {
	lock() error
	unlock() error
	close()
}

// An injection specifies the fault of a trial. It hits a client at its nth request or, if n is 0, while c1 holds the
// lock and c2 waits.
type injection struct {
	kind   fault.Kind
	client int
	n      int
}

// A trialResult is the outcome of a trial. Larger values are worse.
type trialResult int

const (
	verdictOK         trialResult = iota
	verdictError                  // a call failed, but both clients can acquire the lock afterwards
	verdictStuck                  // a client waits forever or cannot acquire the lock again
	verdictTwoHolders             // both clients hold the lock at once
)

type trial struct {
	t         testing.TB
	timedOut  bool // settle has exceeded its deadline
	server    *zkserver.Server
	injection injection
	calls     sync.WaitGroup

	mu         sync.Mutex // guards the fields below
	clients    [2]clientState
	nextClient int // index of the client that owns the next new session
	trace      *trace.Trace
	verdict    trialResult
	done       bool
}

// clientState is the state of one client in a trial.
type clientState struct {
	client
	session   int64
	connected bool
	busy      bool // a call to the library is in progress
	holding   bool
	requests  []string // label of each request sent
}

// runTrial makes two clients acquire the lock in turn, and injects a fault. Each client then acquires the lock again
// without contention.
func runTrial(t testing.TB, connect func(testing.TB, *zkserver.Server) client, inj injection) *trial {
	r := &trial{t: t, server: zkserver.New(zkcore.Options{ServerID: 1, Refuse: true}, func(string) {}), injection: inj, trace: trace.New(true)}
	for _, name := range []string{"c1", "c2"} {
		r.trace.AddNode(name, trace.Process)
	}
	r.trace.AddNode("zk", trace.Server)
	r.server.Tap(r.tap)
	r.server.Inject(fault.Delay, 0, 10*time.Millisecond) // so that the client that is notified first also acts first
	for id := range r.clients {
		r.nextClient = id
		r.clients[id].client = connect(t, r.server)
		r.settle()
	}
	r.nextClient = inj.client

	r.lock(0)
	r.lock(1)
	if inj.kind != 0 && inj.n == 0 {
		r.injectWhileIdle()
	}
	r.unlock(0)
	r.unlock(1)
	first := [2][]string{r.clients[0].requests, r.clients[1].requests}
	for id := range r.clients {
		r.lock(id)
		if !r.clients[id].holding {
			r.verdict = max(r.verdict, verdictStuck)
			break
		}
		r.unlock(id)
	}

	r.mu.Lock()
	for id, c := range r.clients {
		if c.busy {
			r.narrate(id, stuckText)
		}
	}
	r.done = true
	r.mu.Unlock()
	for id := range r.clients {
		r.clients[id].requests = first[id]
		r.clients[id].close()
	}
	r.calls.Wait()
	r.server.Close()
	return r
}

// lock makes a client acquire the lock, unless it is still blocked in an earlier call.
func (r *trial) lock(id int) {
	if !r.clients[id].busy {
		r.call(id, "lock", r.clients[id].lock)
	}
}

func (r *trial) unlock(id int) {
	if r.clients[id].holding {
		r.call(id, "unlock", r.clients[id].unlock)
	}
}

// call runs f in the background, retrying once after an error. It returns when f has finished or is waiting for the
// other client.
func (r *trial) call(id int, name string, f func() error) {
	c := &r.clients[id]
	r.mu.Lock()
	c.busy, c.holding = true, false
	r.mu.Unlock()
	r.calls.Go(func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		for range 2 {
			r.narrate(id, callText(name))
			r.mu.Unlock()
			err := f()
			r.mu.Lock()
			if r.done {
				return
			}
			if err == nil {
				r.narrate(id, returnText(name))
				c.holding = name == "lock"
				break
			}
			r.narrate(id, errorText(name, err))
			r.verdict = max(r.verdict, verdictError)
		}
		c.busy = false
		if r.clients[0].holding && r.clients[1].holding {
			r.narrate(id, twoHoldersText)
			r.verdict = verdictTwoHolders
		}
	})
	r.settle()
}

// settleTimeout is far longer than any session timeout or retry delay.
const settleTimeout = 2 * time.Minute

// settle waits until both clients are connected and each is either idle or watching an existing lock znode.
// After settleTimeout, it fails the test and lets the rest of the trial run without waiting.
func (r *trial) settle() {
	deadline := time.Now().Add(settleTimeout)
	for !r.timedOut && !r.settled() {
		if time.Now().After(deadline) {
			r.timedOut = true
			r.t.Errorf("fault %+v: the clients did not settle within %v", r.injection, settleTimeout)
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func (r *trial) settled() bool {
	watches, tree := r.server.Watches(), r.server.Tree()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.clients {
		waiting := false
		for path, sessions := range watches {
			_, exists := tree[path]
			waiting = waiting || exists && strings.HasPrefix(path, "/lock/") && slices.Contains(sessions, c.session)
		}
		if c.client != nil && (!c.connected || c.busy && !waiting) {
			return false
		}
	}
	return true
}

func (r *trial) injectWhileIdle() {
	r.mu.Lock()
	session := r.clients[r.injection.client].session
	r.noteFault()
	r.mu.Unlock()
	if r.injection.kind == fault.Expire {
		r.server.Inject(fault.Expire, session, 0)
	} else {
		r.server.Inject(fault.Disconnect, session, 0)
	}
	r.settle()
}

// tap records every message, and returns the fault to inject at this one, if any.
func (r *trial) tap(session int64, m trace.Msg) fault.Kind {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m.Class == trace.Opened && m.New {
		r.clients[r.nextClient].session = session
	}
	id := slices.IndexFunc(r.clients[:], func(c clientState) bool { return c.session == session })
	if id < 0 || r.done {
		return 0
	}
	c := &r.clients[id]
	e := trace.Event{Kind: trace.Recv, Node: trace.Node(id), Peer: 2, Cause: -1, Msg: normalize(m)}
	switch m.Class {
	case trace.Opened:
		c.connected = true
		return 0
	case trace.Request:
		e.Kind = trace.Send
	case trace.Reply, trace.Notice:
	default: // heartbeats and other automatic traffic
		return 0
	}
	r.add(&e)
	if e.Kind != trace.Send {
		return 0
	}
	c.requests = append(c.requests, requestLabel(narrator.Message(r.trace.Cursor(), &e)))
	if r.injection.client != id || r.injection.n != len(c.requests) {
		return 0
	}
	r.noteFault()
	return r.injection.kind
}

// normalize removes the random parts of znode names, and sorts lists of children, whose order depends on them.
func normalize(m trace.Msg) trace.Msg {
	m.Path, m.Text = uuidRE.ReplaceAllString(m.Path, ""), uuidRE.ReplaceAllString(m.Text, "")
	if m.Op == trace.Create && m.Class == trace.Request {
		m.Text = "" // the data may identify the host
	}
	if m.Op == trace.GetChildren && m.Class == trace.Reply {
		names := m.Children()
		slices.Sort(names)
		m.SetChildren(names)
	}
	return m
}

var uuidRE = regexp.MustCompile(`(_c_)?[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}-?`)

// noteFault marks the target as disconnected and records the fault in the trace.
func (r *trial) noteFault() {
	r.clients[r.injection.client].connected = false
	r.narrate(r.injection.client, faultText[r.injection.kind])
}

func (r *trial) narrate(id int, text string) {
	r.add(&trace.Event{Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: r.trace.Name(trace.Node(id)) + " " + text})
}

// add appends an event to the trace, unless mutual exclusion has already been violated.
func (r *trial) add(e *trace.Event) {
	if r.verdict < verdictTwoHolders {
		r.trace.Add(e)
	}
}

var narrator = story.Narrator{}

// lines returns the transcript without timestamps, which would depend on the machine's speed.
func (r *trial) lines() (lines []string) {
	for c := r.trace.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return lines
		}
		if l, ok := narrator.Line(c, e); !ok {
			continue
		} else if l.Category == story.Commentary {
			lines = append(lines, "── "+l.Text)
		} else {
			lines = append(lines, l.Node+" "+l.Arrow+" "+l.Peer+"  "+l.Text)
		}
	}
}
