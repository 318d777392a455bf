// Package redistest starts real Redis servers for tests. It is intended for Lockstep's own use.
package redistest

import (
	"errors"
	"testing"

	"lockstep/internal/realio/rediscluster"
	"lockstep/realzk/realtest"
)

// Server is a temporary Redis server on a loopback port.
type Server struct {
	Addr    string // host:port
	cluster *rediscluster.Cluster
}

// Start starts a server that stops when the test ends. Options are lines of redis.conf, such as
// "appendonly yes". It calls [Require] first.
func Start(t testing.TB, options ...string) *Server {
	t.Helper()
	Require(t)
	c, err := rediscluster.New(rediscluster.Config{Servers: 1, Options: options})
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{c.Addr(0), c}
	t.Cleanup(func() { s.Stop(t) })
	if err := c.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

// Require skips or fails the test if Redis is not installed. See [realtest.Need].
func Require(t testing.TB) {
	t.Helper()
	realtest.Need(t, "a real Redis", rediscluster.CheckInstalled())
}

// Stop shuts the server down, if it is still running, and removes its files.
func (s *Server) Stop(t testing.TB) {
	if err := errors.Join(s.cluster.Shutdown(0), s.cluster.Close()); err != nil {
		t.Error(err)
	}
}

// Kill ends the server with SIGKILL.
func (s *Server) Kill() { s.cluster.Kill(0) }
