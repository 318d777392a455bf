package story

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// explainCommands describes the outcomes of the step's commands. It skips crashed clients and duplicate sentences, and
// merges identical failed acquires.
func (k *keyExplainer) explainCommands() {
	bySentence := map[string][]*command{} // keyed by sentence, with the client's name omitted
	for _, cmd := range k.commands {
		if k.state.Procs[cmd.client].Life == trace.Crashed {
			continue // the outcome no longer affects the client
		}
		if cmd.sentenceIndex < 0 {
			k.reserveSentence(cmd)
		}
		weight, key, args := k.commandOutcome(cmd)
		args = append(args, "key", cmd.Path, "live", k.teller.Seconds(time.Duration(cmd.Number)*time.Millisecond))
		key = "redis." + key
		template := k.format(key, append(args, "who", "")...)
		bySentence[template] = append(bySentence[template], cmd)
		names := []string{k.name(cmd.client)}
		if all := bySentence[template]; len(all) > 1 && key == "redis.takes.not" {
			cmd, names = all[0], nil
			for _, other := range all {
				names = append(names, k.name(other.client))
			}
		}
		if text := k.format(k.plural(key, len(names)), append(args, "who", List(names))...); !k.seen[text] {
			k.seen[text] = true
			k.sentences[cmd.sentenceIndex] = sentence{text, weight}
		}
	}
}

// commandOutcome returns the weight, message key and arguments of the sentence for a command.
func (k *keyExplainer) commandOutcome(cmd *command) (weight int, key string, args []string) {
	if len(k.masters) > 1 {
		return k.quorumOutcome(cmd)
	}
	res := cmd.results[len(cmd.results)-1] // an unanswered command may have been retried on another server
	if weight, key, args = k.statementOutcome(cmd, res); key != "" {
		return weight, key, args
	}
	server := k.name(res.server)
	args = []string{"server", server, "text", res.text, "what", cmd.Text}
	old := k.keyBefore(res.server, cmd.Path, res.handleEvent)
	switch {
	case res.lost, !res.received && res.sendEvent > 0 && k.hangups[[2]trace.Node{cmd.client, res.server}] > res.sendEvent:
		return 4, "silent", args
	case res.handleEvent < 0:
		return minorWeight - 1, "sent", args
	case res.err != "" && !isAcquire(cmd.Aim) && !isRelease(cmd.Aim) && cmd.Aim != trace.Renew:
		return 4, "error", args
	}
	args = append(args, "owner", k.ownerName(old))
	if !res.received {
		return k.pendingOutcome(cmd, res, old, args)
	}
	switch reply := k.cursor.At(res.replyEvent); {
	case k.precedesStep(reply.Cause) && k.isLate(&reply): // a reply sent in this step is explained at its sending
		if res.text != "" && k.isGeneric(cmd, res, old) {
			return 5, "late.text", args
		}
		return 6, "late", args
	case !k.precedesStep(reply.Cause) || k.singleEvent:
	case isRelease(cmd.Aim) && res.err == "" && old.Owner == cmd.client: // pendingOutcome has explained the effect
		return 4, "frees.confirmed", args
	case wipesOther(cmd, old):
		return 4, "late", args
	}
	if k.isGeneric(cmd, res, old) {
		return k.genericOutcome(cmd, res, args)
	}
	return k.purposeOutcome(cmd, res, old, args)
}

// wipesOther reports whether cmd deletes a key of another client without a check, given the key as it was before.
func wipesOther(cmd *command, old trace.Key) bool {
	return cmd.Aim == trace.ForceDelete && old.Kind != trace.NoKey && old.Owner != trace.NoNode && old.Owner != cmd.client
}

