// Package lessontext renders the background reading of a lesson, for the screens that can open it.
package lessontext

import (
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/prose"
)

var msg = i18n.Area("player")

// A Text is the title, goal, text and sources of a lesson.
type Text struct {
	look     *look.Look
	plan     *scenarios.Plan
	markdown *prose.Text
}

// Of returns the text of a plan's lesson.
func Of(l *look.Look, plan *scenarios.Plan) *Text { return &Text{l, plan, prose.New(l)} }

// Title returns the title of a box with the text.
func Title() string { return msg.T("title.about") }

// Lines renders the text in w cells. A blank line follows each of its parts.
func (t *Text) Lines(w int) []string {
	scenario := t.plan.Scenario
	lines := []string{t.look.Paint(look.Title, i18n.Text(scenario.Title))}
	if scenario.Goal != "" {
		lines = append(lines, look.Wrap(i18n.Text(scenario.Goal), w)...)
	}
	lines = append(lines, "")
	if t.plan.Text != "" {
		lines = append(lines, t.markdown.Draw(scenarios.ExpandTitles(t.plan.Text), w)...)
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
