package testserver

import (
	"errors"
	"testing"

	"lockstep/internal/redis/cluster"
	"lockstep/internal/repotest/tier"
)

// This file starts real Redis servers for tests.

// RedisServer is a temporary Redis server on a loopback port.
type RedisServer struct {
	Addr    string // host:port
	cluster *cluster.Cluster
}

// StartRedis starts a server that stops when the test ends. Options are lines of redis.conf, such as
// "appendonly yes". It calls [RequireRedis] first.
func StartRedis(t testing.TB, options ...string) *RedisServer {
	t.Helper()
	RequireRedis(t)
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

// RequireRedis skips or fails the test if Redis is not installed. See [tier.NeedInstalled].
func RequireRedis(t testing.TB) {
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
