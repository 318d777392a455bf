package fakezk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// panicText returns the text of the panic that a call raises, or "<nil>".
func panicText(call func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	call()
	return ""
}

func TestPanicStopsTheWorld(t *testing.T) {
	indexNothing := func(p *fakezk.Process) {
		children, _ := p.ZK().Children("/missing")
		_ = children[0]
	}
	for name, c := range map[string]struct {
		run  func(*fakezk.Process)
		want string
	}{
		"at the start":    {func(*fakezk.Process) { panic("out of \x1b[2Jluck") }, "panic: out of "},
		"after a request": {indexNothing, "panic: runtime error: index out of range"},
		"in another task": {func(p *fakezk.Process) { p.Go("background", func() { indexNothing(p) }) }, "panic: runtime error: index out of range"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t, 6*time.Second,
				func(p *fakezk.Process, _ func(string, ...any)) { c.run(p) },
				func(p *fakezk.Process, logf func(string, ...any)) {
					sleep(p, time.Second)
					logf("still running")
				})
			text := fmt.Sprint(s.RunFor(t.Context(), time.Minute))
			for _, want := range []string{"a, at ", c.want, "mistakes_test.go:"} {
				if !strings.Contains(text, want) {
					t.Errorf("the error lacks %q: %s", want, text)
				}
			}
			if strings.Contains(text, "\x1b") {
				t.Errorf("the error has a control character: %q", text)
			}
			s.expect()
			if phase := s.Trace().Head().Procs[0].Phase; phase != trace.Failed {
				t.Errorf("the phase of a is %v, want failed", phase)
			}
		})
	}
}

func TestBlockedOrCrashedProgramIsNoError(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, _ func(string, ...any)) {
		defer p.ZK().Close()
		_, _, watch, _ := p.ZK().ExistsW("/never")
		p.Wait(watch)
	})
	if err := s.RunFor(t.Context(), time.Minute); err != nil {
		t.Errorf("blocked: %v", err)
	}
	s.inject(fault.Crash, "a")
	if err := s.RunFor(t.Context(), time.Minute); err != nil {
		t.Errorf("crashed: %v", err)
	}
}

func TestClientExplainsACallOutsideItsProgram(t *testing.T) {
	const outside = "called outside the program"
	var ofWaiting, ofEndinged zk.Client
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, _ func(string, ...any)) {
			ofWaiting = p.ZK()
			sleep(p, time.Hour)
		},
		func(p *fakezk.Process, _ func(string, ...any)) { ofEndinged = p.ZK() },
		func(*fakezk.Process, func(string, ...any)) { create(ofWaiting, "/d/c", zk.Persistent) })
	if text := fmt.Sprint(s.RunFor(t.Context(), time.Second)); !strings.Contains(text, "c, at 0.000 s: panic: sim: "+outside) {
		t.Errorf("a call by another process returned %q", text)
	}
	expectPanic := func(client zk.Client, want string) {
		t.Helper()
		if got := panicText(func() { create(client, "/d/x", zk.Persistent) }); !strings.Contains(got, want) {
			t.Errorf("got the panic %q, want %q", got, want)
		}
	}
	expectPanic(ofWaiting, outside)
	expectPanic(ofEndinged, outside)
	s.Close()
	expectPanic(ofWaiting, "its world has been closed")
}

func TestWrongNodesStopTheWorld(t *testing.T) {
	for want, setUp := range map[string]func(*sim.World){
		"zk1: fakezk: World.Add gave this member the ID 0, but NewEnsemble was given 1 for it": func(w *sim.World) {
			for i, member := range must(fakezk.NewEnsemble([]trace.Node{1, 2, 3}, zkcore.Options{})) {
				w.Start(w.Add(fmt.Sprint("zk", i+1), trace.Server, member))
			}
		},
		"c1: fakezk: NewProcess was given no server": func(w *sim.World) {
			w.Start(w.Add("c1", trace.Process, fakezk.NewProcess(func(*fakezk.Process) {}, nil, time.Second)))
		},
	} {
		w := sim.New(trace.New(true), sim.Options{Latency: ms})
		setUp(w)
		if err := w.RunFor(t.Context(), time.Second); err == nil || err.Error() != want {
			t.Errorf("got %v, want %q", err, want)
		}
		w.Close()
	}
}

func TestBlockedDeferredCallHidesNoPanic(t *testing.T) {
	for _, crashes := range []bool{false, true} {
		s := newFixture(t, 6*time.Second, func(p *fakezk.Process, _ func(string, ...any)) {
			_, _, watch, _ := p.ZK().ExistsW("/never")
			defer p.Wait(watch)
			panic("out of luck")
		})
		err := s.RunFor(t.Context(), time.Minute)
		if crashes {
			s.Inject(fault.Fault{Kind: fault.Crash, Node: "a"})
			err = s.RunFor(t.Context(), time.Minute)
		}
		for _, want := range []string{"a, at ", "still blocked after a panic", "mistakes_test.go:"} {
			if !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("crashes=%v: the error lacks %q: %v", crashes, want, err)
			}
		}
	}
}

func TestRecoveredPanicIsNoError(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, _ func(string, ...any)) {
		panicText(func() {
			defer sleep(p, time.Second)
			panic("out of luck")
		})
		sleep(p, time.Hour)
	})
	if err := s.RunFor(t.Context(), time.Minute); err != nil {
		t.Error(err)
	}
}
