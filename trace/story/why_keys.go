package story

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// tellAsks says what has become of the commands of a step.
func (k *keyed) tellAsks() {
	alike := map[string][]*ask{} // by what is said of them, but for their names
	for _, a := range k.asks {
		if k.s.Procs[a.who].Life == trace.Crashed {
			continue // nothing comes of it any more
		}
		if a.at < 0 {
			k.reserve(a)
		}
		weight, key, words := k.became(a)
		words = append(words, "key", a.Path, "live", k.t.Seconds(time.Duration(a.Number)*time.Millisecond))
		key = "redis." + key
		same := k.say(key, append(words, "who", "")...)
		alike[same] = append(alike[same], a)
		who := []string{k.name(a.who)}
		if all := alike[same]; len(all) > 1 && key == "redis.takes.not" {
			a, who = all[0], nil
			for _, b := range all {
				who = append(who, k.name(b.who))
			}
		}
		if text := k.say(k.plural(key, len(who)), append(words, "who", List(who))...); !k.told[text] {
			k.told[text] = true
			k.sentences[a.at] = sentence{text, weight}
		}
	}
}

// became finds the sentence for a command.
func (k *keyed) became(a *ask) (weight int, key string, words []string) {
	if len(k.masters) > 1 {
		return k.votes(a)
	}
	b := a.answers[len(a.answers)-1] // a command that got no answer may have gone to another server then
	if weight, key, words = k.statementOutcome(a, b); key != "" {
		return weight, key, words
	}
	server := k.name(b.server)
	words = []string{"server", server, "text", b.text, "what", a.Text}
	was := k.was(b.server, a.Path, b.handled)
	own := slices.Contains(k.c.Trace().Owners(was), a.who)
	switch {
	case b.lost:
		return 4, "silent", words
	case b.handled < 0:
		return small - 1, "sent", words
	case b.err != "" && !takes(a.Aim) && !frees(a.Aim) && a.Aim != trace.Renew:
		return 4, "error", words
	}
	if words = append(words, "owner", k.whose(was)); !b.told {
		return k.unheard(a, was, words)
	}
	switch {
	case k.literal(a, b, was):
		return k.literally(a, b, words)
	case takes(a.Aim):
		return k.takes(a, b, was, words)
	case a.Aim == trace.Limit:
		return 4, "limits", words
	case a.Aim == trace.Renew:
		if b.err != "" {
			return 8, "renews.not" + gone(was), words
		}
		return 6, "renews", words
	case frees(a.Aim):
		told := k.toldBy(b.handled)
		if words = append(words, "names", List(nodeNames(k.c, told))); b.err != "" {
			return 8, "frees.not" + gone(was), words
		}
		if was.Owner != trace.NoNode && !own {
			return causes, "wipes.other", words
		}
		if was.Kind == trace.OpenRow {
			return 6, "frees.undone", words
		}
		switch left := k.c.Trace().Owners(k.was(b.server, a.Path, b.handled+1)); {
		case slices.Contains(left, a.who):
			return 6, "frees.once", words
		case len(left) > 0:
			return 6, "frees.shared", words
		}
		return 6, "frees" + k.publishes(a, told), words
	case a.Aim == trace.Wipe:
		switch {
		case was.Kind == trace.NoKey:
			return 6, "frees.not.gone", words
		case was.Owner != a.who:
			return causes, "wipes.other", words
		}
		return 6, "wipes", words
	case a.Aim == trace.Draw:
		return 5, "token", append(words, "n", fmt.Sprint(b.number))
	case a.Aim == trace.Copies:
		if b.number == 0 {
			return 6, "copies.not", words
		}
		return 6, "copies", append(words, "n", fmt.Sprint(b.number))
	case a.Aim == trace.Listen:
		return 5, "listens", words
	case a.Op == trace.Command("BEGIN"):
		return small, "begins", words
	}
	return small, "other", words
}

// gone is the end of a key for a lock that nobody has.
func gone(was trace.Key) string {
	if was.Kind == trace.NoKey || was.Kind == trace.Row && was.Owner == trace.NoNode {
		return ".gone"
	}
	return ""
}

// unheard says what a server has done for a process that does not know it yet.
func (k *keyed) unheard(a *ask, was trace.Key, words []string) (int, string, []string) {
	now, there := k.s.Keys[trace.KeyKey{Server: a.answers[len(a.answers)-1].server, Name: a.Path}]
	switch {
	case frees(a.Aim) && !there && was.Owner == a.who:
		return 6, "frees.sent", words
	case !there:
	case takes(a.Aim) && now.Owner == a.who && now.Expires == trace.Forever:
		return 6, "takes.unheard.bare", words
	case takes(a.Aim) && now.Owner == a.who:
		return 6, "takes.unheard", words
	}
	return small, "unheard", words
}

