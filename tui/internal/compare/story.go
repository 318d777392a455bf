package compare

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/playback"
	"lockstep/trace"
)

// Two locks that do the same work differ in what a release costs. Their comparison is a short story about the first release: all
// clients queued, the release, the next holder, the clients that wait again, and the summary.

const storyScreens = 5

// A handover holds the steps in which a run passes its lock on for the first time.
type handover struct {
	release     int
	acquisition int
	nextRelease int
}

// handoverOf returns the first handover of a run without faults. It reports false unless the clients take turns, all of them are
// waiting at the first release, and the steps show that release apart from the next one.
func handoverOf(s *side) (h handover, ok bool) {
	isRelease := []bool{false, true, false, true} // the key events must begin with two turns
	if len(s.keyEvents) < len(isRelease) || s.faultsBy(s.last()) > 0 {
		return h, false
	}
	for i, want := range isRelease {
		if s.keyEvents[i].release != want {
			return h, false
		}
	}
	h = handover{release: s.keyEvents[1].step, acquisition: s.keyEvents[2].step, nextRelease: s.keyEvents[3].step}
	c := s.rec.Trace.Cursor()
	c.Seek(s.eventsAt(h.release - 1))
	waiters := 0
	for _, p := range c.State().Procs {
		if p.WantsLock() {
			waiters++
		}
	}
	allWait := waiters > 0 && waiters == len(s.rec.Plan.Processes)-1
	return h, allWait && h.release < h.nextRelease
}

// screens returns the step that each screen of the story shows. A run stays at its release if one step has all of the later turns.
func (h handover) screens(last int) [storyScreens]int {
	settled := h.nextRelease - 1
	return [...]int{h.release - 1, h.release, min(h.acquisition, settled), settled, last}
}

// alignAsStory returns the screens of the story. It returns no positions if the runs have no such story.
func alignAsStory(sides []*side) alignment {
	positions := make([]position, storyScreens)
	for i, s := range sides {
		h, ok := handoverOf(s)
		if !ok || len(s.rec.Plan.Processes) != len(sides[0].rec.Plan.Processes) {
			return alignment{}
		}
		for screen, step := range h.screens(s.last()) {
			positions[screen][i] = step
		}
	}
	positions = slices.Compact(positions)
	release, acquisition := 1, min(2, len(positions)-1)
	return alignment{positions, slices.Compact([]int{release, acquisition})}
}

// hasStory reports whether the comparison has a story.
func (m *Model) hasStory() bool { return m.storyAlignment.positions != nil }

// storyText describes what a run has done since the previous screen of the story. The first screen says how the clients wait.
func (m *Model) storyText(s *side) string {
	switch {
	case s.retold != "": // cached
	case m.index == 0:
		s.retold = i18n.JoinSentences(msg.T("story.opening", "n", len(s.rec.Plan.Processes)), describeWaits(s))
	case m.opts.Item != nil: // the course has just told both stories
		s.retold = m.addedCost(s)
	default:
		from := m.previousEvents(s)
		if from < s.cursor.N() { // one text for all of these steps, so that it groups the clients that do the same
			s.retold = playback.WithoutQuestions(s.rec, story.Of(s.rec.Trace).Step(s.cursor, from, 0, nil)).String()
		}
	}
	return s.retold
}

// previousEvents returns the number of a run's events on the previous screen of the story.
func (m *Model) previousEvents(s *side) int {
	return s.eventsAt(m.positions[m.index-1][slices.Index(m.sides, s)])
}

// addedCost says what a run has added to the cost of its first release since the previous screen of the story.
func (m *Model) addedCost(s *side) string {
	now := s.releaseCost(s.cursor.N())
	if now == nil || m.atLastStep() { // the summary is about all releases
		return ""
	}
	notifications, requests := now.Notifications, now.Requests
	if before := s.releaseCost(m.previousEvents(s)); before != nil {
		notifications -= before.Notifications
		requests -= before.Requests
	}
	var counts []string
	if notifications > 0 {
		counts = append(counts, m.plural("events", notifications))
	}
	if requests > 0 {
		counts = append(counts, m.plural("requests", requests))
	}
	if counts == nil {
		return msg.T("story.adds.nothing")
	}
	return msg.T("story.adds", "counts", i18n.ListAll(counts))
}

// describeWaits says what the waiters of a run wait for. It returns "" unless one rule describes them all.
func describeWaits(s *side) string {
	v := view.At(s.cursor)
	waiters := slices.DeleteFunc(slices.Clone(v.Queue()), func(n trace.Node) bool { return s.cursor.State().Procs[n].IsHolder() })
	all := func(follows func(view.Wait, trace.Node) bool) bool {
		return len(waiters) > 0 && !slices.ContainsFunc(waiters, func(n trace.Node) bool { return !follows(v.Wait(n), n) })
	}
	claims := v.Claims()
	watchesPredecessor := func(w view.Wait, n trace.Node) bool {
		own := slices.IndexFunc(claims, func(c view.Claim) bool { return c.Owner == n })
		return w.Way == view.Watches && own > 0 && claims[own-1].Name == w.On
	}
	watchesSame := func(w view.Wait, _ trace.Node) bool { return w.Way == view.Watches && w.On == v.Wait(waiters[0]).On }
	switch {
	case all(watchesPredecessor):
		return msg.T("story.waits.predecessor")
	case all(watchesSame):
		return msg.T("story.waits.same", "znode", story.ShortName(v.Wait(waiters[0]).On))
	case all(func(w view.Wait, _ trace.Node) bool { return w.Way == view.WatchesChildren }):
		return msg.T("story.waits.children")
	case all(func(w view.Wait, _ trace.Node) bool { return w.Way == view.Polls }):
		return msg.T("story.waits.polling")
	}
	return ""
}
