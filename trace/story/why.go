package story

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/service/traits"
	"lockstep/trace"
	"lockstep/trace/view"
)

// Why explains the events from a number up to where the cursor stands, in a few sentences: see
// Reasons.
func (t Teller) Why(c *trace.Cursor, from int, alike ...trace.Node) string {
	return t.Reasons(c, from, alike...).Text(mostSentences)
}

// mostSentences is how many sentences a step is told in, at most.
const mostSentences = 4

// Reasons explains the events from index from up to the cursor. The clients in alike are said to
// have repeated earlier actions before that; [Teller.Step] says which actions.
func (t Teller) Reasons(c *trace.Cursor, from int, alike ...trace.Node) Reasons {
	reasons := t.reasons(c, from)
	if len(alike) > 0 {
		reasons = slices.Insert(reasons, 0, sentence{t.recapOf(c, "other", alike), groupWeight})
	}
	return reasons
}

func (t Teller) reasons(c *trace.Cursor, from int) Reasons {
	v := view.At(c)
	servers := v.Servers()
	w := &why{t: t, service: traits.Of(c.Trace()), c: c, s: c.State(), view: v, server: servers.Shown, servers: servers, told: map[string]bool{},
		because: map[trace.Node]bool{}, notices: map[int][]trace.Node{}, lists: map[string]bool{}, wokenBy: map[int]int{},
		creations: map[trace.Node]*creations{}}
	if c.N() == 0 {
		return Reasons{{w.say("begin"), 0}}
	}
	w.violations = violationsFrom(c, from)
	w.single = c.N()-from <= 1
	if !w.service.Tree {
		w.first = from
		return w.explainKeys(from)
	}
	first := max(from, c.N()-mostTold)
	w.first, w.close = first, c.N()-first <= mostClose
	events := make([]trace.Event, 0, c.N()-first)
	for n := first; n < c.N(); n++ {
		e := c.At(n)
		events = append(events, e)
		if e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			w.notices[e.Cause] = append(w.notices[e.Cause], e.Peer)
			w.lists[e.Msg.Path] = w.lists[e.Msg.Path] || e.Msg.Op == trace.GetChildren
		}
	}
	if servers.Several() {
		w.findVoters(events)
	}
	for i := range events {
		w.event(&events[i])
	}
	w.tellGroups()
	if servers.Several() {
		w.writes(events)
	}
	w.violation()
	if !slices.ContainsFunc(w.sentences, func(s sentence) bool { return s.weight >= small }) {
		w.runsOut()
	}
	if len(w.sentences) == 0 {
		return Reasons{{w.say("nothing"), 0}}
	}
	return w.sentences
}

// mostTold bounds how many events of a step are looked at; in steps of more than mostClose nothing
// is said of single messages.
const mostTold, mostClose = 2000, 40

// why gathers sentences about a step. Those that say more take the place of those that say less.
type why struct {
	t         Teller
	service   *traits.Traits
	c         *trace.Cursor
	s         *trace.State
	server    trace.Node // whose tree is looked at
	servers   *view.Servers
	view      *view.View
	groups    []group
	sentences Reasons
	creations map[trace.Node]*creations
	because   map[trace.Node]bool    // why they hold has been said
	notices   map[int][]trace.Node   // whom the watch events go to that an event caused
	lists     map[string]bool        // of whose children watch events tell
	noticesBy map[int64][]trace.Node // and a transaction, once that has been asked
	wokenBy   map[int]int            // how many an event woke, once they have been counted
	// violations are those that begin in the step: what led to them matters more than all else.
	violations []trace.Overlap
	voters     []trace.Node // the servers that begin an election in the step
	votes      int          // the event of the first such vote
	first      int          // the event with which the step begins
	close      bool         // the step is so small that single messages are worth a sentence
	single     bool         // the step is one event
	told       map[string]bool
	ring       bool // that there is a deadlock has been said
}

