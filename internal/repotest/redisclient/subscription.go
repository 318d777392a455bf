package redisclient

import (
	"context"
	"net"
	"sync/atomic"

	"lockstep/internal/redis"
	"lockstep/internal/redis/redisconn"
)

// Subscription is a subscription to one channel, on a dedicated connection.
type Subscription struct {
	channel   string
	client    *Client
	*lifetime                 // ends when the subscription or its client is closed
	conn      *redisconn.Conn // nil after the connection was lost
	last      atomic.Value    // payload of the last message, as a string
}

var _ redis.Subscription = (*Subscription)(nil)

// Subscribe subscribes to a channel and waits for the server's confirmation. The result is a *Subscription.
func (c *Client) Subscribe(channel string) (redis.Subscription, error) {
	s := &Subscription{channel: channel, client: c, lifetime: newLifetime(c.ctx)}
	if err := s.connect(s.ctx); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// connect subscribes on a new connection. If ctx ends while only the confirmation is missing, the connection is kept.
func (s *Subscription) connect(ctx context.Context) error {
	conn, err := s.dial(ctx)
	if err != nil {
		return connectionError(err)
	}
	if err := conn.Send("SUBSCRIBE", s.channel); err != nil {
		conn.Close()
		return connectionError(err)
	}
	s.conn = conn
	limited, cancel := redisconn.WithTimeout(ctx, s.client.options.ReadTimeout)
	defer cancel()
	reply, err := conn.Receive(limited)
	if err == nil && reply.Kind == redis.Failure {
		s.disconnect()
		return redis.Error(reply.Text)
	}
	if err != nil && ctx.Err() == nil {
		s.disconnect()
	}
	return connectionError(err)
}

// dial opens a connection that lasts as long as the subscription. ctx limits only the dialing.
func (s *Subscription) dial(ctx context.Context) (*redisconn.Conn, error) {
	connCtx, cancel := context.WithCancel(s.ctx)
	keep := context.AfterFunc(ctx, cancel)
	conn, err := s.client.dial(connCtx)
	if !keep() {
		return nil, ctx.Err()
	}
	if err != nil {
		cancel()
	}
	return conn, err
}

func (s *Subscription) disconnect() {
	s.conn.Close()
	s.conn = nil
}

func (s *Subscription) String() string { return "a message on " + s.channel }

// Message returns the last message that Next has received.
func (s *Subscription) Message() string {
	text, _ := s.last.Load().(string)
	return text
}

// Next blocks until a message arrives, and makes it available through Message. If the connection is lost, Next
// subscribes again and then fails, because a message may have been missed. It always fails after Close.
func (s *Subscription) Next(ctx context.Context) error {
	for s.ctx.Err() == nil {
		if s.conn == nil {
			if err := s.connect(ctx); err != nil {
				return err
			}
		}
		reply, err := s.conn.Receive(ctx)
		switch {
		case err != nil && ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			s.disconnect()
			s.connect(ctx) // after a failure, the following call tries again
			return err
		case reply.Kind == redis.Failure: // a late refusal of SUBSCRIBE
			s.disconnect()
			return redis.Error(reply.Text)
		case reply.Items[0].Text == "message": // and not a late confirmation
			s.last.Store(reply.Items[2].Text) // the payload follows the channel
			return nil
		}
	}
	return connectionError(net.ErrClosed)
}

// Close ends the subscription and closes its connection.
func (s *Subscription) Close() error {
	s.cancel()
	return nil
}
