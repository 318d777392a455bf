package fakezk_test

import (
	"fmt"
	"log"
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

// captureLog collects the output of the standard logger. A test that calls it must not be parallel.
func captureLog(t *testing.T) *strings.Builder {
	var logged strings.Builder
	previous := log.Writer()
	log.SetOutput(&logged)
	t.Cleanup(func() { log.SetOutput(previous) })
	return &logged
}

// panicText returns the text of the panic that a call raises, or "<nil>".
func panicText(call func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	call()
	return ""
}

func TestPanicIsLoggedAndFailsOnlyItsProcess(t *testing.T) {
	logged := captureLog(t)
	s := newFixture(t, 6*time.Second,
		func(*fakezk.Process, func(string, ...any)) { panic("out of \x1b[2Jluck") },
		func(p *fakezk.Process, logf func(string, ...any)) { logf("%s", create(p.ZK(), "/d/b", zk.Persistent)) })
	s.runUntil(time.Second)
	s.expect("b: /d/b")
	if phase := s.Trace().Head().Procs[0].Phase; phase != trace.Failed {
		t.Errorf("the phase of a is %v, want failed", phase)
	}
	text := logged.String()
	if strings.Count(text, "panic in the program of a: out of") != 1 || !strings.Contains(text, "mistakes_test.go:") || strings.Contains(text, "\x1b") {
		t.Errorf("want the escaped panic once, with its stack, got %q", text)
	}
}

func TestCrashIsNotLogged(t *testing.T) {
	logged := captureLog(t)
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, _ func(string, ...any)) {
		defer p.ZK().Close()
		sleep(p, time.Hour)
	})
	s.runUntil(time.Second)
	s.inject(fault.Crash, "a")
	if logged.Len() > 0 {
		t.Errorf("logged %q", logged)
	}
}

func TestClientExplainsACallOutsideItsProgram(t *testing.T) {
	const outside = "called outside the program"
	logged := captureLog(t)
	var ofWaiting, ofFinished zk.Client
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, _ func(string, ...any)) {
			ofWaiting = p.ZK()
			sleep(p, time.Hour)
		},
		func(p *fakezk.Process, _ func(string, ...any)) { ofFinished = p.ZK() },
		func(*fakezk.Process, func(string, ...any)) { create(ofWaiting, "/d/c", zk.Persistent) })
	s.runUntil(time.Second)
	if !strings.Contains(logged.String(), "program of c: sim: "+outside) {
		t.Errorf("a call by another process logged %q", logged)
	}
	expectPanic := func(client zk.Client, want string) {
		t.Helper()
		if got := panicText(func() { create(client, "/d/x", zk.Persistent) }); !strings.Contains(got, want) {
			t.Errorf("got the panic %q, want %q", got, want)
		}
	}
	expectPanic(ofWaiting, outside)
	expectPanic(ofFinished, outside)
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