// does is the key of a sentence with what a process did because of an event, if there is a sentence that says so.
func (w *why) does(key string, n trace.Node, event int) string {
	return w.variant(key, w.next(n, event))
}

// next is what a process did because of an event, as keys say it; "" if it has not done anything yet.
func (w *why) next(n trace.Node, event int) string {
	for at := event + 1; at < min(w.c.Trace().Len(), event+mostClose); at++ {
		e := w.c.At(at)
		if e.Node != n || e.Cause != event {
			continue
		}
		switch {
		case e.Kind == trace.Wait:
			return ".waits"
		case e.Kind == trace.Phase && slices.ContainsFunc(e.Changes, holds):
			return ".holds"
		case e.Kind != trace.Send || e.Msg.Class != trace.Request:
		case e.Msg.Op == trace.GetChildren:
			return ".lists"
		case e.Msg.Watch && at < w.c.N(): // what comes of that is told, too
			return ""
		case e.Msg.Watch:
			return ".watches"
		default:
			return "." + e.Msg.Op.String()
		}
	}
	return ""
}

// holds reports whether a process begins to hold.
func holds(change trace.Change) bool {
	p, ok := change.(*trace.ProcChange)
	return ok && p.Acquires()
}

func (w *why) say(key string, words ...string) string {
	return strings.TrimSpace(w.t.Catalogue.Say("why."+key, words...))
}

// known reports whether there is an explanation with the key.
func (w *why) known(key string) bool { return w.t.Catalogue["why."+key] != "" }

// variant returns key+suffix if that explanation exists, and key otherwise.
func (w *why) variant(key, suffix string) string {
	if w.known(key + suffix) {
		return key + suffix
	}
	return key
}

// plural returns the key of the form of an explanation that suits the count n.
func (w *why) plural(key string, n int) string {
	return strings.TrimPrefix(w.t.Catalogue.plural("why."+key, n), "why.")
}

func (w *why) add(weight int, key string, words ...string) {
	w.addText(weight, w.say(key, words...))
}

// addText adds sentences that are kept or omitted together.
func (w *why) addText(weight int, sentences ...string) {
	text := i18n.Sentences(sentences...)
	if !w.told[text] {
		w.told[text] = true
		w.sentences = append(w.sentences, sentence{text, weight})
	}
}

func (w *why) name(n trace.Node) string { return w.c.Trace().Name(n) }

func (w *why) event(e *trace.Event) {
	if w.access(e) {
		return
	}
	switch e.Kind {
	case trace.Say:
		w.sentences = append(w.sentences, sentence{Narration(e.Text), 9})
	case trace.Fault:
		w.fault(e)
	case trace.Expired:
		w.expired(e)
	case trace.Lost:
		if e.Msg.Class.Own() {
			w.add(3, "lost", "who", w.name(e.Node), "what", w.t.Message(w.c, e))
		}
	case trace.Send:
		switch {
		case len(w.voters) > 0 && e.N == w.votes && !w.single:
			w.election()
		case w.close:
			w.sent(e)
		}
	case trace.Recv:
		switch {
		case e.Msg.Class == trace.Peer:
			w.peerReceived(e)
		case w.isServer(e.Node):
			w.served(e)
		default:
			w.received(e)
		}
	case trace.Work:
		w.work(e)
	case trace.Wait:
		w.waits(e.Node)
	case trace.Phase, trace.Told:
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok {
				w.process(e, p)
			}
		}
	}
}

// work explains what begins: the servers, or a process.
func (w *why) work(e *trace.Event) {
	switch {
	case zxidOf(e) != 0:
		w.commits(e)
	case e.Work.What == trace.Clears:
		w.add(6, "clears", "base", Called(e.Work.Path))
	case e.Work.What == trace.Reports || e.Work.What == trace.Vanishes:
	case w.isServer(e.Node) && w.servers.Several():
		w.add(small, "setup.several", w.counts()...)
	case w.isServer(e.Node):
		w.add(small, "setup")
	default:
		w.add(small, "starts", "who", w.name(e.Node))
	}
}
