package story

import (
	"maps"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// A keyExplainer explains a step of a lock on Redis or a database. Whereas [explainer] works event by event, it groups
// messages into commands, each of which may go to several servers.
type keyExplainer struct {
	*explainer
	masters  []trace.Node
	commands []*command
	earlier  []trace.Event         // events before firstEvent that the step also explains
	history  *trace.Cursor         // cursor for looking up earlier states; see keyBefore
	hangups  map[[2]trace.Node]int // index of the latest event that closed a connection, by sender and receiver
	// firstRepeater is the process whose retry or renewal starts the step; see [trace.Msg].Again. That attempt is
	// explained in full, while other repetitions are only mentioned. It is NoNode if there is no such process, or once
	// its attempt has acquired or renewed the lock.
	firstRepeater trace.Node
	// failedRetries holds the clients that have retried without acquiring the lock. The value lists the servers on
	// which a key of the client's own caused a refusal.
	failedRetries   map[trace.Node][]trace.Node
	renewals        map[trace.Node]bool // clients that have renewed a lease again
	failoverStarted bool                // a sentinel has started a failover in this step
}

// maxScannedEvents limits the number of events, including heartbeats, that are scanned for one step. It is much larger
// than maxEvents because most events in a run with sentinels are heartbeats.
const maxScannedEvents = 30_000

// explainKeys implements [Teller.Reasons] for locks on Redis or a database.
func (x *explainer) explainKeys(from int, earlier []trace.Event) Reasons {
	k := &keyExplainer{explainer: x, masters: view.Masters(x.state), earlier: earlier, firstRepeater: trace.NoNode,
		hangups: map[[2]trace.Node]int{}, failedRetries: map[trace.Node][]trace.Node{}, renewals: map[trace.Node]bool{}}
	var events []trace.Event
	for n := from; n < min(x.cursor.N(), from+maxScannedEvents) && len(events) < maxEvents; n++ {
		e := x.cursor.At(n)
		if e.Kind.HasMsg() && e.Msg.Class.Heartbeat() && !x.singleEvent {
			continue
		}
		events = append(events, e)
	}
	if len(events) > 0 && events[0].Kind == trace.Send && events[0].Msg.Again {
		k.firstRepeater = events[0].Node
	}
	events = append(earlier, events...)
	for i := range events {
		if e := &events[i]; e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			x.notices[e.Cause] = append(x.notices[e.Cause], e.Peer)
		}
	}
	for n := max(0, from-maxEvents); n < from; n++ {
		e := x.cursor.At(n)
		k.recordHangup(&e)
	}
	for i := range events {
		k.recordHangup(&events[i])
		k.explainEvent(&events[i])
	}
	k.explainCommands()
	k.explainRepeats()
	k.explainGroups()
	k.explainStaleHolders()
	k.explainViolations()
	k.sentences = slices.DeleteFunc(k.sentences, func(s sentence) bool { return s.text == "" })
	if len(k.sentences) == 0 {
		k.explainIdle()
	}
	return k.sentences
}

// precedesStep reports whether the event with index n belongs to an earlier step, as far as its explanation is concerned.
func (k *keyExplainer) precedesStep(n int) bool {
	return n < k.firstEvent && !slices.ContainsFunc(k.earlier, func(e trace.Event) bool { return e.N == n })
}

// explainEvent explains one event, or records it for a later sentence.
func (k *keyExplainer) explainEvent(e *trace.Event) {
	if k.explainAccess(e) || k.explainStatementWait(e) {
		return
	}
	switch e.Kind {
	case trace.Say:
		k.explainNarration(e)
	case trace.Fault:
		k.explainKeyFault(e)
	case trace.Expired:
		k.explainKeyExpiry(e)
	case trace.Send, trace.Recv, trace.Lost:
		k.dispatchMessage(e)
	case trace.Work:
		if e.Work.What == trace.Prints {
			k.explainPrint(e)
		} else {
			k.explainStartOrDecision(e)
		}
	case trace.Wait:
		k.add(minorWeight-1, "redis.waits", "who", k.name(e.Node), "what", k.teller.describeWait(k.cursor, e.Node))
	case trace.Phase:
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok && p.Old.Phase != p.New.Phase {
				k.explainPhase(e, p)
			}
		}
	}
}

