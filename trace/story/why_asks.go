package story

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// ask is a command of a process in one step: to one server, or to several one after the other.
type ask struct {
	trace.Msg // the request
	who       trace.Node
	at        int        // the place of its sentence, behind what a server did first; −1: it has none yet
	begun     bool       // some servers have answered before the step began
	from      trace.Time // when the first server was asked
	to        trace.Time // and what came of it last
	answers   []*answer
}

// answer is what became of a command at one server.
type answer struct {
	server  trace.Node
	handled int  // the event of its arrival there; −1: it has not arrived
	heard   int  // that of the reply
	told    bool // the process has the reply
	lost    bool // and will never have it
	err     string
	text    string
	number  int64
}

// takes and frees report what a command is for, whichever kind of lock it is.
func takes(a trace.Aim) bool { return a == trace.Take || a == trace.Enter }
func frees(a trace.Aim) bool { return a == trace.Free || a == trace.Leave }

// command notes what a message does for a command, or explains it, if it is all that happens.
func (k *keyed) command(e *trace.Event) {
	who, server := e.Node, e.Peer
	if k.isServer(who) {
		who, server = server, who
	}
	if e.Msg.Aim == trace.Block {
		k.blockingPop(e, who, server)
		return
	}
	request := *e
	if e.Msg.Class == trace.Reply {
		request = origin(k.c, *e)
	}
	late := e.Node == server || e.Kind == trace.Recv || e.Kind == trace.Lost && e.Msg.Class == trace.Reply
	if !k.single && late && k.gaveUp(&request, who, server) {
		return
	}
	over := e.Kind == trace.Lost || e.Kind == trace.Recv && e.Node == who
	// A try that brings the lock was not made in vain, though it was one of many.
	took := over && len(k.masters) == 1 && e.Msg.Class == trace.Reply && e.Msg.Err == "" && takes(e.Msg.Aim)
	switch again := e.Msg.Again && who != k.fresh && !took; {
	case k.single && !(over && len(k.masters) == 1 && e.Msg.Class == trace.Reply):
		k.oneMessage(e, who, server)
	case e.Msg.Class == trace.UpkeepDone:
		if over && (!again || k.single) {
			k.add(small, "redis.master", "who", k.name(who), "server", k.name(server), "master", strings.Trim(e.Msg.Text, `"`))
		}
	case e.Msg.Class == trace.Upkeep:
	case again && !k.single:
		if over {
			k.repeated(who, server, request.Msg.Aim)
		}
	default:
		a := k.ask(who, &request)
		a.note(e, server, request.N)
		if a.at < 0 && (e.Msg.Class == trace.Reply || e.Kind == trace.Lost) {
			k.reserve(a)
		}
		if a.Aim == trace.Renew && over {
			k.fresh = trace.NoNode // the renewals after this one repeat it
		}
	}
}

// reserve keeps a place for what is said of a command once all is known.
func (k *keyed) reserve(a *ask) {
	a.at = len(k.sentences)
	k.sentences = append(k.sentences, sentence{})
}

// repeated counts what was done again, and brought nothing new.
func (k *keyed) repeated(who, server trace.Node, aim trace.Aim) {
	switch {
	case aim == trace.Renew:
		k.renewed[who]++
	case takes(aim):
		if k.vain[who] == nil {
			k.vain[who] = map[trace.Node]int{}
		}
		k.vain[who][server]++
	}
}

// ask finds the command that a request is part of.
func (k *keyed) ask(who trace.Node, request *trace.Event) *ask {
	for _, a := range k.asks {
		if a.who == who && a.Text == request.Msg.Text {
			return a
		}
	}
	a := &ask{Msg: request.Msg, who: who, at: -1, from: request.At}
	k.asks = append(k.asks, a)
	if len(k.masters) > 1 {
		k.recall(a)
	}
	return a
}

// recall notes what some masters have answered before the step began.
func (k *keyed) recall(a *ask) {
	var before []trace.Event
	for n := k.from - 1; n >= max(0, k.from-mostTold); n-- {
		e := k.c.At(n)
		if e.Kind == trace.Phase && e.Node == a.who {
			break
		}
		if answer := e.Kind == trace.Recv && e.Node == a.who && e.Msg.Class == trace.Reply; answer || e.Kind == trace.Lost && e.Peer == a.who {
			before = append(before, e)
		}
	}
	for _, e := range slices.Backward(before) {
		request := e
		if e.Msg.Class == trace.Reply {
			request = origin(k.c, e)
		}
		if server := e.Node + e.Peer - a.who; request.Msg.Text == a.Text {
			a.note(&e, server, request.N)
			a.begun, a.from = true, min(a.from, request.At)
		}
	}
}

// closed notes that a process has closed a connection to a server.
func (k *keyed) closed(e *trace.Event) {
	if e.Kind == trace.Send && e.Msg.Class == trace.Hangup {
		k.hangups[[2]trace.Node{e.Node, e.Peer}] = e.N
	}
}

// gaveUp reports whether a process had closed the connection before an event that its request has led to.
func (k *keyed) gaveUp(request *trace.Event, who, server trace.Node) bool {
	at, ever := k.hangups[[2]trace.Node{who, server}]
	return ever && at > request.Cause
}

// note keeps what an event of the command says.
func (a *ask) note(e *trace.Event, server trace.Node, request int) {
	a.to = max(a.to, e.At)
	i := slices.IndexFunc(a.answers, func(b *answer) bool { return b.server == server })
	if i < 0 {
		i = len(a.answers)
		a.answers = append(a.answers, &answer{server: server, handled: -1})
	}
	switch b := a.answers[i]; {
	case e.Kind == trace.Lost:
		b.lost = true
	case e.Kind == trace.Recv && e.Node == server:
		b.handled = e.N
	case e.Msg.Class == trace.Reply:
		b.heard = e.N
		b.handled, b.err, b.text, b.number, b.told = request, e.Msg.Err, e.Msg.Text, e.Msg.Number, e.Kind == trace.Recv
		if a.Number == 0 && (takes(a.Aim) || a.Aim == trace.Renew) { // only the answer to a script or to SQL tells how long the lock lasts
			a.Number = b.number
		}
	}
}

// split gives the servers that did what they were asked for, those that refused, and those from which nothing has come.
func (a *ask) split() (yes, no, silent []*answer) {
	for _, b := range a.answers {
		switch {
		case b.told && b.err == "":
			yes = append(yes, b)
		case b.told:
			no = append(no, b)
		default:
			silent = append(silent, b)
		}
	}
	return yes, no, silent
}

// was is what a server had at a key before an event changed it; nothing before −1, which has not happened.
func (k *keyed) was(server trace.Node, key string, event int) trace.Key {
	if event < 0 {
		return trace.Key{}
	}
	if k.before == nil {
		k.before = k.c.Trace().Cursor()
	}
	k.before.Seek(event)
	return k.before.State().Keys[trace.KeyKey{Server: server, Name: key}]
}

// whose names the owner of a key.
func (k *keyed) whose(key trace.Key) string {
	if key.Kind == trace.NoKey || key.Owner == trace.NoNode {
		return k.say("somebody")
	}
	return k.name(key.Owner)
}
