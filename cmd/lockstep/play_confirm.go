package main

import (
	"cmp"
	"context"
	"sync"

	"lockstep/internal/backend"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/scenarios"
)

// A screenConfirmer repeats the runs of the full-screen UI on a real ZooKeeper. It has a target of its own, because a live run
// may be using temporary servers with other settings.
type screenConfirmer struct {
	on     string           // a value of --on that names real servers, or "" for a temporary one
	dialer *zkclient.Dialer // for an existing ensemble; may be nil
	log    func(string)     // prints a warning; must not be called while the UI has the terminal

	mu       sync.Mutex      // held during a run, because the target reports to one receiver at a time
	target   *backend.Target // nil before the first run
	warnings []string        // about an existing ensemble, such as znodes that could not be deleted
}

// Check returns an error if the servers of --on do not suit a run. It does not wait for a run in progress.
func (c *screenConfirmer) Check(ctx context.Context, rec *scenarios.Recording) error {
	target, err := backend.Parse(cmp.Or(c.on, "real"))
	if err != nil {
		return err
	}
	return target.CheckReplay(ctx, rec)
}

// Confirm returns the real run that follows rec. A temporary server starts with the first call, and runs until Close.
func (c *screenConfirmer) Confirm(ctx context.Context, rec *scenarios.Recording, report func(string)) (*scenarios.Recording, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := ctx.Err(); err != nil { // Close may have returned already
		return nil, err
	}
	if c.target == nil {
		target, err := backend.Parse(cmp.Or(c.on, "real"))
		if err != nil {
			return nil, err
		}
		target.Dialer = c.dialer
		c.target = target
	}
	c.target.Log, c.target.Progress = report, report
	if c.target.Existing() { // no server starts, so whatever it logs is a warning
		c.target.Log = func(text string) { c.warnings = append(c.warnings, text) }
	}
	return c.target.Confirm(ctx, rec)
}

// Close waits for a run in progress, prints the warnings and stops the temporary server.
func (c *screenConfirmer) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, text := range c.warnings {
		c.log(text)
	}
	if c.target != nil {
		c.target.Log = c.log
		c.target.Close()
	}
}
