package compare

import (
	"sort"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/comparability"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/internal/lapse"
	"lockstep/tui/internal/topology"
)

// A side is one of the compared runs, with the user's position in it.
type side struct {
	name      string // shown in the screen's header
	label     string // shown in the title of the run's box
	rec       *scenarios.Recording
	cursor    *trace.Cursor
	steps     []scenarios.Step
	index     int            // index of the current step
	shown     scenarios.Step // the current step
	keyEvents []keyEvent
	sequence  pane.Pane
	topology  topology.Pane
	summary   cachedSummary // cached result of roundSummary
	told      story.Reasons // cached result of reasons
	retold    string        // cached result of storyText
	quiz      *quiz.Sheet
	answers   *quiz.Sheet // set if the narration poses the questions, in place of a quiz
	isKeyStep bool        // this is the copy in another side's atKeyStep
	atKeyStep *side       // cached result of keyStep

	setting  comparability.Setting
	costs    map[int]*scene.Cost // cached results of releaseCost
	hasTrend bool                // see [releasecost.HasTrend]
	tally    *tally              // nil until it has been computed
	span     *lapse.Span         // the way to the current step, if it is being played
}

// A keyEvent is an acquisition or a release of the lock, with the index of the step that includes it.
type keyEvent struct {
	step    int
	release bool
}

func newSide(rec *scenarios.Recording, name string) *side {
	s := &side{name: name, label: name, rec: rec, cursor: rec.Trace.Cursor(), steps: rec.Steps(), sequence: pane.NewLanes(),
		quiz: &quiz.Sheet{}, costs: map[int]*scene.Cost{}, hasTrend: releasecost.HasTrend(rec.Trace)}
	s.setting = comparability.SettingOf(rec.Plan, rec.Trace)
	played, _ := rec.PlayedEvents()
	for _, l := range rec.Trace.Summary().Landmarks {
		if l.Event >= played {
			break
		}
		if l.Kind == trace.AcquiredMark || l.Kind == trace.ReleasedMark {
			step := min(sort.Search(len(s.steps), func(i int) bool { return s.steps[i].End > l.Event }), s.last())
			s.keyEvents = append(s.keyEvents, keyEvent{step, l.Kind == trace.ReleasedMark})
		}
	}
	s.seek(0)
	return s
}

func (s *side) last() int { return len(s.steps) - 1 }

func (s *side) seek(step int) {
	s.index = max(0, min(step, s.last()))
	s.cursor.Seek(s.steps[s.index].End)
	s.shown = s.steps[s.index]
	s.told = nil
	s.retold = ""
	s.span = nil
}

// reasons returns the explanation of the current step, given its moment.
func (s *side) reasons(m *pane.Moment) story.Reasons {
	if s.told == nil {
		s.told = m.Reasons()
	}
	return s.told
}

// leavesScript reports whether the user has made a move or changed the lock, so that the lesson's summary may not apply.
func (s *side) leavesScript() bool { return len(s.rec.Moves) > 0 || s.rec.Edited() }

// faultsBy returns the number of faults up to the end of the given step.
func (s *side) faultsBy(step int) (n int) {
	for _, l := range s.rec.Trace.Summary().Landmarks {
		if l.Event < s.eventsAt(step) && l.Kind == trace.FaultMark {
			n++
		}
	}
	return n
}

// timeAt returns the time at which the given step ends.
func (s *side) timeAt(step int) trace.Time {
	if n := s.steps[step].End; n > 0 {
		return s.cursor.At(n - 1).At
	}
	return 0
}

// nextTime returns the time at which the step after the given one ends, or trace.Forever if there is no such step.
func (s *side) nextTime(step int) trace.Time {
	if step == s.last() {
		return trace.Forever
	}
	return s.timeAt(step + 1)
}

// eventsAt returns the number of events up to the end of the given step, or 0 if step is negative.
func (s *side) eventsAt(step int) int {
	if step < 0 {
		return 0
	}
	return s.steps[step].End
}

// passesKeyEvent reports whether any step with an index in the range (from, to] contains a key event.
func (s *side) passesKeyEvent(from, to int) bool {
	i := sort.Search(len(s.keyEvents), func(i int) bool { return s.keyEvents[i].step > from })
	return i < len(s.keyEvents) && s.keyEvents[i].step <= to
}
