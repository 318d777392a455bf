package locktest

import (
	"context"
	"errors"
	"runtime"
	"sync"

	"lockstep/internal/program"
	"lockstep/lock"
	"lockstep/lock/locktest/internal/wireclient"
	"lockstep/zk"
)

// This file runs the cases on a lock that is written against lock.Env and zk.Client.

// The judge does not count such a client as a holder, but the application that has called Acquire would enter.
var errAcquiredWithoutSession = errors.New("the client knew that its session had expired, but Acquire returned nil")

// An envClient is an application that uses such a lock. An expiry is final for a zk.Client, so the application then starts again
// with a new session and a new lock.
type envClient struct {
	program.Connector
	newLock func(lock.Env, zk.Client, string) Lock

	mu       sync.Mutex
	sessions []*wireclient.Client // the last one is current
	lock     Lock
}

func envSubject[L Lock](newLock func(lock.Env, zk.Client, string) L) subject {
	construct := func(env lock.Env, client zk.Client, path string) Lock { return newLock(env, client, path) }
	open := func(connector program.Connector) (*program.Lock, error) {
		c := &envClient{Connector: connector, newLock: construct}
		c.openSession()
		calls := &program.Lock{Acquire: c.acquire, Release: c.release, Close: c.close, Value: c.lock}
		if _, ok := c.lock.(stepper); ok {
			calls.Holds = c.holds
		}
		return calls, nil
	}
	return subject{open: open, newEnvLock: construct, terms: program.Terms{Acquire: "Acquire", Release: "Release", Thread: "goroutine"}}
}

// openSession opens a session, and calls the lock's constructor in it.
func (c *envClient) openSession() {
	c.mu.Lock()
	session := wireclient.Open(c.Name, uint64(len(c.sessions)), c.Dial)
	c.sessions = append(c.sessions, session)
	c.mu.Unlock()
	go func() { // a background task can stop the client between two calls
		<-session.Done()
		c.haltIfStopped(session.Err())
	}()
	c.do(func(env lock.Env, client zk.Client) { c.lock = c.newLock(env, client, lockPath) })
}

func (c *envClient) haltIfStopped(err error) {
	if stopped, ok := errors.AsType[*wireclient.Stopped](err); ok {
		c.Halt(stopped.Cause, stopped.Stack)
	}
}

// do runs f on the client's main task. It ends the calling goroutine if the client has stopped or the run has ended.
func (c *envClient) do(f func(lock.Env, zk.Client)) {
	c.mu.Lock()
	session := c.sessions[len(c.sessions)-1]
	c.mu.Unlock()
	if err := session.Do(f); err != nil {
		c.haltIfStopped(err)
		runtime.Goexit()
	}
}

// acquire calls Acquire, and replaces a session that has expired. If that was so before the call, it repeats the call.
func (c *envClient) acquire(ctx context.Context) (err error) {
	var hadExpired, hasExpired bool
	c.do(func(env lock.Env, client zk.Client) {
		hadExpired = client.State() == zk.StateExpired
		err = c.lock.Acquire()
		hasExpired = client.State() == zk.StateExpired
		if err == nil && hasExpired {
			env.Halt(errAcquiredWithoutSession)
		}
	})
	if hasExpired {
		c.openSession()
	}
	if hadExpired {
		return c.acquire(ctx)
	}
	return err
}

func (c *envClient) release() (err error) {
	c.do(func(lock.Env, zk.Client) { err = c.lock.Release() })
	return err
}

func (c *envClient) holds() (holds bool) {
	c.do(func(lock.Env, zk.Client) { holds = c.lock.(stepper).Holds() })
	return holds
}

func (c *envClient) close(bool) {
	c.mu.Lock()
	sessions := c.sessions
	c.mu.Unlock()
	for _, session := range sessions {
		session.Close()
	}
}
