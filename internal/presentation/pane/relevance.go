package pane

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/course"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// topics is a bit set that records which parts of the system a step involves.
type topics uint8

const (
	dataTopic     topics = 1 << iota // znodes, keys or rows
	lifetimeTopic                    // sessions or leases
	serversTopic
)

// Relevant reports whether the current step involves what pane p shows. The result depends only on events and state,
// not on the text of the narration. It is always false for panes other than [Znodes], [Keys], [Sessions], [Leases],
// [Counts] and [Servers].
func Relevant(p Pane, m *Moment) bool {
	switch p.(type) {
	case *Znodes, *Keys:
		return m.topics()&dataTopic != 0
	case *Sessions, *Leases:
		return m.topics()&lifetimeTopic != 0
	case *Counts:
		return m.discussesCost() && m.topics()&lifetimeTopic == 0 // the Sessions or Leases pane has priority
	case *Servers:
		return len(m.Servers().Nodes) > 1 && m.topics()&serversTopic != 0
	}
	return false
}

// discussesCost reports whether the current step is one at which a lesson speaks of the requests that releases take.
func (m *Moment) discussesCost() bool {
	return m.isQuizBeforeRelease() || m.concludesAfterLastRelease()
}

// concludesAfterLastRelease reports whether the run ends here, with narration that follows a release. That can add up the requests.
func (m *Moment) concludesAfterLastRelease() bool {
	keyEvents := m.Trace().Summary().Landmarks
	if m.N() < m.Trace().Len() || len(keyEvents) == 0 {
		return false
	}
	return keyEvents[len(keyEvents)-1].Kind == trace.ReleasedMark && m.Cursor.At(m.N()-1).Kind == trace.Say
}

// isQuizBeforeRelease reports whether the current step ends with a quiz question and the next key event is a release.
func (m *Moment) isQuizBeforeRelease() bool {
	for _, q := range m.Rec.Questions {
		if q.Event != m.N()-1 {
			continue
		}
		keyEvents := m.Trace().Summary().Landmarks
		next := slices.IndexFunc(keyEvents, func(l trace.Landmark) bool { return l.Event > q.Event })
		return next >= 0 && keyEvents[next].Kind == trace.ReleasedMark
	}
	return false
}

// topics returns the topics of the current step.
func (m *Moment) topics() topics {
	if at := [3]int{m.From, m.NarrateFrom, m.N()}; m.topicsAt != at {
		m.stepTopics, m.topicsAt = m.findTopics(), at
	}
	return m.stepTopics
}

// findTopics computes the topics of the current step. In a built-in lesson, a step that starts with narration also
// takes the topics of the nearest steps, because the narrator comments on what has just happened or is about to happen.
// In other scenarios, keywords in the narration select the panes instead; see [Subject].
func (m *Moment) findTopics() topics {
	from := max(m.From, m.NarrateFrom)
	found := m.topicsInRange(from, m.N())
	if from >= m.N() || m.Cursor.At(from).Kind != trace.Say || !course.IsLesson(m.Rec.Plan.Scenario) {
		return found
	}
	steps, at := m.Rec.Steps(), m.Rec.StepOf(from)
	if at == 0 { // the first step takes its neighbors' topics only if it asks a question
		found |= serversTopic
		if !servicetraits.Of(m.Trace()).Tree || len(m.lockEntries()) > 0 {
			found |= dataTopic
		}
		// A lease from before the first step is already running. Its pane would leave no room for an account.
		if servicetraits.Of(m.Trace()).Leases && !m.Rec.Plan.UsesAccount() {
			found |= m.topicsInRange(0, from) & lifetimeTopic
		}
		if questions := m.Rec.Questions; len(questions) == 0 || questions[0].Event != from {
			return found
		}
	}
	for _, direction := range []int{-1, 1} {
		var near topics
		for i := at + direction; near == 0 && i >= max(0, at-maxNeighbours) && i < min(len(steps), at+maxNeighbours+1); i += direction {
			near = m.topicsInRange(steps[i].From, steps[i].End)
		}
		found |= near
	}
	return found
}

// maxNeighbours limits the steps, in each direction, that are searched for a topic.
const maxNeighbours = 3

// topicsInRange returns the topics of the events in [from, to). It examines only the last maxStepEvents of them.
func (m *Moment) topicsInRange(from, to int) (found topics) {
	for n := max(from, to-maxStepEvents); n < to; n++ {
		e := m.Cursor.At(n)
		found |= m.eventTopics(&e)
		for _, change := range e.Changes {
			found |= m.changeTopics(change)
		}
	}
	return found
}

// serverDecisions lists the work that servers do unasked, and that can cost a lock its data: the stages of a failover, and
// the deletion of an unused znode.
var serverDecisions = []trace.WorkKind{
	trace.Suspects, trace.Agrees, trace.Answers, trace.Campaigns, trace.Chooses, trace.FindsNoReplica, trace.Abandons, trace.Replaces,
	trace.ZnodeReaped,
}

func (m *Moment) eventTopics(e *trace.Event) topics {
	switch {
	case e.Kind == trace.Fault && (e.Fault == fault.Delay || e.Fault.IsDrop()):
		return serversTopic
	case e.Kind == trace.Fault, e.Kind == trace.Expired:
		return dataTopic | lifetimeTopic | serversTopic
	case e.Kind == trace.Work && slices.Contains(serverDecisions, e.Work.Kind):
		return dataTopic | serversTopic
	case e.Kind == trace.Recv && e.Msg.Class == trace.Close && slices.ContainsFunc(e.Changes, isZnodeChange):
		return lifetimeTopic
	case e.Kind == trace.Recv && e.Msg.Class == trace.Notice && fact.Origin(m.Cursor, *e).Msg.Class == trace.Close:
		return dataTopic | lifetimeTopic | serversTopic
	case e.Kind.HasMsg() && e.Msg.Class == trace.Peer:
		return serversTopic
	case e.Kind.HasMsg() && e.Msg.Class.IsLockTraffic():
		return dataTopic | serversTopic
	}
	return 0
}

func (m *Moment) changeTopics(change trace.Change) topics {
	switch c := change.(type) {
	case *trace.ZnodeChange:
		return dataTopic
	case *trace.KeyChange:
		if c.New.Kind != trace.NoKey && c.New.Expires != trace.Forever {
			return dataTopic | lifetimeTopic
		}
		return dataTopic
	case *trace.ServerRoleChange:
		return serversTopic
	case *trace.ProcChange:
		return m.clientTopics(c)
	}
	return 0
}

func (m *Moment) clientTopics(c *trace.ProcChange) (found topics) {
	isInterrupted := func(v trace.ConnState) bool { return v == trace.Disconnected || v == trace.SessionExpired }
	if isInterrupted(c.Old.ConnState) || isInterrupted(c.New.ConnState) {
		found |= lifetimeTopic | serversTopic
	}
	if c.Old.Phase == c.New.Phase {
		return found
	}
	if c.New.Phase == trace.Releasing || c.Old.Phase == trace.Releasing {
		found |= dataTopic
	}
	s := m.State()
	if s.Sessions[c.New.Session].State == trace.SessionTimeout || c.Acquires() && m.Trace().ExceedsPermits(s.Procs) {
		found |= lifetimeTopic
	}
	return found
}

func isZnodeChange(c trace.Change) bool {
	_, ok := c.(*trace.ZnodeChange)
	return ok
}
