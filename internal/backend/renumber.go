package backend

import (
	"context"
	"slices"
	"time"

	"lockstep/realzk"
)

// renumbered presents the servers of an ensemble in another order.
type renumbered struct {
	machines realzk.Machines
	order    []int // the ensemble's index of each server
}

// putLeaderLast renumbers the servers of a run so that the last one leads, as in the simulator. A name such as zk3 then has the same
// role and the same clients in both.
func putLeaderLast(ctx context.Context, cfg *realzk.Config) error {
	leader, err := cfg.Machines.Leader(ctx)
	if err != nil {
		return err
	}
	r := renumbered{machines: cfg.Machines}
	var addrs []string
	for i, addr := range cfg.Servers {
		if i != leader {
			r.order = append(r.order, i)
			addrs = append(addrs, addr)
		}
	}
	r.order = append(r.order, leader)
	cfg.Servers = append(addrs, cfg.Servers[leader])
	cfg.Machines = r
	return nil
}

func (r renumbered) Kill(i int) error   { return r.machines.Kill(r.order[i]) }
func (r renumbered) Pause(i int) error  { return r.machines.Pause(r.order[i]) }
func (r renumbered) Resume(i int) error { return r.machines.Resume(r.order[i]) }

func (r renumbered) Restart(ctx context.Context, i int) error {
	return r.machines.Restart(ctx, r.order[i])
}

func (r renumbered) Cut(a, b int, cut bool) error {
	return r.machines.Cut(r.order[a], r.order[b], cut)
}

func (r renumbered) Delay(a, b int, d time.Duration) error {
	return r.machines.Delay(r.order[a], r.order[b], d)
}

func (r renumbered) Leader(ctx context.Context) (int, error) {
	leader, err := r.machines.Leader(ctx)
	return slices.Index(r.order, leader), err
}