// dispatchMessage handles a message according to its class: part of a command, a published notification, a
// server-to-server message or a hangup.
func (k *keyExplainer) dispatchMessage(e *trace.Event) {
	switch m := &e.Msg; {
	case m.Class == trace.Peer:
		k.explainPeerMessage(e)
	case m.Class == trace.Notice && e.Kind == trace.Recv:
		k.explainNotification(e)
	case m.Class == trace.Request || m.Class == trace.Reply || m.Class == trace.Upkeep || m.Class == trace.UpkeepDone:
		k.recordCommand(e)
	case m.Class == trace.Hangup && changesKeyOfKind(e, trace.HeldLock):
		k.add(8, "sql.disconnected", "who", k.name(e.Peer))
	case m.Class == trace.Hangup && changesKeyOfKind(e, trace.OpenRow):
		k.add(8, "redis.undone", "who", k.name(e.Peer))
	case m.Class == trace.Hangup && k.singleEvent:
		k.add(minorWeight-1, "redis.hangup", "who", k.name(e.Node), "peer", k.name(e.Peer))
	}
}

// changesKeyOfKind reports whether e changes or removes a key of the given kind.
func changesKeyOfKind(e *trace.Event, kind trace.KeyKind) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		k, ok := change.(*trace.KeyChange)
		return ok && k.Old.Kind == kind
	})
}

// explainNotification explains a published message that a subscriber receives.
func (k *keyExplainer) explainNotification(e *trace.Event) {
	if endsWait(e) {
		k.addToGroup(e.Node, "redis.news", "channel", e.Msg.Path)
	} else {
		k.add(minorWeight, "told", "who", k.name(e.Node))
	}
}

// explainPhase explains a change in a process's phase.
func (k *keyExplainer) explainPhase(e *trace.Event, p *trace.ProcChange) {
	who := k.name(p.Node)
	switch p.New.Phase {
	case trace.Acquiring:
		k.add(minorWeight, "wants", "who", who, "lock", k.teller.lockName(k.cursor, e))
	case trace.Holding, trace.Idle:
		if !p.Acquires() {
			if e.Text != "" {
				k.add(6, errorKey(p), "who", who, "why", i18n.Text(e.Text))
			}
			break
		}
		if k.firstRepeater == p.Node {
			k.firstRepeater = trace.NoNode
		}
		delete(k.failedRetries, p.Node)
		key, weight := "holds.so", 7
		if len(k.masters) > 1 {
			key = "holds"
		} else if len(k.violations) > 0 {
			weight = 5 // the sentence about the violation implies the acquisition
		}
		if k.isStale(p.Node) {
			key, weight = "believes", 9
		}
		k.add(weight, k.acquisitionKey(key, p.Node), "who", who, "why", i18n.Text(e.Text), "lock", k.teller.lockName(k.cursor, e))
	case trace.Releasing:
		k.add(k.releaseWeight(p.Node), "redis.releases", "who", who)
	case trace.Failed:
		k.add(5, "failed", "who", who, "why", i18n.Text(e.Text))
	case trace.Done:
		k.add(minorWeight, "done", "who", who)
	}
}

// explainRepeats reports which clients renewed their leases or retried without success. It gives no counts, because the
// events that are explained may be only the end of a step.
func (k *keyExplainer) explainRepeats() {
	for _, n := range slices.Sorted(maps.Keys(k.renewals)) {
		k.addToGroup(n, "redis.renewed").weight = 3
	}
	for _, n := range slices.Sorted(maps.Keys(k.failedRetries)) {
		if len(k.failedRetries[n]) > len(k.masters)-k.quorum() && k.view.HasLock(n) { // fewer refusals leave a majority
			k.add(5, "redis.vain.own", "who", k.name(n))
		} else {
			k.addToGroup(n, "redis.vain").weight = 3
		}
	}
}

// quorum returns the number of masters that form a majority.
func (k *keyExplainer) quorum() int { return len(k.masters)/2 + 1 }

// seconds formats a duration in seconds, truncated to milliseconds.
func (k *keyExplainer) seconds(d time.Duration) string {
	return k.teller.Seconds(d.Truncate(time.Millisecond))
}
