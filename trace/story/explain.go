package story

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/service/traits"
	"lockstep/trace"
	"lockstep/trace/view"
)

// Explain returns a few sentences that explain the events in the range [from, c.N()); see [Teller.Reasons].
func (t Teller) Explain(c *trace.Cursor, from int, repeaters ...trace.Node) string {
	return t.Reasons(c, from, repeaters...).Text(maxSentences)
}

// maxSentences limits the number of sentences in a step's explanation.
const maxSentences = 4

// Reasons explains the events in the range [from, c.N()). If repeaters is not empty, the first sentence states that
// those clients repeated earlier actions before these events. [Teller.Step] also describes the outcome of such
// repetitions.
func (t Teller) Reasons(c *trace.Cursor, from int, repeaters ...trace.Node) Reasons {
	reasons := t.reasons(c, from, nil)
	if len(repeaters) > 0 {
		reasons = slices.Insert(reasons, 0, sentence{t.formatRecap(c, "other", repeaters), groupWeight})
	}
	return reasons
}

// reasons explains the given earlier events, followed by those in the range [from, c.N()).
func (t Teller) reasons(c *trace.Cursor, from int, earlier []trace.Event) Reasons {
	v := view.At(c)
	servers := v.Servers()
	x := &explainer{teller: t, service: traits.Of(c.Trace()), cursor: c, state: c.State(), view: v, server: servers.Shown, servers: servers, seen: map[string]bool{},
		holdExplained: map[trace.Node]bool{}, notices: map[int][]trace.Node{}, firedWatches: map[string]bool{}, wakeupCounts: map[int]int{},
		creations: map[trace.Node]*creations{}, writeExplained: map[int]bool{}}
	if c.N() == 0 {
		return Reasons{{x.format("begin"), 0}}
	}
	x.violations = violationsFrom(c, from)
	x.singleEvent = c.N()-from <= 1
	if !x.service.Tree {
		x.firstEvent = from
		return x.explainKeys(from, earlier)
	}
	first := max(from, c.N()-maxEvents)
	x.firstEvent, x.shortStep = first, c.N()-first <= maxShortStepEvents
	events := slices.Grow(earlier, c.N()-first)
	for n := first; n < c.N(); n++ {
		events = append(events, c.At(n))
	}
	for i := range events {
		if e := &events[i]; e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			x.notices[e.Cause] = append(x.notices[e.Cause], e.Peer)
			x.firedWatches[e.Msg.Path] = x.firedWatches[e.Msg.Path] || e.Msg.Op == trace.GetChildren
		}
	}
	if servers.Replicated() {
		x.findVoters(events)
	}
	for i := range events {
		x.explainEvent(&events[i])
	}
	x.explainGroups()
	if servers.Replicated() {
		x.explainWritePath(events)
	}
	x.explainViolations()
	if !slices.ContainsFunc(x.sentences, func(s sentence) bool { return s.weight >= minorWeight }) {
		x.explainPendingExpiries()
	}
	if len(x.sentences) == 0 {
		return Reasons{{x.format(idleKey(events)), 0}}
	}
	return x.sentences
}

// idleKey returns the message key for a ZooKeeper step whose events produced no sentence.
func idleKey(events []trace.Event) string {
	key := "nothing"
	for i := range events {
		switch e := &events[i]; {
		case changesTree(e):
			return "nothing.changes"
		case !e.Kind.HasMsg() || !e.Msg.Class.Heartbeat() || e.Kind == trace.Lost:
			key = "nothing.mixed"
		}
	}
	return key
}

// maxEvents limits the number of events that are explained for one step, and the length of searches for related events.
// For ZooKeeper, the sending of individual messages is explained only in steps of at most maxShortStepEvents events.
const maxEvents, maxShortStepEvents = 2000, 40

// An explainer collects the weighted sentences that explain one step. Its methods handle ZooKeeper, and [keyExplainer]
// extends it for Redis and databases.
type explainer struct {
	teller         Teller
	service        *traits.Traits
	cursor         *trace.Cursor
	state          *trace.State
	server         trace.Node // the ZooKeeper server whose znode tree is examined
	servers        *view.Servers
	view           *view.View
	groups         []group
	sentences      Reasons
	creations      map[trace.Node]*creations
	holdExplained  map[trace.Node]bool    // clients whose reason for holding the lock is already explained
	writeExplained map[int]bool           // requests whose replies need no sentence, by the index of their arrival
	notices        map[int][]trace.Node   // recipients of watch events or published messages, by the index of the triggering event
	firedWatches   map[string]bool        // paths with watch events in this step; true if a child watch fired
	noticesByZxid  map[int64][]trace.Node // recipients of watch events, by zxid; computed lazily
	wakeupCounts   map[int]int            // cached results of countWakeups, by the index of the triggering event
	// violations holds the violations of mutual exclusion that start in this step. Sentences about their causes get a
	// higher weight.
	violations       []trace.Overlap
	voters           []trace.Node // the servers that start an election in this step
	firstVote        int          // index of the first event in which one of the voters votes for itself
	firstEvent       int          // index of the first event that is examined
	shortStep        bool         // the step is short enough to explain individual messages
	singleEvent      bool         // the step consists of one event
	seen             map[string]bool
	deadlockReported bool // a deadlock has already been reported
}