// purposeOutcome describes an answered command in terms of its purpose, given the key as it was before the command.
func (k *keyExplainer) purposeOutcome(cmd *command, res *result, old trace.Key, args []string) (int, string, []string) {
	switch {
	case isAcquire(cmd.Aim):
		return k.acquireOutcome(cmd, res, old, args)
	case cmd.Aim == trace.SetTTL:
		return 4, "limits", args
	case cmd.Aim == trace.Renew:
		if res.err != "" {
			return 8, "renews.not" + goneSuffix(old), args
		}
		return 6, "renews", args
	case isRelease(cmd.Aim):
		return k.releaseOutcome(cmd, res, old, args)
	case cmd.Aim == trace.ForceDelete:
		switch {
		case old.Kind != trace.NoKey && old.Owner != cmd.client:
			return causeWeight, "wipes.other", args
		case k.phaseAt(cmd.client, res.handleEvent) == trace.Acquiring: // not a release
			return k.genericOutcome(cmd, res, args)
		case old.Kind == trace.NoKey:
			return 6, "frees.not.gone", args
		}
		return 6, "wipes", args
	case cmd.Aim == trace.Increment:
		return 5, "token", append(args, "n", fmt.Sprint(res.number))
	case cmd.Aim == trace.WaitForReplicas:
		if res.number == 0 {
			return 6, "copies.not", args
		}
		return 6, "copies", append(args, "n", fmt.Sprint(res.number))
	case cmd.Aim == trace.Subscribe:
		return 5, "listens", args
	case cmd.Op == trace.Command("BEGIN"):
		return minorWeight, "begins", args
	}
	return minorWeight, "other", args
}

// releaseOutcome describes a command that releases the lock, given the key as it was before the command.
func (k *keyExplainer) releaseOutcome(cmd *command, res *result, old trace.Key, args []string) (int, string, []string) {
	notified := k.subscribersNotified(res.handleEvent)
	args = append(args, "names", List(nodeNames(k.cursor, notified)))
	if res.err != "" {
		return 8, "frees.not" + goneSuffix(old), args
	}
	if old.Owner != trace.NoNode && !slices.Contains(k.cursor.Trace().Owners(old), cmd.client) {
		return causeWeight, "wipes.other", args
	}
	if old.Kind == trace.OpenRow {
		return 6, "frees.undone", args
	}
	switch remaining := k.cursor.Trace().Owners(k.keyBefore(res.server, cmd.Path, res.handleEvent+1)); {
	case slices.Contains(remaining, cmd.client):
		return 6, "frees.once", args
	case len(remaining) > 0:
		return 6, "frees.shared", args
	}
	return 6, "frees" + k.publishSuffix(cmd, notified), args
}

// goneSuffix returns the message key suffix ".gone" if a key is missing or a row has no owner, and "" otherwise.
func goneSuffix(old trace.Key) string {
	if old.Kind == trace.NoKey || old.Kind == trace.Row && old.Owner == trace.NoNode {
		return ".gone"
	}
	return ""
}

// pendingOutcome describes a command that the server has executed, but whose reply the client has not received.
func (k *keyExplainer) pendingOutcome(cmd *command, res *result, old trace.Key, args []string) (int, string, []string) {
	current, exists := k.state.Keys[trace.KeyKey{Server: res.server, Name: cmd.Path}]
	switch {
	case res.err != "": // refused, so the command did not cause the key's current state
	case wipesOther(cmd, old):
		return causeWeight, "wipes.other", args
	case isRelease(cmd.Aim) && !exists && old.Owner == cmd.client:
		if notified := k.subscribersNotified(res.handleEvent); len(notified) > 0 {
			return 6, "frees.told", append(args, "names", List(nodeNames(k.cursor, notified)))
		}
		return 6, "frees.sent", args
	case !exists:
	case isAcquire(cmd.Aim) && current.Owner == cmd.client && current.Expires == trace.Forever:
		return 6, "takes.unheard.bare", args
	case isAcquire(cmd.Aim) && current.Owner == cmd.client:
		return 6, "takes.unheard", args
	}
	return minorWeight, "unheard", args
}

