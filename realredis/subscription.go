package realredis

import (
	"context"
	"sync/atomic"

	goredis "github.com/redis/go-redis/v9"

	"lockstep/redis"
)

// Subscription is a subscription to one channel, on a dedicated connection.
type Subscription struct {
	channel string
	sub     *goredis.PubSub
	last    atomic.Value // payload of the last message, as a string
}

var _ redis.Subscription = (*Subscription)(nil)

// Subscribe subscribes to a channel and waits for the server's confirmation. The result is a *Subscription.
func (c *Client) Subscribe(channel string) (redis.Subscription, error) {
	sub := c.conn.Subscribe(context.Background(), channel)
	if _, err := sub.Receive(context.Background()); err != nil {
		sub.Close()
		return nil, asError(err)
	}
	return &Subscription{channel: channel, sub: sub}, nil
}

func (s *Subscription) String() string { return "a message on " + s.channel }

// Message returns the last message that Next has received.
func (s *Subscription) Message() string {
	text, _ := s.last.Load().(string)
	return text
}

// Next blocks until a message arrives, and makes it available through Message.
func (s *Subscription) Next(ctx context.Context) error {
	m, err := s.sub.ReceiveMessage(ctx)
	if err == nil {
		s.last.Store(m.Payload)
	}
	return err
}

// Close ends the subscription and closes its connection.
func (s *Subscription) Close() error { return s.sub.Close() }
