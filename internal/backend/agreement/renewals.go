package agreement

import (
	"fmt"
	"time"

	"lockstep/trace"
)

// renewals describes the requests with which holders extend their leases. A timer sends them, so their number depends on
// timing: a renewal that is just in time in the simulator may come after a release or a pause on real servers.
type renewals struct {
	requests int
	byOp     map[trace.Op]int
	messages int           // requests and replies
	series   int           // number of combinations of a hold and a server that have renewals
	period   time.Duration // time between two renewals of a series, or 0 if no series has two
}

// isRenewal reports whether a message that a client sends or receives is a renewal or the reply to one. A script whose
// purpose Lockstep does not recognize counts if the holder repeats it.
func isRenewal(m *trace.Msg, client trace.ProcPhase) bool {
	if m.Purpose == trace.Renew {
		return true
	}
	return m.Again && client == trace.Holding
}

func findRenewals(t *trace.Trace) renewals {
	r := renewals{byOp: map[trace.Op]int{}}
	latest := map[trace.Node]map[trace.Node]trace.Time{} // by client and server, within the current hold
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return r
		}
		if e.Kind == trace.Phase && c.State().Procs[e.Node].Phase == trace.Holding {
			delete(latest, e.Node)
		}
		if e.Kind != trace.Send {
			continue
		}
		switch {
		case e.Msg.Class == trace.Reply && isRenewal(&e.Msg, c.State().Procs[e.Peer].Phase):
			r.messages++
		case e.Msg.Class == trace.Request && isRenewal(&e.Msg, c.State().Procs[e.Node].Phase):
			r.messages++
			r.requests++
			r.byOp[e.Msg.Op]++
			if latest[e.Node] == nil {
				latest[e.Node] = map[trace.Node]trace.Time{}
			}
			if previous, ok := latest[e.Node][e.Peer]; ok {
				r.observeInterval(e.At.Sub(previous))
			} else {
				r.series++
			}
			latest[e.Node][e.Peer] = e.At
		}
	}
}

// observeInterval keeps the first interval between two renewals. A later one is more likely to span a pause.
func (r *renewals) observeInterval(d time.Duration) {
	if r.period == 0 {
		r.period = d
	}
}

// compareRenewals adds a row for the number of renewals, if either run has any. The last renewal of each series may fall
// on either side of its end. Each timer may also be late by slack, and these delays add up.
func (r *Report) compareRenewals(sim, real renewals, slack time.Duration) {
	fewer, more := min(sim.requests, real.requests), max(sim.requests, real.requests)
	if more == 0 {
		return
	}
	allowed := max(sim.series, real.series)
	if sim.period > 0 {
		allowed += int(time.Duration(fewer) * slack / sim.period)
	}
	r.Rows = append(r.Rows, Row{What: "renewals", Sim: fmt.Sprint(sim.requests), Real: fmt.Sprint(real.requests),
		Rule: fmt.Sprintf("within %d", allowed), OK: more-fewer <= allowed})
}

// expiryShift returns how much sooner or later a lease may expire because the runs differ in their last renewal.
func expiryShift(sim, real renewals) time.Duration {
	if sim.requests == real.requests {
		return 0
	}
	return sim.period
}
