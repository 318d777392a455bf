package compare

import (
	"slices"
	"sort"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// maxRoundEvents limits how many events are examined to summarize a round. A round starts with a release, crash or
// expiry and lasts until the next one.
const maxRoundEvents = 20_000

// A cachedSummary holds the summary of a round and the event count at which it was computed.
type cachedSummary struct {
	eventCount int
	text       string
}

// roundSummary describes the effect of the latest release, crash or expiry, each of which starts a round. Before the
// first round, it describes the holders and waiters.
func (m *Model) roundSummary(s *side) string {
	n := s.cursor.N()
	if s.summary.text == "" || s.summary.eventCount != n {
		s.summary = cachedSummary{n, m.describeRound(s, n)}
	}
	return s.summary.text
}

var roundKeys = map[trace.LandmarkKind]string{
	trace.ReleasedMark: "round.releases", trace.CrashMark: "round.crashes", trace.ExpiryMark: "round.expires",
}

func (m *Model) describeRound(s *side, n int) string {
	marks := s.rec.Trace.Summary().Landmarks
	i := sort.Search(len(marks), func(i int) bool { return marks[i].Event >= n }) - 1
	for ; i >= 0 && roundKeys[marks[i].Kind] == ""; i-- {
	}
	if i < 0 {
		return story.Of(s.rec.Trace).Status(s.cursor)
	}
	start := marks[i]
	if start.Kind == trace.CrashMark && s.rec.Trace.Nodes[start.Node].Role == trace.Server {
		return m.format("round.stops", "who", s.rec.Trace.Name(start.Node),
			"standing", story.Of(s.rec.Trace).Status(s.cursor))
	}
	key := roundKeys[start.Kind]
	if e := s.cursor.At(start.Event); e.Key != "" {
		key = "round.ttl"
	}
	if fact.ExpiresFormerSession(s.rec.Trace, start.Event) {
		key = "round.expires.former"
	}
	round := m.format(key, "who", s.rec.Trace.Name(start.Node), "what", m.outcome(s, marks[i:], n))
	if start.Kind != trace.ReleasedMark || m.comparesCosts() {
		return round
	}
	if cost := s.releaseCost(n); cost != nil {
		return m.format("round.cost", "round", round, "requests", m.plural("requests", cost.Requests))
	}
	return round
}

// showsTotals reports whether the runs show their request counts so far. A comparison of costs has them only at the
// end, because a running total favors the lock that is cheaper to join, whatever its releases cost.
func (m *Model) showsTotals() bool { return !m.comparesCosts() || m.atLastStep() }

// costLines describes the cost of the latest release, in a line that is blank until there is one. The last release wakes no
// client, so at the end it describes the first.
func (m *Model) costLines(s *side, w int) []string {
	key, n := "cost.latest", s.cursor.N()
	if m.atLastStep() {
		n = s.eventsAt(s.last()) // the picture may be of an earlier step
		if releases := releasecost.Releases(s.rec.Trace); len(releases) > 1 {
			key, n = "cost.first", releases[1]
		}
	}
	cost := s.releaseCost(n)
	if cost == nil {
		return []string{""}
	}
	counts := i18n.JoinItems(m.plural("events", cost.Notifications), m.plural("requests", cost.Requests))
	for _, form := range []string{key, key + ".short"} {
		if text := m.format(form, "counts", counts); look.Width(text) <= w {
			return []string{m.look.Paint(look.Title, text)}
		}
	}
	lines := m.look.Wrap(look.Title, counts, w)
	if m.topologyVisible { // a second line would move the narration
		return lines
	}
	return append(m.look.Wrap(look.Title, m.format(key, "counts", ""), w), lines...)
}

// releaseCost returns the cost of the last release in the first n events; see [scene.ReleaseCost].
func (s *side) releaseCost(n int) *scene.Cost {
	cost, ok := s.costs[n]
	if !ok {
		c := s.rec.Trace.Cursor()
		c.Seek(n)
		cost = scene.ReleaseCost(c)
		s.costs[n] = cost
	}
	return cost
}

// roundStats records the effect of one release, crash or expiry.
type roundStats struct {
	notifications  int // notifications sent, including lost ones
	woken, winners []trace.Node
	waitsAgain     map[trace.Node]bool // for each client in woken or winners, whether it resumed waiting
}

// scanRound collects the statistics of the events numbered from start up to but not including end.
func (s *side) scanRound(start, end int) roundStats {
	r := roundStats{waitsAgain: map[trace.Node]bool{}}
	for e := range hindsight.Events(s.cursor, start, end) {
		switch e.Kind {
		case trace.Send:
			if e.Msg.Class == trace.Notice {
				r.notifications++
				if _, ok := r.waitsAgain[e.Peer]; !ok {
					r.waitsAgain[e.Peer] = false
					r.woken = append(r.woken, e.Peer)
				}
			}
		case trace.Lost:
			if e.Msg.Class == trace.Notice {
				delete(r.waitsAgain, e.Node)
				r.woken = slices.DeleteFunc(r.woken, func(n trace.Node) bool { return n == e.Node })
			}
		case trace.Wait:
			if _, ok := r.waitsAgain[e.Node]; ok {
				r.waitsAgain[e.Node] = true
			}
		case trace.Phase:
			for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
				if p.Node == e.Node && p.Acquires() {
					r.waitsAgain[e.Node] = false
					r.winners = append(r.winners, e.Node)
				}
			}
		}
	}
	return r
}

