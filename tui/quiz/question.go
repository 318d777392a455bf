package quiz

import (
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/bubbles/cursor"
	"github.com/charmbracelet/bubbles/textinput"
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/list"
	"lockstep/tui/look"
)

// Question is a question on the screen, which has the keys for as long as it is there.
type Question struct {
	// About stands between what is asked and the choices; it may be empty.
	About string

	asked  scenarios.Asked
	look   *look.Look
	chosen int
	typed  string          // of a choice that is a number
	input  textinput.Model // where there are no choices
	lines  list.Lines
}

// Put puts a question on the screen.
func Put(l *look.Look, asked scenarios.Asked) *Question {
	q := &Question{asked: asked, look: l}
	if len(asked.Choices) == 0 {
		q.input = textinput.New()
		q.input.Prompt = l.Signs.Point + " "
		q.input.CharLimit = 80
		q.input.Cursor.SetMode(cursor.CursorStatic)
		q.input.Focus()
	}
	return q
}

// Keys is what the line at the bottom says meanwhile.
func (q *Question) Keys() string {
	if len(q.asked.Choices) == 0 {
		return Say(q.look, "keys.typed")
	}
	if !q.asked.Numbered() {
		return Say(q.look, "keys.numbers")
	}
	return Say(q.look, "keys.choices")
}

// Key takes a key, and gives the answer; "" until there is one. Esc is for whoever has put the question.
func (q *Question) Key(k tea.KeyMsg) string {
	name := k.String()
	if len(q.asked.Choices) == 0 {
		if name == "enter" {
			return strings.TrimSpace(q.input.Value())
		}
		q.input, _ = q.input.Update(k)
		return ""
	}
	switch name {
	case "up", "k":
		q.chosen = max(0, q.chosen-1)
	case "down", "j":
		q.chosen = min(q.chosen+1, len(q.asked.Choices)-1)
	case "enter":
		return q.asked.Choices[q.chosen]
	default:
		if n, err := strconv.Atoi(name); err != nil {
			return ""
		} else if !q.asked.Numbered() {
			return q.digit(name)
		} else if n > 0 && n <= len(q.asked.Choices) {
			return q.asked.Choices[n-1]
		}
	}
	return ""
}

// digit is typed where the choices are numbers themselves. It chooses the first that begins so, and answers as soon as no
// other one could be meant.
func (q *Question) digit(name string) string {
	for _, q.typed = range []string{q.typed + name, name} {
		begins := func(choice string) bool { return strings.HasPrefix(choice, q.typed) }
		if i := slices.IndexFunc(q.asked.Choices, begins); i >= 0 {
			if q.chosen = i; q.asked.Choices[i] == q.typed && !slices.ContainsFunc(q.asked.Choices[i+1:], begins) {
				return q.typed
			}
			return ""
		}
	}
	q.typed = ""
	return ""
}

// Click chooses what is on a line of the box, and gives it as the answer if it was chosen already.
func (q *Question) Click(line int) string {
	if i, ok := q.lines.At(line); ok && i == q.chosen {
		return q.asked.Choices[i]
	} else if ok {
		q.chosen = i
	}
	return ""
}

// View draws the question in a box that is w cells wide, and as high as it has to be, but not higher than h if some of
// the choices can be left out.
func (q *Question) View(w, h int) []string {
	inner := max(1, w-4)
	lines := append(look.Wrap(i18n.Text(q.asked.Ask), inner), q.look.Wrap(look.Title, q.About, inner)...)
	title := Say(q.look, "title")
	if len(q.asked.Choices) == 0 {
		q.input.Width = max(1, inner-4)
		lines = append(lines, q.look.Fit(q.input.View(), inner))
	} else {
		choices := make([][]string, len(q.asked.Choices))
		for i := range choices {
			choices[i] = q.choice(i, inner)
		}
		from, to := list.Around(choices, q.chosen, max(1, h-2-len(lines)))
		q.lines.Note(1+len(lines), choices, nil, from, to)
		title += list.Span(q.look, from, to, len(choices))
		lines = append(lines, slices.Concat(choices[from:to]...)...)
	}
	for i, l := range lines {
		lines[i] = " " + l
	}
	return q.look.Box(title, lines, w, len(lines)+2, true)
}

// choice draws one of the choices, in as many lines as it needs.
func (q *Question) choice(i, w int) []string {
	number := ""
	if q.asked.Numbered() {
		number = strconv.Itoa(i+1) + "  "
	}
	margin := 2 + look.Width(number)
	lines := look.Wrap(i18n.Choice(q.asked.Ask, q.asked.Choices[i]), max(1, w-margin-1))
	for n, l := range lines {
		lead := strings.Repeat(" ", margin)
		switch {
		case i == q.chosen && n == 0:
			lines[n] = q.look.Paint(look.Select, q.look.Signs.Point+" "+number+l+" ")
		case i == q.chosen:
			lines[n] = q.look.Paint(look.Select, lead+l+" ")
		case n == 0:
			lines[n] = "  " + q.look.Paint(look.Key, number) + l
		default:
			lines[n] = lead + l
		}
	}
	return lines
}
