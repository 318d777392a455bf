package scenarios

import (
	"slices"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
)

// The verdict on a prediction appears as soon as every result in its answer has its final value. No event shows that something
// never happens, so an answer that depends on an absence, such as a client that still waits, appears where it is evaluated.

// unsettled stands for the event of a result that no event has decided.
const unsettled = -1

// settlingEvent returns the event that shows the answer to q, judging by the run so far, or 0 if none does.
func (r *scriptRunner) settlingEvent(q questionState) int {
	s := settler{trace: r.backend.Trace(), asked: q.event}
	latest := 0
	for _, in := range q.question.Answer.formula.Inputs() {
		if _, isParam := r.plan.Params[in.Name]; isParam || slices.Contains(worldResults, in.Name) {
			continue
		}
		var event int
		if slices.Contains(r.plan.Processes, in.Name) {
			event = s.ofClient(in)
		} else {
			event = s.ofResult(in)
		}
		if event == unsettled {
			return 0
		}
		latest = max(latest, event)
	}
	if latest <= q.event {
		return 0
	}
	return latest
}

// A settler finds the events that gave results their current values. Its methods return such an event, or unsettled.
type settler struct {
	trace *trace.Trace
	asked int // the event of the question
}

// ofResult handles the results of the whole run. Only events after the question count.
func (s settler) ofResult(in expression.Input) int {
	switch in.Name {
	case "acquired":
		return lastOf(s.marks(trace.AcquiredMark))
	case "next_holder":
		return firstOf(s.marks(trace.AcquiredMark))
	case "max_holders":
		return s.ofMaxHolders()
	case "violations":
		return lastOf(s.marks(trace.ViolationMark))
	case "session":
		if in.Field == "expired" {
			return lastOf(s.marks(trace.ExpiryMark))
		}
	case "account", "writes":
		return s.ofWrites(in.Field)
	case "watch_events":
		return s.lastSent(func(m *trace.Msg) bool { return m.Class == trace.Notice })
	case "requests", "failed":
		countsAll := in.Field == "" || in.Field == "total"
		return s.lastSent(func(m *trace.Msg) bool {
			isExchange := m.Class == trace.Request || m.Class == trace.Reply
			isCounted := countsAll || m.Op.String() == in.Field
			return isExchange && isCounted
		})
	}
	return unsettled
}

// milestoneMarks maps each time of a client to the landmark whose first occurrence fixes it.
var milestoneMarks = map[string]trace.LandmarkKind{
	"acquired_ms":     trace.AcquiredMark,
	"released_ms":     trace.ReleasedMark,
	"crashed_ms":      trace.CrashMark,
	"told_expired_ms": trace.LostMark,
	"expired_ms":      trace.ExpiryMark,
	"last_heard_ms":   trace.ExpiryMark, // contact after an expiry does not count
}

// ofClient handles the fields of a client.
func (s settler) ofClient(in expression.Input) int {
	client, _ := s.trace.NodeNamed(in.Name)
	own := func(mark trace.LandmarkKind) []int {
		return s.landmarks(func(l trace.Landmark) bool { return l.Kind == mark && l.Node == client })
	}
	if mark, ok := milestoneMarks[in.Field]; ok {
		return firstOf(own(mark))
	}
	switch now := s.trace.Head().Procs[client]; {
	case in.Field == "holds" && now.IsHolder():
		if acquired := lastOf(own(trace.AcquiredMark)); acquired > s.asked {
			return acquired
		}
	case in.Field == "phase" && now.Phase == trace.Failed:
		return lastOf(own(trace.FailedMark))
	}
	return unsettled
}

// ofMaxHolders returns the violation that set the record. Without one, every acquisition could have raised it.
func (s settler) ofMaxHolders() int {
	summary := s.trace.Summary()
	for _, v := range summary.Violations {
		if v.Event > s.asked && len(v.Holders) == summary.MaxHolders {
			return v.Event
		}
	}
	return lastOf(s.marks(trace.AcquiredMark))
}

// ofWrites returns the last write that the field counts. If there is none, every write could have changed the field.
func (s settler) ofWrites(field string) int {
	var all, counted []int
	for _, e := range s.trace.Summary().Accesses {
		if !e.Write || e.Event <= s.asked {
			continue
		}
		all = append(all, e.Event)
		if field == "refused" && e.Refused {
			counted = append(counted, e.Event)
		}
	}
	if len(counted) > 0 {
		return lastOf(counted)
	}
	return lastOf(all)
}

// lastSent returns the last event after the question that sends a matching message.
func (s settler) lastSent(matches func(*trace.Msg) bool) int {
	if !s.trace.Kept() { // such a run has no steps
		return unsettled
	}
	c := s.trace.Cursor()
	for n := s.trace.Len() - 1; n > s.asked; n-- {
		if e := c.At(n); e.Kind == trace.Send && matches(&e.Msg) {
			return n
		}
	}
	return unsettled
}

// marks returns the events of the landmarks of one kind after the question.
func (s settler) marks(mark trace.LandmarkKind) []int {
	return s.landmarks(func(l trace.Landmark) bool { return l.Kind == mark && l.Event > s.asked })
}

func (s settler) landmarks(matches func(trace.Landmark) bool) (events []int) {
	for _, l := range s.trace.Summary().Landmarks {
		if matches(l) {
			events = append(events, l.Event)
		}
	}
	return events
}

func firstOf(events []int) int {
	if len(events) == 0 {
		return unsettled
	}
	return events[0]
}

func lastOf(events []int) int {
	if len(events) == 0 {
		return unsettled
	}
	return events[len(events)-1]
}
