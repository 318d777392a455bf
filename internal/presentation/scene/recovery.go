package scene

import (
	"lockstep/trace"
	"lockstep/trace/view"
)

// recovery collects the replies from which ZooKeeper clients learn where they stand after a lost message. Other replies only
// repeat what the picture shows.
type recovery struct {
	uncertain map[trace.Node]bool // clients that have lost a message, and have neither waited for the lock nor acquired it since
	replies   []trace.Event
}

// note records the next event of the run.
func (r *recovery) note(e *trace.Event) {
	switch m := &e.Msg; {
	case m.IsCommand():
	case e.Kind == trace.Lost && m.Class == trace.Request:
		r.uncertain[e.Peer] = true
	case e.Kind == trace.Lost && m.Class == trace.Reply:
		r.uncertain[e.Node] = true
	case e.Kind == trace.Recv && m.Class == trace.Reply && r.uncertain[e.Node]:
		r.replies = append(r.replies, trace.Event{N: e.N, Node: e.Node, Msg: *m})
	}
	for _, change := range e.Changes {
		p, ok := change.(*trace.ProcChange)
		if !ok {
			continue
		}
		if awaitsZnode := p.New.Waits() && view.IsZnode(p.New.WaitOn); awaitsZnode || p.New.IsHolder() {
			delete(r.uncertain, p.Node)
		}
	}
}

// addRecovery adds those replies of the step as commands. The picture of a challenge has no line for them.
func (b *builder) addRecovery(from int) {
	if b.growing || b.isTree() {
		return
	}
	for _, e := range b.values.recovery.replies {
		b.UsesCommands = true
		isInStep := from <= e.N && e.N < b.cursor.N()
		if isInStep && payload(&e.Msg) != "" {
			name := operationName(&e.Msg)
			b.Commands = append(b.Commands, Command{Client: e.Node, Text: name, Brief: name, Outcome: payload(&e.Msg)})
		}
	}
	b.Commands = b.Commands[max(0, len(b.Commands)-maxCommands):]
}
