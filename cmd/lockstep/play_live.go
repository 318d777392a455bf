package main

import (
	"cmp"
	"context"
	"sync"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/backend"
	"lockstep/scenarios"
	"lockstep/tui"
)

// playLive runs a plan on real servers and shows it live in the player. If save.Path is set, it saves the first run
// when the user quits. If the run was stopped by a limit in the servers' configuration, playLive returns that
// error.
func playLive(cmd *cobra.Command, plan *scenarios.Plan, target *backend.Target, f *screenFlags, save export.File) error {
	defer target.Close()
	run, stop, err := target.Follow(cmd.Context(), plan, f.seed)
	if err != nil {
		return err
	}
	stop = sync.OnceFunc(stop)
	defer stop()
	opts := f.options(cmd)
	opts.RealAccepts = acceptedBy(target)
	opts.Real = func(ctx context.Context, next *scenarios.Plan, show func(string)) (*scenarios.BackgroundRun, func(), error) {
		if err := target.CheckPlan(next); err != nil {
			return nil, nil, err
		}
		stop() // the runs share the servers
		target.Log, target.Progress = show, show
		return target.Follow(ctx, next, f.seed)
	}
	log := target.Log
	err = tui.Watch(cmd.Context(), run, opts).Run()
	target.Log = log
	run.Stop()
	rec, _, runErr := run.Look()
	if backend.IsLimit(runErr) {
		err = cmp.Or(err, runErr)
	}
	if save.Path == "" {
		return err
	}
	return cmp.Or(capture.Save(rec, save, target.Log), err)
}
