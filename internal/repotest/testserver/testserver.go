// Package testserver starts real servers for the tests of the full tier.
package testserver

import (
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// NeedZooKeeper ends the test unless it may start ZooKeeper, and can.
func NeedZooKeeper(t testing.TB) {
	t.Helper()
	tier.Need(t, "a real ZooKeeper", nil)
	RequireZooKeeper(t)
}

// ZooKeeper starts servers that stop when the test ends.
func ZooKeeper(t testing.TB, cfg ensemble.Config) *ensemble.Ensemble {
	t.Helper()
	NeedZooKeeper(t)
	return StartZooKeeper(t, cfg)
}

// NeedRedis ends the test unless it may start Redis, and can.
func NeedRedis(t testing.TB) {
	t.Helper()
	tier.Need(t, "a real Redis", nil)
	RequireRedis(t)
}

// Redis starts a server that stops when the test ends. Options are lines of redis.conf.
func Redis(t testing.TB, options ...string) *RedisServer {
	t.Helper()
	NeedRedis(t)
	return StartRedis(t, options...)
}
