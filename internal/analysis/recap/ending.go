package recap

import (
	"slices"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var endingText = i18n.Area("finish")

// An endingWriter words the ending of one run.
type endingWriter struct {
	*findings.Ending
	trace *trace.Trace
	words i18n.Messages // for the run's service
}

// Ending states the ending of the run in t, which was played out. Its first sentence is the answer, and the rest is the evidence.
func Ending(t *trace.Trace, ending *findings.Ending) string {
	e := endingWriter{Ending: ending, trace: t, words: endingText.For(servicetraits.Of(t).Messages)}
	var sentences []string
	switch e.Kind {
	case findings.Unsafe:
		sentences = e.unsafe()
	case findings.Blocked:
		sentences = e.blocked()
	case findings.BlockedUntil:
		sentences = e.blockedUntil()
	case findings.Recovered:
		sentences = e.recovered()
	case findings.Unserved:
		sentences = e.unserved()
	default:
		sentences = e.unknown()
	}
	if e.Deadlock != nil {
		sentences = slices.Insert(sentences, 0, e.deadlock())
	}
	if e.NeedsNoMove {
		sentences = append(sentences, e.control())
	}
	return i18n.JoinSentences(append(sentences, e.failures()...)...)
}

// about returns a sentence about some clients, or "" if there are none.
func (e endingWriter) about(key string, clients []string) string {
	if len(clients) == 0 {
		return ""
	}
	return e.words.N(key, len(clients), "who", i18n.List(clients))
}

// action returns a clause that says what ended the stall.
func (e endingWriter) action() string {
	if e.Stall.Client != "" {
		return e.words.T("action.go_on", "node", e.Stall.Client)
	}
	event := e.trace.Cursor().At(e.Stall.Event)
	return e.words.T("action."+event.Fault.String(), "node", e.trace.Name(event.Node))
}

func (e endingWriter) deadlock() string {
	d := e.Deadlock
	return e.words.T("deadlock."+string(d.Exit), "clients", i18n.List(e.trace.Names(d.Clients)), "who", e.trace.Name(d.Dropout))
}

// lostQuorum returns a sentence if the servers had no majority at the stall, which the end of one fault does not show.
func (e endingWriter) lostQuorum() string {
	if e.Outage.Kind != "quorum" {
		return ""
	}
	return e.words.T("until.quorum")
}

func (e endingWriter) unsafe() []string {
	sentences := []string{e.words.T("unsafe"), Finding(e.trace, e.Finding)}
	if e.IsFenced {
		sentences = append(sentences, e.words.T("unsafe.fenced"))
	}
	switch {
	case e.BeganBeforeMove:
		sentences = append(sentences, e.words.T("unsafe.before_move"))
	case e.Stall != nil:
		sentences = append(sentences, e.words.T("unsafe.after", "what", e.action()))
	}
	return sentences
}

func (e endingWriter) blocked() []string {
	wait := Finding(e.trace, e.Finding)
	switch e.Keeper {
	case findings.RunningOwner:
		return []string{e.words.T("blocked.owner_runs", "owner", e.trace.Name(e.Claim.Owner)), wait}
	case findings.NoExpiry:
		return []string{e.words.T("blocked"), wait, e.words.T("blocked.no_expiry")}
	}
	return []string{e.words.T("blocked"), wait}
}

func (e endingWriter) blockedUntil() []string {
	const reconnectTime = 3 * time.Second // a longer lag shows that something else was in the way too
	sentences := []string{e.words.T("until", "what", e.action()), e.about("until.waiters", e.Stall.Waiters), e.lostQuorum()}
	if c := e.StalledBy; c.Name != "" {
		sentences = append(sentences, e.words.T("until.claim", "owner", e.trace.Name(c.Owner), "name", story.ShortName(c.Name)))
	}
	if e.Lag > reconnectTime {
		sentences = append(sentences, e.words.T("until.lag", "time", e.length(e.Lag)))
	}
	sentences = append(sentences, e.about("served.then", e.Served))
	if e.Stale != nil {
		sentences = append(sentences, e.about("until.stale", e.Stale.Clients))
	}
	return append(sentences, e.leftover())
}

func (e endingWriter) length(d time.Duration) string {
	const precision = 100 * time.Millisecond
	return story.Of(e.trace).Seconds(d.Round(precision))
}

func (e endingWriter) unserved() []string {
	wasAcquiring := func(f findings.Finding) bool { return f.During == trace.Acquiring }
	switch {
	case e.Stall != nil:
		lead := e.words.T("unserved.stalled", "who", i18n.List(e.Stall.Waiters), "what", e.action())
		return []string{lead, e.lostQuorum(), e.leftover()}
	case e.Keeper != findings.NoKeeper:
		return []string{e.words.T("unserved.leftover"), e.leftover()}
	case e.WasOnlyReleased, slices.ContainsFunc(e.Errors, wasAcquiring):
		return []string{e.words.T("unserved.unacquired")}
	}
	return []string{e.words.T("unserved")}
}

func (e endingWriter) unknown() []string {
	if e.Overhold != nil {
		return e.overheld()
	}
	if e.Finding.Kind == "" {
		return []string{e.words.T("unknown.stopped")}
	}
	return []string{e.words.T("unknown.wait"), Finding(e.trace, e.Finding)}
}

func (e endingWriter) recovered() []string {
	switch {
	case e.Stale != nil:
		return []string{e.about("recovered.stale", e.Stale.Clients)}
	case e.Deadlock != nil && e.Vacancy.Length == 0: // the lock has not kept working
		return []string{e.about("served.then", e.Successors)}
	}
	return []string{e.recovery(), e.about("served", e.Successors)}
}

func (e endingWriter) recovery() string {
	v := e.Vacancy
	length := e.length(v.Length)
	switch {
	case v.Length == 0 && e.Stall != nil:
		return e.words.T("recovered.after_stall", "what", e.action())
	case v.Length == 0:
		return e.words.T("recovered.at_once")
	case v.Crashed == trace.NoNode:
		return e.words.T("recovered", "time", length)
	}
	crashed := e.trace.Name(v.Crashed)
	if session := e.timedOutSession(v.Expiry); session != nil { // counted from the crash, the time could be less than the timeout
		recoveredAt := e.trace.Cursor().At(v.End).At
		return e.words.T("recovered.timeout", "time", e.length(recoveredAt.Sub(session.LastContact().At)), "who", crashed)
	}
	return e.words.T("recovered.expiry", "time", length, "who", crashed)
}

// timedOutSession returns the session that times out in an event. It returns nil for a lease or a forced expiry, which wait for
// no check.
func (e endingWriter) timedOutSession(expiry int) *view.Lifetime {
	if !e.trace.Kept() {
		return nil
	}
	for _, l := range view.LifetimesOf(e.trace).All {
		if l.Session != 0 && l.Ending == view.TimedOut && l.End.Event == expiry {
			return l
		}
	}
	return nil
}

func (e endingWriter) leftover() string {
	if e.Keeper == findings.NoKeeper {
		return ""
	}
	return e.words.T("leftover", "owner", e.trace.Name(e.Claim.Owner), "name", story.ShortName(e.Claim.Name))
}

// failures names every client that has failed, by the call that it was in.
func (e endingWriter) failures() (sentences []string) {
	var keys []string
	clients := map[string][]string{}
	for _, f := range e.Errors {
		key := failureKey(f)
		if clients[key] == nil {
			keys = append(keys, key)
		}
		if !slices.Contains(clients[key], f.Client()) {
			clients[key] = append(clients[key], f.Client())
		}
	}
	for _, key := range keys {
		sentences = append(sentences, e.about(key, clients[key]))
	}
	return sentences
}

func failureKey(f findings.Finding) string {
	switch f.During {
	case trace.Acquiring:
		return "failed.acquire"
	case trace.Releasing:
		return "failed.release"
	}
	return "failed.job"
}
