package challenge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

const minWidth, minHeight = 60, 20

// View renders the code and the menu, beside the picture and the narration of the last move.
func (m *Model) View() string {
	l, p := m.look, m.Position
	if m.w < minWidth || m.h < minHeight {
		return strings.Join(l.FitAll(look.Wrap(messages.T("small", "w", minWidth, "h", minHeight), m.w), m.w, m.h), "\n")
	}
	header := l.Fit(" "+l.Paint(look.Title, i18n.Text(m.Challenge.Title)), m.w-look.Width(p.Score)-1) + l.Paint(look.Faint, p.Score)
	lines := append([]string{header}, m.paragraph(look.Normal, i18n.Text(m.Challenge.Goal))...)
	room, codeTitle := m.h-len(lines)-1, messages.T("code", "lock", m.Challenge.Lock)
	if m.fullCode {
		rows, _ := m.codeRows(m.w - 2)
		m.scroll = max(0, min(m.scroll, len(rows)-room+2))
		lines = append(lines, l.Box(codeTitle, rows[m.scroll:], m.w, room, true)...)
	} else {
		status := m.status()
		room -= len(status)
		left, lower := m.w*3/5, room*3/7
		if p.Outlook == check.Won {
			lower = 5
		}
		code := l.Box(codeTitle, m.codeExcerpt(left-2, room-lower-2), left, room-lower, false)
		lines = slices.Concat(lines, look.Beside(append(code, m.menu(left, lower)...), m.state(m.w-left, room)), status)
	}
	return strings.Join(l.FitAll(append(lines, m.footer()), m.w, m.h), "\n")
}

// paragraph wraps text to the width of the screen.
func (m *Model) paragraph(role look.Role, text string) []string {
	lines := m.look.Wrap(role, m.look.Transliterate(text), m.w-2)
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return lines
}

// status renders a notice, the verdict or the rules, in at least two lines.
func (m *Model) status() (lines []string) {
	switch p := m.Position; {
	case m.notice != "":
		lines = m.paragraph(look.Waiter, m.notice)
	case p.Outlook == check.Won:
		lines = append(m.paragraph(look.Holder, p.Verdict[0]), m.paragraph(look.Voice, p.Verdict[1])...)
	case p.Verdict != nil:
		lines = m.paragraph(look.Bad, p.Verdict[0])
	case len(p.Moves) == 0:
		lines = m.paragraph(look.Voice, messages.T("rules"))
	}
	return append(lines, make([]string, max(0, 2-len(lines)))...)
}

// codeRows wraps the code to w cells, with the clients in the margin. It also returns the rows that have clients.
func (m *Model) codeRows(w int) (rows []string, marked []int) {
	margin := 3 * m.Challenge.Clients
	for _, line := range m.Position.Code {
		lead, role := "", look.Faint
		if line.Clients != nil {
			lead, role, marked = strings.Join(line.Clients, ",")+m.look.Signs.Point, look.Fresh, append(marked, len(rows))
		} else if m.fullCode || strings.HasPrefix(line.Text, "def ") {
			role = look.Normal
		}
		text := strings.TrimLeft(line.Text, " ")
		indent := (len(line.Text) - len(text)) / 4
		for i, part := range look.Wrap(text, w-margin-indent-2) {
			lead = strings.Repeat(" ", max(0, margin-look.Width(lead))) + m.look.Paint(look.Waiter, lead)
			rows, lead = append(rows, lead+strings.Repeat(" ", 1+indent+min(i, 1))+m.look.Paint(role, part)), ""
		}
	}
	return rows, marked
}

// codeExcerpt returns at most h rows of code: those that are nearest to a client, with a mark for each gap.
func (m *Model) codeExcerpt(w, h int) (excerpt []string) {
	rows, marked := m.codeRows(w)
	order := make([]int, len(rows))
	for i := range order {
		order[i] = i
	}
	distance := func(row int) int {
		nearest := 2 * len(rows)
		for _, at := range marked {
			nearest = min(nearest, max(2*(at-row), 2*(row-at)-1)) // prefer the rows that run next
		}
		return nearest
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(distance(a), distance(b)) })
	for n := min(h, len(rows)); n > 0 && (excerpt == nil || len(excerpt) > h); n-- {
		shown := slices.Sorted(slices.Values(order[:n]))
		excerpt = nil
		for i, row := range shown {
			if i > 0 && row > shown[i-1]+1 && n > len(marked) {
				excerpt = append(excerpt, m.look.Paint(look.Faint, strings.Repeat(" ", 3*m.Challenge.Clients+1)+m.look.Signs.Ellipsis))
			}
			excerpt = append(excerpt, rows[row])
		}
	}
	return excerpt
}

func (m *Model) menu(w, h int) []string {
	var rows []string
	for i, o := range m.options() {
		role, sign := look.Normal, " "
		if i == m.selected {
			role, sign = look.Select, m.look.Signs.Point
		} else if o.Fault {
			role = look.Bad
		}
		rows = append(rows, sign+m.look.Paint(look.Key, fmt.Sprint(i+1))+" "+m.look.Paint(role, m.look.Transliterate(o.Text)))
	}
	title := messages.T("choices")
	if m.Position.Outlook == check.Won {
		title = messages.T("onward")
	}
	if len(rows) > h-2 {
		title += fmt.Sprintf(" (%d/%d)", m.selected+1, len(rows))
	}
	return m.look.Box(title, rows[max(0, m.selected-h+3):], w, h, true)
}

// state renders the picture and, until the verdict replaces it, the narration.
func (m *Model) state(w, h int) []string {
	var events []string
	if m.Position.Outlook != check.Won {
		events = m.events(w, h*3/10)
	}
	h -= len(events)
	picture := topology.Draw(scene.Latest(m.Position.Trace, m.Position.From), m.look, w-2, h-2, nil).Lines()
	return append(m.look.Box(messages.T("picture"), picture, w, h, false), events...)
}

// events renders the narration of the last move, or as many of its final sentences as fit.
func (m *Model) events(w, h int) []string {
	var rows []string
	for _, event := range slices.Backward(m.Position.Events) {
		wrapped := m.look.Wrap(look.Normal, m.look.Transliterate(event), w-2)
		if rows != nil && len(rows)+len(wrapped) > h-2 {
			break
		}
		rows = append(wrapped, rows...)
	}
	return m.look.Box(messages.T("events"), rows, w, h, false)
}

// footer renders as many key hints as fit.
func (m *Model) footer() string {
	if m.fullCode {
		return m.look.KeyBar([]look.KeyHint{keyHint("↑/↓", "key.scroll")}, keyHint("esc", "key.back"), m.w)
	}
	hints := []look.KeyHint{keyHint("1-9", "key.choose"), keyHint("h", "key.hint"), keyHint("u", "key.undo"),
		keyHint("r", "key.restart"), keyHint("c", "key.code"), keyHint("y", "key.link")}
	return m.look.KeyBar(hints, keyHint("esc", "key.leave"), m.w)
}

func keyHint(key, label string) look.KeyHint { return look.KeyHint{Key: key, Label: messages.T(label)} }
