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
	Timing: leaseTiming, populate: populateDatabase,
}

func populateDatabase(d *Descriptor, w *sim.World, c *Config) error {
	if !sqldb.Available {
		return sqldb.ErrUnavailable
	}
	servers, resourceNode := c.allocateNodes(1)
	run := func(p *fakedb.Process) {
		c.Program(&Client{p.Env, locktarget.Target{Database: p.Database()}, resourceNode})
	}
	for _, name := range c.Clients {
		w.Add(name, trace.Process, fakedb.NewProcess(run, servers[0], c.RequestTimeout).SkipPanicChecks())
	}
	db, err := fakedb.NewServer(c.Table)
	if err == nil {
		w.Start(w.Add(d.standaloneName, trace.Server, db))
	}
	return err
}
