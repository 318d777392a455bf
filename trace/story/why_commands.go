package story

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// literal reports whether an answered command fits none of the usual steps of a lock, so that it is better described
// by its reply and effect than by a purpose.
func (k *keyed) literal(a *ask, b *answer, was trace.Key) bool {
	if k.service.Statements {
		return false
	}
	if b.err != "" && b.err != a.Aim.Refused() {
		return true
	}
	switch a.Aim {
	case trace.NoAim, trace.Plain, trace.Transact:
		return true
	case trace.Take: // it overwrites a value
		now := k.was(b.server, a.Path, b.handled+1)
		return b.err == "" && was.Kind == trace.StringKey && now.Kind != trace.NoKey && was.Expires > k.c.At(b.handled).At
	case trace.Wipe:
		_, isLock := k.c.Trace().Places[a.Path]
		return was.Owner == trace.NoNode || was.Kind == trace.NoKey && !isLock
	case trace.Draw: // without a protected resource it is not a fencing token
		return !slices.ContainsFunc(k.c.Trace().Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	}
	return false
}

// literally describes a command by its reply and one change, preferably to its first key.
func (k *keyed) literally(a *ask, b *answer, words []string) (int, string, []string) {
	if a.Aim == trace.Transact && b.number == 0 {
		return 7, "command.aborted", words
	}
	words = append(words, "reply", strings.ReplaceAll(b.text, "(integer) ", ""))
	var shown *trace.KeyChange
	for _, change := range k.c.At(b.handled).Changes {
		if c, ok := change.(*trace.KeyChange); ok && c.New.Text != c.Old.Text && (shown == nil || shown.Key.Name != a.Path || c.Key.Name == a.Path) {
			shown = c
		}
	}
	switch {
	case shown == nil:
		return 5, "command", words
	case shown.New.Kind == trace.NoKey:
		return 6, "command.deleted", append(words, "changed", shown.Key.Name)
	}
	return 6, "command.wrote", append(words, "changed", shown.Key.Name, "value", shown.New.Text)
}

// blockingPop explains a message of BLPOP or one of its relatives. Another client's push may be the cause of the reply.
func (k *keyed) blockingPop(e *trace.Event, who, server trace.Node) {
	words := []string{"who", k.name(who), "server", k.name(server), "key", e.Msg.Path, "text", e.Msg.Text}
	switch replied := e.Kind == trace.Recv && e.Node == who; {
	case k.single || e.Kind == trace.Lost || e.Msg.Err != "":
		k.oneMessage(e, who, server)
	case e.Msg.Again:
	case replied && e.Msg.Number == 0:
		k.add(6, "redis.pop.timeout", words...)
	case replied:
		k.add(6, "redis.pop.served", words...)
	case e.Kind == trace.Send && e.Node == who:
		k.add(5, "redis.pop", words...)
	}
}

// triesOtherwise reports whether a refused client follows up with another command, instead of polling or subscribing.
func (k *keyed) triesOtherwise(a *ask, b *answer) bool {
	next := k.next(a.who, b.heard)
	return !k.service.Statements && slices.Contains([]string{".other", ".GET", ".PTTL", ".DEL"}, next)
}
