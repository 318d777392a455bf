package realredis

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/trace"
)

const (
	// retryTime is the time allowed for polling clients to notice the last change.
	retryTime = 2 * time.Second
	// failoverTime is the time allowed for an election and a promotion after the master is considered down.
	failoverTime = 5 * time.Second
)

func (svc service) Quiet() bool {
	return !svc.rt.AnyProcess((*live.Process).Runnable) && !svc.net.inFlight(func(m *trace.Msg) bool { return !m.Again })
}

// Remaining returns how much longer the run continues if nothing else happens. As in the simulator, retries and
// renewals do not count as activity. After the last activity, the run continues long enough for a lease to expire or a
// failover to complete. It ends sooner if all clients have finished and no key is due to expire.
func (svc service) Remaining() time.Duration {
	if svc.busy() {
		return time.Hour // the next event wakes the driver
	}
	r, summary := svc.setup.Redis, svc.Trace().Summary()
	var failover time.Duration
	if r.Sentinels > 0 {
		failover = r.DownAfter + failoverTime
	}
	until := func(t trace.Time, d time.Duration) time.Duration { return t.Add(d).Sub(svc.rt.Now()) }
	if !svc.rt.AnyProcess(func(p *live.Process) bool { return !p.Finished() }) && !slices.ContainsFunc(svc.servers, (*server).hasExpiringKey) && svc.Quiet() {
		var remaining time.Duration
		for _, mark := range summary.Landmarks {
			if svc.Trace().Nodes[mark.Node].Role == trace.Server {
				remaining = until(mark.At, failover)
			}
		}
		return remaining
	}
	changed := summary.Active
	if marks := summary.Landmarks; len(marks) > 0 {
		changed = max(changed, marks[len(marks)-1].At)
	}
	return max(until(summary.Active, max(r.Lease, failover)+r.Patience+retryTime), until(svc.rt.LastRetry(changed), retryTime))
}

// busy reports whether something other than a retry or a renewal is certain to happen.
func (w *world) busy() bool {
	return w.rt.AnyProcess(func(p *live.Process) bool { return p.Runnable() || p.Sleeping() }) ||
		w.net.inFlight(func(m *trace.Msg) bool { return m.Class.IsLockTraffic() && !m.Again }) ||
		slices.ContainsFunc(w.conns, func(c *conn) bool {
			r := c.running
			return r != nil && r.blockTimeout > 0 && !r.isBlockingPop() && !r.msg.Again && c.server.Life == trace.Alive
		})
}

func (svc service) Finish(context.Context) (time.Duration, error) { return 0, nil }
