package cluster

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/redis"
	"lockstep/internal/redis/redisconn"
)

// A probe reports whether a node has reached some state.
type probe func(query) bool

// A query sends a command to a node. If the connection fails, it returns the nil reply.
type query func(command ...string) redis.Reply

// await polls node i until the probe succeeds. It fails if the node exits, ctx ends or startTimeout elapses.
func (c *Cluster) await(ctx context.Context, i int, ready probe) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	return c.withProcess(i, func(p *supervise.Process) error {
		return p.Await(ctx, func() bool { return ready.run(ctx, c.Addr(i)) })
	})
}

func (p probe) run(ctx context.Context, addr string) bool {
	conn, err := redisconn.Dial(ctx, addr, redisconn.Options{})
	if err != nil {
		return false
	}
	defer conn.Close()
	return p(func(command ...string) redis.Reply {
		reply, _ := conn.Do(ctx, command...)
		return reply
	})
}

// Ping reports whether node i answers before ctx ends.
func (c *Cluster) Ping(ctx context.Context, i int) bool {
	return probe(respondsToPing).run(ctx, c.Addr(i))
}

func respondsToPing(node query) bool { return node("PING").Text == "PONG" }

// tuneSentinel makes a sentinel ask for INFO every second instead of every ten, and reports whether it responds.
//
// A sentinel promotes only a replica whose INFO is at most 5 s old. It asks again when the failover starts, but waits
// only about 100 ms, and then gives up for six minutes. Versions before 7.0 reject the command, and keep that risk.
func tuneSentinel(sentinel query) bool {
	sentinel("SENTINEL", "DEBUG", "INFO-PERIOD", "1000")
	return respondsToPing(sentinel)
}

// isReplicating reports whether every replica acknowledges a write that was made after its initial sync.
func (c *Cluster) isReplicating(master query) bool {
	const key = "lockstep:ready"
	n := c.cfg.replicas()
	if strings.Count(master("INFO", "replication").Text, "state=online") != n {
		return false
	}
	written := master("SET", key, "").Text == "OK" && master("DEL", key).Int == 1
	return written && master("WAIT", strconv.Itoa(n), redis.Millis(startTimeout)).Int == int64(n)
}

// isMonitoring reports whether a sentinel is connected to all replicas and all other sentinels.
func (c *Cluster) isMonitoring(sentinel query) bool {
	count := func(kind, field, want string) (n int) {
		for _, node := range sentinel("SENTINEL", kind, MasterName).Items {
			for pair := range slices.Chunk(redisconn.Strings(node), 2) {
				if slices.Equal(pair, []string{field, want}) {
					n++
				}
			}
		}
		return n
	}
	return count("replicas", "master-link-status", "ok") == c.cfg.replicas() &&
		count("sentinels", "flags", "sentinel") == c.cfg.Sentinels-1
}
