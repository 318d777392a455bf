package realredis

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/record/label"
	"lockstep/internal/redis"
	"lockstep/internal/redis/cluster"
	"lockstep/internal/redis/fakeredis"
	"lockstep/trace"
)

type result struct {
	reply redis.Reply
	err   error
}

// handleRequest queues a request that has arrived at the server, and executes it if no other is running. The event
// argument is the number of the trace event that records the arrival.
func (c *conn) handleRequest(r *request, event int) {
	r.recvEvent, c.accepted, c.queued = event, true, append(c.queued, r)
	c.executeQueued()
}

// executeQueued sends requests to Redis until one blocks.
func (c *conn) executeQueued() {
	for c.running == nil && len(c.queued) > 0 {
		r := c.queued[0]
		if err := cluster.CheckCommand(c.server.world.version, r.args); err != nil {
			c.server.world.rt.Halt(err)
			return
		}
		c.running, c.queued = r, c.queued[1:]
		r.keyBefore, r.result = c.server.keys[r.msg.Path], make(chan result, 1)
		if err := c.execute(r); err != nil {
			c.closeServerEnd(r.recvEvent)
		}
		c.server.observe(r.recvEvent)
		if c.running == r && r.isBlockingPop() && !c.down.closed {
			c.client.MarkWaiting(label.ListWait(r.msg.Path), r.recvEvent)
		}
	}
}

func (c *conn) execute(r *request) (err error) {
	s, slot, user := c.server, &c.commands, recipeUser
	changesSubscriptions := strings.EqualFold(r.args[0], "SUBSCRIBE") || strings.EqualFold(r.args[0], "UNSUBSCRIBE")
	if changesSubscriptions {
		slot = &c.pubsub
	}
	if s.sentinel {
		user = ""
	}
	if *slot == nil {
		if *slot, err = s.dial(user); err != nil {
			return err
		}
	}
	socket := *slot
	if changesSubscriptions {
		if err := socket.conn.Send(r.args...); err != nil {
			return err
		}
		count, err := c.forwardMessages(-1)
		r.result <- result{redis.Number(int64(count)), err}
		return nil
	}
	s.world.rt.Goroutines.Go(func() {
		reply, err := socket.request(r.args)
		r.result <- result{reply, err}
		s.world.net.wake()
	})
	return nil
}

// awaitCommands waits until Redis has replied to every running command or reports its client as blocked. It fails after
// responseTimeout.
func (s *server) awaitCommands() error {
	defer s.world.net.wake() // the loop below consumes wakeups meant for the network
	for deadline := time.Now().Add(responseTimeout); time.Now().Before(deadline); {
		running := 0
		for c := range s.clients {
			if c.running != nil && len(c.running.result) == 0 {
				running++
			}
		}
		if running == 0 {
			return nil
		}
		select {
		case <-s.world.net.signal:
		case <-time.After(time.Millisecond):
			info, err := s.admin.query("INFO", "clients")
			if err != nil || strings.Contains(info.Text, fmt.Sprintf("\nblocked_clients:%d\r", running)) {
				return err
			}
		}
	}
	return context.DeadlineExceeded
}

// hasOutput reports whether Redis has sent something that must be forwarded to the client.
func (c *conn) hasOutput() bool {
	if c.pubsub.pending() {
		return true
	}
	if c.running != nil { // the reply arrives on the request's channel
		return len(c.running.result) > 0
	}
	return c.commands.pending()
}

// mayPublish reports whether the request could have published a message, judging by its arguments. If it wrongly
// reports false, the message is still delivered, but its cause is missing from the trace.
func (r *request) mayPublish() bool {
	return r != nil && slices.ContainsFunc(r.args, func(arg string) bool {
		return arg == "EVALSHA" || strings.Contains(strings.ToUpper(arg), "PUBLISH")
	})
}

// forwardAll forwards the server's pending output to its clients. The cause is the number of the trace event that
// produced the output, or -1.
func (s *server) forwardAll(cause int) {
	published := false
	for c := range s.clients {
		published = published || c.running.mayPublish()
	}
	for c := range s.clients {
		if c.pubsub.pending() || c.pubsub != nil && published {
			if _, err := c.forwardMessages(cause); err != nil {
				c.closeServerEnd(cause)
			}
		}
	}
	for c := range s.clients { // reply to a command before the commands that it unblocks
		if r := c.running; r != nil && r.recvEvent == cause && len(r.result) > 0 {
			c.forwardReply(r, <-r.result, cause)
		}
	}
	for c := range s.clients {
		if r := c.running; r != nil && len(r.result) > 0 {
			c.forwardReply(r, <-r.result, cause)
		} else if r == nil && c.commands.pending() {
			c.closeServerEnd(cause)
		}
	}
	for c := range s.clients {
		c.executeQueued()
	}
}

func (c *conn) forwardMessages(cause int) (subscriptions int, err error) {
	messages, subscriptions, err := c.pubsub.receive()
	for _, m := range messages {
		c.down.send(cause, packet{msg: &trace.Msg{Class: trace.Notice, Path: m.channel, Text: m.payload}, deliver: func(event int) {
			for _, s := range c.subs {
				if s.Path == m.channel {
					s.Fire(event)
				}
			}
		}})
	}
	return subscriptions, err
}

func (c *conn) forwardReply(r *request, res result, cause int) {
	c.running = nil
	if res.err != nil {
		c.closeServerEnd(r.recvEvent)
		return
	}
	s, displayReply := c.server, res.reply
	if master := s.world.serverAt(element(displayReply, 1)); s.sentinel && master != nil {
		displayReply = redis.Text(master.Name)
	}
	after := s.keys[r.msg.Path]
	replyMsg := fakeredis.DescribeReply(r.args, r.msg.Again, displayReply, fakeredis.KeyEffect{
		Written: after.writeCount != r.keyBefore.writeCount, NewValue: after.Text != r.keyBefore.Text || after.Kind != r.keyBefore.Kind, TTL: after.ttl(s.world.rt.Now()),
	})
	woken := r.isBlockingPop() && res.reply.Kind != redis.Nil && cause > r.recvEvent
	if !woken {
		cause = r.recvEvent
	}
	c.down.send(cause, packet{msg: &replyMsg, deliver: func(event int) { c.handleReply(res.reply, event) }})
	if woken && !c.down.closed {
		c.client.MarkAwake()
	}
	if replyMsg.Class == trace.Reply && c.client.TakeReplyDrop(s.Node, replyMsg.Op) {
		c.reset(r.recvEvent)
	}
}

// closeServerEnd closes the server's end. Replies in flight still reach the client.
func (c *conn) closeServerEnd(cause int) {
	if !c.up.closed {
		c.closeSockets()
		c.down.send(cause, packet{msg: hangupMsg, deliver: func(event int) { c.abandon(event, nil) }})
	}
}

func (c *conn) closeSockets() {
	c.commands.close()
	c.pubsub.close()
	c.up.closed, c.running, c.queued = true, nil, nil
}
