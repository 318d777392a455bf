package survival

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file checks the English sentences against the raw events. It shares no code with the claims or with package
// traceindex: the test says which znodes are the lock's own, and a ledger reads the events in order without their causes.

// A ledger lists what happened in a run on one server.
type ledger struct {
	entries []entry
	znodes  []*life
	own     *regexp.Regexp // matches the paths of the lock's own znodes
}

// An entry is one thing that a client did or suffered.
type entry struct {
	event           int
	who, what, path string
	token           string
}

// A life is the history of a znode.
type life struct {
	path, maker      string
	created, deleted int    // deleted is never if the znode outlives the run
	deleter          string // a client, "expiry of CLIENT" or "close"
}

const never = 1 << 30

func readLedger(t *trace.Trace, own *regexp.Regexp) *ledger {
	l := &ledger{own: own}
	var actor, request, token string // of the server's latest step
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		add := func(who trace.Node, what, path string) {
			l.entries = append(l.entries, entry{e.N, t.Name(who), what, path, token})
		}
		op := story.Operation(e.Msg.Op.String())
		switch kind, class := e.Kind, e.Msg.Class; {
		case kind == trace.Recv && class == trace.Request:
			actor, request = t.Name(e.Peer), op
		case kind == trace.Recv && class == trace.Close:
			actor, request = "close", "close"
		case kind == trace.Expired:
			actor, request = "expiry of "+t.Name(e.Peer), "expiry"
			add(e.Peer, "expires", "")
		case kind == trace.Fault && e.Fault == fault.Crash:
			add(e.Node, "crashes", "")
		case kind == trace.Lost && class == trace.Reply:
			add(e.Node, "loses reply to "+op, e.Msg.Path)
		case kind == trace.Lost && class == trace.Request:
			add(e.Peer, "loses "+op, e.Msg.Path)
		case kind == trace.Send && class == trace.Notice:
			add(e.Peer, "is notified by "+actor, e.Msg.Path)
		case kind == trace.Recv && class == trace.Access:
			token = story.Token(e.Msg.Number)
			add(e.Peer, "shows token", "")
		case kind == trace.Send && class == trace.Accessed && e.Msg.Op == trace.Set:
			add(e.Peer, map[bool]string{true: "deposits", false: "is rejected"}[e.Msg.Err == ""], "")
		}
		for _, change := range e.Changes {
			switch change := change.(type) {
			case *trace.ProcChange:
				if change.Old.Phase != change.New.Phase {
					add(change.Node, phaseVerb(change.Old.Phase, change.New.Phase), "")
				}
			case *trace.ZnodeChange:
				l.readZnode(e.N, change, actor, request)
			}
		}
	}
	for _, a := range t.Asides {
		if a.Kind == recipelog.AcquireTimeout {
			l.entries = append(l.entries, entry{event: a.Before - 1, who: t.Name(trace.Node(a.Node)), what: "times out"})
		}
	}
	slices.SortStableFunc(l.entries, func(a, b entry) int { return a.event - b.event })
	return l
}

func phaseVerb(old, now trace.ProcPhase) string {
	switch {
	case old == trace.Acquiring && now == trace.Holding:
		return "acquires"
	case old == trace.Acquiring:
		return "has given up"
	}
	return "is " + map[trace.ProcPhase]string{trace.Acquiring: "acquiring", trace.Releasing: "releasing", trace.Failed: "failed"}[now]
}

func (l *ledger) readZnode(event int, c *trace.ZnodeChange, actor, request string) {
	path := c.Key.Path
	switch {
	case c.Old.Mode == trace.NoZnode:
		l.znodes = append(l.znodes, &life{path: path, maker: actor, created: event, deleted: never})
	case c.New.Mode == trace.NoZnode:
		z := l.znodes[slices.IndexFunc(l.znodes, func(z *life) bool { return z.path == path && z.deleted == never })]
		z.deleted = event
		z.deleter = actor
	case c.New.Version == c.Old.Version:
		return // only its children have changed
	}
	l.entries = append(l.entries, entry{event: event, who: actor, what: "writes by " + request, path: path})
}

// A witness checks one sentence, and ends the test if the ledger contradicts it.
type witness struct {
	*ledger
	t      *testing.T
	replay Replay
	words  map[string]string // the values of the sentence's placeholders
}

func (w witness) require(holds bool, what string) {
	w.t.Helper()
	if !holds {
		w.t.Fatalf("%q needs: %s\n%s", w.replay.Sentence, what, logOf(w.replay))
	}
}

