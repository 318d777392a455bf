package locktest

import (
	"slices"
	"time"

	"lockstep/internal/program"
	"lockstep/zk"
)

// A stagedWorld is a run whose messages the scheduler of the cases passes on. Its clients have connected before it begins.
type stagedWorld struct {
	*program.Stage
	clients   []string
	isVirtual bool
}

func (w stagedWorld) Start(client string) error { return w.Order(client, acquireOrder) }

func (w stagedWorld) Order(client, order string) error {
	if i := slices.Index(w.clients, client); order == acquireOrder {
		w.Acquire(i)
	} else {
		w.Release(i)
	}
	return nil
}

func (w stagedWorld) Timing() zk.Timing { return zk.Timing{Tick: fakeTick, Timeout: sessionTimeout} }

// Close does nothing, because the run goes on after its script.
func (w stagedWorld) Close() error { return nil }

func (w stagedWorld) runUntil(condition func() bool, limit time.Duration) (bool, error) {
	return w.RunUntil(condition, limit), nil
}

func (w stagedWorld) patience() time.Duration {
	if w.isVirtual {
		return time.Minute
	}
	return sessionTimeout + program.DefaultPatience
}
