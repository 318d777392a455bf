package fact

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A keyScanner finds the facts of a lock on Redis or a database. It groups messages into commands, each of which may go
// to several servers.
type keyScanner struct {
	*scanner
	masters  []trace.Node
	commands []*command
	hangups  map[[2]trace.Node]int // the latest event that closed a connection, by sender and receiver
	// firstRepeater is the process whose retry or renewal starts the step; see [trace.Msg].Again. That attempt is
	// told in full, while other repetitions are only mentioned. It is NoNode if there is no such process, or once its
	// attempt has acquired or renewed the lock.
	firstRepeater trace.Node
	retries       map[trace.Node]*retries  // of the clients that have retried without acquiring the lock
	renewals      map[trace.Node]*renewals // by client, if there are several masters
	failingOver   bool                     // a sentinel has started a failover in this step
}

// retries describes the failed retries of one client.
type retries struct {
	last    *trace.Event
	ownKeys []trace.Node // the servers on which a key of the client's own caused a refusal
}

func newKeyScanner(s *scanner) *keyScanner {
	k := &keyScanner{scanner: s, masters: view.Masters(s.state), firstRepeater: trace.NoNode,
		hangups: map[[2]trace.Node]int{}, retries: map[trace.Node]*retries{}, renewals: map[trace.Node]*renewals{}}
	for n := max(0, s.first-maxLookback); n < s.first; n++ {
		e := s.cursor.At(n)
		k.recordHangup(&e)
	}
	if e := s.cursor.At(min(s.detailFrom, s.cursor.N()-1)); e.Kind == trace.Send && e.Msg.Again {
		k.firstRepeater = e.Node
	}
	return k
}

// scan finds the facts of one event, or records it as part of a command.
func (k *keyScanner) scan(e *trace.Event) {
	k.recordHangup(e)
	changes := func(kind trace.KeyKind) bool {
		return hasChange(e, func(c *trace.KeyChange) bool { return c.Old.Kind == kind })
	}
	switch m := &e.Msg; {
	case e.Kind == trace.Expired:
		k.expiry(e)
	case e.Kind == trace.Work:
		k.work(e)
	case e.Kind == trace.Wait:
		if k.state.Procs[e.Node].Waits() {
			k.add(e, WaitsForKey, e.Node, Fact{})
		}
	case m.Purpose.AboutWait():
		k.statementWait(e)
	case m.Class == trace.Peer:
		k.peerMessage(e)
	case isReceived(e, trace.Notice) && endsWait(e):
		k.add(e, WakesOnMessage, e.Node, Fact{Path: m.Path})
	case isReceived(e, trace.Notice):
		k.add(e, IgnoresMessage, e.Node, Fact{})
	case slices.Contains([]trace.Class{trace.Request, trace.Reply, trace.Upkeep, trace.UpkeepDone}, m.Class):
		k.recordCommand(e)
	case m.Class != trace.Hangup:
	case changes(trace.HeldLock):
		k.add(e, HangupFreesLocks, e.Peer, Fact{})
	case changes(trace.OpenRow):
		k.add(e, HangupRollsBack, e.Peer, Fact{})
	default:
		k.wire(e)
	}
}

// acquired records that process n has acquired the lock, so that its retries are over.
func (k *keyScanner) acquired(e *trace.Event, n trace.Node) {
	if k.firstRepeater == n && e.N >= k.detailFrom {
		k.firstRepeater = trace.NoNode
	}
	delete(k.retries, n)
}

// finish adds the outcomes of the step's commands, and of the failed retries. It gives no number of retries, because
// the examined events may be only some of them.
func (k *keyScanner) finish() {
	for _, cmd := range k.commands {
		k.addOutcome(cmd)
	}
	k.renewalOutcomes()
	for _, n := range slices.Sorted(maps.Keys(k.retries)) {
		r := k.retries[n]
		kind := RetriesFail
		spare := len(k.masters) - Quorum(len(k.masters)) // so many refusals still leave a majority
		if len(r.ownKeys) > spare && k.end.HasLock(n) {
			kind = RetriesHitOwnKey
		}
		k.add(r.last, kind, n, Fact{})
	}
}

// idle reports the remaining leases of silent clients, or else that nothing changes.
func (k *keyScanner) idle(last *trace.Event) {
	if len(k.facts) > 0 {
		return
	}
	for i := range k.state.Procs {
		if n := trace.Node(i); !k.isServer(n) && k.isSilent(n) {
			k.remainingLease(last, n)
		}
	}
	if len(k.facts) == 0 {
		k.add(last, LockUnchanged, trace.NoNode, Fact{})
	}
}

// singleMessage reports a message between a client and a server on its own.
func (k *keyScanner) singleMessage(e *trace.Event, client, server trace.Node) {
	switch f := quoting(e); {
	case e.Kind == trace.Lost:
		k.add(e, lossKind(e), e.Node, f)
	case e.Kind == trace.Recv && e.Node == server:
		f.Peer = server
		k.add(e, ServesCommand, client, f)
	default:
		k.wire(e)
	}
}

// keyBefore returns the value of a key on a server just before the given event, or the zero Key if that is negative.
func (k *keyScanner) keyBefore(server trace.Node, name string, event int) trace.Key {
	if event < 0 {
		return trace.Key{}
	}
	// Redis deletes an expired key when a command accesses it, so the command finds no key.
	for n := event + 1; n < k.cursor.N() && k.cursor.At(n).Kind == trace.Expired; n++ {
		expiry := k.cursor.At(n)
		request := k.cursor.At(event)
		onAccess := request.Kind == trace.Recv && expiry.At == request.At
		if onAccess && expiry.Node == server && expiry.Key == name {
			return trace.Key{}
		}
	}
	return k.before(event).State().Keys[trace.KeyID{Server: server, Name: name}]
}

// ownerOf returns the owner of a key, or NoNode if the key is missing or has none.
func ownerOf(key trace.Key) trace.Node {
	if key.Kind == trace.NoKey {
		return trace.NoNode
	}
	return key.Owner
}
