// Package testserver starts real servers for the tests of the full tier. It wraps the released helpers, which other modules can
// call, and which therefore know no tiers.
package testserver

import (
	"testing"

	"lockstep/fakeredis/redistest"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
)

// NeedZooKeeper ends the test unless it may start ZooKeeper, and can.
func NeedZooKeeper(t testing.TB) {
	t.Helper()
	tier.Need(t, "a real ZooKeeper", nil)
	ensembletest.RequireZooKeeper(t)
}

// ZooKeeper starts servers that stop when the test ends.
func ZooKeeper(t testing.TB, cfg ensemble.Config) *ensemble.Ensemble {
	t.Helper()
	NeedZooKeeper(t)
	return ensembletest.StartZooKeeper(t, cfg)
}

// NeedRedis ends the test unless it may start Redis, and can.
func NeedRedis(t testing.TB) {
	t.Helper()
	tier.Need(t, "a real Redis", nil)
	redistest.RequireRedis(t)
}

// Redis starts a server that stops when the test ends. Options are lines of redis.conf.
func Redis(t testing.TB, options ...string) *redistest.RedisServer {
	t.Helper()
	NeedRedis(t)
	return redistest.StartRedis(t, options...)
}
