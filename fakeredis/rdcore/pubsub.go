package rdcore

import (
	"slices"

	"lockstep/redis"
)

// channels are who is subscribed to what, in the order in which they came.
type channels map[string][]int64

// Subscribe makes a client hear of what is published on a channel.
func (c *Core) Subscribe(client int64, channel string) {
	if slices.Contains(c.channels[channel], client) {
		return
	}
	if c.channels == nil {
		c.channels = channels{}
	}
	c.channels[channel] = append(c.channels[channel], client)
}

// Unsubscribe undoes it.
func (c *Core) Unsubscribe(client int64, channel string) {
	left := slices.DeleteFunc(c.channels[channel], func(who int64) bool { return who == client })
	if len(left) > 0 {
		c.channels[channel] = left
	} else {
		delete(c.channels, channel)
	}
}

// Leave undoes all of a client's subscriptions, watches and waits: its connection is gone.
func (c *Core) Leave(client int64) {
	c.Unblock(client)
	c.dropWatches(client)
	for channel := range c.channels { // in any order: it makes no difference
		c.Unsubscribe(client, channel)
	}
}

// publish is PUBLISH channel message. It counts this server's own subscribers, and not those of
// its replicas, who hear it too.
func (c *Core) publish(args []string) redis.Reply {
	channel, text := args[0], args[1]
	c.effect("PUBLISH", channel, text)
	for _, client := range c.channels[channel] {
		c.outcome.Pushes = append(c.outcome.Pushes, Push{client, channel, text})
	}
	return redis.Number(int64(len(c.channels[channel])))
}
