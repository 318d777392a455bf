package sim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// echo is a node that responds to each request with the request's own message.
type echo struct{ listener }

func (e *echo) Recv(p Handle, from trace.Node, m Message) {
	if q, ok := m.(*Request); ok {
		p.Send(from, &Response{q.Conn, q.Message})
	}
}

// newEchoWorld returns a world with process a, which runs the program, and echo server b. Only b has been started.
func newEchoWorld(t *testing.T, program Program) *World {
	w := New(trace.New(true), Options{Latency: time.Millisecond})
	t.Cleanup(w.Close)
	w.Add("a", trace.Process, NewProc(program))
	w.Start(w.Add("b", trace.Server, &echo{}))
	return w
}

func run(t *testing.T, w *World, d time.Duration) {
	if err := w.RunFor(t.Context(), d); err != nil {
		t.Fatal(err)
	}
}

func inject(t *testing.T, w *World, kind fault.Kind, node string) {
	if err := w.Inject(fault.Fault{Kind: kind, Node: node}); err != nil {
		t.Fatal(err)
	}
}

// Two tasks send requests during a partition that heals before they time out. Neither receives the other's response.
func TestResponsesMatchRequests(t *testing.T) {
	var results []string
	request := func(r *Runtime, n intMsg) {
		m, err := r.Request(1, n, time.Second)
		results = append(results, fmt.Sprintln(n, m, err))
	}
	w := newEchoWorld(t, func(r *Runtime) {
		r.Go(func() { request(r, 2) })
		request(r, 1)
		request(r, 3)
	})
	inject(t, w, fault.Cut, "a")
	w.Start(0)
	run(t, w, 500*time.Millisecond)
	inject(t, w, fault.Heal, "a")
	run(t, w, time.Second)
	want := []string{fmt.Sprintln(1, nil, ErrTimeout), fmt.Sprintln(2, nil, ErrConnectionLost), fmt.Sprintln(3, 3, nil)}
	if !slices.Equal(results, want) {
		t.Errorf("\n got %q\nwant %q", results, want)
	}
}

// A paused node accepts connections. If it then crashes, they are closed, so the client does not wait forever.
func TestCrashWhilePausedClosesConnections(t *testing.T) {
	var got error
	w := newEchoWorld(t, func(r *Runtime) { _, got = r.Request(1, intMsg(1), 0) })
	inject(t, w, fault.Pause, "b")
	w.Start(0)
	run(t, w, time.Second)
	inject(t, w, fault.Crash, "b")
	run(t, w, time.Second)
	if got != ErrConnectionLost {
		t.Errorf("the request failed with %v, want %v", got, ErrConnectionLost)
	}
}

// Once a request is answered, its timeout is no longer offered as a choice, and the process's next timer is.
func TestAnsweredRequestTimeoutIsStale(t *testing.T) {
	w := newEchoWorld(t, func(r *Runtime) {
		r.Request(1, intMsg(1), time.Second)
		r.Wait(r.After(time.Minute))
	})
	w.Start(0)
	labels := func() []string {
		var all []string
		for _, c := range w.Choices() {
			all = append(all, w.TimerLabel(c))
		}
		return all
	}
	if got, want := labels(), []string{"", "patience"}; !slices.Equal(got, want) {
		t.Errorf("before the response: %q, want %q", got, want)
	}
	run(t, w, 10*time.Millisecond)
	if got, want := labels(), []string{"wake"}; !slices.Equal(got, want) {
		t.Errorf("after the response: %q, want %q", got, want)
	}
}

// A push is delivered to the listener, and is discarded once the listener has stopped.
func TestListen(t *testing.T) {
	var received []Answer
	w := newEchoWorld(t, func(r *Runtime) {
		r.Request(1, intMsg(1), 0)
		news := r.Listen(1, "news")
		r.Wait(news)
		received = append(received, news.Value())
		r.Stop(news)
		r.Wait(r.Order("end"))
	})
	w.Start(0)
	for n := range intMsg(3) {
		run(t, w, 10*time.Millisecond)
		w.Handle(1).Send(0, &Push{Conn: 1, Topic: "news", Message: n})
	}
	run(t, w, 10*time.Millisecond)
	if !slices.Equal(received, []Answer{intMsg(0)}) {
		t.Errorf("received %v", received)
	}
	if kept := w.Node(0).(*Proc).firedSources; len(kept) > 0 {
		t.Errorf("sources still fired after Stop: %v", kept)
	}
}
