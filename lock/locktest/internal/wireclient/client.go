package wireclient

import (
	"context"
	"net"
	"time"

	"lockstep/lock"
	"lockstep/zk"
)

// unwindLimit is the time for which Close waits for a task that is blocked outside its Env and its client.
const unwindLimit = time.Second

// A Client is one session, and the tasks that use it. Its methods are safe for concurrent use, but not for use by its tasks.
type Client struct {
	ctx    context.Context // canceled with a *Stopped or ErrClosed
	stop   context.CancelCauseFunc
	calls  chan *call
	exited chan struct{} // closed when all tasks have been unwound
}

// A call is a function that Do has submitted.
type call struct {
	f           func(lock.Env, zk.Client)
	hasReturned bool
	done        chan struct{} // closed once f has returned and the other tasks are blocked
}

// Open starts a client with one session. The name is that of its Env. The seed is part of each token from Env.Unique, so clients with
// the same name need different seeds. If dial fails, the client calls it again after a short pause.
func Open(name string, seed uint64, dial func() (net.Conn, error)) *Client {
	ctx, stop := context.WithCancelCause(context.Background())
	c := &Client{ctx: ctx, stop: stop, calls: make(chan *call), exited: make(chan struct{})}
	go newDriver(c, name, seed, dial).run()
	return c
}

// Do runs f on the client's main task, once the session is open and earlier calls have returned. It waits until f returns or the client
// stops, and returns [Client.Err]. Background tasks keep running between calls.
func (c *Client) Do(f func(env lock.Env, client zk.Client)) error {
	submitted := &call{f: f, done: make(chan struct{})}
	select {
	case c.calls <- submitted:
	case <-c.Done():
	}
	select {
	case <-submitted.done:
	case <-c.Done():
	}
	return c.Err()
}

// Done returns a channel that is closed when the client has stopped or been closed. It then closes its connection.
func (c *Client) Done() <-chan struct{} { return c.ctx.Done() }

// Err returns nil until Done is closed, and then a *[Stopped] or [ErrClosed], whichever came first.
func (c *Client) Err() error { return context.Cause(c.ctx) }

// Close unwinds the tasks and closes the connection, but not the session. It does not wait for the peer.
//
// Go cannot stop a task that is blocked on something other than its Env or its client, such as a channel. Close abandons such a task
// after a second. If it never resumes, its goroutine and the client's other tasks remain.
func (c *Client) Close() {
	c.stop(ErrClosed)
	select {
	case <-c.exited:
	case <-time.After(unwindLimit):
	}
}
