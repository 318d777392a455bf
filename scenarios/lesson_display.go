package scenarios

import (
	"strings"

	"lockstep/internal/i18n"
)

// DisplayTags returns the scenario's tags in the display language.
func (s *Scenario) DisplayTags() []string {
	english := strings.Join(s.Tags, ", ")
	if text := i18n.Text(english); text != english {
		return strings.Split(text, ", ")
	}
	return s.Tags
}

// DisplayQuestions returns the questions that the scenario answers as Markdown in the display language: a heading and a
// list. It returns "" if there are none.
func (s *Scenario) DisplayQuestions() string {
	if len(s.Questions) == 0 {
		return ""
	}
	var text strings.Builder
	text.WriteString("**" + i18n.Display.T("lesson.questions") + "**\n\n")
	for _, question := range s.Questions {
		text.WriteString("- " + i18n.Text(question) + "\n")
	}
	return text.String()
}
