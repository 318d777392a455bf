package compare

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// outcomeText says how a run ends. If that is later than its picture, it explains any recovery that the picture shows.
func (s *side) outcomeText() string {
	o := s.tally.outcome
	if !s.endsAfterPicture() {
		return o.Describe()
	}
	recovery := s.describeRecovery()
	switch {
	case !o.IsCompleted() || o.HasObservations():
		return i18n.JoinSentences(recovery, msg.T("outcome.continues"), o.Describe())
	case recovery != "":
		return recovery
	}
	return msg.N("outcome.completes", o.Acquisitions)
}

// endsAfterPicture reports whether a lock is acquired or released after the moment that the summary draws of a run. The picture then
// has holders or waiters that the outcome does not.
func (s *side) endsAfterPicture() bool {
	pictured := s.keyStep().cursor.N()
	return slices.ContainsFunc(s.rec.Trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return changesHands(l) && l.Event >= pictured
	})
}

func changesHands(l trace.Landmark) bool {
	return l.Kind == trace.AcquiredMark || l.Kind == trace.ReleasedMark
}

// describeRecovery says how the holder in the summary's picture got the lock, if the znode of the previous one was deleted with
// its session. Otherwise it returns "".
func (s *side) describeRecovery() string {
	t := s.rec.Trace
	pictured := s.keyStep().cursor.N()
	turns := slices.DeleteFunc(slices.Clone(t.Summary().Landmarks), func(l trace.Landmark) bool {
		return !changesHands(l) || l.Event >= pictured
	})
	if len(turns) < 2 {
		return ""
	}
	previous, next := turns[len(turns)-2], turns[len(turns)-1]
	passesWithoutRelease := previous.Kind == trace.AcquiredMark && next.Kind == trace.AcquiredMark
	expired := t.Summary().Proc(previous.Node).Expired
	expiresBetween := previous.At < expired && expired <= next.At
	if !passesWithoutRelease || !expiresBetween {
		return ""
	}
	c := t.Cursor()
	c.Seek(previous.Event + 1)
	claim := view.At(c).ClaimOf(previous.Node)
	if claim == nil || claim.Leased || claim.Open {
		return ""
	}
	znode := story.ShortName(claim.Name)
	c.Seek(next.Event + 1)
	if view.At(c).ClaimOf(previous.Node) != nil {
		return ""
	}
	return msg.T("outcome.recovered", "who", t.Name(previous.Node), "znode", znode, "next", t.Name(next.Node))
}
