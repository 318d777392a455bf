package agreement

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// A Side is one of the two runs in a comparison.
type Side struct {
	Result *scenarios.Result
	Trace  *trace.Trace
	Timing zk.Timing

	probePostponed time.Duration // how much longer than usual the backend waited before it probed for an expiry
}

// SideOf returns the Side for a run that has just ended on b.
func SideOf(r *scenarios.Result, b scenarios.Backend) Side {
	return Side{Result: r, Trace: b.Trace(), Timing: b.Timing()}
}

// A Row compares one quantity between the two runs.
type Row struct {
	What string `json:"what"` // the name of the quantity
	Sim  string `json:"sim"`
	Real string `json:"real"`
	Rule string `json:"rule,omitempty"` // the rule that both values must satisfy; "" if they must be equal
	OK   bool   `json:"ok"`

	excess time.Duration // how far the real time is outside its bounds, if nothing else is wrong with the row
}

func (r Row) differs() bool { return !r.OK }

// A Report is the result of a comparison.
type Report struct {
	Plan *scenarios.Plan `json:"-"`
	Rows []Row           `json:"rows"`
	// First describes the first difference, or is empty if the runs agree.
	First string `json:"first_difference,omitempty"`
	// Attempt is the number of times that the plan was run on real servers. [Run] repeats a run only if its stalls
	// may explain its outcome.
	Attempt int `json:"attempt"`

	faultTime time.Duration // the time that the simulation waited for faults, as the real run did
}

// OK reports whether the runs agree.
func (r *Report) OK() bool { return !slices.ContainsFunc(r.Rows, Row.differs) }

// Compare compares a simulated and a real run of a plan. Both traces must have kept their events.
func Compare(p *scenarios.Plan, sim, real Side) *Report {
	r := &Report{Plan: p}
	r.compareCounts(sim, real)
	r.compareHolders(p.Recipe.InOrder, sim.Result, real.Result)
	r.compareKeyEvents(p.Recipe.InOrder, sim.Trace, real.Trace)
	if service.Of(p.Recipe.On).Sessions {
		r.compareTimes(sim, real)
	} else {
		r.compareAcquisitionTimes(sim, real)
	}
	r.compareExpectations(sim.Result, real.Result)
	if !r.OK() {
		r.First = r.firstDifference(p.Recipe.InOrder, sim, real)
	}
	return r
}

// addEqual adds a row whose values must be equal.
func (r *Report) addEqual(what string, sim, real any) {
	s, e := fmt.Sprint(sim), fmt.Sprint(real)
	r.Rows = append(r.Rows, Row{What: what, Sim: s, Real: e, OK: s == e})
}

// compareCounts compares the numbers of requests, messages and sessions.
func (r *Report) compareCounts(simSide, realSide Side) {
	sim, real := simSide.Result, realSide.Result
	simPolls, realPolls := findPolling(simSide.Trace), findPolling(realSide.Trace)
	anyPolled := len(simPolls.ops) > 0
	simRenewals, realRenewals := findRenewals(simSide.Trace), findRenewals(realSide.Trace)
	suffix := "" // renewals have their own row and rule
	if simRenewals.requests+realRenewals.requests > 0 {
		suffix = " other than renewals"
	}
	r.addCount("requests"+suffix, sim.Requests["total"]-simRenewals.requests, real.Requests["total"]-realRenewals.requests, anyPolled)
	for _, op := range trace.Ops() {
		name, polled := op.String(), simPolls.ops[op]
		label := "  " + story.Operation(name)
		s, e := sim.Requests[name]-simRenewals.byOp[op], real.Requests[name]-realRenewals.byOp[op]
		if s > 0 || e > 0 {
			r.addCount(label, s, e, polled)
		}
		if s, e := s-simPolls.acquiring[op], e-realPolls.acquiring[op]; polled && s+e > 0 {
			r.addEqual(label+" outside acquire", s, e)
		}
		if s, e := sim.Failed[name], real.Failed[name]; s > 0 || e > 0 {
			r.addCount(label+" failed", s, e, polled)
		}
	}
	r.compareRenewals(simRenewals, realRenewals, realSide.Timing.Slack)
	r.addEqual("notifications", sim.WatchEvents, real.WatchEvents)
	r.addCount("messages"+suffix, sim.Messages-simRenewals.messages, real.Messages-realRenewals.messages, anyPolled)
	if !service.Of(r.Plan.Recipe.On).Sessions {
		return
	}
	r.addEqual("sessions opened", sim.Session.Open, real.Session.Open)
	r.addEqual("sessions closed", sim.Session.Close, real.Session.Close)
	r.addEqual("sessions expired", sim.Session.Expired, real.Session.Expired)
}

// compareHolders compares the holders and waiters, including their order if the lock guarantees one.
func (r *Report) compareHolders(inOrder bool, sim, real *scenarios.Result) {
	if inOrder {
		r.addEqual("holders", formatNames(sim.Acquired), formatNames(real.Acquired))
	} else {
		r.addEqual("acquisitions, in any order", len(sim.Acquired), len(real.Acquired))
	}
	r.addEqual("max concurrent holders", sim.MaxHolders, real.MaxHolders)
	r.addEqual("mutual exclusion violations", len(sim.Violations), len(real.Violations))
	if inOrder {
		r.addEqual("still waiting", formatNames(sim.Waiting), formatNames(real.Waiting))
		if sim.Account.Due > 0 {
			r.addEqual("account balance", sim.Account.Holds, real.Account.Holds)
			r.addEqual("expected balance", sim.Account.Due, real.Account.Due)
		}
	} else {
		r.addEqual("still waiting", len(sim.Waiting), len(real.Waiting))
	}
}

func formatNames(names []string) string {
	if len(names) == 0 {
		return "none"
	}
	return strings.Join(names, " ")
}

// compareKeyEvents compares the sequences of key events. If the lock guarantees no order, it ignores which client each
// event belongs to.
func (r *Report) compareKeyEvents(inOrder bool, sim, real *trace.Trace) {
	s, e := keyEvents(inOrder, sim), keyEvents(inOrder, real)
	row := Row{What: "key events", Sim: fmt.Sprint(len(s)), Real: fmt.Sprint(len(e)), OK: true}
	for i := range max(len(s), len(e)) {
		if a, b := itemOrNone(s, i), itemOrNone(e, i); a != b {
			row = Row{What: fmt.Sprintf("key event %d", i+1), Sim: a, Real: b}
			break
		}
	}
	r.Rows = append(r.Rows, row)
}

func itemOrNone(items []string, i int) string {
	if i >= len(items) {
		return "none"
	}
	return items[i]
}

// keyEvents returns the key events of a trace as text, including the node names if named is true. It omits the events
// of servers, because the number of servers and the leader may differ between runs.
func keyEvents(named bool, t *trace.Trace) []string {
	var events []string
	for _, l := range t.Summary().Landmarks {
		if t.Nodes[l.Node].Role == trace.Server {
			continue
		}
		text := l.Kind.String()
		if named {
			text = t.Name(l.Node) + " " + text
		}
		events = append(events, text)
	}
	return events
}
