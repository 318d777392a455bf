// Package screenlaws checks that the picture of each step agrees with its text. It is for tests, and accepts simulated and real runs.
//
// The laws compare typed values: the facts that the narration words, and the scene that the front ends draw. They cannot find a
// wrong text that agrees with its picture, so the storyboards still need a reader.
//
// These laws hold in a window of any size, because the scene does not depend on it. Laws about what a terminal draws are tests of
// tui and its packages, which take their windows, 80×24, 120×36 and 140×40, from tier.Windows. Those of the layout are in
// teatest.LayoutFlaws.
//
// To add a law, write a method of [screen] that returns its violations, list it in laws, and give it a case in
// TestLawsRejectFalseScreens.
package screenlaws

import (
	"errors"
	"fmt"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A screen is what a learner sees at one step.
type screen struct {
	cursor  *trace.Cursor // at the end of the step
	from    int           // the step's first event
	seen    int           // the number of events at the screen from which → leads here
	facts   []fact.Fact   // those that the text states, with their consequences
	picture *scene.Scene
	before  *scene.Scene // the picture of the previous step, or nil
	leader  trace.Node   // the last ZooKeeper server that an earlier picture has shown as the leader, or NoNode
}

var laws = []func(*screen) []string{
	(*screen).notifiedClientsAreDrawn,
	(*screen).notificationsAreTogether,
	(*screen).totalCountsNotifications,
	(*screen).costCountsNotifications,
	(*screen).changesAreDrawn,
	(*screen).followersHaveLeader,
	(*screen).successorsAreNamed,
	(*screen).namedLeaderIsDrawn,
	(*screen).lostKeysAreDrawn,
	(*screen).listingsAreComplete,
	(*screen).requestsAreListed,
	(*screen).callsAreNew,
}

func (s *screen) violations() (all []string) {
	for _, law := range laws {
		all = append(all, law(s)...)
	}
	return all
}

// Err returns the violations in all steps of a run, or nil if there are none.
func Err(rec *scenarios.Recording) error { return errFrom(rec, 0) }

// errFrom is like Err for the steps from an index on.
func errFrom(rec *scenarios.Recording, first int) error {
	var all []error
	visitScreens(rec, first, func(index int, s *screen) {
		for _, text := range s.violations() {
			all = append(all, fmt.Errorf("step %d: %s", index+1, text))
		}
	})
	return errors.Join(all...)
}

// visitScreens calls visit with the screens of the steps from an index on. A screen is valid only during the call.
func visitScreens(rec *scenarios.Recording, first int, visit func(index int, s *screen)) {
	layout := scene.NewLayout(rec.Trace).WithCost()
	s := screen{cursor: rec.Trace.Cursor(), leader: trace.NoNode}
	for i := max(0, first-1); i < len(rec.Steps()); i++ {
		step := playback.Shown(rec, i)
		s.cursor.Seek(step.End)
		s.from = step.From
		s.seen = eventsBefore(rec, i)
		s.picture = layout.WithCalls(s.cursor, step.From, playback.CountedBefore(rec, step.From))
		s.facts = nil
		for _, f := range fact.Select(fact.Step(s.cursor, step.From, step.NarrateFrom, step.Repeaters)) {
			s.facts = append(append(s.facts, f), f.Then...)
		}
		if i >= first {
			visit(i, &s)
		}
		s.before = s.picture
		if leaders := s.serversIn(trace.Leading); len(leaders) == 1 {
			s.leader = leaders[0]
		}
	}
}

// eventsBefore returns the number of events at the last step before an index that stepping does not pass over.
func eventsBefore(rec *scenarios.Recording, index int) int {
	for i := index - 1; i >= 0; i-- {
		if !playback.IsPassedOver(rec, i) {
			return rec.Steps()[i].End
		}
	}
	return 0
}

func (s *screen) name(n trace.Node) string { return s.cursor.Trace().Name(n) }
