package told

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Term is a glossary term that a run uses, with its definition.
type Term struct {
	Name, Means string
	First       int // number of the event that introduces the term, or Never
}

var glossaryText = i18n.Area("glossary")

// A glossaryEntry is a term of the glossary. Its name and definition are in glossaryText.
type glossaryEntry struct {
	key string
	// matches reports whether event e is an instance of the term. prev is the preceding event.
	matches func(e, prev *trace.Event) bool
}

// glossary lists the terms, with the most basic first.
var glossary = []glossaryEntry{
	{"holds", matchChange((*trace.ProcChange).Acquires)},
	{"znode", matchCreate(func(*trace.Msg) bool { return true })},
	{"sequential", matchCreate(func(m *trace.Msg) bool { return m.Append })},
	{"ephemeral", createsEphemeral},
	{"persistent", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.PersistentZnode })},
	{"container", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.ContainerZnode })},
	{"ttl", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.TTLZnode })},
	{"watch", matchSend(func(m *trace.Msg) bool { return m.Watch })},
	{"session", matchChange(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionOpen })},
	{"herd", func(e, prev *trace.Event) bool {
		return isNotification(e) && isNotification(prev) && e.Cause == prev.Cause && e.Peer != prev.Peer
	}},
	{"heartbeat", threatensSession},
	{"disconnected", matchChange(func(c *trace.ProcChange) bool { return c.New.View == trace.Disconnected })},
	{"expiry", func(e, _ *trace.Event) bool { return e.Kind == trace.Expired && e.Key == "" }},
	{"tick", matchChange(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionTimeout })},
	{"leader", matchChange(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Leading })},
	{"proposal", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"forward", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Forward })},
	{"quorum", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"epoch", matchSend(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"zxid", matchSend(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"key", matchChange(func(c *trace.KeyChange) bool { return isKey(c.New) })},
	{"row", matchChange(func(c *trace.KeyChange) bool { return c.New.Kind == trace.Row || c.New.Kind == trace.OpenRow })},
	{"token", matchAim(trace.Take, trace.TakeReentrant)},
	{"live", matchChange(func(c *trace.KeyChange) bool { return isKey(c.New) && c.New.Expires != trace.Forever })},
	{"publish", matchAim(trace.Subscribe)},
	{"replica", matchChange(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Replica })},
	{"sentinel", matchChange(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Sentinel })},
	{"account", matchSend(func(m *trace.Msg) bool { return m.Class == trace.Access })},
	{"fencing", matchSend((*trace.Msg).HasToken)},
}

// deferredTerms lists the terms that occur early in a run but should not be introduced at their first use. Each maps to
// a matcher for the events that may introduce it instead.
var deferredTerms = map[string]func(e, prev *trace.Event) bool{
	"holds":   func(_, _ *trace.Event) bool { return false },
	"session": needsSession,
	"tick":    threatensSession,
	"token":   matchAim(trace.Free, trace.FreeAndPublish),
}

// needsSession reports whether an event cannot be explained without sessions.
func needsSession(e, prev *trace.Event) bool {
	return createsEphemeral(e, prev) || threatensSession(e, prev)
}

var createsEphemeral = matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.EphemeralZnode })

func threatensSession(e, _ *trace.Event) bool {
	return e.Kind == trace.Expired || e.Kind == trace.Fault && (e.Fault.OnMachine() || e.Fault == fault.Cut)
}

// maxNewTerms limits how many terms one step may introduce.
const maxNewTerms = 2

// matchChange returns a matcher for events that make a change of type C satisfying pred.
func matchChange[C trace.Change](pred func(C) bool) func(e, _ *trace.Event) bool {
	return func(e, _ *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(change trace.Change) bool { c, ok := change.(C); return ok && pred(c) })
	}
}

// isKey reports whether k is an existing Redis key, as opposed to a database row or lock.
func isKey(k trace.Key) bool {
	return k.Kind == trace.StringKey || k.Kind == trace.HashKey || k.Kind.HasMembers()
}

// matchSend returns a matcher for events that send a message satisfying pred.
func matchSend(pred func(*trace.Msg) bool) func(e, _ *trace.Event) bool {
	return func(e, _ *trace.Event) bool { return e.Kind == trace.Send && pred(&e.Msg) }
}

func matchCreate(pred func(*trace.Msg) bool) func(e, _ *trace.Event) bool {
	return matchSend(func(m *trace.Msg) bool { return m.Class == trace.Request && m.Op == trace.Create && pred(m) })
}

func matchAim(wanted ...trace.Aim) func(e, _ *trace.Event) bool {
	return matchSend(func(m *trace.Msg) bool { return slices.Contains(wanted, m.Aim) })
}

func isNotification(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Notice }

// Terms returns the terms that a run uses: the lesson's own term, if any, followed by those of the glossary. A step
// introduces at most two terms. Any further term is postponed to a later step that uses it, if there is one.
func Terms(rec *scenarios.Recording) []Term {
	summary := &rec.Plan.Card
	var terms []Term
	introduced := map[int]int{} // the number of new terms, by step
	if summary.Term != "" {
		first := eventsUntil(rec.Trace, func(e *trace.Event) bool {
			return e.Kind == trace.Say && strings.Contains(strings.ToLower(e.Text), strings.ToLower(summary.Term))
		})
		if first != Never {
			first--
			introduced[rec.StopOf(first)]++
		}
		terms = append(terms, Term{i18n.Text(summary.Term), i18n.Text(summary.Means), first})
	}
	used, candidates := termUses(rec.Trace)
	for i, entry := range glossary {
		term := Term{glossaryText.T(entry.key), glossaryText.T(entry.key + ".means"), Never}
		if !used[i] || strings.EqualFold(glossaryText.English().T(entry.key), summary.Term) {
			continue
		}
		for _, event := range candidates[i] {
			if event < rec.Stops()[0].From { // before the first step, so the term is assumed to be known
				term.First = event
				break
			}
			if step := rec.StopOf(event); introduced[step] < maxNewTerms {
				term.First = event
				introduced[step]++
				break
			}
		}
		terms = append(terms, term)
	}
	if readsCzxid(rec.Plan) {
		terms = append(terms, Term{glossaryText.T("czxid"), glossaryText.T("czxid.means"), Never})
	}
	return terms
}

// readsCzxid reports whether the lock reads a czxid. No event shows this, because every stat includes one.
func readsCzxid(plan *scenarios.Plan) bool {
	return plan.Recipe != nil && plan.Recipe.Mentions(".czxid")
}

// termUses returns two slices that are indexed like glossary. The first reports whether the trace uses each term, and
// the second lists the numbers of the events that could introduce it. At most MaxScannedEvents events are examined.
func termUses(t *trace.Trace) (used []bool, candidates [][]int) {
	used, candidates = make([]bool, len(glossary)), make([][]int, len(glossary))
	c, prev := t.Cursor(), trace.Event{}
	for n := range min(t.Len(), MaxScannedEvents) {
		e := c.At(n)
		for i, entry := range glossary {
			matched := entry.matches(&e, &prev)
			used[i] = used[i] || matched
			if introduces := deferredTerms[entry.key]; introduces != nil {
				matched = introduces(&e, &prev)
			}
			if matched {
				candidates[i] = append(candidates[i], n)
			}
		}
		prev = e
	}
	return used, candidates
}