// describeUnchanged describes a round that has had no effect by event count n: no client has been notified, and none
// has acquired the lock.
func (m *Model) describeUnchanged(s *side, marks []trace.Landmark, n int) string {
	clients := status.All(s.cursor, view.At(s.cursor))
	switch holder := slices.IndexFunc(clients, status.Client.ThinksItHolds); {
	case holder >= 0 && clients[holder].IsStale():
		return m.format("round.believes", "who", s.rec.Trace.Name(trace.Node(holder)))
	case holder >= 0:
		return m.format("round.held", "who", s.rec.Trace.Name(trace.Node(holder)))
	case !slices.ContainsFunc(clients, func(c status.Client) bool { return c.Requests }):
		return m.format("round.nobody")
	case s.hasPollers():
		return m.format("round.tries")
	case s.willNotify(marks, n):
		return m.format("round.nothing")
	}
	return m.format("round.never")
}

// outcome describes the round that starts at marks[0], as of event count n. It states which clients were notified and
// which acquired the lock. It examines at most maxRoundEvents events.
func (m *Model) outcome(s *side, marks []trace.Landmark, n int) string {
	end := min(n, marks[0].Event+maxRoundEvents)
	r, name := s.scanRound(marks[0].Event, end), s.rec.Trace.Name
	switch {
	case r.notifications == 0 && len(r.winners) == 0:
		return m.describeUnchanged(s, marks, n)
	case r.notifications == 0:
		return m.format("holds", "who", name(r.winners[0]))
	}
	losers := 0
	for _, again := range r.waitsAgain {
		if again {
			losers++
		}
	}
	parts := []string{m.plural("events", r.notifications)}
	switch {
	case len(r.woken) == 1 && slices.Contains(r.winners, r.woken[0]):
		parts = append(parts, m.format("wake.holds", "who", name(r.woken[0])))
	case len(r.woken) == 1 && losers == 1:
		parts = append(parts, m.format("wake.waits", "who", name(r.woken[0])))
	case len(r.woken) == 1:
		parts = append(parts, m.format("wake.only", "who", name(r.woken[0])))
	default:
		if len(r.woken) != r.notifications {
			parts = append(parts, m.plural("wake", len(r.woken)))
		}
		if len(r.winners) > 0 {
			parts = append(parts, m.plural("win", len(r.winners)))
		}
		if losers > 0 {
			parts = append(parts, m.plural("lose", losers))
		}
	}
	if end < n {
		parts = append(parts, m.format("more"))
	}
	return i18n.JoinClauses(parts...)
}

// willNotify reports whether a notification is sent in the rest of a round, starting at event n. The round begins at
// marks[0]. If it begins with a crash, the expiry of the crashed client's session or lease does not end it. If more
// than maxRoundEvents events remain in the round, willNotify reports true without examining them all.
func (s *side) willNotify(marks []trace.Landmark, n int) bool {
	end := s.rec.Trace.Len()
	for _, l := range marks[1:] {
		if roundKeys[l.Kind] != "" && !(marks[0].Kind == trace.CrashMark && l.Kind == trace.ExpiryMark && l.Node == marks[0].Node) {
			end = l.Event
			break
		}
	}
	for i := n; i < end; i++ {
		if e := s.cursor.At(i); i-n >= maxRoundEvents || e.Kind == trace.Send && e.Msg.Class == trace.Notice {
			return true
		}
	}
	return false
}

// hasPollers reports whether any waiter polls for the lock, in which case it needs no notification.
func (s *side) hasPollers() bool {
	v := view.At(s.cursor)
	return slices.ContainsFunc(v.Queue(), func(n trace.Node) bool { return v.Wait(n).Way == view.Polls })
}

// plural formats the singular or plural form of a message for the count n.
func (m *Model) plural(key string, n int) string {
	return m.look.Transliterate(msg.N(key, n, "n", story.Thousands(n)))
}
