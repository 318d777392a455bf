package tui

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/scenarios"
)

// A saved step counts the steps of one edition of a lesson, so the course resumes in that edition.

// editionToResume returns the edition in which an item opens.
func (a *App) editionToResume(it *course.Item) int {
	latest := scenarios.LatestEdition(it.Name)
	if a.progress.Position() != it.ID() || a.progress.Step() <= 1 {
		return latest
	}
	return min(a.progress.Edition(), latest) // a newer version of Lockstep may have saved it
}

// savedStep returns the step at which the open item resumes.
func (a *App) savedStep() int {
	if a.progress.Edition() != a.edition {
		return 1
	}
	return a.progress.Step()
}

// isNewerEditionOfItem reports whether a plan is the open item's lesson in a later edition.
func (a *App) isNewerEditionOfItem(plan *scenarios.Plan) bool {
	return a.stepper != nil && a.item != nil && plan.Scenario.Lesson() == a.item.Name && plan.Scenario.Edition() > a.edition
}

// restartItem opens the current item at its beginning, and so in its latest edition.
func (a *App) restartItem() tea.Cmd {
	for len(a.screens) > 1 {
		a.pop()
	}
	a.stepper = nil
	a.progress.SetPosition(a.item.ID()) // a failure becomes a notice
	return a.startItem(a.item)
}
