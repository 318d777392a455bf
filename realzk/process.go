package realzk

import (
	"slices"

	"lockstep/internal/realio/live"
	"lockstep/internal/recipe/locktarget"
	"lockstep/zk"
)

// Process is the environment of a client's program. It implements lock.Env. A restart creates a new Process.
type Process struct {
	env
	client *client
}

type env = live.Env

// startProgram runs the client's program in a goroutine, unless it has been started. The library's first attempt to connect
// calls it.
func (c *client) startProgram() {
	c.process.Run(func() { c.world.cfg.Program(&Process{c.process.Env(), c}) })
}

// ZK returns the process's session. The session is still being opened when the program starts, so the first request
// waits for it.
func (p *Process) ZK() zk.Client { return p.client }

// Target returns a locktarget.Target that holds only the process's ZooKeeper session.
func (p *Process) Target() locktarget.Target { return locktarget.Target{ZK: p.client} }

// A clientNode is the node of a client. It persists across restarts.
type clientNode struct {
	*live.Node
	world    *World
	client   *client // client of the current process; nil before the first start
	expiring bool    // a forced expiry is in progress, so the client must not reconnect
}

// isolated reports whether the client can reach no server.
func (m *clientNode) isolated() bool { return !slices.ContainsFunc(m.world.rt.Servers, m.Reaches) }

// reachesMajority reports whether the client can reach a server that is connected to a majority of the ensemble. Such a
// server is serving clients or soon will be.
func (m *clientNode) reachesMajority() bool {
	return slices.ContainsFunc(m.world.rt.Servers, func(s *live.Node) bool { return m.Reaches(s) && !m.world.lacksQuorum(s.Index) })
}
