package agreement

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/redis/fakeredis"
	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A window is a range of allowed durations, from the exclusive lower bound to the inclusive upper bound.
type window struct{ lower, upper time.Duration }

// widened returns the window with a tolerance for scheduling delays on both sides.
func (w window) widened(slack time.Duration) window { return window{w.lower - slack, w.upper + slack} }

func (w window) contains(d time.Duration) bool { return d > w.lower && d <= w.upper }

// excess returns the least change that would bring d into the window.
func (w window) excess(d time.Duration) time.Duration { return max(0, w.lower+1-d, d-w.upper) }

func (w window) String() string {
	upper := fmt.Sprintf("at most %v", w.upper.Round(time.Millisecond))
	if w.lower < 0 {
		return upper
	}
	return fmt.Sprintf("more than %v, %s", w.lower.Round(time.Millisecond), upper)
}

// expiryWindow returns the allowed time from a session's last message to its expiry.
func expiryWindow(t zk.Timing) window { return window{t.Timeout, t.LatestExpiry()}.widened(t.Slack) }

// disconnectWindow returns the allowed time from a partition to the client's disconnect notification.
func disconnectWindow(t zk.Timing) window {
	return window{t.Timeout / 3, t.Timeout * 2 / 3}.widened(t.Slack)
}

// compareTimes compares the times of session expiry, disconnection and failover.
func (r *Report) compareTimes(sim, real Side) {
	for _, name := range r.Plan.Processes {
		s, e := sim.measureTimes(name), real.measureTimes(name)
		realExpiry := expiryWindow(real.Timing)
		if !e.expiryVisible {
			realExpiry.upper += realzk.ExpiryProbeDelay + real.probePostponed
			realExpiry = realExpiry.widened(real.Timing.Slack) // both the probe and its reply may be late
		}
		r.addTime(name+": time from last message to session expiry", s.expiry, e.expiry, expiryWindow(sim.Timing), realExpiry)
		r.addTime(name+": time from partition to disconnect", s.disconnect, e.disconnect, disconnectWindow(sim.Timing), disconnectWindow(real.Timing))
	}
	r.compareFailover(sim, real)
}

// compareFailover adds a row for the time from a server crash to the next acquisition, if both runs use an ensemble and
// have exactly one crash. That time has no bound, because an election depends on the machine's speed, but the lock must
// be acquired either in both runs or in neither.
func (r *Report) compareFailover(sim, real Side) {
	s, e := sim.Result.ServerCrashes, real.Result.ServerCrashes
	if len(s) != 1 || len(e) != 1 || !sim.Timing.Ensemble || !real.Timing.Ensemble {
		return // with several crashes, recovery may depend on the JVM's startup time
	}
	simDelay := time.Duration(s[0].AcquiredAfterMS) * time.Millisecond
	realDelay := time.Duration(e[0].AcquiredAfterMS) * time.Millisecond
	r.Rows = append(r.Rows, Row{What: "time from server crash to next acquisition", Sim: formatSeconds(simDelay), Real: formatSeconds(realDelay),
		Rule: "depends on the leader election", OK: (simDelay < 0) == (realDelay < 0)})
}

// addTime adds a row for a duration that must lie within a window. A negative duration means that the event did not
// occur; no row is added if it occurred in neither run.
func (r *Report) addTime(what string, sim, real time.Duration, simWindow, realWindow window) {
	if sim < 0 && real < 0 {
		return
	}
	row := Row{What: what, Sim: formatSeconds(sim), Real: formatSeconds(real), Rule: realWindow.String()}
	// The two runs can have different ticks and numbers of servers, so the real window may not explain the simulated value.
	if sim >= 0 && !(simWindow.contains(sim) && realWindow.contains(sim)) {
		row.Rule = fmt.Sprintf("simulated: %v; real: %v", simWindow, realWindow)
	}
	if sim >= 0 && real >= 0 && simWindow.contains(sim) {
		row.excess = realWindow.excess(real)
		row.OK = row.excess == 0
	}
	r.Rows = append(r.Rows, row)
}

func formatSeconds(d time.Duration) string {
	if d < 0 {
		return "never"
	}
	return fmt.Sprintf("%.2f s", d.Seconds())
}