// takes says whether a process got the key, or who has it.
func (k *keyed) takes(a *ask, b *answer, was trace.Key, words []string) (int, string, []string) {
	key := "takes"
	if a.Aim == trace.Enter {
		key = "enters"
	}
	if b.err == "" {
		for _, n := range k.doing(trace.Replica) {
			if slices.Contains(k.missing(b.server, n), trace.KeyKey{Server: b.server, Name: a.Path}) {
				k.gather(n, "redis.behind", "master", k.name(b.server))
			}
		}
		switch {
		case a.Op == trace.Other && !a.Again: // SETNX; the value may contain its own expiry time
			key = "takes.plain"
		case a.Again && k.before.State().Procs[a.who].WaitOn != "" && k.service.Channels: // it was listening
			key = "takes.again.listened"
		case a.Again:
			key = "takes.again"
		case k.was(b.server, a.Path, b.handled+1).Kind == trace.OpenRow:
			key = "takes.open"
		case was.Kind == trace.Row:
			key = "takes.after"
		case was.Kind == trace.HashKey && was.Owner != a.who:
			key = "takes.shared"
		case a.Number <= 0:
			key = "takes.bare"
		}
		return 6, key, words
	}
	owner := k.s.Procs[max(0, was.Owner)]
	_, blocked := k.s.Procs[a.who].BlockedOn()
	switch {
	case blocked || k.triesOtherwise(a, b):
		return 6, "takes.refused", words
	case k.s.Procs[a.who].WaitOn != "" && k.service.Channels:
		return 6, "takes.not.waits", words
	case k.next(a.who, b.heard) == ".SUBSCRIBE":
		return 6, "takes.not.listens", words
	case was.Owner == a.who:
		return 6, "takes.not.own", words
	case was.Expires == trace.Forever && was.Owner >= 0 && owner.Life == trace.Crashed:
		return 7, "takes.not.ever", words
	case was.Owner >= 0 && owner.Life == trace.Crashed:
		return 6, "takes.not.dead", words
	}
	return 6, "takes.not", words
}

// votes says what several masters said to the same command.
func (k *keyed) votes(a *ask) (int, string, []string) {
	yes, no, silent := a.split()
	words := []string{"n", fmt.Sprint(len(k.masters)), "yes", fmt.Sprint(len(yes)), "quorum", fmt.Sprint(k.quorum()),
		"what", a.Text}
	last := a.answers[len(a.answers)-1]
	p := k.s.Procs[a.who]
	waits := !last.told && !last.lost && last == k.newest(a.who) && p.Phase != trace.Holding
	words = append(words, "rest", k.rest(a, no, silent, waits))
	switch {
	case takes(a.Aim) && waits:
		return 5, "votes.some", words
	case takes(a.Aim) && len(yes) == 0:
		return 6, "votes.none", words
	case takes(a.Aim) && len(yes) < k.quorum():
		return 6, "votes.few", words
	case takes(a.Aim) && (p.Phase == trace.Acquiring || p.Phase == trace.Failed):
		// It has enough keys, and does not hold.
		took := a.to.Sub(a.from)
		if took < time.Duration(a.Number)*time.Millisecond/2 {
			return 7, "votes.vain.quick", words
		}
		return 7, "votes.vain", append(words, "took", k.seconds(took))
	case takes(a.Aim) && a.begun:
		return 6, "votes.last", words
	case takes(a.Aim):
		return 6, "votes", words
	case frees(a.Aim) && p.Phase == trace.Acquiring:
		return 4, "votes.back", words
	case frees(a.Aim) && waits:
		return small, "releases", words
	case frees(a.Aim) && len(yes)+len(no) == 0:
		return 7, "votes.frees.silent", words
	case frees(a.Aim) && len(yes) == 0 && len(silent) > 0:
		return 7, "votes.frees.not.some", words
	case frees(a.Aim) && len(yes) == 0:
		return 7, "votes.frees.not", words
	case frees(a.Aim):
		return 6, "votes.frees", words
	}
	return small, "other", words
}

// newest is the answer that a process waits for, or has had last.
func (k *keyed) newest(who trace.Node) *answer {
	var newest *answer
	for _, a := range k.asks {
		if a.who == who {
			newest = a.answers[len(a.answers)-1]
		}
	}
	return newest
}

// rest says of the masters that did not do what they were asked for why they did not.
func (k *keyed) rest(a *ask, no, silent []*answer, waits bool) string {
	var sentences []string
	say := func(key string, answers []*answer) {
		if len(answers) == 0 {
			return
		}
		nodes := make([]trace.Node, len(answers))
		for i, b := range answers {
			nodes[i] = b.server
		}
		was := k.was(nodes[0], a.Path, answers[0].handled)
		owner := k.whose(was)
		if was.Kind == trace.NoKey && key == "no" {
			key = "none"
		}
		sentences = append(sentences, k.say(k.plural("redis.rest."+key, len(nodes)), "names", List(nodeNames(k.c, nodes)), "owner", owner))
	}
	say("no", no)
	if waits {
		say("yet", silent)
	} else {
		say("silent", silent)
	}
	return i18n.Sentences(sentences...)
}

// toldBy are who is told of what a server has done in an event, which may lie before the step.
func (k *keyed) toldBy(event int) []trace.Node {
	told := k.notices[event]
	for n := max(event, k.from-mostTold) + 1; n < k.from; n++ {
		if e := k.c.At(n); e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.Cause == event {
			told = append(told, e.Peer)
		}
	}
	return told
}

// publishes is the end of a key for a release that is published: to whom it goes.
func (k *keyed) publishes(a *ask, told []trace.Node) string {
	switch {
	case a.Aim != trace.Leave:
		return ""
	case len(told) == 0:
		return ".unheard"
	}
	return ".told"
}