// actionKey returns a message key for a sentence that also mentions how process n reacted to the event with the given
// index. It returns key unchanged if the catalogue has no such variant of the message.
func (x *explainer) actionKey(key string, n trace.Node, event int) string {
	return x.variant(key, x.nextAction(n, event))
}

// nextAction returns a message key suffix, such as ".waits", for how process n reacted to the event with the given
// index. It returns "" if there is no reaction to mention.
func (x *explainer) nextAction(n trace.Node, event int) string {
	for at := event + 1; at < min(x.cursor.Trace().Len(), event+maxShortStepEvents); at++ {
		e := x.cursor.At(at)
		if e.Node != n || e.Cause != event {
			continue
		}
		switch {
		case e.Kind == trace.Wait:
			return ".waits"
		case e.Kind == trace.Phase && slices.ContainsFunc(e.Changes, isAcquisition):
			return ".holds"
		case e.Kind != trace.Send || e.Msg.Class != trace.Request:
		case e.Msg.Op == trace.GetChildren:
			return ".lists"
		case e.Msg.Watch && at < x.cursor.N(): // the watch is set within this step, and is explained separately
			return ""
		case e.Msg.Watch:
			return ".watches"
		default:
			return "." + e.Msg.Op.String()
		}
	}
	return ""
}

// isAcquisition reports whether change records that a process acquires a lock.
func isAcquisition(change trace.Change) bool {
	p, ok := change.(*trace.ProcChange)
	return ok && p.Acquires()
}

func (x *explainer) format(key string, args ...string) string {
	return strings.TrimSpace(x.teller.Catalogue.Say("why."+key, args...))
}

// hasMessage reports whether there is an explanation with the given key.
func (x *explainer) hasMessage(key string) bool { return x.teller.Catalogue["why."+key] != "" }

// variant returns key+suffix if that explanation exists, and key otherwise.
func (x *explainer) variant(key, suffix string) string {
	if x.hasMessage(key + suffix) {
		return key + suffix
	}
	return key
}

// plural returns the key of the form of an explanation that suits the count n.
func (x *explainer) plural(key string, n int) string {
	return strings.TrimPrefix(x.teller.Catalogue.plural("why."+key, n), "why.")
}

func (x *explainer) add(weight int, key string, args ...string) {
	x.addText(weight, x.format(key, args...))
}

// addText adds sentences that are kept or omitted together. It does nothing if it has already added the same text.
func (x *explainer) addText(weight int, sentences ...string) {
	text := i18n.JoinSentences(sentences...)
	if !x.seen[text] {
		x.seen[text] = true
		x.sentences = append(x.sentences, sentence{text, weight})
	}
}

func (x *explainer) name(n trace.Node) string { return x.cursor.Trace().Name(n) }

func (x *explainer) explainEvent(e *trace.Event) {
	if x.explainAccess(e) {
		return
	}
	switch e.Kind {
	case trace.Say:
		x.explainNarration(e)
	case trace.Fault:
		x.explainFault(e)
	case trace.Expired:
		x.explainExpiry(e)
	case trace.Lost:
		if e.Msg.Class.IsLockTraffic() {
			x.add(3, "lost", "who", x.name(e.Node), "what", x.teller.Message(x.cursor, e))
		}
	case trace.Send:
		switch {
		case len(x.voters) > 0 && e.N == x.firstVote && !x.singleEvent:
			x.explainElection()
		case x.shortStep:
			x.explainSend(e)
		}
	case trace.Recv:
		switch {
		case e.Msg.Class == trace.Peer:
			x.explainPeerReceive(e)
		case x.isServer(e.Node):
			x.explainRequest(e)
		default:
			x.explainReceive(e)
		}
	case trace.Work:
		x.explainWork(e)
	case trace.Wait:
		x.explainWait(e.Node)
	case trace.Phase, trace.SessionUpdate:
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok {
				x.explainProcChange(e, p)
			}
		}
	}
}

// explainWork explains an internal action, such as a commit or the start of a node.
func (x *explainer) explainWork(e *trace.Event) {
	switch {
	case committedZxid(e) != 0:
		x.explainCommit(e)
	case e.Work.What == trace.ZnodeReaped:
		x.add(6, "clears", "base", ShortName(e.Work.Path))
	case e.Work.What == trace.Prints:
		x.explainPrint(e)
	case e.Work.What == trace.Reports || e.Work.What == trace.ZnodeDeleted:
	case x.isServer(e.Node) && x.servers.Replicated():
		x.add(minorWeight, "setup.several", x.ensembleArgs()...)
	case x.isServer(e.Node):
		x.add(minorWeight, "setup")
	default:
		x.add(minorWeight, "starts", "who", x.name(e.Node))
	}
}

func (x *explainer) explainPrint(e *trace.Event) {
	x.add(minorWeight, "prints", "who", x.name(e.Node), "text", e.Work.Path)
}
