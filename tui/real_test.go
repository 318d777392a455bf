package tui

import (
	"context"
	"errors"
	"testing"

	"lockstep/scenarios"
)

// One key plays a lesson on real servers. Where there are none, or it cannot, the reader is told what helps, and is
// back among the lessons.
func TestNoRealServers(t *testing.T) {
	tried := ""
	r := browse(t, Options{Real: func(_ context.Context, p *scenarios.Plan, say func(string)) (*scenarios.Live, func(), error) {
		tried = p.Scenario.Name()
		say("starting")
		return nil, nil, errors.New("no java on the PATH. On Debian and Ubuntu: apt install default-jre-headless")
	}})
	r.press("r", "no java on the PATH", "default-jre-headless", "lessons")
	if tried != "herd" {
		t.Errorf("%q was tried", tried)
	}
	r.press("x", "enter start")
	r.press("/")
	for _, key := range "redlock" {
		r.press(string(key))
	}
	tried = ""
	r.press("enter")
	r.press("r", "apt install")
	if tried != "redlock" {
		t.Errorf("tried %q, want redlock: the backend decides what it can run", tried)
	}
	r.press("x")
	r.press("?", "ZooKeeper or Redis")
}

// While the servers start, it is said how far they are, and a key stops it.
func TestRealServersStart(t *testing.T) {
	waiting := make(chan struct{})
	r := browse(t, Options{Real: func(ctx context.Context, p *scenarios.Plan, say func(string)) (*scenarios.Live, func(), error) {
		say("1 of 3 servers serve clients")
		close(waiting)
		<-ctx.Done()
		return nil, nil, ctx.Err()
	}})
	ended := make(chan struct{})
	go func() { defer close(ended); r.press("r") }() // until it is stopped
	<-waiting
	s := r.top().(*starting)
	if got := s.View(); got == "" || s.said.Load() != "1 of 3 servers serve clients" {
		t.Errorf("the screen is\n%s", got)
	}
	s.cancel()
	<-ended
	if _, waits := r.top().(*starting); waits {
		t.Error("the reader is not back among the lessons")
	}
	r.press("x", "enter start")
}
