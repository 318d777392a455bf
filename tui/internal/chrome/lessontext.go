package chrome

import (
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/prose"
	"lockstep/scenarios"
)

// This file renders the background reading of a lesson, for the screens that can open it.

var lessonMessages = i18n.Area("player")

// A LessonText is the title, goal, text and sources of a lesson.
type LessonText struct {
	look     *look.Look
	plan     *scenarios.Plan
	markdown *prose.Text
}

// LessonTextOf returns the text of a plan's lesson.
func LessonTextOf(l *look.Look, plan *scenarios.Plan) *LessonText {
	return &LessonText{l, plan, prose.New(l)}
}

// LessonTextTitle returns the title of a box with the text.
func LessonTextTitle() string { return lessonMessages.T("title.about") }

// Lines renders the text in w cells. A blank line follows each of its parts.
func (t *LessonText) Lines(w int) []string {
	scenario := t.plan.Scenario
	lines := []string{t.look.Paint(look.Title, i18n.Text(scenario.Title))}
	if scenario.Goal != "" {
		lines = append(lines, look.Wrap(i18n.Text(scenario.Goal), w)...)
	}
	lines = append(lines, "")
	if t.plan.Text != "" {
		lines = append(lines, t.markdown.Draw(course.ExpandTitles(t.plan.Text), w)...)
		lines = append(lines, "")
	}
	if questions := scenario.DisplayQuestions(); questions != "" {
		lines = append(lines, t.markdown.Draw(questions, w)...)
		lines = append(lines, "")
	}
	if len(scenario.Sources) > 0 {
		lines = append(lines, t.look.Paint(look.Title, i18n.Display.T("lesson.sources")))
		for _, source := range scenario.Sources {
			lines = append(lines, look.Wrap(source, w)...)
		}
		lines = append(lines, "")
	}
	return lines
}
