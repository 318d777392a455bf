package realzk

import (
	"context"
	"time"

	"lockstep/trace"
	"lockstep/zk"
)

// Finish fails the run with an [*UnusableError] if no server answers, unless the run has broken them itself.
func (w service) Finish(ctx context.Context) (time.Duration, error) {
	err := w.unserved()
	if err == nil || w.cfg.Machines == nil {
		return 0, err
	}
	// Servers of one's own are on their way, however busy the machine is, or have ended.
	_, err = w.cfg.Machines.Leader(ctx)
	return reconnectPause, err
}

// Remaining is how much longer nothing may happen before the run has ended: within T and two ticks the
// servers have ended every silent session, unless they are late. It is not limited while something is still to
// come by itself.
func (w service) Remaining() time.Duration {
	if w.busy() {
		return time.Hour // whatever happens next wakes the driver
	}
	if w.nobodyLeft() {
		return 0
	}
	window := w.timeout + 2*w.tick + w.timing().Slack
	window += w.connecting()
	return window - w.rt.Now().Sub(max(w.Trace().Summary().Active, w.observer.since))
}

// unserved says why a run that has come to rest tells nothing of the lock: there is no server, although the run has
// left a majority whole.
func (w *World) unserved() error {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	if w.nobodyLeft() {
		return nil
	}
	for i, s := range w.servers {
		if s.Life == trace.Alive && !w.outvoted(i) {
			return w.observer.none
		}
	}
	return nil
}

// nobodyLeft reports whether every session is over, every process at an end and nothing under
// way: then there is not even anybody who could fall silent.
func (w *World) nobodyLeft() bool {
	for _, m := range w.members {
		if p := m.Process; p != nil && m.Life != trace.Crashed && (!m.client.over() || !p.Finished()) {
			return false
		}
	}
	for _, s := range w.sessions {
		if !s.over {
			return false
		}
	}
	return service{w}.Quiet()
}

// busy reports whether something will happen by itself: a task runs, a reply or a timer is
// to come, or the answer to whether a session is over.
func (w *World) busy() bool {
	for _, m := range w.members {
		p := m.Process
		if p == nil || m.Life != trace.Alive {
			continue
		}
		if p.Runnable() || p.Sleeping() || p.Calls > 0 && !m.cutOff() {
			return true
		}
	}
	for _, s := range w.sessions {
		if s.haunted && !s.over {
			return true
		}
	}
	for _, x := range w.conns {
		if x.owes() {
			return true
		}
	}
	return false
}

// connecting is how long it may take until the last process that looks for a server has found one, 0 if nobody does.
func (w *World) connecting() time.Duration {
	var longest time.Duration
	for _, m := range w.members {
		if m.client == nil || m.Life != trace.Alive || m.cutOff() || m.client.over() || m.client.state == zk.StateConnected {
			continue
		}
		if w.broken && m.reachesMajority() {
			return electionWithin // a server that was started anew is not there at once
		}
		longest = 2 * connectTimeout // the library tries for one second, and pauses for another
	}
	return longest
}
