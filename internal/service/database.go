package service

import (
	"regexp"

	"lockstep/internal/analysis/servicetraits"
	sqldb "lockstep/internal/database"
	"lockstep/internal/database/fakedb"
	"lockstep/internal/recipe/locktarget"
	"lockstep/sim"
	"lockstep/trace"
)

var database = &Descriptor{
	Traits: servicetraits.Database, Root: "lock", Separator: ":", Simulator: "database", Playground: "table.html",
	Assumptions: []string{"assume.isolation"},
	Settings:    []string{"latency", "jitter", "lease", "patience"},
	Topology:    Standalone, Servers: 1, RequestTimeout: defaultRequestTimeout,
	ReservedNames: regexp.MustCompile(`^db$`), standaloneName: "db",
	NewClient: func(c *Config, servers []trace.Node, resourceNode trace.Node) *sim.Proc {
		run := func(p *fakedb.Process) {
			c.Program(&Client{p.Env, locktarget.Target{Database: p.Database()}, resourceNode})
		}
		return fakedb.NewProcess(run, servers[0], c.RequestTimeout).SkipPanicChecks()
	},
	Timing: leaseTiming, populate: populateDatabase,
}

func populateDatabase(d *Descriptor, w *sim.World, c *Config) error {
	if !sqldb.Available {
		return sqldb.ErrUnavailable
	}
	servers, resourceNode := c.allocateNodes(1)
	for _, name := range c.Clients {
		w.Add(name, trace.Process, d.NewClient(c, servers, resourceNode))
	}
	db, err := fakedb.NewServer(c.Table)
	if err == nil {
		w.Start(w.Add(d.standaloneName, trace.Server, db))
	}
	return err
}
