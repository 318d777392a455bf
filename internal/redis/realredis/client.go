package realredis

import (
	"slices"

	"lockstep/internal/realio/live"
	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis"
	"lockstep/internal/redis/cluster"
	"lockstep/trace"
)

// process is the environment of a program, together with its Redis clients.
type process struct {
	live.Env
	clients []redis.Client
}

func (p process) Target() locktarget.Target { return locktarget.Target{Redis: p.clients} }

// Connect creates a Redis client for each independent master, and starts the process's program. The clients connect on
// first use.
func (svc service) Connect(p *live.Process) error {
	p.Cause = p.Node.LastFault
	if p.Node.Process == nil {
		p.Cause = svc.recordWork(p.Node, -1, trace.WorkInfo{Kind: trace.Starts})
	}
	masters, env := svc.servers[:svc.setup.Servers], process{Env: p.Env()}
	if svc.setup.On == recipe.Redis {
		masters = masters[:1]
	}
	for _, master := range masters {
		c := &client{world: svc.world, process: p, master: master, sentinels: svc.servers[svc.setup.Servers:], conns: map[*server]*conn{}}
		env.clients = append(env.clients, c)
	}
	p.Run(func() { svc.setup.Program(env) })
	return nil
}

// client is a redis.Client for one master, or for the master that the sentinels report. It never retries a command,
// because a second SET NX could find the key that the first one set.
type client struct {
	world     *world
	process   *live.Process
	master    *server // nil if the master is unknown and must be obtained from the sentinels
	sentinels []*server
	conns     map[*server]*conn
	subs      []*subscription
}

// Do sends a command to the master and returns the reply. It first restores any subscription whose connection has
// closed.
func (c *client) Do(args ...string) (redis.Reply, error) {
	t := c.process.Enter()
	defer c.process.Leave()
	for _, s := range slices.Clone(c.subs) {
		if s.conn.down.closed {
			if err := s.start(t); err != nil {
				return redis.Reply{}, err
			}
		}
	}
	master, err := c.findMaster(t)
	if err != nil {
		return redis.Reply{}, err
	}
	reply, err := master.call(t, args...)
	if len(c.sentinels) > 0 && reply.Kind == redis.Failure && redis.ErrReadOnly.Is(redis.Error(reply.Text)) {
		c.master = nil
	}
	return reply, err
}

func (c *client) connected(s *server) bool { return c.conns[s] != nil && !c.conns[s].down.closed }

func (c *client) conn(s *server) *conn {
	if !c.connected(s) {
		c.conns[s] = newConn(c.process.Node, s)
	}
	return c.conns[s]
}

// findMaster returns the connection to the master. If there are sentinels, it queries them before every reconnect.
func (c *client) findMaster(t *live.Task) (*conn, error) {
	if len(c.sentinels) == 0 || c.connected(c.master) {
		return c.conn(c.master), nil
	}
	for _, s := range c.sentinels {
		address, _ := c.conn(s).call(t, masterQuery...)
		if c.master = c.world.serverAt(element(address, 1)); c.master != nil {
			return c.conn(c.master), nil
		}
	}
	return nil, redis.ErrNoMaster
}

var masterQuery = []string{"SENTINEL", "get-master-addr-by-name", cluster.MasterName}

// subscription is a subscription to a Redis channel. As a source, it fires once for each message, and once when its
// connection closes.
type subscription struct {
	live.Source
	client *client
	conn   *conn
}

func (c *client) Subscribe(channel string) (redis.Subscription, error) {
	t := c.process.Enter()
	defer c.process.Leave()
	s := &subscription{client: c, Process: c.process, Counted: true, Path: channel, Text: "a message on " + channel}
	if err := s.start(t); err != nil {
		return nil, err
	}
	c.subs = append(c.subs, s)
	return s, nil
}

func (s *subscription) start(t *live.Task) error {
	master, err := s.client.findMaster(t)
	if err == nil {
		s.Reset()
		s.conn, master.subs = master, append(master.subs, s)
		if _, err = master.call(t, "SUBSCRIBE", s.Path); err != nil {
			s.Reset() // a failed attempt must not end the next wait
		}
	}
	return err
}

func (s *subscription) Close() (err error) {
	t := s.Process.Enter()
	defer s.Process.Leave()
	same := func(other *subscription) bool { return other == s }
	s.client.subs, s.conn.subs = slices.DeleteFunc(s.client.subs, same), slices.DeleteFunc(s.conn.subs, same)
	if !s.conn.down.closed {
		_, err = s.conn.call(t, "UNSUBSCRIBE", s.Path)
	}
	return err
}
