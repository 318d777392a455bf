package story

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// keyed explains a step of a lock on Redis. Where [why] tells event by event, this gathers what a process asks: of one
// server, or of several one after the other.
type keyed struct {
	*why
	from    int
	masters []trace.Node
	asks    []*ask
	before  *trace.Cursor         // stands where something happened: see was
	hangups map[[2]trace.Node]int // the newest by which somebody closed a connection to somebody
	// fresh is the process whose round the step begins with: see [trace.Msg].Again. All others that repeat something do so
	// in vain.
	fresh   trace.Node
	vain    map[trace.Node]map[trace.Node]int // how often somebody has tried again in vain, by server
	renewed map[trace.Node]int                // and how often somebody has renewed a lease
}

// mostPassed bounds how many events of a step are looked at. Most of them are heartbeats, where sentinels watch.
const mostPassed = 30_000

// explainKeys is what Reasons says of a lock on Redis.
func (w *why) explainKeys(from int) Reasons {
	k := &keyed{why: w, from: from, masters: view.Masters(w.s), fresh: trace.NoNode,
		hangups: map[[2]trace.Node]int{}, vain: map[trace.Node]map[trace.Node]int{}, renewed: map[trace.Node]int{}}
	var events []trace.Event
	for n := from; n < min(w.c.N(), from+mostPassed) && len(events) < mostTold; n++ {
		e := w.c.At(n)
		if e.Kind.HasMsg() && e.Msg.Class.Heartbeat() && !w.single {
			continue
		}
		events = append(events, e)
		if e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			w.notices[e.Cause] = append(w.notices[e.Cause], e.Peer)
		}
	}
	if len(events) > 0 && events[0].Kind == trace.Send && events[0].Msg.Again {
		k.fresh = events[0].Node
	}
	for n := max(0, from-mostTold); n < from; n++ {
		e := w.c.At(n)
		k.closed(&e)
	}
	for i := range events {
		k.closed(&events[i])
		k.event(&events[i])
	}
	k.tellAsks()
	k.tellAgain()
	k.tellGroups()
	k.unaware()
	k.violation()
	k.sentences = slices.DeleteFunc(k.sentences, func(s sentence) bool { return s.text == "" })
	if len(k.sentences) == 0 {
		k.idle()
	}
	return k.sentences
}

// event explains one event, or notes it for later.
func (k *keyed) event(e *trace.Event) {
	if k.access(e) || k.statementEvent(e) {
		return
	}
	switch e.Kind {
	case trace.Say:
		k.sentences = append(k.sentences, sentence{Narration(e.Text), 9})
	case trace.Fault:
		k.keyFault(e)
	case trace.Expired:
		k.keyExpired(e)
	case trace.Send, trace.Recv, trace.Lost:
		k.message(e)
	case trace.Work:
		k.keyWork(e)
	case trace.Wait:
		k.add(small-1, "redis.waits", "who", k.name(e.Node), "what", k.t.wait(k.c, e.Node))
	case trace.Phase:
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok && p.Old.Phase != p.New.Phase {
				k.phase(e, p)
			}
		}
	}
}

// message notes what one is part of: a command, what was published, or what servers tell each other.
func (k *keyed) message(e *trace.Event) {
	switch m := &e.Msg; {
	case m.Class == trace.Peer:
		k.peerMessage(e)
	case m.Class == trace.Notice && e.Kind == trace.Recv:
		k.news(e)
	case m.Class == trace.Request || m.Class == trace.Reply || m.Class == trace.Upkeep || m.Class == trace.UpkeepDone:
		k.command(e)
	case m.Class == trace.Hangup && undoes(e, trace.HeldLock):
		k.add(8, "sql.disconnected", "who", k.name(e.Peer))
	case m.Class == trace.Hangup && undoes(e, trace.OpenRow):
		k.add(8, "redis.undone", "who", k.name(e.Peer))
	case m.Class == trace.Hangup && k.single:
		k.add(small-1, "redis.hangup", "who", k.name(e.Node), "peer", k.name(e.Peer))
	}
}

// undoes reports whether a row or lock goes with a connection.
func undoes(e *trace.Event, kind trace.KeyKind) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		k, ok := change.(*trace.KeyChange)
		return ok && k.Old.Kind == kind
	})
}

// news explains what was published, to who waits for it.
func (k *keyed) news(e *trace.Event) {
	waited := slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		p, ok := change.(*trace.ProcChange)
		return ok && p.Node == e.Node && p.Old.Waiting && !p.New.Waiting
	})
	if waited {
		k.gather(e.Node, "redis.news", "channel", e.Msg.Path)
	} else {
		k.add(small, "told", "who", k.name(e.Node))
	}
}

// phase explains how far a process has come.
func (k *keyed) phase(e *trace.Event, p *trace.ProcChange) {
	who := k.name(p.Node)
	switch p.New.Phase {
	case trace.Acquiring:
		k.add(small, "wants", "who", who, "lock", k.t.lock(k.c, p.New.Part))
	case trace.Holding, trace.Idle:
		if !p.Acquires() {
			if e.Text != "" {
				k.add(6, "goes.on", "who", who, "why", i18n.Text(e.Text))
			}
			break
		}
		if k.fresh == p.Node {
			k.fresh = trace.NoNode
		}
		key, weight := "holds.so", 7
		if len(k.masters) > 1 {
			key = "holds"
			if len(k.violations) > 0 && !k.view.Has(p.Node) {
				key = "redis.believes"
			}
		} else if len(k.violations) > 0 {
			weight = 5 // that says it, too
		}
		k.add(weight, key, "who", who, "why", i18n.Text(e.Text), "lock", k.t.lock(k.c, p.New.Part))
	case trace.Releasing:
		k.add(small, "redis.releases", "who", who)
	case trace.Failed:
		k.add(5, "failed", "who", who, "why", i18n.Text(e.Text))
	case trace.Done:
		k.add(small, "done", "who", who)
	}
}

// tellAgain says how often leases were renewed meanwhile, and how often who wants the lock has tried again.
func (k *keyed) tellAgain() {
	for _, n := range slices.Sorted(maps.Keys(k.renewed)) {
		k.gather(n, "redis.renewed", "times", k.times(k.renewed[n])).weight = 3
	}
	for _, n := range slices.Sorted(maps.Keys(k.vain)) {
		most := slices.Max(slices.Collect(maps.Values(k.vain[n])))
		if k.has(n) {
			k.add(5, "redis.vain.own", "who", k.name(n), "times", k.times(most))
		} else {
			k.gather(n, "redis.vain", "times", k.times(most)).weight = 3
		}
	}
}

// has reports whether some master has a process's key.
func (k *keyed) has(n trace.Node) bool {
	for at, key := range k.s.Keys {
		if key.Owner == n && slices.Contains(k.masters, at.Server) {
			return true
		}
	}
	return false
}

func (k *keyed) times(n int) string {
	return k.say(k.plural("redis.times", n), "n", fmt.Sprint(n))
}

// quorum is how many of the masters a majority takes.
func (k *keyed) quorum() int { return len(k.masters)/2 + 1 }

// seconds writes a time as sentences do.
func (k *keyed) seconds(d time.Duration) string { return k.t.Seconds(d.Truncate(time.Millisecond)) }
