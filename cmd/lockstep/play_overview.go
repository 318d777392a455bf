package main

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/recipe"
	"lockstep/internal/redis/cluster"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/tui"
)

// comparedServices returns the plans of an overview in which each run uses another service, or nil if the plan is to be played
// alone. It also returns nil if none of them can run on real servers, so that playing the plan reports why.
func comparedServices(plan *scenarios.Plan, set []string, target *backend.Target) []*scenarios.Plan {
	// The plan does not show that --set has named the default service.
	namesService := func(setting string) bool { return strings.HasPrefix(setting, plan.Scenario.Beside+"=") }
	if !target.AllowsAnyService() || overview.SelectsOneRun(plan) || slices.ContainsFunc(set, namesService) {
		return nil
	}
	others, err := plan.Alternatives()
	if err != nil || len(others) != overview.MinRuns-1 {
		return nil
	}
	plans := slices.Insert(others, 0, plan)
	services := map[recipe.Service]bool{}
	for _, p := range plans {
		services[p.Recipe.On] = true
	}
	if len(services) < len(plans) || !slices.ContainsFunc(plans, acceptedBy(target)) {
		return nil
	}
	return plans
}

// acceptedBy returns a function that reports whether a target can run a plan on this machine.
func acceptedBy(target *backend.Target) func(*scenarios.Plan) bool {
	return func(p *scenarios.Plan) bool { return checkRunnable(p, target) == nil }
}

func checkRunnable(p *scenarios.Plan, target *backend.Target) error {
	if err := target.CheckPlan(p); err != nil || target.Existing() {
		return err
	}
	if err := target.CheckSystem(); err != nil {
		return err
	}
	if backend.UsesEnsemble(p) {
		_, err := ensemble.Find()
		return err
	}
	return cluster.CheckInstalled()
}

// playOverview shows the overview of plans. It simulates those that cannot run on real servers.
func playOverview(cmd *cobra.Command, plans []*scenarios.Plan, target *backend.Target, f *screenFlags) error {
	var mu sync.Mutex
	var warnings []string // held back while the screen is in use
	warn := func(text string) {
		mu.Lock()
		defer mu.Unlock()
		warnings = append(warnings, text)
	}
	err := tui.PlayOverview(cmd.Context(), overviewSources(plans, target, f.seed, warn), f.options(cmd)).Run()
	for _, text := range warnings {
		target.Log(text)
	}
	return err
}

func overviewSources(plans []*scenarios.Plan, target *backend.Target, seed uint64, warn func(string)) (sources []tui.OverviewSource) {
	for _, p := range plans {
		source := tui.OverviewSource{Plan: p}
		switch err := checkRunnable(p, target); {
		case err == nil:
			source.Start = func(ctx context.Context) (*scenarios.BackgroundRun, func(), error) {
				return followAlone(ctx, p, seed, warn)
			}
		case backend.HasRealServers(p):
			source.Missing = err
		}
		sources = append(sources, source)
	}
	return sources
}

// followAlone starts a run on temporary servers that no other run shares. It passes cleanup failures to warn.
func followAlone(ctx context.Context, p *scenarios.Plan, seed uint64, warn func(string)) (*scenarios.BackgroundRun, func(), error) {
	target, err := backend.Parse("real")
	if err != nil {
		return nil, nil, err
	}
	run, stop, err := target.Follow(ctx, p, seed)
	target.Log = warn // only now, because the screen has shown the progress of the start
	if err != nil {
		target.Close()
		return nil, nil, err
	}
	return run, func() {
		stop()
		target.Close()
	}, nil
}
