package story

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// isGeneric reports whether an answered command is something other than a usual lock operation, such as an acquisition
// or a release. Such a command is described by its reply and its effect instead of its purpose.
func (k *keyExplainer) isGeneric(cmd *command, res *result, old trace.Key) bool {
	if k.service.Statements {
		return false
	}
	if res.err != "" && res.err != cmd.Aim.RefusalReason() {
		return true
	}
	switch cmd.Aim {
	case trace.NoAim, trace.Plain, trace.Transact:
		return true
	case trace.Take: // a write that overwrites an unexpired value is not an acquisition
		current := k.keyBefore(res.server, cmd.Path, res.handleEvent+1)
		return res.err == "" && old.Kind == trace.StringKey && current.Kind != trace.NoKey && old.Expires > k.cursor.At(res.handleEvent).At
	case trace.ForceDelete:
		_, isLock := k.cursor.Trace().Places[cmd.Path]
		return old.Owner == trace.NoNode || old.Kind == trace.NoKey && !isLock
	case trace.Increment: // without a protected resource, the counter is not a fencing token
		return !slices.ContainsFunc(k.cursor.Trace().Nodes, func(n trace.NodeInfo) bool { return n.Role == trace.Resource })
	}
	return false
}

// genericOutcome returns the weight, message key and arguments of the sentence for a generic command (see isGeneric).
// The sentence gives the reply and names one Redis key that changed, if any. If several changed, it prefers the
// command's first key.
func (k *keyExplainer) genericOutcome(cmd *command, res *result, args []string) (int, string, []string) {
	if cmd.Aim == trace.Transact && res.number == 0 {
		return 7, "command.aborted", args
	}
	args = append(args, "reply", strings.ReplaceAll(res.text, "(integer) ", ""))
	var shown *trace.KeyChange
	for _, change := range k.cursor.At(res.handleEvent).Changes {
		if c, ok := change.(*trace.KeyChange); ok && c.New.Text != c.Old.Text && (shown == nil || shown.Key.Name != cmd.Path || c.Key.Name == cmd.Path) {
			shown = c
		}
	}
	if shown == nil {
		return 5, "command", args
	}
	args = append(args, "changed", shown.Key.Name)
	switch {
	case shown.New.Kind == trace.NoKey:
		return 6, "command.deleted", args
	case cmd.Aim == trace.Increment:
		return 6, "command.counted", args
	}
	// The member must occur in the command, because the text of a large key is abbreviated.
	if key, member, score := memberChange(shown); key != "" && slices.Contains(strings.Fields(cmd.Text), member) {
		return 6, key, append(args, "member", member, "score", score)
	}
	return 6, "command.wrote", append(args, "value", shown.New.Text)
}

// memberChange describes a change that adds or removes one member of a set or sorted set. For any other change, the
// message key is "".
func memberChange(c *trace.KeyChange) (key, member, score string) {
	if c.New.Kind != trace.SetKey && c.New.Kind != trace.SortedSetKey {
		return "", "", ""
	}
	without := func(a, b string) []string {
		others := strings.Fields(b)
		return slices.DeleteFunc(strings.Fields(a), func(member string) bool { return slices.Contains(others, member) })
	}
	added, removed := without(c.New.Text, c.Old.Text), without(c.Old.Text, c.New.Text)
	if len(added)+len(removed) != 1 {
		return "", "", ""
	}
	member = slices.Concat(added, removed)[0]
	if at := strings.LastIndexByte(member, '='); at >= 0 && c.New.Kind == trace.SortedSetKey {
		member, score = member[:at], member[at+1:]
	}
	switch {
	case len(removed) > 0:
		return "command.removed", member, score
	case score != "":
		return "command.scored", member, score
	}
	return "command.added", member, score
}

// explainBlockingPop explains the request or reply of BLPOP or a similar blocking command.
func (k *keyExplainer) explainBlockingPop(e *trace.Event, client, server trace.Node) {
	args := []string{"who", k.name(client), "server", k.name(server), "key", e.Msg.Path, "text", e.Msg.Text}
	switch replied := e.Kind == trace.Recv && e.Node == client; {
	case k.singleEvent || e.Kind == trace.Lost || e.Msg.Err != "":
		k.explainSingleMessage(e, client, server)
	case e.Msg.Again:
	case replied && e.Msg.Number == 0:
		k.add(6, "redis.pop.timeout", args...)
	case replied:
		k.add(6, "redis.pop.served", args...)
	case e.Kind == trace.Send && e.Node == client:
		k.add(5, "redis.pop", args...)
	}
}

// triesOtherCommand reports whether a refused client follows up with another command, instead of polling or
// subscribing.
func (k *keyExplainer) triesOtherCommand(cmd *command, res *result) bool {
	next := k.nextAction(cmd.client, res.replyEvent)
	return !k.service.Statements && slices.Contains([]string{".other", ".GET", ".PTTL", ".DEL"}, next)
}