// next returns the first entry from an event on. who is a client, or "" for any.
func (w witness) next(start int, who, what string) entry {
	w.t.Helper()
	i := slices.IndexFunc(w.entries, func(e entry) bool { return e.event >= start && e.what == what && (who == "" || e.who == who) })
	w.require(i >= 0, who+" "+what+" after event "+strconv.Itoa(start))
	return w.entries[i]
}

// ownZnodes returns the lock's own znodes that a client has after an event.
func (w witness) ownZnodes(who string, event int) []*life {
	return slices.DeleteFunc(slices.Clone(w.znodes), func(z *life) bool {
		return !w.own.MatchString(z.path) || z.maker != who || z.created > event || z.deleted <= event
	})
}

// named returns the only own znode of a client after an event, which the sentence must name.
func (w witness) named(who string, event int) *life {
	w.t.Helper()
	own := w.ownZnodes(who, event)
	w.require(len(own) > 0, "an own znode of "+who)
	i := slices.IndexFunc(own, func(z *life) bool { return story.ElidedName(z.path) == w.words["znode"] })
	w.require(i >= 0, "the name of the own znode "+own[0].path)
	return own[i]
}

// opensOn requires that the board opens on the move that contains an event.
func (w witness) opensOn(event int) {
	w.t.Helper()
	move := w.replay.Board.Log[w.replay.Board.Opening]
	w.require(move.From <= event && event < move.To, "a board that opens on event "+strconv.Itoa(event))
}

// getsLock requires that the next client to acquire the lock after an event is the named one, and returns that moment.
func (w witness) getsLock(role string, start int) int {
	w.t.Helper()
	next := w.next(start, "", "acquires")
	w.require(next.who == w.words[role], "the next holder to be "+w.words[role])
	w.opensOn(next.event)
	return next.event
}

func (w witness) keepsWaiting(disturbance int, waker string) {
	other, holder := w.words["other"], w.words["holder"]
	release, next := w.next(0, holder, "is releasing").event, w.next(disturbance, "", "acquires")
	w.require(w.next(0, holder, "acquires").event < disturbance && disturbance < release, "a holder at the time")
	w.require(w.next(0, other, "is acquiring").event < disturbance, "a waiter at the time")
	w.require(next.who == other && next.event > release, "an acquisition after the release")
	w.require(w.replay.Board.Log[w.replay.Board.Opening].From < release, "a board that opens before the release")
	if waker != "" {
		w.require(w.next(disturbance, other, "is notified by "+waker).event < release, "a wakeup before the release")
	}
}

func (w witness) crash() int { return w.next(0, w.words["who"], "crashes").event }

func (w witness) operatorWrite() int {
	write := w.next(0, "operator", "writes by "+story.Operation("set"))
	own := w.ownZnodes(w.words["holder"], write.event)
	w.require(len(own) == 1 && own[0].path == write.path, "a write to the holder's own znode")
	return write.event
}

// timeout returns the znode of the client that gives up, the end of its acquire, and the next acquisition.
func (w witness) timeout() (z *life, end, acquired int) {
	at := w.next(0, w.words["who"], "times out").event
	return w.named(w.words["who"], at), w.next(at, w.words["who"], "has given up").event, w.getsLock("other", at)
}

// lostCreate requires that the lost reply is to the request that created the named znode.
func (w witness) lostCreate() (z *life, acquired int) {
	lost := w.next(0, w.words["who"], "loses reply to "+w.words["operation"]).event
	z = w.named(w.words["who"], lost)
	w.require(!slices.ContainsFunc(w.entries, func(e entry) bool {
		return e.event > z.created+1 && e.event < lost && e.who == z.maker
	}), "the loss of the reply that had the znode's name")
	return z, w.getsLock("who", lost)
}

// lostAfterCreate requires that a request is lost while its client has the named znode.
func (w witness) lostAfterCreate() (z *life, acquired int) {
	lost := w.next(0, w.words["who"], "loses "+w.words["operation"]).event
	return w.named(w.words["who"], lost), w.getsLock("who", lost)
}

func (w witness) reuses(z *life, acquired int) {
	w.require(slices.Equal(w.ownZnodes(z.maker, acquired), []*life{z}), "that znode and no other at the acquisition")
}

func (w witness) deletesFirst(z *life, acquired int) {
	w.require(z.deleter == z.maker && z.deleted < acquired, "a deletion by its owner before the acquisition")
}

