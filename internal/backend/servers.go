package backend

import (
	"cmp"
	"context"
	"strings"

	"lockstep/scenarios"
)

// Servers describes the real servers of one run.
type Servers struct {
	Name string // of the service, with each version that is known, such as "ZooKeeper 3.8.0"

	// Address is the connection string of an existing ensemble, or "" if Lockstep has started the servers. It never has
	// credentials, because [Parse] rejects them.
	Address string

	Started, Sentinels int // the numbers of servers and of Redis sentinels that Lockstep has started
}

// ServersOf describes the servers of a run, which must be the target's latest run. They may have stopped since.
func (t *Target) ServersOf(ctx context.Context, run *scenarios.FinishedRun) Servers {
	var s Servers
	if verdict := run.Result.Verdict; verdict != nil {
		s.Name = verdict.Server
	} else {
		s.Name = t.serverName(ctx, run.Plan)
	}
	switch {
	case t.Existing():
		s.Address = strings.Join(t.addrs, ",") + strings.TrimSuffix(t.chroot, "/")
	case UsesEnsemble(run.Plan):
		s.Started = t.shape.servers
	default:
		setup := run.Plan.Setup(run.Result.Seed, false)
		s.Started = setup.Servers
		s.Sentinels = setup.Redis.Sentinels
	}
	return s
}

// serverName returns the versions of the servers that run p, or else the name of their service.
func (t *Target) serverName(ctx context.Context, p *scenarios.Plan) string {
	return cmp.Or(strings.Join(t.ServerVersions(ctx, p), ", "), ServiceName(p))
}

// ServiceName returns the name of the product that runs p on real servers. p must have them; see [HasRealServers].
func ServiceName(p *scenarios.Plan) string { return drivers[p.Recipe.On].name }
