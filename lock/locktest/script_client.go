package locktest

import (
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"lockstep/lock"
	"lockstep/lock/locktest/internal/wireclient"
	"lockstep/trace"
	"lockstep/zk"
)

// The orders that a run gives its clients.
const (
	acquireOrder = "acquire"
	releaseOrder = "release"
)

// runClient is the program of every client. It records the phases from which the judge learns who holds the lock. A client that
// fails keeps its session, as a long-running application would, so that what it has left behind blocks the others.
func (r *Run) runClient(p process) {
	p.Phase(trace.Idle, trace.Hold{}, "")
	noteMisuse := func(err error) {
		r.misuse.CompareAndSwap(nil, &err)
		if w, isFake := r.world.(*fakeWorld); isFake { // the task may be waiting for that goroutine, which blocks the simulator
			w.watchdog.abort(err)
		}
	}
	wireclient.Guard(p, p.ZK(), noteMisuse, func(env lock.Env, client zk.Client) {
		r.useRepeatedly(p, r.suite.newEnvLock(observedEnv{env, &r.waits}, client, lockPath))
	})
}

// useRepeatedly uses the lock at once, and again at each order to acquire it.
func (r *Run) useRepeatedly(p process, l Lock) {
	for {
		if err := r.useOnce(p, l); err != nil {
			p.Phase(trace.Failed, trace.Hold{}, printableLine(err.Error()))
			return
		}
		p.Phase(trace.Idle, trace.Hold{}, "")
		p.Wait(p.Order(acquireOrder))
	}
}

// useOnce acquires the lock, holds it until the order to release or the end of the session, and releases it.
func (r *Run) useOnce(p process, l Lock) error {
	hold := trace.Hold{Lock: lockPath}
	p.Phase(trace.Acquiring, hold, "")
	if err := l.Acquire(); err != nil {
		return err
	}
	if p.ZK().State() == zk.StateExpired {
		p.Halt(errAcquiredWithoutSession)
	}
	p.Phase(trace.Holding, hold, "Acquire has returned")
	r.awaitRelease(p, l)
	p.Phase(trace.Releasing, hold, "")
	return l.Release()
}

// An observedEnv notes where the lock waits, for the message of a failure.
type observedEnv struct {
	lock.Env
	waits *waitList
}

func (e observedEnv) Wait(sources ...zk.Source) zk.Source {
	w := &wait{client: e.Name(), sources: sources}
	runtime.Callers(2, w.caller[:])
	e.waits.add(w)
	defer e.waits.remove(w)
	return e.Env.Wait(sources...)
}

// A wait is a call of Env.Wait that has not returned.
type wait struct {
	client  string
	sources []zk.Source
	caller  [1]uintptr
}

func (w *wait) String() string {
	var names []string
	for _, s := range w.sources {
		if s != nil {
			names = append(names, s.String())
		}
	}
	if names == nil {
		names = []string{"a nil source, which never fires"}
	}
	frame, _ := runtime.CallersFrames(w.caller[:]).Next()
	return fmt.Sprintf("%s (%s:%d)", strings.Join(names, " or "), filepath.Base(frame.File), frame.Line)
}

// A waitList holds the waits of all clients of a run, which are concurrent on real servers.
type waitList struct {
	mu    sync.Mutex
	waits []*wait
}

func (l *waitList) add(w *wait) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.waits = append(l.waits, w)
}

func (l *waitList) remove(w *wait) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.waits = slices.DeleteFunc(l.waits, func(other *wait) bool { return other == w })
}

// describe returns what each task of a client waits for.
func (l *waitList) describe(client string) (all []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, w := range l.waits {
		if w.client == client {
			all = append(all, w.String())
		}
	}
	return all
}
