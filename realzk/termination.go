package realzk

import (
	"context"
	"slices"
	"time"

	"lockstep/trace"
	"lockstep/zk"
)

// Finish checks for an outage, in which no server is reachable although the injected faults leave a quorum. During an
// outage it returns an error or, if Config.Machines is set, waits for a leader and returns the time by which to extend
// the run.
func (svc service) Finish(ctx context.Context) (time.Duration, error) {
	err := svc.outageError()
	if err == nil || svc.cfg.Machines == nil {
		return 0, err
	}
	// Temporary servers may just be slow on a busy machine, so wait until they elect a leader or exit.
	_, err = svc.cfg.Machines.Leader(ctx)
	return reconnectDelay, err
}

// Remaining returns how much longer the run continues if nothing else happens. After the last activity, it leaves time
// for the servers to expire any silent session, which takes at most the session timeout plus two ticks and the
// scheduling delay. The run does not end while activity is pending.
func (svc service) Remaining() time.Duration {
	if svc.busy() {
		return time.Hour // the next event wakes the driver
	}
	if svc.allFinished() {
		return 0
	}
	window := svc.timeout + 2*svc.tick + svc.timing().Slack
	window += svc.reconnectAllowance()
	return window - svc.rt.Now().Sub(max(svc.Trace().Summary().Active, svc.observer.changedAt))
}

// outageError returns the observer's dial error if no server is reachable although the injected faults leave a quorum.
// During such an outage, an idle run proves nothing about the lock.
func (w *World) outageError() error {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	if w.allFinished() {
		return nil
	}
	for i := range w.servers {
		if w.canServe(i) {
			return w.observer.dialErr
		}
	}
	return nil
}

// allFinished reports whether every session has ended, every process has finished or crashed, and no traffic is in
// flight, so that no expiry can follow.
func (w *World) allFinished() bool {
	for _, m := range w.clientNodes {
		if p := m.Process; p != nil && m.Life != trace.Crashed && (!m.client.ended() || !p.Finished()) {
			return false
		}
	}
	for _, s := range w.sessions {
		if !s.ended {
			return false
		}
	}
	return service{w}.Quiet()
}

// busy reports whether activity is pending: a runnable task, a reply, a timer, or a probe for a session's expiry.
func (w *World) busy() bool {
	for _, m := range w.clientNodes {
		p := m.Process
		if p == nil || m.Life != trace.Alive {
			continue
		}
		if p.Runnable() || p.Sleeping() || p.Calls > 0 && !m.isolated() {
			return true
		}
	}
	for _, s := range w.sessions {
		if s.probePending && !s.ended {
			return true
		}
	}
	return slices.ContainsFunc(w.conns, (*conn).awaitsReply)
}

// reconnectAllowance returns how long the disconnected clients may need to find a server, or 0 if none is trying.
func (w *World) reconnectAllowance() time.Duration {
	var longest time.Duration
	for _, m := range w.clientNodes {
		if m.client == nil || m.Life != trace.Alive || m.isolated() || m.client.ended() || m.client.state == zk.StateConnected {
			continue
		}
		if w.serverFaulted && m.reachesMajority() {
			return electionTimeout // a restarted server needs time to start
		}
		longest = 2 * connectTimeout // the library tries for one second, then pauses for another
	}
	return longest
}
