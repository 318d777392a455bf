package conformance

import (
	"errors"
	"sync"
	"testing"
	"time"

	"lockstep/trace/fault"
)

const (
	pollInterval = 20 * time.Millisecond
	maxPolls     = 15_000 // five minutes on real servers
	quietPolls   = 15     // polls without a reply that count as an outage
	latency      = 150 * time.Millisecond
	clockJump    = time.Hour
)

// A system is a running backend with one client, which writes in a loop and reports each result to a probe.
type system struct {
	client  string
	servers []string
	inject  func(fault.Fault) error
	advance func(time.Duration)               // lets time pass
	skew    func(server string) time.Duration // offset of a server's clock; nil if it cannot be moved
}

// observations holds the results that the client has seen. The test judges a fault by these and not by the trace, which
// a backend could update without injecting anything.
type observations struct {
	replies, failures int
	sessionEnded      bool
	slowest           time.Duration // longest successful write
	skew              time.Duration // longest gap between the ends of two writes, on the client's clock
}

type probe struct {
	mu   sync.Mutex
	seen observations
	last time.Time
}

// errSessionEnded is the result of a write after the session has expired or was closed.
var errSessionEnded = errors.New("session ended")

// record notes a write that started and ended at the given times on the client's clock.
func (p *probe) record(start, end time.Time, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.last.IsZero() {
		p.seen.skew = max(p.seen.skew, end.Sub(p.last))
	}
	p.last = end
	if err != nil {
		p.seen.failures++
		p.seen.sessionEnded = p.seen.sessionEnded || err == errSessionEnded
		return
	}
	p.seen.replies++
	p.seen.slowest = max(p.seen.slowest, end.Sub(start))
}

// take returns the observations since the previous call.
func (p *probe) take() observations {
	p.mu.Lock()
	defer p.mu.Unlock()
	seen := p.seen
	p.seen = observations{}
	return seen
}

// TestEveryFaultOnEveryBackend injects each fault into the client and into all servers of each backend. The backend
// must either produce the fault's effect or reject the fault with a reason. Recoveries run after the fault they undo.
func TestEveryFaultOnEveryBackend(t *testing.T) {
	for _, b := range backends {
		t.Run(b.name, func(t *testing.T) {
			t.Parallel()
			start := b.setUp(t)
			for _, kind := range fault.Kinds() {
				if kind.IsRecovery() {
					continue
				}
				for _, onServers := range []bool{false, true} {
					role, supported := "client", b.client
					if onServers {
						role, supported = "servers", b.servers
					}
					t.Run(kind.String()+"/"+role, func(t *testing.T) {
						r := run{t: t, probe: new(probe), onServers: onServers}
						r.system = start(t, r.probe)
						r.awaitReply()
						r.check(kind, supported.Supports(kind))
						if undo := kind.Spec().Undo; undo != nil {
							r.check(*undo, supported.Supports(kind))
						}
					})
				}
			}
		})
	}
}

// A run injects faults into one kind of target.
type run struct {
	system
	t         *testing.T
	probe     *probe
	onServers bool
}

func (r *run) check(kind fault.Kind, supported bool) {
	r.probe.take()
	err := r.injectAll(kind)
	switch {
	case supported && err != nil:
		r.t.Fatalf("%v was rejected: %v", kind, err)
	case supported:
		effect := kind.Spec().Effect
		r.awaitEffect(kind, effect[len(effect)-1])
	case err == nil || err.Error() == "":
		r.t.Fatalf("%v was not rejected with a reason", kind)
	default:
		r.t.Logf("%v was rejected: %v", kind, err)
		r.awaitReply()
	}
}

func (r *run) injectAll(kind fault.Kind) error {
	f, targets := fault.Fault{Kind: kind}, []string{r.client}
	if kind.Needs(fault.SetLatency) {
		f.By = latency
	} else if kind.Timed() {
		f.By = clockJump
	}
	if r.onServers {
		targets = r.servers
	}
	if r.onServers && kind.OnLink() && len(targets) > 1 {
		targets = targets[1:] // the other servers' links include all links of the first server
	}
	for _, f.Node = range targets {
		if err := r.inject(f); err != nil {
			return err
		}
	}
	return nil
}

// awaitEffect waits until the client observes what the operation is meant to do.
func (r *run) awaitEffect(kind fault.Kind, op fault.Capability) {
	switch op {
	case fault.Kill, fault.Suspend, fault.Block:
		quiet := 0
		r.await("an outage", func(o observations) bool {
			quiet++
			if o.replies > 0 {
				quiet = 0
			}
			return quiet == quietPolls
		})
	case fault.Boot, fault.Continue, fault.Unblock:
		r.awaitReply()
	case fault.SetLatency:
		r.await("a slow reply", func(o observations) bool { return o.slowest >= 2*latency })
	case fault.LoseRequest, fault.LoseReply, fault.Reset:
		r.await("a failed request", func(o observations) bool {
			// A client does not notice a reset between two requests, so repeat it until one is in flight.
			if op == fault.Reset && o.failures == 0 && o.replies > 0 {
				if err := r.injectAll(kind); err != nil {
					r.t.Fatal(err)
				}
			}
			return o.failures > 0
		})
		r.awaitReply()
	case fault.ExpireSession, fault.CloseSession:
		r.await("the end of the session", func(o observations) bool { return o.sessionEnded })
	case fault.ShiftClock:
		r.await("a clock jump", func(o observations) bool {
			if r.onServers {
				o.skew = r.skew(r.servers[0])
			}
			return o.skew >= clockJump
		})
	default:
		r.t.Fatalf("this test cannot observe operation %b of %v", op, kind)
	}
}

func (r *run) awaitReply() {
	r.probe.take()
	r.await("a reply", func(o observations) bool { return o.replies > 0 })
}

func (r *run) await(what string, done func(observations) bool) {
	r.t.Helper()
	for range maxPolls {
		r.advance(pollInterval)
		if done(r.probe.take()) {
			return
		}
	}
	r.t.Fatalf("timed out waiting for %s", what)
}