// acquireOutcome describes whether a client acquired the key, or which client holds it.
func (k *keyExplainer) acquireOutcome(cmd *command, res *result, old trace.Key, args []string) (int, string, []string) {
	key := "takes"
	if cmd.Aim == trace.TakeReentrant {
		key = "enters" + goneSuffix(old)
	}
	if res.err == "" {
		for _, n := range k.serversWithRole(trace.Replica) {
			if slices.Contains(k.unreplicatedKeys(res.server, n), trace.KeyKey{Server: res.server, Name: cmd.Path}) {
				k.addToGroup(n, "redis.behind", "master", k.name(res.server))
			}
		}
		switch {
		case cmd.Op == trace.Other && !cmd.Again: // for SETNX, the stored value may contain the expiry time
			key = "takes.plain"
		case cmd.Again && k.history.State().Procs[cmd.client].WaitOn != "" && k.service.Channels: // the client was subscribed to release notifications
			key = "takes.again.listened"
		case cmd.Again:
			key = "takes.again"
		case k.keyBefore(res.server, cmd.Path, res.handleEvent+1).Kind == trace.OpenRow:
			key = "takes.open"
		case old.Kind == trace.Row:
			key = "takes.after"
		case old.Kind == trace.HashKey && old.Owner != cmd.client:
			key = "takes.shared"
		case cmd.Number <= 0:
			key = "takes.bare"
		}
		return 6, key, args
	}
	owner := k.state.Procs[max(0, old.Owner)]
	_, blocked := k.state.Procs[cmd.client].BlockedOn()
	switch {
	case old.Owner == cmd.client && k.triesOtherCommand(cmd, res):
		return 6, "takes.refused.own", args
	case blocked || k.triesOtherCommand(cmd, res):
		return 6, "takes.refused", args
	case k.state.Procs[cmd.client].WaitOn != "" && k.service.Channels:
		if k.followsSubscription(res) {
			return 6, "takes.not.waits.subscribed", args
		}
		return 6, "takes.not.waits", args
	case k.nextAction(cmd.client, res.replyEvent) == ".SUBSCRIBE":
		return 6, "takes.not.listens", args
	case old.Owner == cmd.client:
		return 6, "takes.not.own", args
	case old.Expires == trace.Forever && old.Owner >= 0 && owner.Life == trace.Crashed:
		return 7, "takes.not.ever", args
	case old.Owner >= 0 && owner.Life == trace.Crashed:
		return 6, "takes.not.dead", args
	}
	return 6, "takes.not", args
}

// followsSubscription reports whether the client sent the request of res as soon as it had subscribed to a channel.
func (k *keyExplainer) followsSubscription(res *result) bool {
	sent := k.cursor.At(max(0, k.cursor.At(res.handleEvent).Cause))
	return sent.Cause >= 0 && k.cursor.At(sent.Cause).Msg.Aim == trace.Subscribe
}

