package agreement

import (
	"fmt"
	"strings"

	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/zk"
)

// Side is one of the two runs.
type Side struct {
	Result *scenarios.Result
	Trace  *trace.Trace
	Timing zk.Timing
}

// SideOf is a run that has just ended.
func SideOf(r *scenarios.Result, b scenarios.Backend) Side {
	return Side{r, b.Trace(), b.Timing()}
}

// Row is one thing that was compared.
type Row struct {
	What string `json:"what"`
	Sim  string `json:"sim"`
	Real string `json:"real"`
	Rule string `json:"rule,omitempty"` // what both must obey, "" if they must be equal
	OK   bool   `json:"ok"`
}

// Report is what the comparison came to.
type Report struct {
	Plan *scenarios.Plan `json:"-"`
	Rows []Row           `json:"rows"`
	// First tells of the first thing that was different, "" if nothing was.
	First string `json:"first_difference,omitempty"`
	// Attempt is 1 for the first run on real servers. Others follow if the machine was too busy for it.
	Attempt int `json:"attempt"`
}

// OK reports whether the runs agree.
func (r *Report) OK() bool {
	for _, row := range r.Rows {
		if !row.OK {
			return false
		}
	}
	return true
}

// Compare compares two runs of a plan whose events were kept.
func Compare(p *scenarios.Plan, sim, real Side) *Report {
	r := &Report{Plan: p}
	r.counts(sim, real)
	r.holders(p.Recipe.InOrder, sim.Result, real.Result)
	r.landmarks(p.Recipe.InOrder, sim.Trace, real.Trace)
	if service.Of(p.Recipe.On).Sessions {
		r.times(sim, real)
	} else {
		r.acquisitionTimes(sim, real)
	}
	r.expectations(sim.Result, real.Result)
	if !r.OK() {
		r.First = r.firstDifference(p.Recipe.InOrder, sim, real)
	}
	return r
}

// same adds something that must be equal.
func (r *Report) same(what string, sim, real any) {
	s, e := fmt.Sprint(sim), fmt.Sprint(real)
	r.Rows = append(r.Rows, Row{What: what, Sim: s, Real: e, OK: s == e})
}

// counts compares what was sent.
func (r *Report) counts(simSide, realSide Side) {
	sim, real := simSide.Result, realSide.Result
	simPolls, realPolls := pollingIn(simSide.Trace), pollingIn(realSide.Trace)
	anyPolled := len(simPolls.ops) > 0
	r.count("requests", sim.Requests["total"], real.Requests["total"], anyPolled)
	for _, op := range trace.Ops() {
		name, polled := op.String(), simPolls.ops[op]
		label := "  " + story.Operation(name)
		s, e := sim.Requests[name], real.Requests[name]
		if s > 0 || e > 0 {
			r.count(label, s, e, polled)
		}
		if s, e := s-simPolls.acquiring[op], e-realPolls.acquiring[op]; polled && s+e > 0 {
			r.same(label+" outside acquire", s, e)
		}
		if s, e := sim.Failed[name], real.Failed[name]; s > 0 || e > 0 {
			r.count(label+" failed", s, e, polled)
		}
	}
	r.same("watch events", sim.WatchEvents, real.WatchEvents)
	r.count("messages", sim.Messages, real.Messages, anyPolled)
	if !service.Of(r.Plan.Recipe.On).Sessions {
		return
	}
	r.same("sessions opened", sim.Session.Open, real.Session.Open)
	r.same("sessions closed", sim.Session.Close, real.Session.Close)
	r.same("sessions expired", sim.Session.Expired, real.Session.Expired)
}

// holders compares who held, in order where the lock promises one.
func (r *Report) holders(inOrder bool, sim, real *scenarios.Result) {
	if inOrder {
		r.same("holders", list(sim.Acquired), list(real.Acquired))
	} else {
		r.same("acquisitions, in any order", len(sim.Acquired), len(real.Acquired))
	}
	r.same("max concurrent holders", sim.MaxHolders, real.MaxHolders)
	r.same("mutual exclusion violations", len(sim.Violations), len(real.Violations))
	if inOrder {
		r.same("still waiting", list(sim.Waiting), list(real.Waiting))
		if sim.Account.Due > 0 {
			r.same("account balance", sim.Account.Holds, real.Account.Holds)
			r.same("expected balance", sim.Account.Due, real.Account.Due)
		}
	} else {
		r.same("still waiting", len(sim.Waiting), len(real.Waiting))
	}
}

func list(names []string) string {
	if len(names) == 0 {
		return "none"
	}
	return strings.Join(names, " ")
}

// landmarks compares what happened that matters, in its order. Where the lock promises none, it is
// left open to whom it happened.
func (r *Report) landmarks(inOrder bool, sim, real *trace.Trace) {
	s, e := landmarks(inOrder, sim), landmarks(inOrder, real)
	row := Row{What: "key events", Sim: fmt.Sprint(len(s)), Real: fmt.Sprint(len(e)), OK: true}
	for i := range max(len(s), len(e)) {
		if a, b := at(s, i), at(e, i); a != b {
			row = Row{What: fmt.Sprintf("key event %d", i+1), Sim: a, Real: b}
			break
		}
	}
	r.Rows = append(r.Rows, row)
}

func at(marks []string, i int) string {
	if i >= len(marks) {
		return "none"
	}
	return marks[i]
}

// landmarks are those of the processes: how many servers there are, and which of them leads, may
// be different.
func landmarks(named bool, t *trace.Trace) []string {
	var marks []string
	for _, l := range t.Summary().Landmarks {
		if t.Nodes[l.Node].Role == trace.Server {
			continue
		}
		mark := l.Mark.String()
		if named {
			mark = t.Name(l.Node) + " " + mark
		}
		marks = append(marks, mark)
	}
	return marks
}
