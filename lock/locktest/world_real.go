package locktest

import (
	"context"
	"time"

	"lockstep/realzk"
)

// A realWorld is a run on real servers.
type realWorld struct {
	*realzk.World
	ctx context.Context
}

// realWorlds returns a maker of runs on the servers in cfg. Each works in a new child of the znode parent.
func realWorlds(cfg realzk.Config, parent string) worldMaker {
	return func(ctx context.Context, clients []string, program func(process), _ uint64) (world, error) {
		cfg := cfg
		cfg.Processes = clients
		cfg.Program = func(p *realzk.Process) { program(p) }
		cfg.Locks = map[string]int{lockPath: 1}
		cfg.Timeout = sessionTimeout
		cfg.Znode = realzk.NewZnode(parent)
		cfg.Keep = true
		cfg.AllowNoTTL = true // the lock gets the error, as on the fake
		w, err := realzk.New(ctx, cfg)
		if err != nil {
			return nil, err
		}
		return realWorld{w, ctx}, nil
	}
}

func (w realWorld) runUntil(condition func() bool, limit time.Duration) (bool, error) {
	const idleInterval = 20 * time.Millisecond
	ctx, cancel := context.WithTimeout(w.ctx, limit)
	defer cancel()
	for {
		holds, err := w.RunUntil(ctx, condition)
		if !holds && err == nil { // the run looks finished, but a client that polls may still act
			err = w.RunFor(ctx, idleInterval)
		}
		switch {
		case err == context.DeadlineExceeded: // not errors.Is, which would also match an error of the lock
			return false, w.ctx.Err()
		case holds || err != nil:
			return holds, err
		}
	}
}

func (w realWorld) patience() time.Duration {
	const allowance = 10 * time.Second // for reconnections, and for a lock that pauses between its attempts
	timing := w.Timing()
	return timing.Timeout + 2*timing.Tick + timing.Slack + allowance
}
