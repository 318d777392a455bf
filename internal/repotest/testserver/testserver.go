// Package testserver starts real servers for the tests of the full tier.
package testserver

import (
	"errors"
	"testing"

	"lockstep/internal/redis/cluster"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// NeedZooKeeper ends the test unless it may start ZooKeeper, and can.
func NeedZooKeeper(t testing.TB) {
	t.Helper()
	tier.Need(t, "a real ZooKeeper", nil)
	requireZooKeeper(t)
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
	requireRedis(t)
}

// Redis starts a server that stops when the test ends. Options are lines of redis.conf.
func Redis(t testing.TB, options ...string) *RedisServer {
	t.Helper()
	NeedRedis(t)
	return StartRedis(t, options...)
}

// StartZooKeeper starts servers and stops them when the test ends. It calls [requireZooKeeper] first, and fails the test if the servers
// do not start.
func StartZooKeeper(t testing.TB, cfg ensemble.Config) *ensemble.Ensemble {
	t.Helper()
	requireZooKeeper(t)
	e, err := ensemble.Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Stop(); err != nil {
			t.Error(err)
		}
	})
	return e
}

// requireZooKeeper skips or fails the test, as [tier.NeedInstalled] does, if ZooKeeper or Java is not installed.
func requireZooKeeper(t testing.TB) {
	t.Helper()
	_, err := ensemble.Find()
	tier.NeedInstalled(t, "a real ZooKeeper", err)
}

// RedisServer is a temporary Redis server on a loopback port.
type RedisServer struct {
	Addr    string // host:port
	cluster *cluster.Cluster
}

// StartRedis starts a server that stops when the test ends. Options are lines of redis.conf, such as
// "appendonly yes". It calls [requireRedis] first.
func StartRedis(t testing.TB, options ...string) *RedisServer {
	t.Helper()
	requireRedis(t)
	c, err := cluster.New(cluster.Config{Servers: 1, Options: options})
	if err != nil {
		t.Fatal(err)
	}
	s := &RedisServer{c.Addr(0), c}
	t.Cleanup(func() { s.Stop(t) })
	if err := c.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

// requireRedis skips or fails the test if Redis is not installed. See [tier.NeedInstalled].
func requireRedis(t testing.TB) {
	t.Helper()
	tier.NeedInstalled(t, "a real Redis", cluster.CheckInstalled())
}

// Stop shuts the server down, if it is still running, and removes its files.
func (s *RedisServer) Stop(t testing.TB) {
	if err := errors.Join(s.cluster.Shutdown(0), s.cluster.Close()); err != nil {
		t.Error(err)
	}
}

// Kill ends the server with SIGKILL.
func (s *RedisServer) Kill() { s.cluster.Kill(0) }