// clientTimes holds the measured durations for one client. A value of -1 means not measured.
type clientTimes struct {
	expiry time.Duration // time from the last message that a server received to the session's expiry
	// expiryVisible is true if an ephemeral znode was deleted with the session, which reveals when the session expired.
	// Otherwise, the expiry on a real server can be detected only by a probe that is sent after the latest possible
	// expiry time.
	expiryVisible bool
	disconnect    time.Duration // time from the first partition to the client's disconnect notification
}

func (s Side) measureTimes(process string) clientTimes {
	none := clientTimes{-1, true, -1}
	n, ok := s.Trace.NodeNamed(process)
	if !ok {
		return none
	}
	p, times := s.Trace.Summary().Proc(n), none
	// Measure the expiry only if the session timed out normally. An injected expiry is not a timeout. After a server
	// fault, the expiry may be late because there is no leader, or early because the leader missed a message that
	// another server received.
	if p.Expired >= 0 && p.LastHeard >= 0 && s.firstFaultTime(n, fault.Expire) < 0 && !s.hasServerFault() {
		times.expiry = p.Expired.Sub(p.LastHeard)
		times.expiryVisible = s.ownedZnode(n)
	}
	if cut := s.firstFaultTime(n, fault.Cut); cut >= 0 && p.Disconnected > cut {
		times.disconnect = p.Disconnected.Sub(cut)
	}
	return times
}

// ownedZnode reports whether the client's session owned a znode when it expired.
func (s Side) ownedZnode(n trace.Node) bool {
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Kind != trace.ExpiryMark || l.Node != n {
			continue
		}
		c := s.Trace.Cursor()
		c.Seek(l.Event)
		for _, z := range c.State().Znodes {
			if z.Owner != 0 && c.State().Client(z.Owner) == n {
				return true
			}
		}
		return false
	}
	return false
}

// hasServerFault reports whether a fault was injected into a server.
func (s Side) hasServerFault() bool {
	return slices.ContainsFunc(s.Trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return l.Kind == trace.FaultMark && s.Trace.Nodes[l.Node].Role == trace.Server
	})
}

// firstFaultTime returns when a fault of the given kind was first injected into node n, or -1 if none was.
func (s Side) firstFaultTime(n trace.Node, kind fault.Kind) trace.Time {
	c := s.Trace.Cursor()
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Kind != trace.FaultMark || l.Node != n {
			continue
		}
		if e := c.At(l.Event); e.Fault == kind {
			return l.At
		}
	}
	return -1
}

// compareAcquisitionTimes compares the time between successive acquisitions in the two runs, and adds a row for the
// interval that differs most. These intervals depend on leases and failovers.
func (r *Report) compareAcquisitionTimes(sim, real Side) {
	s, e := sim.acquisitionIntervals(), real.acquisitionIntervals()
	if len(s) == 0 || len(s) != len(e) {
		return // compareHolders already reports any difference in the number of acquisitions
	}
	worst := 0
	for i := range s {
		if (s[i] - e[i]).Abs() > (s[worst] - e[worst]).Abs() {
			worst = i
		}
	}
	tolerance := time.Second + real.Timing.Slack // the extra second allows for one retry interval
	tolerance += expiryShift(findRenewals(sim.Trace), findRenewals(real.Trace))
	if r.Plan.World.Redis.Sentinels > 0 && sim.hasServerFault() {
		tolerance += fakeredis.Failover
	}
	excess := max(0, (s[worst]-e[worst]).Abs()-tolerance)
	r.Rows = append(r.Rows, Row{What: "time between acquisitions (worst)", Sim: formatSeconds(s[worst]), Real: formatSeconds(e[worst]),
		Rule: "within " + formatSeconds(tolerance), OK: excess == 0, excess: excess})
}

// acquisitionIntervals returns the time to each acquisition from the previous one, or from the start.
func (s Side) acquisitionIntervals() (intervals []time.Duration) {
	var last trace.Time
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Kind == trace.AcquiredMark {
			intervals, last = append(intervals, l.At.Sub(last)), l.At
		}
	}
	return intervals
}
