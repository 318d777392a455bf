package live

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"lockstep/trace"
)

// Driver provides the operations that a scenario's script performs. Its methods must be called from one goroutine.
type Driver struct{ world *World }

// Driver returns the world's driver. The caller need not hold the mutex.
func (w *World) Driver() Driver { return Driver{w} }

// Trace returns the trace as of the driver's last call. Later events are still buffered.
func (d Driver) Trace() *trace.Trace { return d.world.trace }

// Snapshot returns a copy of the trace. Any goroutine may call it.
func (d Driver) Snapshot() *trace.Trace {
	d.world.traceMu.Lock()
	defer d.world.traceMu.Unlock()
	return d.world.trace.Snapshot()
}

// Say adds a line of narration to the trace.
func (d Driver) Say(text string) {
	d.world.Mu.Lock()
	d.world.Add(trace.Event{Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: text})
	d.world.Mu.Unlock()
	d.world.Flush()
}

// Start starts a client's program.
func (d Driver) Start(process string) error {
	d.world.Mu.Lock()
	defer d.world.Mu.Unlock()
	switch n, err := d.world.client(process); {
	case err != nil:
		return err
	case n.Process != nil:
		return fmt.Errorf("%s has already been started", process)
	default:
		return n.start()
	}
}

// Order sends the named script command to a client. The client's program receives it by waiting on [Env.Order].
// A paused client receives it when it resumes, after everything that became due before the order.
func (d Driver) Order(process, order string) error {
	d.world.Mu.Lock()
	defer d.world.Mu.Unlock()
	n, err := d.world.client(process)
	switch {
	case err != nil:
		return err
	case n.Process == nil:
		return fmt.Errorf("%s %s: it has not been started", order, process)
	case n.Life == trace.Crashed:
		return fmt.Errorf("%s %s: it has crashed", order, process)
	}
	n.Process.giveOrder(order)
	return nil
}

// RunUntil waits until the condition holds, and reports false if the run ends first. The condition
// may read the trace and is evaluated after every event. A nil condition never holds.
func (d Driver) RunUntil(ctx context.Context, condition func() bool) (bool, error) {
	met, err := d.runUntil(ctx, condition)
	if err := d.world.orPanic(err); err != nil {
		return false, err
	}
	return met, nil
}

func (d Driver) runUntil(ctx context.Context, condition func() bool) (bool, error) {
	w := d.world
	w.evaluating = true
	defer func() { w.evaluating = false }()
	met := func() bool { return condition != nil && condition() }
	for !met() {
		haltErr := w.collect()
		for len(w.unwritten) > 0 {
			turn := w.unwritten[0].turn
			w.writeNext()
			w.finishTurn(ctx, turn)
			if met() {
				return true, nil
			}
		}
		err := cmp.Or(ctx.Err(), haltErr)
		if err != nil {
			return false, err
		}
		w.Mu.Lock()
		remaining, upToDate := w.service.Remaining(), len(w.buffered) == 0
		w.Mu.Unlock()
		if remaining <= 0 && upToDate {
			if met() {
				break
			}
			if remaining, err = w.service.Finish(ctx); err != nil || remaining <= 0 {
				return false, err
			}
		}
		w.sleep(ctx, remaining)
	}
	return true, nil
}

// RunFor lets the world run for a duration.
func (d Driver) RunFor(ctx context.Context, duration time.Duration) error {
	for end := time.Now().Add(duration); ; d.world.sleep(ctx, time.Until(end)) {
		err := cmp.Or(ctx.Err(), d.world.collect())
		d.world.Flush()
		if err != nil || time.Until(end) <= 0 {
			return d.world.orPanic(err)
		}
	}
}

// AwaitBlocked waits up to a second for all clients to block, so that they react to one step of the script before the
// next, as in the simulator. Only the driver may call it, without holding the mutex.
func (w *World) AwaitBlocked() {
	defer w.Flush()
	for end := time.Now().Add(time.Second); time.Now().Before(end); w.sleep(w.Ctx, time.Until(end)) {
		w.Mu.Lock()
		runnable := w.panicErr == nil && w.AnyProcess((*Process).Runnable)
		w.Mu.Unlock()
		if !runnable {
			return
		}
	}
}

// sleep blocks until Notify is called, the limit elapses or ctx ends.
func (w *World) sleep(ctx context.Context, limit time.Duration) {
	select {
	case <-w.wake:
	case <-time.After(limit):
	case <-ctx.Done():
	}
}

// Settled reports whether the trace is up to date, no request, reply or notification is in flight and no task can run.
// Messages held back by a partition or a pause do not count.
func (d Driver) Settled() bool {
	for w := d.world; ; {
		if !w.evaluating {
			w.Flush()
		}
		w.Mu.Lock()
		upToDate := len(w.unwritten) == 0 && len(w.buffered) == 0
		settled := upToDate && w.service.Quiet()
		w.Mu.Unlock()
		if upToDate || w.evaluating {
			return settled
		}
	}
}
