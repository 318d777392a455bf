package steps

import (
	"slices"

	"lockstep/trace"
)

// segment is one or more beats that are always shown together.
type segment struct {
	Step
	at  trace.Time // when it begins
	who trace.Node // the first client to act, or NoNode
	did action     // its first action
	new bool       // something in it has not been shown before
	// Whether the segment ends with narration, and whether it injects a fault.
	narrates, injects bool
}

// action is a client's event without the names of the client, znode or key.
type action struct {
	kind  trace.Kind
	class trace.Class
	op    trace.Op
	aim   trace.Aim
	watch bool
	err   string
	phase trace.ProcPhase
	view  trace.View
}

// sequence is an action that follows the sequence numbered after. A new phase or a wait resets that to 0.
type sequence struct {
	after int
	action
}

// history holds the sequences of actions seen so far.
type history struct {
	seen map[sequence]int // numbers the sequences of actions
	path map[trace.Node][]action
	last map[trace.Node]int // the number of the path
}

// observe records an action and reports whether its sequence is new. A retry is not.
func (r *history) observe(n trace.Node, d action) bool {
	if d.kind == trace.Phase {
		r.path[n], r.last[n] = nil, 0
	}
	if slices.Contains(r.path[n], d) {
		return false
	}
	next := sequence{r.last[n], d}
	number, known := r.seen[next]
	if !known {
		number = len(r.seen) + 1
		r.seen[next] = number
	}
	r.path[n], r.last[n] = append(r.path[n], d), number
	if d.kind == trace.Wait {
		r.path[n], r.last[n] = nil, 0
	}
	return !known
}

// segments merges related beats and marks those that show something new.
func segments(t *trace.Trace, beats []Step, questions []int) []segment {
	history := history{map[sequence]int{}, map[trace.Node][]action{}, map[trace.Node]int{}}
	violations := t.Summary().Violations
	c := t.Cursor()
	c.Seek(beats[0].N)
	all := []segment{{Step: beats[0], new: true}}
	for _, beat := range beats[1:] {
		c.Seek(max(c.N(), beat.From))
		first := c.At(beat.From)
		p := segment{Step: beat, who: trace.NoNode, at: first.At}
		for c.N() < beat.N {
			e, _ := c.Next()
			if d, ok := actionOf(e, c); ok {
				follows := history.last[e.Node] != 0
				if history.observe(e.Node, d) {
					p.new = true
					if before := &all[len(all)-1]; p.who == trace.NoNode && follows && before.who == e.Node {
						before.new = true // it has a different outcome this time
					}
				}
				if p.who == trace.NoNode {
					p.who, p.did = e.Node, d
				}
			}
			switch e.Kind {
			case trace.Say:
				p.new, p.narrates = true, true
			case trace.Fault:
				p.new, p.narrates, p.injects = true, false, true
			case trace.Expired:
				p.new, p.narrates = true, false
			}
			if len(violations) > 0 && violations[0].Event == e.N {
				p.new, violations = true, violations[1:]
			}
			if len(questions) > 0 && questions[0] == e.N {
				p.narrates, questions = false, questions[1:]
			}
			p.new = p.new || slices.ContainsFunc(e.Changes, dutyChanges)
		}
		if last := &all[len(all)-1]; p.belongsTo(last) {
			last.N, last.new, last.injects = p.N, last.new || p.new, last.injects || p.injects
			continue
		}
		all = append(all, p)
	}
	return all
}

// belongsTo reports whether p continues the previous segment: the same client sets a watch, another client does the same
// thing at the same time, or a fault follows its announcement.
func (p *segment) belongsTo(before *segment) bool {
	if p.did.watch && p.who == before.who && before.who != trace.NoNode {
		return true
	}
	if p.at != before.at {
		return false
	}
	return p.injects && (before.narrates || before.injects) || p.who != trace.NoNode && p.who != before.who && p.did == before.did
}

// dutyChanges reports whether a server changes its role.
func dutyChanges(change trace.Change) bool {
	_, ok := change.(*trace.DutyChange)
	return ok
}

// actionOf returns the action of a client's event. Session management is not an action.
func actionOf(e *trace.Event, c *trace.Cursor) (action, bool) {
	if e.Node == trace.NoNode || c.Trace().Nodes[e.Node].Role != trace.Process {
		return action{}, false
	}
	p := c.State().Procs[e.Node]
	if p.Phase == trace.Idle || p.Phase == trace.Done {
		return action{}, false
	}
	switch e.Kind {
	case trace.Fault, trace.Work, trace.Say:
		return action{}, false
	case trace.Send, trace.Recv, trace.Lost:
		if class := e.Msg.Class; class.Heartbeat() || class.Connects() || class == trace.Close || class == trace.Closed ||
			class == trace.Reply && e.Msg.Err == "" {
			return action{}, false
		}
	}
	return action{e.Kind, e.Msg.Class, e.Msg.Op, e.Msg.Aim, e.Msg.Watch, e.Msg.Err, p.Phase, p.View}, true
}
