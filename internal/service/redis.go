package service

import (
	"cmp"
	"regexp"
	"time"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis/fakeredis"
	"lockstep/sim"
	"lockstep/trace"
)

var redisServerName = regexp.MustCompile(`^(redis|[rs][0-9]+)$`)

func newRedisDescriptor(topology Topology, servers int, requestTimeout time.Duration, settings ...string) *Descriptor {
	return &Descriptor{
		Traits: servicetraits.Redis, Root: "lock", Separator: ":", Simulator: "simulator",
		Settings: append([]string{"servers", "latency", "jitter", "lease", "patience", "disk", "drift"}, settings...),
		Topology: topology, Servers: servers, RequestTimeout: requestTimeout,
		ReservedNames: redisServerName, standaloneName: "redis", namePrefix: "r",
		Timing: leaseTiming, populate: populateRedis,
	}
}

func newRedisClient(c *Config, masters, sentinels []trace.Node, resourceNode trace.Node) *sim.Proc {
	run := func(p *fakeredis.Process) {
		c.Program(&Client{p.Env, locktarget.Target{Redis: p.Redis()}, resourceNode})
	}
	return fakeredis.NewProcess(run, fakeredis.Servers{Masters: masters, Sentinels: sentinels, Patience: c.RequestTimeout}).SkipPanicChecks()
}

func populateRedis(d *Descriptor, w *sim.World, c *Config) error {
	nodes, resourceNode := c.allocateNodes(c.Servers + c.Sentinels)
	servers, sentinels := nodes[:c.Servers:c.Servers], nodes[c.Servers:]
	masters := servers
	if d.Topology == Replicated {
		masters = servers[:1]
	}
	for _, name := range c.Clients {
		w.Add(name, trace.Process, newRedisClient(c, masters, sentinels, resourceNode))
	}
	names := d.ServerNames(c.Servers, c.Sentinels)
	for i := range servers {
		o := c.Redis
		o.Master = trace.NoNode
		if i >= len(masters) {
			o.Master = masters[0]
		}
		w.Add(names[i], trace.Server, fakeredis.NewServer(o))
	}
	watch := fakeredis.Watch{Servers: servers, Sentinels: sentinels, DownAfter: c.DownAfter, Seed: cmp.Or(c.Seed, 1)}
	for _, name := range names[len(servers):] {
		w.Add(name, trace.Server, fakeredis.NewSentinel(watch))
	}
	for _, n := range nodes {
		w.Start(n)
	}
	return nil
}
