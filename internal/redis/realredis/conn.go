package realredis

import (
	"slices"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// conn is a client's connection to a server. This file implements the client's end, and conn_server.go the server's.
// When one end closes, the other finds out only after a hangup message has crossed the network.
type conn struct {
	client   *live.Node
	server   *server
	up, down *pipe

	// State of the client's end.
	established bool       // a reply has arrived; until then only the first request is sent
	pending     []*request // requests awaiting a reply, oldest first
	subs        []*subscription

	// State of the server's end.
	accepted         bool
	commands, pubsub *socket
	running          *request   // request that Redis is executing
	queued           []*request // requests waiting for the running one to finish
}

// request is a Redis command that a task has issued.
type request struct {
	args         []string
	msg          trace.Msg
	blockTimeout time.Duration // the timeout of a blocking command
	task         *live.Task
	timeout      *pipe
	reply        redis.Reply
	err          error

	recvEvent int         // number of the trace event that records the arrival at the server
	keyBefore key         // state of the request's key on arrival
	result    chan result // receives the reply from Redis
}

// isBlockingPop reports whether the request is a blocking pop, such as BLPOP.
func (r *request) isBlockingPop() bool { return r.msg.Purpose == trace.Block }

var hangupMsg = &trace.Msg{Class: trace.Hangup}

func newConn(client *live.Node, s *server) *conn {
	w := s.world
	c := &conn{client: client, server: s, up: &pipe{net: w.net, from: client, to: s.Node}, down: &pipe{net: w.net, from: s.Node, to: client}}
	w.conns = append(slices.DeleteFunc(w.conns, (*conn).isFinished), c)
	return c
}

// isFinished reports whether the connection is closed in both directions, or is closed towards the client and has
// nothing left that could reach the server.
func (c *conn) isFinished() bool {
	if !c.down.closed {
		return false
	}
	neverArrives := !c.accepted && len(c.up.queue) == 0
	return c.up.closed || neverArrives
}

// call sends a command and blocks the task until the reply arrives, the command times out or the connection closes. It
// fails at once if a blocking pop is pending on the connection.
func (c *conn) call(t *live.Task, args ...string) (redis.Reply, error) {
	if slices.ContainsFunc(c.pending, (*request).isBlockingPop) {
		return redis.Reply{}, redis.ErrBlocked
	}
	blockTimeout, _ := redis.BlockTime(args)
	timeout, cause := redis.ReplyTimeout(c.server.world.setup.Redis.Patience, args), c.client.Process.Cause
	r := &request{args: args, msg: fakeredis.DescribeCommand(args, t.Repeating), blockTimeout: blockTimeout, task: t,
		timeout: &pipe{net: c.up.net, from: c.client, to: c.client, delay: timeout}}
	if c.pending = append(c.pending, r); c.established || len(c.pending) == 1 {
		c.send(r, cause)
	}
	if timeout > 0 {
		r.timeout.send(-1, packet{deliver: func(int) { c.closeClientEnd(cause, r) }})
	}
	if r.isBlockingPop() {
		t.WillRetry(blockTimeout)
	}
	t.Block()
	if r.isBlockingPop() && r.err == nil {
		t.Repeating = r.reply.Kind == redis.Nil
	}
	return r.reply, r.err
}

func (c *conn) send(r *request, cause int) {
	c.up.send(cause, packet{msg: &r.msg, deliver: func(event int) { c.handleRequest(r, event) }, onLost: func() { c.closeServerEnd(c.server.LastFault) }})
	switch cut := c.client.Link(c.server.Node).Cut; {
	case cut && !c.accepted:
		c.up.discard() // no connection can be established across a partition
	case !cut && r.msg.Class == trace.Request && c.client.TakeDrop(c.server.Node, fault.DropRequest):
		c.reset(cause)
	}
}

// handleReply completes the oldest request.
func (c *conn) handleReply(reply redis.Reply, event int) {
	c.pending[0].finish(reply, nil, event)
	c.pending = c.pending[1:]
	if !c.established {
		c.established = true
		for _, r := range c.pending {
			c.send(r, event)
		}
	}
}

func (r *request) finish(reply redis.Reply, err error, cause int) {
	r.reply, r.err = reply, err
	r.timeout.discard()
	r.task.Wake(cause)
}

// abandon marks the client's end as closed, fails its pending requests and wakes its subscribers. If timedOut is not
// nil, that request fails with a timeout and the others with a lost connection.
func (c *conn) abandon(cause int, timedOut *request) {
	c.down.closed = true
	c.down.discard()
	for _, r := range c.pending {
		if r == timedOut {
			r.finish(redis.Reply{}, redis.ErrTimeout, cause)
		} else {
			r.finish(redis.Reply{}, redis.ErrConnectionLost, cause)
		}
	}
	for _, s := range c.subs {
		s.Fire(cause)
	}
	c.pending, c.subs = nil, nil
}

// closeClientEnd closes the client's end and notifies the server. Requests in flight still reach the server.
func (c *conn) closeClientEnd(cause int, timedOut *request) {
	if !c.down.closed {
		c.abandon(cause, timedOut)
		c.up.send(cause, packet{msg: hangupMsg, deliver: func(int) { c.closeSockets() }})
	}
}

// reset breaks the connection and discards all messages in flight.
func (c *conn) reset(cause int) {
	if !c.up.closed {
		c.up.discard()
		c.down.discard()
		c.closeServerEnd(cause)
	}
}
