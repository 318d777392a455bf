package story

import (
	"slices"

	"lockstep/trace"
)

// What a message does, and what whoever gets it makes of it.

// received explains what a process learns.
func (w *why) received(e *trace.Event) {
	m, who := &e.Msg, w.name(e.Node)
	switch {
	case m.Class == trace.Notice:
		w.woken(e)
	case m.Class.Heartbeat():
	case m.Class != trace.Reply:
		w.add(small-1, "arrives", "who", who, "what", w.t.Message(w.c, e))
	case m.Op == trace.Create && m.Err == "NodeExists":
		key := "taken"
		if w.wasWoken(e) {
			key = "in_vain"
		}
		w.gather(e.Node, w.does(key, e.Node, e.N), "base", Called(m.Path), "owner", w.ownerOf(m.Path))
	case m.Op == trace.Delete && m.Err == "NoNode":
		w.add(6, "deletes.gone", "who", who, "base", Called(m.Path))
	case m.Op == trace.Multi && m.Err == "":
		w.add(6, "multi", "who", who, "operations", origin(w.c, *e).Msg.Text)
	case m.Op == trace.Multi && m.Text != "":
		w.add(6, "multi.error", "who", who, "operation", m.Text, "err", m.Err)
	case m.Err == "BadVersion" && (m.Op == trace.Set || m.Op == trace.Delete):
		w.add(6, "bad_version", "who", who, "op", Operation(m.Op.String()), "base", Called(m.Path))
	case m.Err != "" && (m.Op != trace.Exists || m.Err != "NoNode"):
		w.add(4, "error", "who", who, "op", Operation(m.Op.String()), "err", m.Err)
	case m.Op == trace.Create && sequential(m.Text):
		w.add(2, w.does("numbered", e.Node, e.N), "who", who, "base", made(m), "number", plainNumber(m.Text))
	case m.Op == trace.Create:
		w.created(e)
	case m.Op == trace.GetChildren:
		w.listed(e)
	case m.Op == trace.Exists && m.Err == "NoNode" && !origin(w.c, *e).Msg.Watch:
		w.add(3, "exists.no", "who", who, "base", Called(m.Path))
	case m.Op == trace.Exists && m.Err == "NoNode" && !w.s.Procs[e.Node].Wants():
		w.add(3, "absent", "who", who, "base", Called(m.Path))
	case m.Op == trace.Exists && m.Err == "NoNode":
		w.add(3, w.does("gone", e.Node, e.N), "who", who, "base", Called(m.Path))
	case m.Op == trace.Delete:
		w.add(small, "deleted", "who", who, "base", Called(m.Path))
	case m.Op == trace.Exists && origin(w.c, *e).Msg.Watch:
		w.add(small, "exists", "who", who, "base", Called(m.Path))
	case m.Op == trace.Exists:
		w.asked(e)
	case m.Op == trace.Set:
		w.data(e, "set", origin(w.c, *e).Msg.Text)
	case m.Op == trace.Get:
		w.data(e, "got", m.Text)
	default:
		w.add(small, "arrives", "who", who, "what", w.t.Message(w.c, e))
	}
}

// creations are the znodes that one client creates in a step.
type creations struct {
	sentence int // index in why.sentences
	names    []string
}

// created explains the reply to a create request. A client's creations share one sentence.
func (w *why) created(e *trace.Event) {
	request := origin(w.c, *e)
	words := []string{"who", w.name(e.Node), "base", made(&e.Msg), "mode", w.t.mode(&request.Msg)}
	w.because[e.Node] = true
	name := w.say("created.item", words...)
	switch c := w.creations[e.Node]; {
	case c == nil:
		w.creations[e.Node] = &creations{len(w.sentences), []string{name}}
		w.sentences = append(w.sentences, sentence{w.say(w.does("created", e.Node, e.N), words...), 6})
	case !slices.Contains(c.names, name):
		c.names = append(c.names, name)
		w.sentences[c.sentence].text = w.say("created.several", append(words, "names", List(c.names))...)
	}
}

// data explains the reply to getData or setData. The value is empty if it is null or was not recorded.
func (w *why) data(e *trace.Event, key, value string) {
	if value == "" {
		key += ".bare"
	}
	w.add(4, key, "who", w.name(e.Node), "base", Called(e.Msg.Path), "text", value)
}

// asked explains the answer to whether a znode is there. One that follows nobody any more gives an old one.
func (w *why) asked(e *trace.Event) {
	key := "exists.now"
	if _, there := w.s.Znodes[trace.ZnodeKey{Server: w.server, Path: e.Msg.Path}]; !there {
		key = "exists.old"
	}
	w.add(7, key, "who", w.name(e.Node), "base", Called(e.Msg.Path), "server", w.name(e.Peer))
}

