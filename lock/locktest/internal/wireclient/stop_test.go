package wireclient_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/lock"
	"lockstep/lock/locktest/internal/wireclient"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// wantStopped checks that err is a Stopped that starts with a position in this file, and contains the text.
func wantStopped(t *testing.T, err error, text string) {
	t.Helper()
	_, file, _, _ := runtime.Caller(0)
	stopped, ok := errors.AsType[*wireclient.Stopped](err)
	if !ok || !strings.HasPrefix(stopped.Error(), filepath.Base(file)+":") || !strings.Contains(stopped.Error(), text) {
		t.Errorf("got %v, want a Stopped in %s with %q", err, file, text)
	}
}

func TestLockStopsClient(t *testing.T) {
	const useEnvGo = "use env.Go instead of a go statement"
	for _, c := range []struct {
		name, want string
		task       func(lock.Env, zk.Client)
	}{
		{"panic", "panic: broken", func(lock.Env, zk.Client) { panic("broken") }},
		{"halt", "unsupported", func(env lock.Env, _ zk.Client) { env.Halt(errors.New("unsupported")) }},
		{"Goexit", "runtime.Goexit", func(lock.Env, zk.Client) { runtime.Goexit() }},
		{"retry without a pause", "infinite loop", func(_ lock.Env, client zk.Client) {
			client.Close()
			for client.Sync("/") != nil {
			}
		}},
		{"pause of no time", "infinite loop", func(env lock.Env, _ zk.Client) {
			for {
				env.Wait(env.Pause(0))
			}
		}},
		{"go statement", useEnvGo, func(_ lock.Env, client zk.Client) { go client.Sync("/") }},
		{"awaited goroutine", useEnvGo, func(env lock.Env, client zk.Client) {
			var goroutines sync.WaitGroup
			goroutines.Go(func() { env.Wait(nil) })
			goroutines.Wait()
			client.Sync("/")
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				wantStopped(f.T, f.open("c1").Do(func(env lock.Env, client zk.Client) {
					c.task(env, client)
					env.Wait(nil)
				}), c.want)
			})
		})
		t.Run(c.name+" between calls", func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				client := f.open("c1")
				f.do(client, func(env lock.Env, client zk.Client) {
					env.Go("background", func() {
						env.Wait(env.After(time.Second))
						c.task(env, client)
					})
				})
				<-client.Done()
				wantStopped(f.T, client.Err(), c.want)
			})
		})
	}
}

func TestDoReturnsWhileTaskAwaitsGoroutine(t *testing.T) {
	inBubble(t, func(f *fixture) {
		c := f.open("c1")
		done := make(chan error)
		defer close(done) // the bubble cannot end while the task is blocked
		var line int
		err := c.Do(func(_ lock.Env, client zk.Client) {
			_, _, line, _ = runtime.Caller(0)
			go func() { done <- client.Sync("/") }()
			<-done
		})
		wantStopped(f.T, err, fmt.Sprintf(":%d: %v", line+1, wireclient.ErrGoStatement))
		c.Close()
	})
}

func TestGuardInSimulator(t *testing.T) {
	var syncAt func(depth int, client zk.Client) error
	syncAt = func(depth int, client zk.Client) error {
		if depth == 0 {
			return client.Sync("/")
		}
		return syncAt(depth-1, client)
	}
	var failure error
	answered := 0
	program := func(_ lock.Env, client zk.Client) {
		for depth := range 100 {
			if syncAt(depth, client) == nil {
				answered++
			}
		}
		var goroutines sync.WaitGroup
		goroutines.Go(func() { syncAt(50, client) })
		goroutines.Wait()
	}
	w := sim.New(trace.New(false), sim.Options{})
	defer w.Close()
	process := w.Add("c1", trace.Process, fakezk.NewProcess(func(p *fakezk.Process) {
		wireclient.Guard(p, p.ZK(), func(err error) { failure = err }, program)
	}, []trace.Node{1}, time.Minute))
	w.Start(w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{})))
	w.Start(process)
	if err := w.RunFor(t.Context(), time.Second); err != nil || answered != 100 {
		t.Errorf("got %d answers and error %v, want 100 answers", answered, err)
	}
	wantStopped(t, failure, wireclient.ErrGoStatement.Error())
}
