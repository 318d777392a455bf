// Package quizdialog asks a quiz question in the terminal.
package quizdialog

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/textedit"
)

// Question is a dialog that shows a quiz question and reads the answer.
type Question struct {
	// About is optional text shown between the question and the choices.
	About string

	question scenarios.AskedQuestion
	look     *look.Look
	selected int
	isPicked bool          // the user has selected a choice, so → submits it
	digits   string        // digits typed so far, if the choices are numbers
	unknown  string        // the last digit if it starts no choice, or ""
	input    textedit.Line // used if the question has no choices
	lines    chrome.ListLines
}

// New returns a dialog for a question.
func New(l *look.Look, question scenarios.AskedQuestion) *Question {
	const maxAnswer = 80
	return &Question{question: question, look: l, input: textedit.NewLine("", maxAnswer)}
}

// Key handles a key press and returns the answer, or "" if the user has not answered yet. The caller must handle Esc.
//
// A digit only selects a choice. If it also submitted, the Enter that most users add would skip the next step.
func (q *Question) Key(k tea.KeyPressMsg) string {
	name := k.String()
	if len(q.question.Choices) == 0 {
		if keys.TypedQuestion.ActionOf(name) == keys.Proceed {
			return strings.TrimSpace(q.input.String())
		}
		q.input.Key(k)
		return ""
	}
	q.unknown = ""
	switch keys.Question.ActionOf(name) {
	case keys.Up:
		q.pick(max(0, q.selected-1))
	case keys.Down:
		q.pick(min(q.selected+1, len(q.question.Choices)-1))
	case keys.Next: // a learner who is only stepping on must not answer by accident
		if q.isPicked {
			return q.question.Choices[q.selected]
		}
	case keys.Proceed:
		return q.question.Choices[q.selected]
	default:
		if n, err := strconv.Atoi(name); err != nil {
			return ""
		} else if !q.question.Numbered() {
			q.typeDigit(name)
		} else if n > 0 && n <= len(q.question.Choices) {
			q.pick(n - 1)
		}
	}
	return ""
}

// Paste inserts text into the answer, if the user has to type that.
func (q *Question) Paste(text string) {
	if len(q.question.Choices) == 0 {
		q.input.Insert(text)
	}
}

func (q *Question) pick(choice int) {
	q.selected = choice
	q.isPicked = true
}

// typeDigit handles a digit key when the choices are numbers. It selects the choice that equals the digits typed so
// far, or else the first that starts with them.
func (q *Question) typeDigit(name string) {
	for _, q.digits = range []string{q.digits + name, name} {
		hasPrefix := func(choice string) bool { return strings.HasPrefix(choice, q.digits) }
		if i := slices.IndexFunc(q.question.Choices, hasPrefix); i >= 0 {
			q.pick(i)
			if exact := slices.Index(q.question.Choices, q.digits); exact >= 0 {
				q.selected = exact
			}
			return
		}
	}
	q.digits, q.unknown = "", name
}

// Click selects the choice on the given line of the box. If that choice was already selected, Click returns it as the
// answer; otherwise it returns "".
func (q *Question) Click(line int) string {
	if i, ok := q.lines.At(line); ok && i == q.selected {
		return q.question.Choices[i]
	} else if ok {
		q.selected = i
	}
	return ""
}

// View renders the question in a box that is w cells wide. The choices scroll if the box would be taller than h lines.
func (q *Question) View(w, h int) []string {
	inner := max(1, chrome.ProseWidth(w-4))
	lines := look.Wrap(i18n.Text(q.question.Ask), inner)
	if q.About != "" {
		lines = append(lines, q.look.Wrap(look.Title, q.About, inner)...)
	}
	if q.unknown != "" {
		lines = append(lines, q.look.Wrap(look.Bad, quiz.Format(q.look, "unknown", "given", q.unknown), inner)...)
	}
	title := quiz.Format(q.look, "title")
	if len(q.question.Choices) == 0 {
		lines = append(lines, q.look.Signs.Point+" "+q.input.View(q.look, inner-2))
	} else {
		choices := make([][]string, len(q.question.Choices))
		for i := range choices {
			choices[i] = q.renderChoice(i, inner)
		}
		from, to := chrome.VisibleRange(choices, q.selected, max(1, h-2-len(lines)))
		q.lines.Record(1+len(lines), choices, from, to)
		title += chrome.RangeLabel(q.look, from, to, len(choices))
		lines = append(lines, slices.Concat(choices[from:to]...)...)
	}
	for i, l := range lines {
		lines[i] = " " + l
	}
	return q.look.Box(title, lines, w, len(lines)+2, true)
}

// renderChoice renders choice i, wrapped to w cells.
func (q *Question) renderChoice(i, w int) []string {
	number := ""
	if q.question.Numbered() {
		number = strconv.Itoa(i+1) + "  "
	}
	margin := 2 + look.Width(number)
	lines := look.Wrap(i18n.Choice(q.question.Ask, q.question.Choices[i]), max(1, w-margin-1))
	for n, l := range lines {
		lead := strings.Repeat(" ", margin)
		switch {
		case i == q.selected && n == 0:
			lines[n] = q.look.Paint(look.Select, q.look.Signs.Point+" "+number+l+" ")
		case i == q.selected:
			lines[n] = q.look.Paint(look.Select, lead+l+" ")
		case n == 0:
			lines[n] = "  " + q.look.Paint(look.Key, number) + l
		default:
			lines[n] = lead + l
		}
	}
	return lines
}
