package told

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Word is a term that a run is about.
type Word struct {
	Name, Means string
	First       int // the event that introduces the term, or Never if it is only listed
}

var glossaryText = i18n.Area("glossary")

// entry is a term of the glossary. Its name and definition are in glossaryText.
type entry struct {
	key string
	// about reports whether an event is what the term means. It knows the event just before, too.
	about func(e, before *trace.Event) bool
}

// glossary has the terms of the field, those that are needed first at the front.
var glossary = []entry{
	{"holds", set((*trace.ProcChange).Acquires)},
	{"znode", creates(func(*trace.Msg) bool { return true })},
	{"sequential", creates(func(m *trace.Msg) bool { return m.Append })},
	{"ephemeral", creates(func(m *trace.Msg) bool { return m.Mode == trace.EphemeralZnode })},
	{"persistent", creates(func(m *trace.Msg) bool { return m.Mode == trace.PersistentZnode })},
	{"container", creates(func(m *trace.Msg) bool { return m.Mode == trace.ContainerZnode })},
	{"ttl", creates(func(m *trace.Msg) bool { return m.Mode == trace.TTLZnode })},
	{"watch", sent(func(m *trace.Msg) bool { return m.Watch })},
	{"session", set(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionOpen })},
	{"herd", func(e, before *trace.Event) bool {
		return notifies(e) && notifies(before) && e.Cause == before.Cause && e.Peer != before.Peer
	}},
	{"heartbeat", set(func(c *trace.ProcChange) bool { return c.New.View == trace.Disconnected })},
	{"disconnected", set(func(c *trace.ProcChange) bool { return c.New.View == trace.Disconnected })},
	{"expiry", func(e, _ *trace.Event) bool { return e.Kind == trace.Expired && e.Key == "" }},
	{"tick", set(func(c *trace.SessionChange) bool { return c.New.State == trace.SessionTimeout })},
	{"leader", set(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Leading })},
	{"proposal", sent(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"forward", sent(func(m *trace.Msg) bool { return m.Op == trace.Forward })},
	{"quorum", sent(func(m *trace.Msg) bool { return m.Op == trace.Propose })},
	{"epoch", sent(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"zxid", sent(func(m *trace.Msg) bool { return m.Op == trace.NewEpoch })},
	{"key", set(func(c *trace.KeyChange) bool { return isKey(c.New) })},
	{"row", set(func(c *trace.KeyChange) bool { return c.New.Kind == trace.Row || c.New.Kind == trace.OpenRow })},
	{"token", aims(trace.Take, trace.Enter)},
	{"live", set(func(c *trace.KeyChange) bool { return isKey(c.New) && c.New.Expires != trace.Forever })},
	{"publish", aims(trace.Listen)},
	{"replica", set(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Replica })},
	{"sentinel", set(func(c *trace.DutyChange) bool { return c.New.Kind == trace.Sentinel })},
	{"account", sent(func(m *trace.Msg) bool { return m.Class == trace.Access })},
	{"fencing", sent(func(m *trace.Msg) bool { return m.Class == trace.Access && m.Number != 0 })},
}

// postponed has the terms that are in use from the start of a run but matter only later. Each is
// introduced by the event given here.
var postponed = map[string]func(e, before *trace.Event) bool{
	"holds":   func(_, _ *trace.Event) bool { return false },
	"session": threatensSession,
	"tick":    threatensSession,
	"token":   aims(trace.Free, trace.Leave),
}

func threatensSession(e, _ *trace.Event) bool {
	return e.Kind == trace.Expired || e.Kind == trace.Fault && (e.Fault.OnMachine() || e.Fault == fault.Cut)
}

// mostNewTerms is how many terms one step may introduce.
const mostNewTerms = 2

// set looks for a register that an event sets.
func set[C trace.Change](is func(C) bool) func(e, _ *trace.Event) bool {
	return func(e, _ *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(change trace.Change) bool { c, ok := change.(C); return ok && is(c) })
	}
}

// isKey tells a key on Redis from a row.
func isKey(k trace.Key) bool {
	return k.Kind == trace.StringKey || k.Kind == trace.HashKey || k.Kind.HasMembers()
}

// sent looks for a message.
func sent(is func(*trace.Msg) bool) func(e, _ *trace.Event) bool {
	return func(e, _ *trace.Event) bool { return e.Kind == trace.Send && is(&e.Msg) }
}

func creates(is func(*trace.Msg) bool) func(e, _ *trace.Event) bool {
	return sent(func(m *trace.Msg) bool { return m.Class == trace.Request && m.Op == trace.Create && is(m) })
}

func aims(at ...trace.Aim) func(e, _ *trace.Event) bool {
	return sent(func(m *trace.Msg) bool { return slices.Contains(at, m.Aim) })
}

func notifies(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Notice }

// Words returns the terms that a run uses: the lesson's own term, followed by those of the glossary.
// A step introduces at most two. Any others wait for the next step that uses them.
func Words(rec *scenarios.Recording) []Word {
	card := &rec.Plan.Card
	var words []Word
	introduced := map[int]int{} // the number of new terms, by step
	if card.Term != "" {
		first := firstEvent(rec.Trace, func(e *trace.Event) bool {
			return e.Kind == trace.Say && strings.Contains(strings.ToLower(e.Text), strings.ToLower(card.Term))
		})
		if first != Never {
			first--
			introduced[rec.StopOf(first)]++
		}
		words = append(words, Word{i18n.Text(card.Term), i18n.Text(card.Means), first})
	}
	used, occasions := termUses(rec.Trace)
	for i, entry := range glossary {
		w := Word{glossaryText.T(entry.key), glossaryText.T(entry.key + ".means"), Never}
		if !used[i] || strings.EqualFold(glossaryText.English().T(entry.key), card.Term) {
			continue
		}
		for _, event := range occasions[i] {
			if event < rec.Stops()[0].From { // the lesson starts after this and assumes the term
				w.First = event
				break
			}
			if step := rec.StopOf(event); introduced[step] < mostNewTerms {
				w.First = event
				introduced[step]++
				break
			}
		}
		words = append(words, w)
	}
	return words
}

// termUses reports, for each glossary entry, whether a trace uses it and which events could introduce it.
func termUses(t *trace.Trace) (used []bool, occasions [][]int) {
	used, occasions = make([]bool, len(glossary)), make([][]int, len(glossary))
	c, before := t.Cursor(), trace.Event{}
	for n := range min(t.Len(), MostLooked) {
		e := c.At(n)
		for i, entry := range glossary {
			matters := entry.about(&e, &before)
			used[i] = used[i] || matters
			if introduces := postponed[entry.key]; introduces != nil {
				matters = introduces(&e, &before)
			}
			if matters {
				occasions[i] = append(occasions[i], n)
			}
		}
		before = e
	}
	return used, occasions
}
