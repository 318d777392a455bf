package scenarios

import (
	"maps"

	"lockstep/trace"
)

// pendingWatches holds the watches for which a shell's clients still expect a notification, and whether a server has each
// of them. The trace's state does not suffice, because a server forgets watches as soon as their connection closes.
type pendingWatches map[pendingWatch]bool

type pendingWatch struct {
	client  trace.Node
	session int64
	path    string
	kind    trace.WatchKind
}

// update takes account of the next event.
func (p pendingWatches) update(t *trace.Trace, e *trace.Event) {
	for c := range trace.ChangesOf[*trace.WatchChange](e.Changes) {
		p[pendingWatch{t.Head().Client(c.Key.Session), c.Key.Session, c.Key.Path, c.Key.Kind}] = c.Armed
	}
	if e.Kind != trace.Recv {
		return
	}
	isRemoval := e.Msg.Class == trace.Reply && e.Msg.Op == trace.RemoveWatches
	isNotification := e.Msg.Class == trace.Notice
	maps.DeleteFunc(p, func(w pendingWatch, isArmed bool) bool {
		hasFired := isNotification && w.path == e.Msg.Path
		return w.client == e.Node && !isArmed && (hasFired || isRemoval)
	})
}

// includes reports whether a session has a pending watch.
func (p pendingWatches) includes(session int64) bool {
	for w := range p {
		if w.session == session {
			return true
		}
	}
	return false
}
