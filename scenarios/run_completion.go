package scenarios

import "slices"

// A script is written for one lock. With an edited lock it may end while a client still holds the lock and others are
// queued, which looks like a deadlock. After a [CompleteMove], the runner therefore lets every client finish
// its job once the script has ended.

// awaitsOrder reports whether a client is blocked until the script tells it to continue.
func (s *Simulation) awaitsOrder(client string) bool {
	n, err := s.node(client)
	return err == nil && s.world.AwaitsOrder(n, GoOn)
}

// canGiveUp reports whether a client is in a wait for the lock that an order can end.
func (s *Simulation) canGiveUp(client string) bool {
	n, err := s.node(client)
	return err == nil && s.world.AwaitsOrder(n, giveUpOrder)
}

// nextUnfinished returns a client that is waiting for an order to continue its job. It returns false if there is none
// that the runner should continue. Lock holders come first, because an idle client that continues closes its session,
// which removes any znode that it has leaked. Other clients are continued only in completing mode.
func (r *scriptRunner) nextUnfinished() (client string, ok bool) {
	if !r.mode.has(completing) && !r.releasesHolders() {
		return "", false
	}
	ready := func(client string) bool { return r.simulation.awaitsOrder(client) && !r.impaired(client) }
	if holder, ok := r.findHolder(ready); ok {
		return holder, true
	}
	if !r.mode.has(completing) {
		return "", false
	}
	if i := slices.IndexFunc(r.plan.Processes, ready); i >= 0 {
		return r.plan.Processes[i], true
	}
	return "", false
}

// continueNextClient orders one client to continue after the script has ended. The run is over when no client is
// waiting for an order.
func (r *scriptRunner) continueNextClient() (*waitSpec, error) {
	client, ok := r.nextUnfinished()
	if !ok {
		r.announceCutoff()
		return &waitSpec{runOver: true}, nil
	}
	r.ended, r.extended = false, true
	return nil, r.order(client)
}

// canContinue reports whether the run has settled and a client is waiting for an order to continue its job.
func (r *scriptRunner) canContinue() bool {
	if !r.backend.Settled() {
		return false
	}
	_, ok := r.nextUnfinished()
	return ok
}
