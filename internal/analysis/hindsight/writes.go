package hindsight

import (
	"iter"
	"path"
	"slices"
	"sort"

	"lockstep/trace"
)

// A server applies a write and fires its watches at once, but the trace has a separate event for the reply and for each
// notification. The first of them reveals the write, and the others are its late effects. A new znode can also be revealed by the
// reply to another client, which has found that it exists.

// A lateEffect is a notification, or a reply that changes znodes, which was recorded after its write had been revealed.
type lateEffect struct {
	event    int
	provenAt int // the earlier event from which on it is known
}

// writes holds the late effects of a trace.
type writes struct {
	effects  []lateEffect // in the order of their events
	maxDelay int          // the largest number of events by which an effect is late
}

// pendingAt returns the events of the effects that are proven by the first n events, but not among them.
func (w *writes) pendingAt(n int) (events []int) {
	for _, late := range w.effects[w.search(n):w.search(n+w.maxDelay)] {
		if late.provenAt < n {
			events = append(events, late.event)
		}
	}
	return events
}

// search returns the index of the first effect at or after an event.
func (w *writes) search(event int) int {
	return sort.Search(len(w.effects), func(i int) bool { return w.effects[i].event >= event })
}

// A writeReader finds the late effects, event by event.
type writeReader struct {
	writes
	trace       *trace.Trace
	revealedAt  map[int]int            // the first event that reveals a write or an expiry, by the event that causes it
	armedAt     map[trace.WatchKey]int // the event that set each watch
	foundAt     map[string][]int       // the replies that have shown a znode which the trace has yet to create, by path
	serverFault int                    // the latest fault of a server
}

func newWriteReader(t *trace.Trace) *writeReader {
	return &writeReader{trace: t, revealedAt: map[int]int{}, armedAt: map[trace.WatchKey]int{}, foundAt: map[string][]int{}}
}

// read examines an event, given the state after it.
func (r *writeReader) read(e *trace.Event, state *trace.State) {
	for _, znode := range foundZnodes(e) {
		if _, isCreated := state.Znodes[trace.ZnodeKey{Server: e.Node, Path: znode}]; !isCreated {
			r.foundAt[znode] = append(r.foundAt[znode], e.N)
		}
	}
	switch {
	case isServerFault(r.trace, e):
		r.serverFault = e.N
	case e.Inferred && changesZnodes(e), e.Kind == trace.Expired:
		r.revealedAt[e.N] = e.N
	case isNotification(e), e.Kind == trace.Send && changesZnodes(e):
		r.readEffect(e)
	}
	for w := range trace.ChangesOf[*trace.WatchChange](e.Changes) {
		if w.Armed {
			r.armedAt[w.Key] = e.N
		}
	}
}

func (r *writeReader) readEffect(e *trace.Event) {
	if e.Cause < 0 {
		return
	}
	revealedAt, isLate := r.revealedAt[e.Cause]
	if !isLate {
		revealedAt = e.N
		r.revealedAt[e.Cause] = e.N
	}
	revealedAt = min(revealedAt, r.takeSighting(e))
	if revealedAt == e.N {
		return
	}
	// A server that was paused or partitioned applies the write only after it has recovered.
	provenAt := max(revealedAt, r.serverFault)
	for w := range trace.ChangesOf[*trace.WatchChange](e.Changes) {
		if !w.Armed { // a watch cannot be shown to fire before it is shown to be set
			provenAt = max(provenAt, r.armedAt[w.Key])
		}
	}
	r.effects = append(r.effects, lateEffect{e.N, provenAt})
	r.maxDelay = max(r.maxDelay, e.N-provenAt)
}

// takeSighting returns the first reply that has shown a znode before e creates it, or else e itself. It forgets those replies.
func (r *writeReader) takeSighting(e *trace.Event) (event int) {
	event = e.N
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		if z.Old.Mode != trace.NoZnode {
			continue
		}
		for _, found := range r.foundAt[z.Key.Path] {
			if found > e.Cause { // a reply before the request is about an earlier znode
				event = min(event, found)
			}
		}
		delete(r.foundAt, z.Key.Path)
	}
	return event
}

