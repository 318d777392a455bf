package overviewscreen

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/click"
)

// A prediction holds the user's answers to the question.
type prediction struct {
	choices     []int // for each run
	selected    int   // the run that the next digit answers for
	isTouched   bool  // the user has picked a choice, so → does not submit by accident
	isSubmitted bool
}

// choiceList names the click targets of the choices, which are numbered through all runs.
const choiceList = "choice"

// IsAsking reports whether the question is open.
func (m *Model) IsAsking() bool {
	return !m.atSummary() && m.current().Asks && !m.prediction.isSubmitted
}

// handleQuestionKey reports whether the question has used a key.
func (m *Model) handleQuestionKey(action keys.Action, key string) bool {
	p := &m.prediction
	switch action {
	case keys.Up:
		p.selected = max(0, p.selected-1)
	case keys.Down:
		p.selected = min(p.selected+1, len(p.choices)-1)
	case keys.Choose:
		if choice := m.choiceFor(key); choice >= 0 {
			p.pick(p.selected, choice)
		}
	case keys.Back:
		m.next()
	case keys.Next, keys.Proceed:
		if action == keys.Next && !p.isTouched {
			m.notice = quiz.Format(m.look, "choose")
			break
		}
		p.isSubmitted = true
		m.next()
	default:
		return false
	}
	return true
}

// choiceFor returns the index of the choice that a digit selects, or -1.
func (m *Model) choiceFor(digit string) int {
	for i := range m.overview.Question.Choices {
		if m.digitOf(i) == digit {
			return i
		}
	}
	return -1
}

// digitOf returns the key of a choice: the choice itself if all of them are such keys, and otherwise its position.
func (m *Model) digitOf(choice int) string {
	choices := m.overview.Question.Choices
	if slices.ContainsFunc(choices, func(c string) bool { return keys.Overview.ActionOf(c) != keys.Choose }) {
		return string(rune('1' + choice))
	}
	return choices[choice]
}

// pick answers for one run, and selects the next.
func (p *prediction) pick(run, choice int) {
	p.choices[run] = choice
	p.selected = min(run+1, len(p.choices)-1)
	p.isTouched = true
}

func (m *Model) clickChoice(hit click.Hit) {
	if hit.List == choiceList && m.IsAsking() {
		n := len(m.overview.Question.Choices)
		m.prediction.pick(hit.Index/n, hit.Index%n)
	}
}

// verdict must be called only after the user has answered.
func (m *Model) verdict(run int) overview.Feedback {
	return m.overview.Question.Feedback[run][m.prediction.choices[run]]
}

// choiceLines draws the choices of each run, followed by its own part of the question.
func (m *Model) choiceLines() (lines []string) {
	for run := range m.overview.Runs {
		pointer := "  "
		if run == m.prediction.selected {
			pointer = m.look.Paint(look.Voice, m.look.Signs.Point) + " "
		}
		var text string
		for _, note := range m.current().Notes {
			if note.Run == run {
				text = note.Text
			}
		}
		lines = append(lines, m.hang(pointer+m.name(run)+m.choices(run)+"  ", look.Faint, text)...)
	}
	return lines
}

func (m *Model) choices(run int) string {
	var drawn []string
	all := m.overview.Question.Choices
	for i, choice := range all {
		if digit := m.digitOf(i); digit != choice {
			choice = digit + ":" + choice
		}
		text := " " + choice + " "
		if i == m.prediction.choices[run] {
			text = m.look.Paint(look.Select, "["+choice+"]")
		}
		drawn = append(drawn, click.Item(m.look, choiceList, run*len(all)+i, text))
	}
	return strings.Join(drawn, " ")
}
