package tui

import (
	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/tui/internal/finale"
	"lockstep/tui/internal/player"
)

// trackProgress updates the progress of the current lesson if the user has finished it or solved its exercise.
func (a *App) trackProgress() {
	if isActive[*finale.Model](a) { // also after the board of an exercise has covered it
		a.lesson = course.Finale
	}
	if a.lesson == "" || a.isConfirming() { // the real run is not the lesson
		return
	}
	watched := "watch." + a.lesson // see [coursemap.Model.Finished]
	if p, ok := a.top().(*player.Model); ok && p.Solved() {
		if it := course.Find(watched); it != nil && it.Key() == a.lesson && a.progress.Of(a.lesson) < progress.Done {
			a.saveProgress(watched, progress.Opened)
		}
		a.saveProgress(a.lesson, progress.Solved)
	}
	if s, ok := a.top().(interface{ AtEnd() bool }); ok && s.AtEnd() {
		if a.progress.Of(watched) == progress.Opened {
			a.saveProgress(watched, progress.Done)
		}
		a.saveProgress(a.lesson, progress.Done)
	}
}

// leaveItem is called when the course is the active screen again. It moves on if the user has just finished an item.
func (a *App) leaveItem() {
	if a.item != nil && !a.repeating && a.course.Finished(a.item) {
		a.course.Advance(true)
	}
	a.item, a.browser, a.stepper = nil, nil, nil
}

// A stepper is a screen that shows a lesson step by step.
type stepper interface {
	Step() (step, steps int)
	GoToStep(step int)
}

// trackStep saves the step of the course's lesson, or returns to the saved step if the lesson has just opened.
func (a *App) trackStep() {
	s, ok := a.top().(stepper)
	if !ok || a.item == nil || a.item.Kind != course.Watch && a.item.Kind != course.Compare {
		return
	}
	step, steps := s.Step()
	if a.stepper == nil {
		a.stepper = s
		for i := 2; i <= min(a.savedStep(), steps); i++ { // the steps on the way count as visited
			s.GoToStep(i)
		}
	} else if s == a.stepper && step != a.savedStep() && step < steps { // a jump to the end is no progress
		a.progress.SetEditionStep(a.item.ID(), a.edition, step)
	}
}