// sent says what goes on its way: it matters where single messages are looked at.
func (w *why) sent(e *trace.Event) {
	m, what := &e.Msg, w.t.Message(w.c, e)
	switch {
	case m.Class.Heartbeat():
	case m.Class == trace.Peer:
		if w.single {
			w.peerSent(e)
		}
	case w.isServer(e.Node) && m.Class == trace.Notice && w.noticed(e):
	case w.isServer(e.Node) && m.Class == trace.Notice:
		w.add(small, "sends.event", "who", w.name(e.Peer), "what", what)
	case w.isServer(e.Node) && m.Class == trace.Reply && w.replied(e):
	case w.isServer(e.Node) && m.Class == trace.Reply:
		w.add(small, "sends.reply", "who", w.name(e.Peer), "what", what)
	case m.Class == trace.Request:
		key := "asks." + m.Op.String()
		if _, ok := w.t.Catalogue["why."+key]; !ok {
			key = "asks.other"
		}
		if m.Watch {
			key = w.variant(key, ".watch")
		}
		weight := small
		if m.Op == trace.Sync { // nobody asks that by the way
			weight = 4
		}
		w.add(weight, key, "who", w.name(e.Node), "base", Called(m.Path), "what", what)
	case m.Class == trace.Hangup:
		if w.single { // what is told of the session says more
			w.add(small-1, "hangs_up", "who", w.name(e.Node), "peer", w.name(e.Peer))
		}
	default:
		w.add(small-1, "sends", "who", w.name(e.Node), "peer", w.name(e.Peer), "what", what)
	}
}

// served explains what a request changes at the server, and whom it wakes.
func (w *why) served(e *trace.Event) {
	m := &e.Msg
	if m.Class.Heartbeat() || w.changes(e, e) || !w.close {
		return
	}
	what := w.t.Message(w.c, e)
	write := m.Op == trace.Create || m.Op == trace.Delete || m.Op == trace.Set || m.Op == trace.SetACL || m.Op == trace.Multi
	switch {
	case w.servers.Several() && m.Op == trace.Sync:
		w.add(4, "syncs", "server", w.name(e.Node), "who", w.name(e.Peer))
	case w.servers.Several() && (write || m.Class == trace.Close):
		w.add(small, "needs.quorum", "server", w.name(e.Node), "who", w.name(e.Peer), "what", what)
	case w.servers.Several() && m.Class == trace.Request:
		w.add(small, "reads", "server", w.name(e.Node), "who", w.name(e.Peer), "what", what)
	case m.Class == trace.Request:
		w.add(small, "serves", "who", w.name(e.Peer), "what", what)
	default:
		w.add(small-1, "arrives", "who", w.name(e.Node), "what", what)
	}
}

// A real server does not show when it carries out a request. What tells that it has are the reply and the events, in any
// order, and whichever comes in an earlier step explains it.

// replied explains what a request has changed by its reply. It reports whether that is all to be said.
func (w *why) replied(e *trace.Event) bool {
	request, ok := w.carriedOut(e)
	if !ok || !changesTree(e) {
		return false
	}
	for at := request.N + 1; at < w.first; at++ {
		if past := w.c.At(at); past.Kind == trace.Send && past.Msg.Class == trace.Notice && past.Cause == e.Cause {
			return true
		}
	}
	return w.changes(e, &request)
}

// noticed explains what a request has changed by the events that it brings, if its reply is still to come.
func (w *why) noticed(e *trace.Event) bool {
	request, ok := w.carriedOut(e)
	if !ok || request.Msg.Op != trace.Delete || changesTree(&request) {
		return false
	}
	for at := request.N + 1; at < w.c.N(); at++ {
		if reply := w.c.At(at); reply.Kind == trace.Send && reply.Msg.Class == trace.Reply && reply.Cause == e.Cause {
			return false
		}
	}
	w.addText(6, w.deletion(&request), w.say("fires.some", "names", List(nodeNames(w.c, w.notices[e.Cause]))))
	return true
}

// carriedOut is the request that a server answers with a reply or an event.
func (w *why) carriedOut(e *trace.Event) (trace.Event, bool) {
	if e.Cause < 0 {
		return trace.Event{}, false
	}
	request := w.c.At(e.Cause)
	return request, request.Kind == trace.Recv && request.Msg.Class == trace.Request
}

func changesTree(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool { _, ok := c.(*trace.ZnodeChange); return ok })
}
