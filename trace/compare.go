package trace

import (
	"reflect"
	"slices"
)

// Difference returns the index of the first event at which two traces differ, and whether they differ. Traces with
// different nodes differ at index 0. Event.Text and recipe positions are ignored.
func Difference(a, b *Trace) (event int, differ bool) {
	if !slices.Equal(a.Nodes, b.Nodes) {
		return 0, true
	}
	return firstDifference(a, b, (*Event).equal)
}

// BehaviorDifference is like [Difference], but ignores the fields that only explain or display a run, which vary between
// versions of Lockstep: an event's cause, a message's purpose, the wording of commands and errors, what a recipe
// prints, and the display of a server's keys and rows.
func BehaviorDifference(a, b *Trace) (event int, differ bool) {
	if !slices.Equal(a.Nodes, b.Nodes) {
		return 0, true
	}
	return firstDifference(a, b, func(e, f *Event) bool { return e.behavior().equal(f.behavior()) })
}

// behavior returns a copy of e without the fields that [BehaviorDifference] ignores.
func (e *Event) behavior() *Event {
	b := *e
	m := &e.Msg
	mayBeCommand := m.Op.IsCommand() || m.Op == Other
	// An empty SQL result was once shown as "" and not as "done".
	hasIgnoredText := m.Class == Request || m.Err != "" || m.Text == "done"
	if mayBeCommand && hasIgnoredText {
		b.Msg.Text = ""
	}
	if e.Work.Kind == Prints {
		b.Work.Path = ""
	}
	b.Cause, b.Msg.Purpose = -1, NoPurpose
	b.Changes = slices.DeleteFunc(slices.Clone(e.Changes), func(c Change) bool {
		_, isKey := c.(*KeyChange)
		return isKey
	})
	return &b
}

// TimelineDifference is like [Difference], but compares only the fields that every version of the file format records
// identically: each event's nodes, action, time and outcome. Causes, names and message payloads are ignored.
func TimelineDifference(a, b *Trace) (event int, differ bool) {
	if !slices.EqualFunc(a.Nodes, b.Nodes, func(m, n NodeInfo) bool { return m.Role == n.Role }) {
		return 0, true
	}
	return firstDifference(a, b, func(e, f *Event) bool {
		m, n := &e.Msg, &f.Msg
		sameMessage := m.Class == n.Class && m.Op == n.Op && m.Mode == n.Mode && m.Watch == n.Watch && m.Err == n.Err
		return e.sameAction(f) && sameMessage && e.Work.Kind == f.Work.Kind && e.phase() == f.phase()
	})
}

// phase returns the phase that a Phase event enters.
func (e *Event) phase() ProcPhase {
	if e.Kind != Phase {
		return NotStarted
	}
	return e.proc().Phase
}

// proc returns the new state of the event's own node, or the zero Proc if the event did not change it.
func (e *Event) proc() (p Proc) {
	for _, c := range e.Changes {
		if c, ok := c.(*ProcChange); ok && c.Node == e.Node {
			p = c.New
		}
	}
	return p
}

func (e *Event) sameAction(f *Event) bool {
	return e.At == f.At && e.Kind == f.Kind && e.Node == f.Node && e.Peer == f.Peer && e.Fault == f.Fault && e.By == f.By
}

func firstDifference(a, b *Trace, equal func(e, f *Event) bool) (event int, differ bool) {
	x, y := groupCache{group: -1}, groupCache{group: -1}
	common := min(a.numEvents, b.numEvents)
	for n := range common {
		if !equal(a.event(&x, n), b.event(&y, n)) {
			return n, true
		}
	}
	return common, a.numEvents != b.numEvents
}

// equal reports whether two events record the same facts.
func (e *Event) equal(f *Event) bool {
	return e.sameAction(f) && e.Cause == f.Cause && sameMsg(e.Msg, f.Msg) && e.Work == f.Work && e.Key == f.Key && e.Inferred == f.Inferred &&
		sameChanges(e.Changes, f.Changes)
}

// sameMsg reports whether two messages are equal. It ignores the TTL of a znode if one of them lacks it, as in older traces.
func sameMsg(m, n Msg) bool {
	lacksTTL := m.Number == 0 || n.Number == 0
	if m.Class == Request && m.Mode == TTLZnode && lacksTTL {
		m.Number = n.Number
	}
	return m == n
}

// sameChanges reports whether two lists of changes are equal. It ignores recipe positions, because equivalent recipes
// can have different line numbers and older traces do not record them.
func sameChanges(a, b []Change) bool {
	return slices.EqualFunc(withoutPositions(a), withoutPositions(b), func(c, d Change) bool {
		c, d = withoutResources(c), withoutResources(d)
		return reflect.ValueOf(c).Elem().Equal(reflect.ValueOf(d).Elem()) // every Change points to a comparable struct
	})
}

// withoutResources returns a change without the resources of a multi-lock. They come from the text of events, in which
// older traces do not name them.
func withoutResources(c Change) Change {
	p, isProc := c.(*ProcChange)
	if !isProc || p.Old.resources == "" && p.New.resources == "" {
		return c
	}
	plain := *p
	plain.Old.resources = ""
	plain.New.resources = ""
	return &plain
}

// withoutPositions returns a copy of changes that omits every [SourcePosChange].
func withoutPositions(changes []Change) []Change {
	return slices.DeleteFunc(slices.Clone(changes), func(c Change) bool {
		_, isPosition := c.(*SourcePosChange)
		return isPosition
	})
}
