package sim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// listener is a node that records the messages it receives.
type listener struct{ received []int }

type intMsg int

func (n intMsg) Tag() trace.Tag { m := n.Describe(); return m.Tag() }
func (n intMsg) Describe() trace.Msg {
	return trace.Msg{Class: trace.Request, Op: trace.Other, Text: fmt.Sprint(int(n))}
}

func (l *listener) Start(Handle) {}
func (l *listener) Recv(p Handle, from trace.Node, m Message) {
	if n, ok := m.(intMsg); ok {
		l.received = append(l.received, int(n))
	}
}
func (l *listener) Fire(Handle, Timer) {}

// Messages on a link arrive in the order sent despite faults, and all of them arrive once the faults end.
func TestLinkKeepsOrder(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		w := New(trace.New(true), Options{Seed: rapid.Uint64().Draw(r, "seed"), Latency: 5, Jitter: time.Duration(rapid.IntRange(0, 20).Draw(r, "jitter"))})
		to := &listener{}
		a := w.Add("a", trace.Process, &listener{})
		b := w.Add("b", trace.Server, to)
		sent := 0
		for range rapid.IntRange(1, 80).Draw(r, "operations") {
			switch rapid.IntRange(0, 8).Draw(r, "operation") {
			case 0, 1, 2:
				sent++
				w.Handle(a).Send(b, intMsg(sent))
			case 3, 4, 5:
				w.Step()
			case 6:
				w.Inject(fault.Fault{Kind: fault.Cut, Node: "a"})
			case 7:
				w.Inject(fault.Fault{Kind: fault.Heal, Node: "a"})
			case 8:
				kind := rapid.SampledFrom([]fault.Kind{fault.Pause, fault.Resume, fault.Delay}).Draw(r, "fault")
				w.Inject(fault.Fault{Kind: kind, Node: "b", Peer: "", By: time.Duration(rapid.IntRange(0, 30).Draw(r, "by"))})
				w.Inject(fault.Fault{Kind: fault.Delay, Node: "a", By: time.Duration(rapid.IntRange(0, 30).Draw(r, "delay"))})
			}
		}
		w.Inject(fault.Fault{Kind: fault.Heal, Node: "a"})
		w.Inject(fault.Fault{Kind: fault.Resume, Node: "b"})
		for w.Step() {
		}
		if len(to.received) != sent || !slices.IsSorted(to.received) {
			r.Fatalf("sent 1 to %d, received %v", sent, to.received)
		}
		if !w.Quiet() || w.Trace().Head().InFlight != nil && len(w.Trace().Head().InFlight) > 0 {
			r.Fatalf("messages are still in flight: %v", w.Trace().Head().InFlight)
		}
	})
}

// A crash loses the node's inbound messages, but not those it has already sent.
func TestCrashLosesInboundMessages(t *testing.T) {
	w := New(trace.New(true), Options{Latency: 5})
	la, lb := &listener{}, &listener{}
	a, b := w.Add("a", trace.Process, la), w.Add("b", trace.Server, lb)
	if err := w.Inject(fault.Fault{Kind: fault.Crash, Node: "a"}); err == nil {
		t.Error("crashing a node that has not started succeeded")
	}
	w.Start(a)
	w.Handle(a).Send(b, intMsg(1))
	w.Handle(b).Send(a, intMsg(2))
	if err := w.Inject(fault.Fault{Kind: fault.Crash, Node: "a"}); err != nil {
		t.Fatal(err)
	}
	for w.Step() {
	}
	if len(la.received) != 0 || fmt.Sprint(lb.received) != "[1]" {
		t.Errorf("a received %v, b received %v", la.received, lb.received)
	}
	if err := w.Inject(fault.Fault{Kind: fault.Restart, Node: "a"}); err != nil {
		t.Fatal(err)
	}
	w.Handle(b).Send(a, intMsg(3))
	for w.Step() {
	}
	if fmt.Sprint(la.received) != "[3]" {
		t.Errorf("after the restart a received %v", la.received)
	}
}

// When Take picks a later step first, the earlier steps run late and the clock does not move backwards.
func TestTakeOutOfOrder(t *testing.T) {
	w := New(trace.New(true), Options{Latency: 5})
	l := &listener{}
	a, b, c := w.Add("a", trace.Process, &listener{}), w.Add("b", trace.Process, &listener{}), w.Add("c", trace.Server, l)
	w.Handle(a).Send(c, intMsg(1))
	w.Handle(a).Send(c, intMsg(2))
	w.Advance(2)
	w.Handle(b).Send(c, intMsg(3))
	choices := w.Choices()
	if len(choices) != 2 || choices[0].From != a || choices[1].From != b {
		t.Fatalf("choices %+v", choices)
	}
	w.Take(choices[1])
	if w.Now() != 7 {
		t.Errorf("now is %d, want 7", w.Now())
	}
	for w.Step() {
	}
	if fmt.Sprint(l.received) != "[3 1 2]" || w.Now() != 7 {
		t.Errorf("received %v at %d", l.received, w.Now())
	}
}

// A node that closes a connection receives nothing that its peer sends before noticing. Later messages belong to a new
// connection and do arrive.
func TestHangup(t *testing.T) {
	w := New(trace.New(true), Options{Latency: 5})
	la, lb := &listener{}, &listener{}
	a, b := w.Add("a", trace.Process, la), w.Add("b", trace.Server, lb)
	w.Handle(b).Send(a, intMsg(1)) // in flight when a hangs up
	w.Handle(a).Send(b, intMsg(2)) // sent before the hangup, so it arrives
	w.Handle(a).Hangup(b, 1)
	w.Handle(b).Send(a, intMsg(3)) // b has not noticed yet
	for w.Step() {
	}
	w.Handle(b).Send(a, intMsg(4))
	for w.Step() {
	}
	if fmt.Sprint(la.received) != "[4]" || fmt.Sprint(lb.received) != "[2]" {
		t.Errorf("a received %v, b received %v", la.received, lb.received)
	}
	if len(w.Trace().Head().InFlight) > 0 || !w.Quiet() {
		t.Error("messages are still in flight")
	}
}
