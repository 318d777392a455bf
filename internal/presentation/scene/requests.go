package scene

import (
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/trace"
)

// lockRequests holds what the calls of acquire in a run reveal about its locks and clients.
type lockRequests struct {
	exclusive map[string]bool // the locks of which some client requests all the permits
	shared    map[string]bool // the locks of which some client requests only a share
	timeouts  map[trace.Node][]timeout
}

// A timeout spans the events from the one at which a client gives up to its next request, release or crash.
type timeout struct{ from, to int }

func newLockRequests() lockRequests {
	return lockRequests{exclusive: map[string]bool{}, shared: map[string]bool{}, timeouts: map[trace.Node][]timeout{}}
}

// note records a change of a client in event e.
func (r *lockRequests) note(e *trace.Event, change *trace.ProcChange) {
	p := change.New
	timeouts := r.timeouts[change.Node]
	switch {
	case p.Phase != trace.Acquiring:
	case p.LatestHold.Share == 0:
		r.exclusive[p.LatestHold.Lock] = true
	default:
		r.shared[p.LatestHold.Lock] = true
	}
	movesOn := p.Phase == trace.Acquiring || p.Phase == trace.Releasing || p.Health == trace.Crashed
	switch {
	case status.IsTimeout(e):
		r.timeouts[change.Node] = append(timeouts, timeout{e.N, maxIndexedEvents})
	case movesOn && len(timeouts) > 0:
		last := &timeouts[len(timeouts)-1]
		last.to = min(last.to, e.N)
	}
}

// hasGivenUp reports whether the latest call of acquire by client n has ended in giving up.
func (b *builder) hasGivenUp(n trace.Node) bool {
	latest := b.cursor.N() - 1
	return slices.ContainsFunc(b.lockRequests.timeouts[n], func(t timeout) bool { return t.from <= latest && latest < t.to })
}

// isReadWrite reports whether the run requests a lock in both shared and exclusive mode.
func (x *runIndex) isReadWrite(lock string) bool {
	return x.trace.Permits[lock] > 1 && x.lockRequests.exclusive[lock] && x.lockRequests.shared[lock]
}

// isSemaphore reports whether the clients share a lock, and are enough to take all its permits. That rules out the arbitrary
// limit of a read/write lock.
func (b *builder) isSemaphore(lock string) bool {
	permits := b.trace.Permits[lock]
	return 1 < permits && permits <= len(b.clients) && !b.lockRequests.exclusive[lock]
}
