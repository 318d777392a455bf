package scene

import (
	"slices"

	"lockstep/trace"
)

// An instant is the number and the time of an event.
type instant struct {
	event int
	at    trace.Time
}

// history records when znodes change and when clients start to wait.
type history struct {
	created  map[revision]instant
	modified map[trace.ZnodeKey][]instant
	waits    map[trace.Node][]int // the events at which each client starts to wait
}

func newHistory() history {
	return history{created: map[revision]instant{}, modified: map[trace.ZnodeKey][]instant{}, waits: map[trace.Node][]int{}}
}

// note records the next event of the run.
func (h *history) note(e *trace.Event) {
	for _, change := range e.Changes {
		switch c := change.(type) {
		case *trace.ZnodeChange:
			first := revision{c.Key.Path, c.New.Czxid}
			if _, known := h.created[first]; !known && c.New.Mode != trace.NoZnode {
				h.created[first] = instant{e.N, e.At}
			}
			if c.New.Version > c.Old.Version {
				h.modified[c.Key] = append(h.modified[c.Key], instant{e.N, e.At})
			}
		case *trace.ProcChange:
			if c.New.Waiting && !c.Old.Waiting {
				h.waits[c.Node] = append(h.waits[c.Node], e.N)
			}
		}
	}
}

// isSuperseded reports whether a message is a notification about data that has been written again since it was sent.
func (b *builder) isSuperseded(send trace.Event) bool {
	if send.Msg.Class != trace.Notice || send.Msg.Op != trace.Set {
		return false
	}
	writes := b.history.modified[trace.ZnodeKey{Server: send.Node, Path: send.Msg.Path}]
	return slices.ContainsFunc(writes, func(w instant) bool { return w.at > send.At && w.event < b.cursor.N() })
}

// predatesPhase reports whether the znode at path was created before client n began its current phase.
func (b *builder) predatesPhase(path string, n trace.Node) bool {
	created, ok := b.history.created[revision{path, b.znode(path).Czxid}]
	return ok && created.at < b.state.Procs[n].Since
}
