package trace

import (
	"slices"
	"sort"
)

// A Cursor is a position between two events of a trace, with the state at that position. Any number of cursors can read
// a trace, but none may be used while the trace is being written.
type Cursor struct {
	trace *Trace
	pos   int // number of events applied to state
	state *State

	stepCache   groupCache // cache for Next and Prev
	lookupCache groupCache // cache for At
}

// groupCache holds the decoded events of one group.
type groupCache struct {
	group  int // group index, or -1 if the cache is empty
	size   int // encoded size, to detect that the last group has grown
	events []Event
	last   int // offset of the last event in the group's encoding
}

// Cursor returns a cursor positioned before the first event. It panics if the trace does not keep its events.
func (t *Trace) Cursor() *Cursor {
	if !t.keepEvents {
		panic("trace: the events of this run were not kept")
	}
	return &Cursor{trace: t, state: t.snapshots[0].restore(t), stepCache: groupCache{group: -1}, lookupCache: groupCache{group: -1}}
}

// restore returns a copy of the snapshot's state, with zero values for nodes that were added later.
func (s snapshot) restore(t *Trace) *State {
	state := s.state.Clone()
	for len(state.Procs) < len(t.Nodes) {
		state.Procs = append(state.Procs, Proc{})
		state.SourcePositions = append(state.SourcePositions, SourcePos{})
	}
	return state
}

// N returns the number of events before the cursor.
func (c *Cursor) N() int { return c.pos }

// State returns the state after the events that precede the cursor.
func (c *Cursor) State() *State { return c.state }

// Trace returns the trace that the cursor reads.
func (c *Cursor) Trace() *Trace { return c.trace }

// Next applies the next event and returns it. It returns false at the end of the trace. The event is valid until the
// cursor moves.
func (c *Cursor) Next() (*Event, bool) {
	if c.pos >= c.trace.numEvents {
		return nil, false
	}
	e := c.trace.event(&c.stepCache, c.pos)
	c.state.applyEvent(e, 1)
	for _, change := range e.Changes {
		change.apply(c.state)
	}
	c.state.At = e.At
	c.pos++
	return e, true
}

// Prev undoes the event before the cursor and returns it. It returns false at the start of the trace.
func (c *Cursor) Prev() (*Event, bool) {
	if c.pos == 0 {
		return nil, false
	}
	c.pos--
	e := c.trace.event(&c.stepCache, c.pos)
	for _, change := range slices.Backward(e.Changes) {
		change.revert(c.state)
	}
	c.state.applyEvent(e, -1)
	c.state.At = 0
	if c.pos > 0 {
		c.state.At = c.At(c.pos - 1).At
	}
	return e, true
}

// Seek moves the cursor to the position after the first n events. n is clamped to [0, Len].
func (c *Cursor) Seek(n int) {
	n = max(0, min(n, c.trace.numEvents))
	// Start from the last snapshot at or before n, unless the current position is closer.
	i := sort.Search(len(c.trace.snapshots), func(i int) bool { return c.trace.snapshots[i].numEvents > n }) - 1
	from := c.trace.snapshots[i]
	if distance := n - c.pos; distance < 0 && -distance > n-from.numEvents || distance > n-from.numEvents {
		c.state, c.pos = from.restore(c.trace), from.numEvents
	}
	for c.pos < n {
		c.Next()
	}
	for c.pos > n {
		c.Prev()
	}
}

// At returns event n, which must exist, without moving the cursor.
func (c *Cursor) At(n int) Event { return *c.trace.event(&c.lookupCache, n) }

// event returns event n, decoding its group into d if it is not already cached there.
func (t *Trace) event(d *groupCache, n int) *Event {
	group := n / groupSize
	if size := t.groupByteCount(group); d.group != group || d.size != size {
		if d.group != group {
			*d = groupCache{group: group, events: d.events[:0]}
		}
		d.extend(t.tables, t.groupBytes(group))
		d.size = size
	}
	return &d.events[n-group*groupSize]
}

// groupByteCount returns the length of groupBytes, without the copy that it may make.
func (t *Trace) groupByteCount(group int) int {
	if group == len(t.groups) && t.eventOpen {
		return len(t.tail.buf) + 1 // for tagEnd
	}
	return len(t.groupBytes(group))
}

// groupBytes returns the encoding of a group. If the group's last event is still open, the result is a copy with that
// event terminated.
func (t *Trace) groupBytes(group int) []byte {
	if group < len(t.groups) {
		return t.groups[group]
	}
	if t.eventOpen {
		return append(t.tail.buf[:len(t.tail.buf):len(t.tail.buf)], tagEnd)
	}
	return t.tail.buf
}

// extend decodes the events that the cache lacks, so that following a growing trace takes linear time. It decodes the
// last cached event again, because that may have gained changes.
func (c *groupCache) extend(tables *tables, data []byte) {
	if len(data) == 0 {
		return
	}
	d := decoder{tables: tables, buf: data}
	at := Time(d.int())
	if len(c.events) > 0 {
		c.events = c.events[:len(c.events)-1]
		d.pos = c.last
	}
	if len(c.events) > 0 {
		at = c.events[len(c.events)-1].At
	}
	for n := c.group*groupSize + len(c.events); d.pos < len(d.buf); n++ {
		c.last = d.pos
		c.events = append(c.events, Event{})
		e := &c.events[len(c.events)-1]
		d.event(e, n, at)
		at = e.At
	}
}
