package lapse

import (
	"math"
	"slices"
	"sort"
	"time"

	"lockstep/trace"
)

// A step is worth a time-lapse if it has this many releases, or takes this long.
const (
	minReleases = 3
	minElapsed  = time.Second
)

// The pace of a time-lapse at normal speed. Time passes as it did in the run, unless that would take longer than maxDuration.
const (
	timePerRelease = 500 * time.Millisecond
	minDuration    = 500 * time.Millisecond // anything shorter is a flicker
	maxDuration    = 8 * time.Second
)

// numParts is the number of equal parts in which [Span.KeepMotion] looks for motion.
const numParts = 12

// A Span is the part of a run that a time-lapse covers.
type Span struct {
	cursor     *trace.Cursor // not shared, because Seek changes the time of its state
	from, to   int
	begin, end trace.Time
	releases   []int // the events that begin a release, or nil if the span advances by time
	parts      []int // those of the numParts parts that are played, or nil for all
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
func (s *Span) marks(kind trace.LandmarkKind) (events []int) {
	for _, l := range s.cursor.Trace().Summary().Landmarks {
		if l.Kind == kind && s.from <= l.Event && l.Event < s.to {
			events = append(events, l.Event)
		}
	}
	return events
}

// ByRelease reports whether the span advances from release to release, instead of by time.
func (s *Span) ByRelease() bool { return s.releases != nil }

// KeepMotion drops the parts of the span in which the picture does not change, and reports whether enough remain to play.
// The function picture draws the moment at a fraction of the span. It is called only for the middle of each part, so that the
// messages at the two ends of a wait do not count as motion.
func (s *Span) KeepMotion(picture func(progress float64) []string) bool {
	var pictures [numParts][]string
	for i := range pictures {
		pictures[i] = picture((float64(i) + 0.5) / numParts)
	}
	var moving []int
	for i, p := range pictures {
		previous, next := pictures[max(i-1, 0)], pictures[min(i+1, numParts-1)]
		changes := !slices.Equal(p, previous) || !slices.Equal(p, next)
		if changes || s.awaitsExpiry(float64(i)/numParts) {
			moving = append(moving, i)
		}
	}
	if moving == nil {
		return false
	}
	if !s.ByRelease() { // every release is worth its frame
		s.parts = moving
	}
	return s.Duration() >= minDuration
}

// awaitsExpiry reports whether a session or lease expires after a fraction of the span. The wait for that is worth watching even
// when its countdown has run out, as before the server's next tick.
func (s *Span) awaitsExpiry(progress float64) bool {
	now := s.timeAt(progress)
	return slices.ContainsFunc(s.marks(trace.ExpiryMark), func(event int) bool { return s.cursor.At(event).At > now })
}

// Duration returns the time that the span takes to play at normal speed.
func (s *Span) Duration() time.Duration {
	if s.ByRelease() {
		return min(time.Duration(len(s.releases))*timePerRelease, maxDuration)
	}
	whole := min(s.end.Sub(s.begin), maxDuration)
	if s.parts == nil {
		return whole
	}
	return whole * time.Duration(len(s.parts)) / numParts
}

// timeAt returns the time of the run at a fraction of the parts that are played.
func (s *Span) timeAt(progress float64) trace.Time {
	if s.parts != nil {
		part, within := math.Modf(progress * float64(len(s.parts)))
		progress = (float64(s.parts[int(part)]) + within) / numParts
	}
	return s.begin + trace.Time(progress*float64(s.end-s.begin))
}

// Seek returns a cursor at a fraction of the span, in the range [0, 1), and the first event to show as new. The time of the
// cursor's state may lie between two events, until the cursor moves. Every call returns the same cursor.
func (s *Span) Seek(progress float64) (c *trace.Cursor, from int) {
	if s.ByRelease() {
		i := int(progress * float64(len(s.releases)))
		s.cursor.Seek(s.firstDelivery(i))
		return s.cursor, s.releases[i]
	}
	now := s.timeAt(progress)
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
