package walkthrough

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

var glossaryText = i18n.Area("glossary")

// A glossaryEntry is a term of the glossary. Its name, its definition and its forms are in glossaryText.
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
	{"ephemeral", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.EphemeralZnode })},
	{"persistent", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.PersistentZnode })},
	{"container", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.ContainerZnode })},
	{"ttl", matchCreate(func(m *trace.Msg) bool { return m.Mode == trace.TTLZnode })},
	{"watch", matchSend(func(m *trace.Msg) bool { return m.Watch })},
	{"session", opensSession},
	{"herd", func(e, prev *trace.Event) bool {
		return isNotification(e) && isNotification(prev) && e.Cause == prev.Cause && e.Peer != prev.Peer
	}},
	{"heartbeat", opensSession},
	{"disconnected", matchChange(func(c *trace.ProcChange) bool { return c.New.ConnState == trace.Disconnected })},
	{"expiry", func(e, _ *trace.Event) bool { return e.Kind == trace.Expired && e.Key == "" }},
	{"tick", matchChange(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionTimeout })},
	{"leader", matchChange(func(c *trace.ServerRoleChange) bool { return c.New.Kind == trace.Leading })},
	{"proposal", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"forward", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Forward })},
	{"quorum", matchSend(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"epoch", matchSend(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"zxid", matchSend(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"key", matchChange(func(c *trace.KeyChange) bool { return isKey(c.New) })},
	{"row", matchChange(func(c *trace.KeyChange) bool { return c.New.Kind == trace.Row || c.New.Kind == trace.OpenRow })},
	{"token", matchPurpose(trace.Take, trace.TakeReentrant)},
	{"live", matchChange(func(c *trace.KeyChange) bool { return isKey(c.New) && c.New.Expires != trace.Forever })},
	{"publish", matchPurpose(trace.Subscribe)},
	{"replica", matchChange(func(c *trace.ServerRoleChange) bool { return c.New.Kind == trace.Replica })},
	{"sentinel", matchChange(func(c *trace.ServerRoleChange) bool { return c.New.Kind == trace.Sentinel })},
	{"account", matchSend(func(m *trace.Msg) bool { return m.Class == trace.Access })},
	{"fencing", matchSend((*trace.Msg).HasToken)},
}

var opensSession = matchChange(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionOpen })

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

func matchPurpose(wanted ...trace.Purpose) func(e, _ *trace.Event) bool {
	return matchSend(func(m *trace.Msg) bool { return slices.Contains(wanted, m.Purpose) })
}

func isNotification(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Notice }

// Terms returns the terms that a run uses: the lesson's own term, if any, followed by those of the glossary. A step
// introduces at most one term, and only if it uses the term and leaves room for the definition.
func Terms(rec *scenarios.Recording) []course.Term {
	var all []*candidate
	card := &rec.Plan.Card
	if card.Term != "" {
		name := i18n.Text(card.Term)
		all = append(all, &candidate{course.Term{Name: name, Means: i18n.Text(card.Means), First: Never}, []string{name}, ownTerm, Never})
	}
	for _, use := range usedTerms(rec) {
		key := use.key
		if isNamed(key, card.Term) {
			continue
		}
		term := course.Term{Name: glossaryText.T(key), Means: glossaryText.T(key + ".means"), First: Never}
		all = append(all, &candidate{term, formsOf(key), rankOf(key, rec.Plan.Scenario), use.event})
	}
	introduce(all, textBoxes(rec))
	var terms []course.Term
	for _, c := range all {
		terms = append(terms, c.Term)
	}
	return terms
}

// isNamed reports whether an English phrase is the name of a glossary term, or its plural. An abbreviation in parentheses is
// not part of the name.
func isNamed(key, phrase string) bool {
	name, _, _ := strings.Cut(glossaryText.English().T(key), " (")
	return strings.EqualFold(phrase, name) || strings.EqualFold(phrase, name+"s")
}

// formsOf returns the words by which a text in the display language uses a glossary term.
func formsOf(key string) []string {
	if !glossaryText.Has(key + ".forms") {
		return nil
	}
	return strings.Split(glossaryText.T(key+".forms"), ", ")
}

// readsCzxid reports whether the lock reads a czxid. No event shows this, because every stat includes one.
func readsCzxid(plan *scenarios.Plan) bool {
	return plan.Recipe != nil && plan.Recipe.Mentions(".czxid")
}

// teachesRecheck reports whether a run is of a lesson that explains why a woken client lists the queue again. Other recipes
// send the same requests for other reasons.
func teachesRecheck(plan *scenarios.Plan) bool {
	return plan.OtherLock() == "" && slices.Contains(course.ItemOfLesson(plan.Scenario.Lesson()).Alone, "recheck")
}

// A termUse is a glossary term that applies to a run.
type termUse struct {
	key   string
	event int // its first instance, or Never if no event shows it
}

// usedTerms returns the glossary terms that apply to a run. At most MaxScannedEvents events are examined.
func usedTerms(rec *scenarios.Recording) (uses []termUse) {
	first := slices.Repeat([]int{Never}, len(glossary))
	c, prev := rec.Trace.Cursor(), trace.Event{}
	played, _ := rec.PlayedEvents()
	for n := range min(played, MaxScannedEvents) {
		e := c.At(n)
		for i, entry := range glossary {
			if first[i] == Never && entry.matches(&e, &prev) {
				first[i] = n
			}
		}
		prev = e
	}
	for i, entry := range glossary {
		if first[i] != Never {
			uses = append(uses, termUse{entry.key, first[i]})
		}
	}
	if readsCzxid(rec.Plan) {
		uses = append(uses, termUse{"czxid", Never})
	}
	if teachesRecheck(rec.Plan) {
		uses = append(uses, termUse{"recheck", Never})
	}
	return uses
}
