package backend

import (
	"context"
	"errors"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// A driver runs one service on real servers.
type driver struct {
	name           string
	sharesEnsemble bool // runs share the target's ensemble; otherwise, each starts its own servers
	checkInstalled func() error
	checkPlan      func(*scenarios.Plan) error
	open           func(*Target, context.Context, *scenarios.Plan, scenarios.Setup, runOptions) (scenarios.LiveBackend, error)
}

// runOptions holds the settings of one run that its scenario does not determine.
type runOptions struct {
	pollStats bool // record the servers' own statistics
}

// drivers holds the driver of each service that can run on real servers. The drivers are kept out of the service
// descriptors, so that the WebAssembly build, which imports the descriptors, does not depend on them.
var drivers = map[recipe.Service]driver{
	recipe.ZooKeeper:    zooKeeperDriver,
	recipe.Redis:        redisDriver,
	recipe.RedisMasters: redisDriver,
}

// HasRealServers reports whether the service of p's lock can run on real servers.
func HasRealServers(p *scenarios.Plan) bool {
	_, ok := drivers[p.Recipe.On]
	return ok
}

// CheckPlan returns an error if the target cannot run p. It starts no servers, so scenarios.CheckFeasible may still reject
// individual steps.
func (t *Target) CheckPlan(p *scenarios.Plan) error {
	d, ok := drivers[p.Recipe.On]
	switch {
	case !t.Real():
		return nil
	case !ok:
		return errors.New(messages.English().T("unsupported.service", "service", p.Recipe.On.String()))
	case !d.sharesEnsemble && !t.auto:
		return errors.New(messages.English().T("unsupported.target", "service", p.Recipe.On.String()))
	}
	if err := d.checkPlan(p); err != nil {
		return err
	}
	if t.SkipMissing && !d.sharesEnsemble {
		return d.checkInstalled()
	}
	return nil
}

func (t *Target) openReal(ctx context.Context, p *scenarios.Plan, s scenarios.Setup) (scenarios.LiveBackend, error) {
	return t.openWith(ctx, p, s, runOptions{})
}

func (t *Target) openWith(ctx context.Context, p *scenarios.Plan, s scenarios.Setup, opts runOptions) (scenarios.LiveBackend, error) {
	if err := t.CheckSystem(); err != nil {
		return nil, err
	}
	if err := t.CheckPlan(p); err != nil {
		return nil, errors.New(messages.English().T("unsupported", "name", p.Scenario.Name(), "reason", err.Error()))
	}
	d := drivers[s.On]
	if !t.Existing() {
		if err := d.checkInstalled(); err != nil {
			if d.sharesEnsemble && !p.BreaksServers() { // an existing ensemble refuses server faults
				err = suggestExisting(err)
			}
			return nil, UnavailableError{err}
		}
	}
	b, err := d.open(t, ctx, p, s, opts)
	if err == nil {
		OnTrace(p, b.Trace())
	}
	return b, err
}

// UsesEnsemble reports whether p would run on ZooKeeper servers.
func UsesEnsemble(p *scenarios.Plan) bool { return drivers[p.Recipe.On].sharesEnsemble }
