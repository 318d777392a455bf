package compare

import (
	"slices"
	"sort"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
)

// mostTold bounds how many events a sentence looks at.
const mostTold = 20_000

// told is a sentence, and how many events it is about.
type told struct {
	n        int
	sentence string
}

// round says what came of the newest release so far, or of what else has freed the lock. Before
// the first it says who holds and who waits.
func (m *Model) round(s *side) string {
	n := s.cursor.N()
	if s.told.sentence == "" || s.told.n != n {
		s.told = told{n, m.tell(s, n)}
	}
	return s.told.sentence
}

var roundKeys = map[trace.Mark]string{
	trace.ReleasedMark: "round.releases", trace.CrashMark: "round.crashes", trace.ExpiryMark: "round.expires",
}

func (m *Model) tell(s *side, n int) string {
	marks := s.rec.Trace.Summary().Landmarks
	i := sort.Search(len(marks), func(i int) bool { return marks[i].Event >= n }) - 1
	for ; i >= 0 && roundKeys[marks[i].Mark] == ""; i-- {
	}
	if i < 0 {
		return story.Of(s.rec.Trace).Standing(s.cursor)
	}
	start := marks[i]
	if start.Mark == trace.CrashMark && s.rec.Trace.Nodes[start.Node].Role == trace.Server {
		return m.say("round.stops", "who", s.rec.Trace.Name(start.Node),
			"standing", story.Of(s.rec.Trace).Standing(s.cursor))
	}
	key := roundKeys[start.Mark]
	if e := s.cursor.At(start.Event); e.Key != "" {
		key = "round.ttl"
	}
	return m.say(key, "who", s.rec.Trace.Name(start.Node), "what", m.outcome(s, marks[i:], n))
}

// outcome says who is told between the landmark that a round begins with and a later event, and what they get for
// it. Events count where they are sent, as they do everywhere.
func (m *Model) outcome(s *side, marks []trace.Landmark, to int) string {
	events, from := 0, marks[0].Event
	waits := map[trace.Node]bool{} // of those who were told: whether they wait again
	var woken, winners []trace.Node
	end := min(to, from+mostTold)
	for i := from; i < end; i++ {
		switch e := s.cursor.At(i); e.Kind {
		case trace.Send:
			if e.Msg.Class == trace.Notice {
				events++
				if _, ok := waits[e.Peer]; !ok {
					waits[e.Peer] = false
					woken = append(woken, e.Peer)
				}
			}
		case trace.Lost:
			if e.Msg.Class == trace.Notice {
				delete(waits, e.Node)
				woken = slices.DeleteFunc(woken, func(n trace.Node) bool { return n == e.Node })
			}
		case trace.Wait:
			if _, ok := waits[e.Node]; ok {
				waits[e.Node] = true
			}
		case trace.Phase:
			for _, c := range e.Changes {
				if p, ok := c.(*trace.ProcChange); ok && p.Node == e.Node && p.Acquires() {
					waits[e.Node] = false
					winners = append(winners, e.Node)
				}
			}
		}
	}
	name := s.rec.Trace.Name
	holders := s.cursor.State().Believers()
	switch {
	case events == 0 && len(winners) == 0 && len(holders) > 0:
		key := "round.held"
		if view.At(s.cursor).Stale(holders[0]) {
			key = "round.believes"
		}
		return m.say(key, "who", name(holders[0]))
	case events == 0 && len(winners) == 0 && !seeks(s.cursor.State()):
		return m.say("round.nobody")
	case events == 0 && len(winners) == 0 && s.asks():
		return m.say("round.tries")
	case events == 0 && len(winners) == 0 && s.tells(marks, to):
		return m.say("round.nothing")
	case events == 0 && len(winners) == 0:
		return m.say("round.never")
	case events == 0:
		return m.say("holds", "who", name(winners[0]))
	}
	lose := 0
	for _, again := range waits {
		if again {
			lose++
		}
	}
	parts := []string{m.count("events", events)}
	switch {
	case len(woken) == 1 && slices.Contains(winners, woken[0]):
		parts = append(parts, m.say("wake.holds", "who", name(woken[0])))
	case len(woken) == 1 && lose == 1:
		parts = append(parts, m.say("wake.waits", "who", name(woken[0])))
	case len(woken) == 1:
		parts = append(parts, m.say("wake.only", "who", name(woken[0])))
	default:
		parts = append(parts, m.count("wake", len(woken)))
		if len(winners) > 0 {
			parts = append(parts, m.count("win", len(winners)))
		}
		if lose > 0 {
			parts = append(parts, m.count("lose", lose))
		}
	}
	if end < to {
		parts = append(parts, m.say("more"))
	}
	return i18n.Clauses(parts...)
}

// tells reports whether anybody will still be told in the round that begins with a landmark. That of a crash goes
// on with the end of the session.
func (s *side) tells(marks []trace.Landmark, n int) bool {
	end := s.rec.Trace.Len()
	for _, l := range marks[1:] {
		if roundKeys[l.Mark] != "" && !(marks[0].Mark == trace.CrashMark && l.Mark == trace.ExpiryMark && l.Node == marks[0].Node) {
			end = l.Event
			break
		}
	}
	for i := n; i < end; i++ {
		if e := s.cursor.At(i); i-n >= mostTold || e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			return true
		}
	}
	return false
}

// asks reports whether those who want the lock ask for it again and again: then nobody has to be told.
func (s *side) asks() bool {
	v := view.At(s.cursor)
	return slices.ContainsFunc(v.Line(), func(n trace.Node) bool { return v.Wait(n).Way == view.Asks })
}

// seeks reports whether a process wants the lock and does not have it.
func seeks(s *trace.State) bool {
	return slices.ContainsFunc(s.Procs, func(p trace.Proc) bool { return p.Phase == trace.Acquiring && p.Life != trace.Crashed })
}

// count says a number of things, in the singular or the plural.
func (m *Model) count(key string, n int) string {
	return m.look.Spell(msg.N(key, n))
}
