package fact

import (
	"cmp"
	"slices"

	"lockstep/trace"
)

var landmarkKinds = map[trace.LandmarkKind]*Kind{trace.AcquiredMark: Acquired, trace.ReleasedMark: Released, trace.LostMark: LearnedOfExpiry}

// Outline returns the essential facts of the events in the range [from, to), in event order and mostly as their general
// kinds. It reads only the trace's summary and a few events, so the range can be a whole run. The position of the
// cursor does not matter.
func Outline(c *trace.Cursor, from, to int) []Fact {
	t := c.Trace()
	var facts []Fact
	for _, l := range landmarksIn(t, from, to) {
		kind := landmarkKinds[l.Kind]
		f := Fact{}
		e := c.At(l.Event)
		switch {
		case l.Kind == trace.FaultMark:
			kind = Faulted
			f.Variant = faultName(&e)
		case l.Kind == trace.ReleasedMark && hasChange(&e, releasesNothing):
			kind = ReleasesNothing
		case l.Kind == trace.FailedMark:
			kind = FailsWithReason
			f.Text = e.Text
		case l.Kind == trace.ExpiryMark && e.Key != "":
			kind = LeaseEnded
		case l.Kind == trace.ExpiryMark && !isUnusedSession(c, &e):
			kind = SessionEnded
		}
		if kind != nil {
			facts = append(facts, at(&e, kind, l.Node, f))
		}
	}
	inRange := func(event int) bool { return from <= event && event < to }
	for _, v := range t.Summary().Violations {
		if inRange(v.Event) {
			facts = append(facts, violation(c, v.Event, v.Holders))
		}
	}
	for _, entry := range t.Summary().Accesses {
		mayBeEssential := entry.Write || entry.Refused // a successful read never is
		if inRange(entry.Event) && mayBeEssential {
			reply := c.At(entry.Event)
			if f := accessResult(c, &reply); f.Kind.Importance == Essential {
				facts = append(facts, f)
			}
		}
	}
	slices.SortStableFunc(facts, func(a, b Fact) int { return cmp.Compare(a.Event, b.Event) })
	return facts
}

// outline adds the facts of the events from the given one up to those that are examined. They include the end of a release
// that an earlier step has started, which is not a landmark.
func (s *scanner) outline(from int) {
	if from >= s.first {
		return
	}
	start := s.cursor.At(from)
	then := s.before(from)
	var releasing []trace.Node
	for i, p := range then.State().Procs {
		if p.Phase == trace.Releasing && then.HasLock(trace.Node(i)) {
			releasing = append(releasing, trace.Node(i))
		}
	}
	s.facts = Outline(s.cursor, from, s.first)
	for _, n := range releasing {
		if s.latest(n, Acquired) != nil || !s.before(s.first).HasLock(n) {
			s.facts = slices.Insert(s.facts, 0, at(&start, Released, n, Fact{}))
		}
	}
}