// foundZnodes returns the paths of the znodes whose existence a reply shows.
func foundZnodes(e *trace.Event) (paths []string) {
	m := &e.Msg
	switch {
	case e.Kind != trace.Send || m.Class != trace.Reply:
	case m.Op == trace.Create && m.Err == "NodeExists":
		return []string{m.Path}
	case m.Err != "":
	case m.Op == trace.Exists, m.Op == trace.Get:
		return []string{m.Path}
	case m.Op == trace.GetChildren:
		for _, name := range m.Children() {
			paths = append(paths, path.Join(m.Path, name))
		}
	}
	return paths
}

func isNotification(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Notice }

func changesZnodes(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		_, ok := change.(*trace.ZnodeChange)
		return ok
	})
}

// SentAt returns the number of the event from which on a message is known to be on its way. That is its own Send event, unless it
// is a late notification.
func SentAt(t *trace.Trace, send *trace.Event) int {
	if send.Msg.Class != trace.Notice {
		return send.N
	}
	return ProvenAt(t, send.N)
}

// ProvenAt returns the number of the first event that proves the given one. That is the event itself, unless it is a late effect of
// a write.
func ProvenAt(t *trace.Trace, event int) int {
	w := &indexOf(t).writes
	if i := w.search(event); i < len(w.effects) && w.effects[i].event == event {
		return w.effects[i].provenAt
	}
	return event
}

// Events yields the events in the range [from, to), with each late notification right after the event that proves it. It therefore
// omits those that an event before the range has proven, and adds those that are recorded after the range.
func Events(c *trace.Cursor, from, to int) iter.Seq[trace.Event] {
	w := &indexOf(c.Trace()).writes
	moved := map[int]bool{}
	proves := map[int][]trace.Event{}
	for _, late := range w.effects[w.search(from):w.search(to+w.maxDelay)] {
		if e := c.At(late.event); isNotification(&e) {
			moved[late.event] = true
			proves[late.provenAt] = append(proves[late.provenAt], e)
		}
	}
	return func(yield func(trace.Event) bool) {
		for n := from; n < to; n++ {
			if !moved[n] && !yield(c.At(n)) {
				return
			}
			for _, e := range proves[n] {
				if !yield(e) {
					return
				}
			}
		}
	}
}

// Revealed returns the changes to znodes that e reveals, but that are recorded with a later event.
func Revealed(c *trace.Cursor, e *trace.Event) (changes []trace.Change) {
	for _, n := range indexOf(c.Trace()).writes.pendingAt(e.N + 1) {
		late := c.At(n)
		if late.Cause != e.Cause {
			continue
		}
		for _, change := range late.Changes {
			if _, ok := change.(*trace.ZnodeChange); ok {
				changes = append(changes, change)
			}
		}
	}
	return changes
}

// State returns the state at the cursor, with all effects of the writes that are known there. Their notifications are counted and
// in flight, and the watches that they fire are gone. The result is valid until the cursor moves.
func State(c *trace.Cursor) *trace.State {
	pending := indexOf(c.Trace()).writes.pendingAt(c.N())
	if len(pending) == 0 {
		return c.State()
	}
	state := c.State().Clone()
	for _, n := range pending {
		e := c.At(n)
		if isNotification(&e) {
			state.InFlight[n] = true
			state.Counts.Event(&e)
		}
		for _, change := range e.Changes {
			applyEarly(state, change)
		}
	}
	return state
}

// applyEarly applies a change that belongs to a write. It skips a change that builds on another one, which has yet to happen.
func applyEarly(state *trace.State, change trace.Change) {
	switch change := change.(type) {
	case *trace.WatchChange:
		if !change.Armed {
			delete(state.Watches, change.Key)
		}
	case *trace.ZnodeChange:
		switch {
		case state.Znodes[change.Key] != change.Old:
		case change.New.Mode == trace.NoZnode:
			delete(state.Znodes, change.Key)
		default:
			state.Znodes[change.Key] = change.New
		}
	}
}
