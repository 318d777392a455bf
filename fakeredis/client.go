package fakeredis

import (
	"errors"
	"time"

	"lockstep/internal/rediscmd"
	"lockstep/lock/simenv"
	"lockstep/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// Servers are those that a process speaks to.
type Servers struct {
	// Masters know nothing of each other: there is a client for each. With Sentinels there is one client,
	// for whoever is the master.
	Masters   []trace.Node
	Sentinels []trace.Node
	Patience  time.Duration // how long a client waits for a reply; 0 is for ever
}

// Process is what a program sees of its process: the world it may ask, and its clients.
type Process struct {
	simenv.Env
	clients []redis.Client
}

// NewProcess makes a node that runs the program.
func NewProcess(program func(*Process), o Servers) *sim.Proc {
	return sim.NewProc(func(rt *sim.Runtime) {
		p := &Process{Env: simenv.Env{Runtime: rt}}
		if len(o.Sentinels) > 0 {
			p.clients = []redis.Client{newClient(rt, trace.NoNode, o)}
		} else {
			for _, m := range o.Masters {
				p.clients = append(p.clients, newClient(rt, m, o))
			}
		}
		program(p)
	})
}

// Redis are its clients.
func (p *Process) Redis() []redis.Client { return p.clients }

// client is a redis.Client: plain code of the process. It holds nothing that does not follow from the
// answers.
type client struct {
	redis.Commands
	rt      *sim.Runtime
	o       Servers
	master  trace.Node // NoNode: a sentinel has to be asked
	subs    []*subscription
	blocked bool // a task is in a blocking pop
}

var _ redis.Client = (*client)(nil)

func newClient(rt *sim.Runtime, master trace.Node, o Servers) *client {
	c := &client{rt: rt, o: o, master: master}
	c.Commands = redis.Commands{Doer: c}
	return c
}

// Do sends one command and gives its reply.
func (c *client) Do(words ...string) (redis.Reply, error) {
	if err := c.find(); err != nil {
		return redis.Reply{}, err
	}
	if err := c.subscribeAnew(); err != nil {
		return redis.Reply{}, err
	}
	r, err := c.ask(c.master, rediscmd.ReplyTimeout(c.o.Patience, words), words...)
	if len(c.o.Sentinels) > 0 && (err != nil || r.Kind == redis.Failure && redis.Error(r.Text).Code() == redis.ErrReadOnly.Code()) {
		c.master = trace.NoNode // it may be somebody else by now
	}
	return r, err
}

// ask sends a command to a node.
func (c *client) ask(node trace.Node, patience time.Duration, words ...string) (redis.Reply, error) {
	if c.blocked {
		return redis.Reply{}, rediscmd.ErrBlocked
	}
	pops := rediscmd.IsBlockingPop(words[0])
	if pops {
		limit, _ := rediscmd.BlockTime(words)
		c.rt.WillBlock(limit)
		c.blocked = true
		defer func() { c.blocked = false }()
	}
	m, err := c.rt.Ask(node, newCommand(words, c.rt.Again()), patience)
	switch {
	case errors.Is(err, sim.ErrSilence):
		return redis.Reply{}, redis.ErrTimeout
	case err != nil:
		return redis.Reply{}, redis.ErrConnectionLost
	}
	if pops {
		c.rt.Unblocked(m.(*answer).routine)
	}
	return m.(*answer).reply, nil
}

// find asks the sentinels who is the master, unless there is a connection to one.
func (c *client) find() error {
	if len(c.o.Sentinels) == 0 || c.master != trace.NoNode && c.rt.Connected(c.master) {
		return nil
	}
	c.master = trace.NoNode
	for _, s := range c.o.Sentinels {
		r, err := c.ask(s, c.o.Patience, sentinelCommand, "get-master-addr-by-name", "lock")
		if err == nil && r.Kind == redis.Bulk {
			c.master = c.rt.Find(r.Text)
			return nil
		}
	}
	return redis.ErrNoMaster
}
