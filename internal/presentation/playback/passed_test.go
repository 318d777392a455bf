package playback

import (
	"slices"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace"
)

// shownSteps returns the steps at which stepping stops.
func shownSteps(rec *scenarios.Recording) (steps []scenarios.Step) {
	for i := NextShown(rec, 0, 1); i < len(rec.Steps()); i = NextShown(rec, i+1, 1) {
		steps = append(steps, Shown(rec, i))
	}
	return steps
}

func factsOf(rec *scenarios.Recording, step scenarios.Step) []fact.Fact {
	c := rec.Trace.Cursor()
	c.Seek(step.End)
	return fact.Select(fact.Step(c, step.From, step.NarrateFrom, step.Repeaters))
}

func TestPassingOverLosesNoEventOrAnswer(t *testing.T) {
	for _, name := range fixture.RealTraceNames(t) {
		rec := fixture.OpenRealTrace(t, name)
		shown := shownSteps(rec)
		var answers, shownAnswers []int
		for i, step := range rec.Steps() {
			answers = append(answers, step.Answers...)
			covers := func(s scenarios.Step) bool { return s.From <= step.From && step.End <= s.End }
			if !slices.ContainsFunc(shown, covers) {
				t.Errorf("%s: no screen has step %d", name, i+1)
			}
		}
		for _, step := range shown {
			shownAnswers = append(shownAnswers, step.Answers...)
		}
		if !slices.Equal(answers, shownAnswers) {
			t.Errorf("%s: the screens answer the questions %v, want %v", name, shownAnswers, answers)
		}
	}
}

// A screen on which clients race quotes no message, and has each stage once and in order.
func TestRealRacesAreToldInStages(t *testing.T) {
	stages := []*fact.Kind{
		fact.WakesOnDeletion, fact.WakesOnChildren, fact.NowHolds, fact.LosesRace, fact.IsNotFirst, fact.WatchesWithOthers, fact.WatchesChildren,
	}
	races := 0
	for _, name := range fixture.RealTraceNames(t) {
		rec := fixture.OpenRealTrace(t, name)
		for _, step := range shownSteps(rec) {
			if onlyRace(rec.Trace, step) == nil {
				continue
			}
			races++
			previous := -1
			for _, f := range factsOf(rec, step) {
				stage := slices.Index(stages, f.Kind)
				quotesMessage := f.Kind.Importance < fact.Detail
				goesBack := stage >= 0 && stage <= previous
				if quotesMessage || goesBack {
					t.Errorf("%s: the step from event %d has %s out of place", name, step.From, f.Kind.Name)
				}
				previous = max(previous, stage)
			}
		}
	}
	if races == 0 {
		t.Error("no trace has a race")
	}
}

func TestScreenOfRealRaceNamesAllRivals(t *testing.T) {
	for name, want := range map[string]struct{ wake, lose int }{
		"herd":                         {4, 3},
		"herd-late-wakeup":             {4, 3},
		"herd-20":                      {19, 18},
		"crash-ephemeral-early-winner": {3, 2},
		"discovery":                    {4, 0}, // its second race only repeats the first
	} {
		rec := fixture.OpenRealTrace(t, name)
		screens := 0
		for _, step := range shownSteps(rec) {
			if onlyRace(rec.Trace, step) == nil {
				continue
			}
			screens++
			subjects := map[*fact.Kind][]trace.Node{}
			for _, f := range factsOf(rec, step) {
				subjects[f.Kind] = f.Who
			}
			woken := len(subjects[fact.WakesOnDeletion]) + len(subjects[fact.WakesOnChildren])
			losers := subjects[fact.LosesRace]
			if woken != want.wake || len(losers) != want.lose || !slices.Equal(losers, subjects[fact.WatchesWithOthers]) {
				t.Errorf("%s: in the step from event %d, %d clients wake up and %v lose, want %+v", name, step.From, woken, losers, want)
			}
		}
		if screens == 0 {
			t.Errorf("%s has no screen of a race", name)
		}
	}
}
