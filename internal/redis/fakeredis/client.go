package fakeredis

import (
	"errors"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
)

// Servers lists the servers that a process connects to.
type Servers struct {
	// Masters lists independent servers, each of which gets its own client. It is ignored if Sentinels is not empty;
	// the process then has a single client, which follows the current master.
	Masters   []trace.Node
	Sentinels []trace.Node
	Patience  time.Duration // reply timeout; 0 means none
}

// A Process is a program's handle to its simulated process: its environment and its Redis clients.
type Process struct {
	simenv.Env
	clients []redis.Client
}

// NewProcess returns a simulated process that runs program.
func NewProcess(program func(*Process), servers Servers) *sim.Proc {
	return sim.NewProc(func(rt *sim.Runtime) {
		p := &Process{Runtime: rt}
		if len(servers.Sentinels) > 0 {
			p.clients = []redis.Client{newClient(rt, trace.NoNode, servers)}
		} else {
			for _, m := range servers.Masters {
				p.clients = append(p.clients, newClient(rt, m, servers))
			}
		}
		program(p)
	})
}

// Redis returns the process's clients.
func (p *Process) Redis() []redis.Client { return p.clients }

// client implements redis.Client. It runs as part of the process's program, so its state must depend only on the
// replies that it has received.
type client struct {
	rt      *sim.Runtime
	servers Servers
	master  trace.Node // NoNode while the client has to ask the sentinels for the master
	subs    []*subscription
	blocked bool // a task is in a blocking pop
}

var _ redis.Client = (*client)(nil)

func newClient(rt *sim.Runtime, master trace.Node, servers Servers) *client {
	return &client{rt: rt, servers: servers, master: master}
}

// Do sends a command to the master and returns its reply. It first renews any subscription whose connection was lost.
func (c *client) Do(args ...string) (redis.Reply, error) {
	if err := c.resolveMaster(); err != nil {
		return redis.Reply{}, err
	}
	if err := c.resubscribe(); err != nil {
		return redis.Reply{}, err
	}
	r, err := c.roundTrip(c.master, redis.ReplyTimeout(c.servers.Patience, args), args...)
	isReadOnly := r.Kind == redis.Failure && redis.Error(r.Text).Code() == redis.ErrReadOnly.Code()
	if len(c.servers.Sentinels) > 0 && (err != nil || isReadOnly) {
		c.master = trace.NoNode // the master may have changed
	}
	return r, err
}

// roundTrip sends a command to node and waits for the reply. It fails with redis.ErrBlocked while another task of
// the client is in a blocking pop.
func (c *client) roundTrip(node trace.Node, timeout time.Duration, args ...string) (redis.Reply, error) {
	if c.blocked {
		return redis.Reply{}, redis.ErrBlocked
	}
	isBlockingPop := redis.IsBlockingPop(args[0])
	if isBlockingPop {
		limit, _ := redis.BlockTime(args)
		c.rt.WillBlock(limit)
		c.blocked = true
		defer func() { c.blocked = false }()
	}
	m, err := c.rt.Request(node, newCommand(args, c.rt.Again()), timeout)
	switch {
	case errors.Is(err, sim.ErrTimeout):
		return redis.Reply{}, redis.ErrTimeout
	case err != nil:
		return redis.Reply{}, redis.ErrConnectionLost
	}
	if isBlockingPop {
		c.rt.Unblocked(m.(*commandReply).routineTimeout)
	}
	return m.(*commandReply).reply, nil
}

// resolveMaster asks the sentinels for the current master, unless the client is connected to one or does not use
// sentinels.
func (c *client) resolveMaster() error {
	if len(c.servers.Sentinels) == 0 || c.master != trace.NoNode && c.rt.Connected(c.master) {
		return nil
	}
	c.master = trace.NoNode
	for _, s := range c.servers.Sentinels {
		r, err := c.roundTrip(s, c.servers.Patience, sentinelCommand, "get-master-addr-by-name", "lock")
		if err == nil && r.Kind == redis.Bulk {
			c.master = c.rt.Find(r.Text)
			return nil
		}
	}
	return redis.ErrNoMaster
}