// rules holds a check for each message that a right answer of the tests gets.
var rules = map[string]func(witness){
	"holder-crash": func(w witness) {
		who, crash := w.words["who"], w.crash()
		z := w.named(who, crash)
		w.require(w.next(0, who, "acquires").event < crash, "the crash of a holder")
		w.require(z.deleter == "expiry of "+who && z.deleted < w.getsLock("other", crash), "a deletion by the expiry")
	},
	"waiter-crash":         func(w witness) { w.keepsWaiting(w.crash(), "") },
	"waiter-crash.woken":   func(w witness) { w.keepsWaiting(w.crash(), "expiry of "+w.words["who"]) },
	"operator-write":       func(w witness) { w.keepsWaiting(w.operatorWrite(), "") },
	"operator-write.woken": func(w witness) { w.keepsWaiting(w.operatorWrite(), "operator") },
	"timeout.deleted": func(w witness) {
		z, end, acquired := w.timeout()
		w.deletesFirst(z, min(end, acquired))
	},
	"timeout.left": func(w witness) {
		z, end, acquired := w.timeout()
		w.require(z.deleter == w.words["deleter"] && end < z.deleted && z.deleted < acquired, "a later deletion by that client")
	},
	"timeout.ignored": func(w witness) {
		z, _, acquired := w.timeout()
		w.require(z.deleted > acquired, "a znode that still exists")
	},
	"timeout.unqueued": func(w witness) {
		who := w.words["who"]
		z := w.named(w.words["other"], w.getsLock("other", w.next(0, who, "times out").event))
		w.require(!slices.ContainsFunc(w.znodes, func(o *life) bool { return o.path == z.path && o.maker == who }), "no such znode of "+who)
	},
	"lost-reply.reused":    func(w witness) { w.reuses(w.lostCreate()) },
	"lost-reply.deleted":   func(w witness) { w.deletesFirst(w.lostCreate()) },
	"lost-request.reused":  func(w witness) { w.reuses(w.lostAfterCreate()) },
	"lost-request.deleted": func(w witness) { w.deletesFirst(w.lostAfterCreate()) },
	"lost-request.repeated": func(w witness) {
		who, op := w.words["who"], w.words["operation"]
		lost := w.next(w.next(0, who, "is releasing").event, who, "loses "+op)
		own, again := w.ownZnodes(who, lost.event), w.next(lost.event, who, "writes by "+op)
		w.require(len(own) == 1 && again.path == own[0].path, "a second request for the own znode")
		w.require(lost.path == again.path || op == "multi", "the loss of the request for the own znode")
		w.require(again.event < w.getsLock("other", lost.event), "an acquisition after that")
	},
	"late-write": func(w witness) {
		rejected := w.next(0, w.words["who"], "is rejected")
		higher := w.next(0, w.words["other"], "shows token")
		w.require(rejected.token == w.words["token"] && higher.token == w.words["other_token"], "the tokens that were sent")
		w.require(higher.event < rejected.event && number(w, higher.token) > number(w, rejected.token), "a higher token before the write")
		w.opensOn(rejected.event)
	},
	"handover": func(w witness) {
		w.opensOn(w.next(w.replay.Board.Log[w.replay.Board.Opening].From, w.words["other"], "acquires").event)
		c := w.replay.Board.Trace.Cursor()
		for _, ok := c.Next(); ok; _, ok = c.Next() {
			w.require(!c.Trace().ExceedsPermits(c.State().Procs), "no conflict")
		}
	},
	"accepted": func(w witness) {
		w.next(w.next(0, "", "deposits").event+1, "", "deposits")
		w.require(!slices.ContainsFunc(w.entries, func(e entry) bool { return e.what == "is rejected" }), "no rejection")
	},
}

func number(w witness, token string) int64 {
	n, err := strconv.ParseInt(token, 0, 64)
	w.require(err == nil, "a number, not "+token)
	return n
}

var placeholder = regexp.MustCompile(`\\\{(\w+)\\\}`)

// checkSentence finds the message that a replay's sentence comes from, and applies its rule.
func checkSentence(t *testing.T, r Replay, own *regexp.Regexp) {
	t.Helper()
	for key, rule := range rules {
		pattern := regexp.MustCompile("^" + placeholder.ReplaceAllString(regexp.QuoteMeta(messages.English()[key]), `(?P<$1>\S+?)`) + "$")
		if match := pattern.FindStringSubmatch(r.Sentence); match != nil {
			words := map[string]string{}
			for i, name := range pattern.SubexpNames() {
				words[name] = match[i]
			}
			rule(witness{readLedger(r.Board.Trace, own), t, r, words})
			return
		}
	}
	t.Errorf("no rule for %q\n%s", r.Sentence, logOf(r))
}

func logOf(r Replay) string {
	var lines []string
	for _, e := range r.Board.Log {
		lines = append(lines, e.Text)
	}
	return strings.Join(lines, "\n")
}
