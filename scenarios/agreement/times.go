package agreement

import (
	"fmt"
	"slices"
	"time"

	"lockstep/fakeredis"
	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// window is a rule for a time: more than after, at most until, give or take what threads were late.
type window struct{ after, until, slack time.Duration }

func (w window) holds(d time.Duration) bool { return d > w.after-w.slack && d <= w.until+w.slack }

func (w window) String() string {
	return fmt.Sprintf("more than %v, at most %v", w.after.Round(time.Millisecond), w.until.Round(time.Millisecond))
}

// expiry is the rule for when a session ends, and notice that for when a client misses its server.
func expiry(t zk.Timing) window { return window{t.Timeout, t.LatestExpiry(), t.Slack} }
func notice(t zk.Timing) window { return window{t.Timeout / 3, t.Timeout * 2 / 3, t.Slack} }

// times compares how long things took for which there is a rule.
func (r *Report) times(sim, real Side) {
	for _, name := range r.Plan.Processes {
		s, e := sim.of(name), real.of(name)
		seen := expiry(real.Timing)
		if !e.seen {
			seen.until += realzk.AskAfter
			seen.slack *= 2 // whoever asks may be late, and so may the answer
		}
		r.time(name+": time from last message to session expiry", s.expiry, e.expiry, expiry(sim.Timing), seen)
		r.time(name+": time from partition to disconnect", s.notice, e.notice, notice(sim.Timing), notice(real.Timing))
	}
	r.failover(sim, real)
}

// failover shows how long nobody got the lock after one of several servers had crashed. There is no rule for that
// time: an election is a matter of how fast the machine is. But it must come to an end on both sides, or on neither.
func (r *Report) failover(sim, real Side) {
	s, e := sim.Result.ServerCrashes, real.Result.ServerCrashes
	if len(s) != 1 || len(e) != 1 || !sim.Timing.Ensemble || !real.Timing.Ensemble {
		return // or it was a majority that had to come back: that takes as long as Java needs to start
	}
	after := time.Duration(s[0].AcquiredAfterMS) * time.Millisecond
	later := time.Duration(e[0].AcquiredAfterMS) * time.Millisecond
	r.Rows = append(r.Rows, Row{What: "time from server crash to next acquisition", Sim: seconds(after), Real: seconds(later),
		Rule: "depends on the leader election", OK: (after < 0) == (later < 0)})
}

// time adds a row for a time that has a rule, if there is one on either side; −1 is none.
func (r *Report) time(what string, sim, real time.Duration, ofSim, ofReal window) {
	if sim < 0 && real < 0 {
		return
	}
	row := Row{What: what, Sim: seconds(sim), Real: seconds(real), Rule: ofReal.String()}
	row.OK = sim >= 0 && real >= 0 && ofSim.holds(sim) && ofReal.holds(real)
	r.Rows = append(r.Rows, row)
}

func seconds(d time.Duration) string {
	if d < 0 {
		return "never"
	}
	return fmt.Sprintf("%.2f s", d.Seconds())
}

// spans are the times of one process; −1 is none.
type spans struct {
	expiry time.Duration // from the last that a server heard to the end of the session
	// seen: a znode went with the session, which shows when it ended. If none did, a real server
	// has to be asked, some time after the session can have ended at the latest.
	seen   bool
	notice time.Duration // from the first cut to its being told that it is disconnected
}

func (s Side) of(process string) spans {
	none := spans{-1, true, -1}
	n, ok := s.Trace.NodeNamed(process)
	if !ok {
		return none
	}
	p, times := s.Trace.Summary().Proc(n), none
	// A session that was ended by force has not run out. And where servers are broken, there may be nobody to
	// end it, or the leader has not heard what another has.
	if p.Expired >= 0 && p.LastHeard >= 0 && s.hit(n, fault.Expire) < 0 && !s.brokenServers() {
		times.expiry = p.Expired.Sub(p.LastHeard)
		times.seen = s.owned(n)
	}
	if cut := s.hit(n, fault.Cut); cut >= 0 && p.Disconnected > cut {
		times.notice = p.Disconnected.Sub(cut)
	}
	return times
}

// owned reports whether a znode belonged to a process's session when a server ended it.
func (s Side) owned(n trace.Node) bool {
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Mark != trace.ExpiryMark || l.Node != n {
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

// brokenServers reports whether something was done to a server.
func (s Side) brokenServers() bool {
	return slices.ContainsFunc(s.Trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return l.Mark == trace.FaultMark && s.Trace.Nodes[l.Node].Role == trace.Server
	})
}

// hit is when a process first suffered a kind of fault, −1 for never.
func (s Side) hit(n trace.Node, kind fault.Kind) trace.Time {
	c := s.Trace.Cursor()
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Mark != trace.FaultMark || l.Node != n {
			continue
		}
		if e := c.At(l.Event); e.Fault == kind {
			return l.At
		}
	}
	return -1
}

// acquisitionTimes compares the intervals between acquisitions, which leases and failovers determine,
// and reports the one that differs most.
func (r *Report) acquisitionTimes(sim, real Side) {
	s, e := sim.acquisitionIntervals(), real.acquisitionIntervals()
	if len(s) == 0 || len(s) != len(e) {
		return // holders reports a different number
	}
	worst := 0
	for i := range s {
		if (s[i] - e[i]).Abs() > (s[worst] - e[worst]).Abs() {
			worst = i
		}
	}
	tolerance := time.Second + real.Timing.Slack // the second covers a retry interval
	if r.Plan.World.Redis.Sentinels > 0 && sim.brokenServers() {
		tolerance += fakeredis.Failover
	}
	r.Rows = append(r.Rows, Row{What: "time between acquisitions (worst)", Sim: seconds(s[worst]), Real: seconds(e[worst]),
		Rule: "within " + seconds(tolerance), OK: (s[worst] - e[worst]).Abs() <= tolerance})
}

// acquisitionIntervals returns the time to each acquisition from the previous one, or from the start.
func (s Side) acquisitionIntervals() (intervals []time.Duration) {
	var last trace.Time
	for _, l := range s.Trace.Summary().Landmarks {
		if l.Mark == trace.AcquiredMark {
			intervals, last = append(intervals, l.At.Sub(last)), l.At
		}
	}
	return intervals
}
