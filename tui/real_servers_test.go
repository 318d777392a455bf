package tui

import (
	"context"
	"errors"
	"testing"

	"lockstep/scenarios"
)

// If a lesson cannot run on real servers, the app returns to the browser and shows the error.
func TestRealServersUnavailable(t *testing.T) {
	tried := ""
	d := startBrowser(t, Options{Real: func(_ context.Context, p *scenarios.Plan, report func(string)) (*scenarios.BackgroundRun, func(), error) {
		tried = p.Scenario.Name()
		report("starting")
		return nil, nil, errors.New("no java on the PATH. On Debian and Ubuntu: apt install default-jre-headless")
	}})
	d.press("r", "no java on the PATH", "default-jre-headless", "lessons")
	if tried != "herd" {
		t.Errorf("%q was tried", tried)
	}
	d.press("x", "enter start")
	d.press("/")
	for _, key := range "redlock" {
		d.press(string(key))
	}
	tried = ""
	d.press("enter")
	d.press("r", "apt install")
	if tried != "redlock" {
		t.Errorf("tried %q, want redlock: the backend decides what it can run", tried)
	}
	d.press("x")
	d.press("?")
	d.press("pgdown", "run the lesson on real servers")
}

// The startup screen shows the servers' progress and can be canceled.
func TestRealServersStartupCancelled(t *testing.T) {
	waiting := make(chan struct{})
	d := startBrowser(t, Options{Real: func(ctx context.Context, p *scenarios.Plan, report func(string)) (*scenarios.BackgroundRun, func(), error) {
		report("1 of 3 servers serve clients")
		close(waiting)
		<-ctx.Done()
		return nil, nil, ctx.Err()
	}})
	ended := make(chan struct{})
	go func() { defer close(ended); d.press("r") }() // blocks until startup is canceled
	receive(t, "startup to begin", waiting)
	s := d.top().(*startupScreen)
	if got := s.View(); got == "" || s.status.Load() != "1 of 3 servers serve clients" {
		t.Errorf("the screen is\n%s", got)
	}
	s.cancel()
	receive(t, "startup to be cancelled", ended)
	if _, waits := d.top().(*startupScreen); waits {
		t.Error("the app did not return to the browser")
	}
	d.press("x", "enter start")
}
