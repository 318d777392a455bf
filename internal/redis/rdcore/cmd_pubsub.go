package rdcore

import (
	"slices"

	"lockstep/internal/redis"
)

// subscriberMap maps each channel to its subscribers, in order of subscription.
type subscriberMap map[string][]int64

// Subscribe subscribes a client to a channel.
func (c *Core) Subscribe(client int64, channel string) {
	if slices.Contains(c.channels[channel], client) {
		return
	}
	if c.channels == nil {
		c.channels = subscriberMap{}
	}
	c.channels[channel] = append(c.channels[channel], client)
}

// Unsubscribe removes a subscription.
func (c *Core) Unsubscribe(client int64, channel string) {
	remaining := slices.DeleteFunc(c.channels[channel], func(id int64) bool { return id == client })
	if len(remaining) > 0 {
		c.channels[channel] = remaining
	} else {
		delete(c.channels, channel)
	}
}

// Leave removes the subscriptions, watches and blocking pop of a client that has disconnected.
func (c *Core) Leave(client int64) {
	c.Unblock(client)
	c.dropWatches(client)
	for channel := range c.channels { // iteration order does not matter
		c.Unsubscribe(client, channel)
	}
}

// publish implements "PUBLISH channel message". Subscribers on replicas also receive the message, but the reply counts
// only the subscribers on this server.
func (c *Core) publish(args []string) redis.Reply {
	channel, text := args[0], args[1]
	c.propagate("PUBLISH", channel, text)
	for _, client := range c.channels[channel] {
		c.outcome.Pushes = append(c.outcome.Pushes, Push{client, channel, text})
	}
	return redis.Number(int64(len(c.channels[channel])))
}
