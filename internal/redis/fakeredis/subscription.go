package fakeredis

import (
	"slices"

	"lockstep/internal/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// A subscription is a client's subscription to one channel.
type subscription struct {
	*sim.Source // event source on the current connection
	client      *client
	server      trace.Node
	channel     string
}

var _ redis.Subscription = (*subscription)(nil)

// Subscribe subscribes to a channel and waits for the server's confirmation.
func (c *client) Subscribe(channel string) (redis.Subscription, error) {
	s := &subscription{client: c, channel: channel}
	if err := s.subscribe(); err != nil {
		return nil, err
	}
	c.subs = append(c.subs, s)
	return s, nil
}

// subscribe sends SUBSCRIBE on the current connection.
func (s *subscription) subscribe() error {
	if err := s.client.resolveMaster(); err != nil {
		return err
	}
	_, err := s.client.roundTrip(s.client.master, s.client.servers.Patience, "SUBSCRIBE", s.channel)
	if err == nil {
		s.server = s.client.master
		s.Source = s.client.rt.Listen(s.server, s.channel)
	}
	return err
}

// resubscribe renews the subscriptions whose connection was lost.
func (c *client) resubscribe() error {
	for _, s := range c.subs {
		if s.Value() == sim.Disconnected {
			if err := s.subscribe(); err != nil {
				return err
			}
		}
	}
	return nil
}

// Base returns the event source to wait on.
func (s *subscription) Base() *sim.Source { return s.Source }

func (s *subscription) String() string { return "a message on " + s.channel }

// Close unsubscribes on the server that holds the subscription, which may no longer be the master.
func (s *subscription) Close() error {
	s.client.subs = slices.DeleteFunc(s.client.subs, func(other *subscription) bool { return other == s })
	s.client.rt.Stop(s.Source)
	if s.Value() == sim.Disconnected || !s.client.rt.Connected(s.server) {
		return nil
	}
	_, err := s.client.roundTrip(s.server, s.client.servers.Patience, "UNSUBSCRIBE", s.channel)
	return err
}