// quorumOutcome describes the results of a command that was sent to several masters.
func (k *keyExplainer) quorumOutcome(cmd *command) (int, string, []string) {
	granted, refused, unanswered := cmd.partition()
	args := []string{"n", fmt.Sprint(len(k.masters)), "yes", fmt.Sprint(len(granted)), "quorum", fmt.Sprint(k.quorum()),
		"what", cmd.Text}
	last := cmd.results[len(cmd.results)-1]
	p := k.state.Procs[cmd.client]
	pending := !last.received && !last.lost && last == k.latestResult(cmd.client) && p.Phase != trace.Holding
	args = append(args, "rest", k.describeFailures(cmd, refused, unanswered, pending))
	switch {
	case isAcquire(cmd.Aim) && len(granted) == 0:
		return 6, "votes.none", append(args, "asked", fmt.Sprint(len(cmd.results)))
	case isAcquire(cmd.Aim) && pending:
		return 5, "votes.some", args
	case isAcquire(cmd.Aim) && len(granted) < k.quorum():
		return 6, "votes.few", args
	case isAcquire(cmd.Aim) && (p.Phase == trace.Acquiring || p.Phase == trace.Failed):
		// The client set its key on a quorum, but does not hold the lock. The duration is known only after the last
		// reply, and is the cause only if it reaches the TTL.
		elapsed := cmd.end.Sub(cmd.start)
		if !last.received || elapsed < time.Duration(cmd.Number)*time.Millisecond {
			return 7, "votes.vain.quick", args
		}
		return 7, "votes.vain", append(args, "took", k.seconds(elapsed))
	case isAcquire(cmd.Aim) && cmd.startedEarlier:
		return 6, "votes.last", args
	case isAcquire(cmd.Aim):
		return 6, "votes", args
	case isRelease(cmd.Aim) && p.Phase == trace.Acquiring:
		return 4, "votes.back", args
	case isRelease(cmd.Aim) && pending:
		return minorWeight, "releases", args
	case isRelease(cmd.Aim) && len(granted)+len(refused) == 0:
		return 7, "votes.frees.silent", args
	case isRelease(cmd.Aim) && len(granted) == 0:
		return 7, "votes.frees.not", args
	case isRelease(cmd.Aim):
		return 6, "votes.frees", args
	}
	return minorWeight, "other", args
}

// latestResult returns the last result added to the last command recorded for the client. The result may still be
// pending. Requests with the same text share a command, so it need not belong to the client's most recent request.
// latestResult returns nil if the client has no command in this step.
func (k *keyExplainer) latestResult(client trace.Node) *result {
	var newest *result
	for _, cmd := range k.commands {
		if cmd.client == client {
			newest = cmd.results[len(cmd.results)-1]
		}
	}
	return newest
}

// describeFailures describes the masters that refused a command or have not replied.
func (k *keyExplainer) describeFailures(cmd *command, refused, unanswered []*result, pending bool) string {
	type failure struct{ key, owner string }
	var failures []failure // in order of first occurrence
	servers := map[failure][]trace.Node{}
	for _, res := range slices.Concat(refused, unanswered) {
		f := failure{key: "silent"}
		switch old := k.keyBefore(res.server, cmd.Path, res.handleEvent); {
		case res.received && old.Kind == trace.NoKey:
			f.key = "none"
		case res.received && old.Owner == cmd.client:
			f = failure{"earlier", k.ownerName(old)}
		case res.received:
			f = failure{"no", k.ownerName(old)}
		case pending:
			f.key = "yet"
		}
		if servers[f] == nil {
			failures = append(failures, f)
		}
		servers[f] = append(servers[f], res.server)
	}
	var sentences []string
	for _, f := range failures {
		key := k.plural("redis.rest."+f.key, len(servers[f]))
		sentences = append(sentences, k.format(key, "names", List(nodeNames(k.cursor, servers[f])), "owner", f.owner))
	}
	return i18n.JoinSentences(sentences...)
}

// subscribersNotified returns the clients that were notified as a result of an event, which may precede the step.
func (k *keyExplainer) subscribersNotified(event int) []trace.Node {
	notified := k.notices[event]
	for n := max(event, k.firstEvent-maxEvents) + 1; n < k.firstEvent; n++ {
		if e := k.cursor.At(n); e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.Cause == event {
			notified = append(notified, e.Peer)
		}
	}
	return notified
}

// publishSuffix returns a message key suffix for a command that releases a lock and publishes a notification. The
// suffix is ".told" if any subscriber was notified, and ".unheard" otherwise. For other commands, it returns "".
func (k *keyExplainer) publishSuffix(cmd *command, notified []trace.Node) string {
	switch {
	case cmd.Aim != trace.FreeAndPublish:
		return ""
	case len(notified) == 0:
		return ".unheard"
	}
	return ".told"
}
