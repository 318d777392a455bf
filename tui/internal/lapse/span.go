package lapse

import (
	"sort"
	"time"

	"lockstep/trace"
)

// A step is worth a time-lapse if it has this many releases, or takes this long.
const (
	minReleases = 3
	minElapsed  = time.Second
)

// The pace of a time-lapse at normal speed.
const (
	timePerRelease = 500 * time.Millisecond
	speedup        = 2
	maxDuration    = 3 * time.Second
)

// A Span is the part of a run that a time-lapse covers.
type Span struct {
	cursor     *trace.Cursor // not shared, because Seek changes the time of its state
	from, to   int
	begin, end trace.Time
	releases   []int // the events that begin a release, or nil if the span advances by time
}

// Of returns the span of the events [from, to), or nil if it is too short to play.
func Of(t *trace.Trace, from, to int) *Span {
	if from == 0 || to <= from {
		return nil
	}
	c := t.Cursor()
	s := &Span{cursor: c, from: from, to: to, begin: c.At(from - 1).At, end: c.At(to - 1).At}
	releases := s.marks(trace.ReleasedMark)
	hasCountdown := len(s.marks(trace.ExpiryMark)) > 0 // which a jump from release to release would skip
	switch {
	case len(releases) >= minReleases && !hasCountdown:
		s.releases = releases
	case s.end.Sub(s.begin) < minElapsed:
		return nil
	}
	return s
}

// marks returns the span's key events of one kind.
func (s *Span) marks(kind trace.Mark) (events []int) {
	for _, l := range s.cursor.Trace().Summary().Landmarks {
		if l.Mark == kind && s.from <= l.Event && l.Event < s.to {
			events = append(events, l.Event)
		}
	}
	return events
}

// ByRelease reports whether the span advances from release to release, instead of by time.
func (s *Span) ByRelease() bool { return s.releases != nil }

// Duration returns the time that the span takes to play at normal speed.
func (s *Span) Duration() time.Duration {
	if s.ByRelease() {
		return min(time.Duration(len(s.releases))*timePerRelease, maxDuration)
	}
	return min(s.end.Sub(s.begin)/speedup, maxDuration)
}

// Seek returns a cursor at a fraction of the span, in the range [0, 1), and the first event to show as new. The time of the
// cursor's state may lie between two events, until the cursor moves. Every call returns the same cursor.
func (s *Span) Seek(progress float64) (c *trace.Cursor, from int) {
	if s.ByRelease() {
		i := int(progress * float64(len(s.releases)))
		s.cursor.Seek(s.firstDelivery(i))
		return s.cursor, s.releases[i]
	}
	now := s.begin + trace.Time(progress*float64(s.end-s.begin))
	passed := sort.Search(s.to-s.from, func(i int) bool { return s.cursor.At(s.from+i).At > now })
	s.cursor.Seek(s.from + passed)
	s.cursor.State().At = now
	return s.cursor, s.from
}

// firstDelivery returns the first event of release i at which a client hears from a server. The notifications are then in
// flight. Every frame shows that same phase, because a mix of phases would flicker.
func (s *Span) firstDelivery(i int) int {
	end := s.to
	if i+1 < len(s.releases) {
		end = s.releases[i+1]
	}
	nodes := s.cursor.Trace().Nodes
	for n := s.releases[i]; n < end; n++ {
		e := s.cursor.At(n)
		if e.Kind == trace.Recv && nodes[e.Node].Role == trace.Process && e.Msg.Class.IsLockTraffic() {
			return n
		}
	}
	return end
}
