package challenge

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"lockstep/internal/board"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

const minWidth, minHeight = 60, 20

func (m *Model) tooSmall() bool { return m.w < minWidth || m.h < minHeight }

// View renders the screen.
func (m *Model) View() string {
	return strings.Join(m.help.Over(m.look, m.lines(), m.w, m.helpLines), "\n")
}

func (m *Model) helpLines(w int) []string {
	keys := messages.T("help")
	if m.win != nil {
		keys += "\n" + messages.T("help.won")
	}
	return slices.Concat(look.Wrap(messages.T("rules"), w), []string{""}, help.Table(m.look, keys, w))
}

func (m *Model) lines() []string {
	l, p := m.look, m.Position
	if m.tooSmall() {
		return keybar.TooSmall(l, messages.T("small", "w", minWidth, "h", minHeight), m.w, m.h)
	}
	title := i18n.Text(m.Challenge.Title)
	if m.Item != nil {
		title = l.Transliterate(m.Item.Heading())
		if look.Width(title+p.Score)+3 > m.w {
			title = l.Transliterate(m.Item.Title())
		}
	}
	header := l.Fit(" "+l.Paint(look.Title, title), m.w-look.Width(p.Score)-1) + l.Paint(look.Faint, p.Score)
	room := m.h - 2
	var body []string
	switch {
	case m.fullCode:
		body = m.fullView(room)
	case m.win != nil:
		body = m.winView(room)
	default:
		body = m.playView(room)
	}
	lines := slices.Concat([]string{header}, l.FitAll(body, m.w, room), []string{m.footer()})
	return l.FitAll(lines, m.w, m.h)
}

// playView renders the goal and the code, above the menu and the log. In a wide window, the picture is beside them.
func (m *Model) playView(h int) []string {
	w := boardview.TextWidth(m.w)
	goal := m.paragraph(look.Title, i18n.Text(m.Challenge.Goal), w)
	znodes := m.paragraph(look.Normal, m.board.Znodes, w)
	room := h - len(goal) - len(znodes) - 2                                      // two headings
	code, _ := m.code(w).Excerpt(room - min(max(2, len(m.Position.Choices)), 4)) // a longer menu scrolls
	room -= len(code)

	menu, menuWidth := m.menu(room)
	lower := look.Beside(m.section("choices", menu, menuWidth, room), m.section("events", m.recentEvents(w-menuWidth, room), w-menuWidth, room))
	lines := slices.Concat(goal, m.section("code", code, w, len(code)), znodes, lower)
	if w == m.w {
		return lines
	}
	latest := scene.NewChallengeLayout(m.Position.Trace, m.Challenge.Faults["lost-reply"]).End(m.Position.From)
	if m.Item.Hides(course.Timers) {
		latest.HideTimers()
	}
	return look.Beside(m.look.FitAll(lines, w, h), boardview.Picture(m.look, latest, m.w-w, h))
}

// winView renders the verdict, the board and the ways to continue.
func (m *Model) winView(h int) []string {
	verdict := append(m.paragraph(look.Holder, m.Position.Verdict[0], m.w), m.paragraph(look.Voice, m.win.Run.Cause, m.w)...)
	menu, _ := m.menu(h)
	if m.notice != "" {
		menu = append(menu, m.paragraph(look.Waiter, m.notice, m.w)...)
	}
	return slices.Concat(verdict, m.win.Render(m.look, m.w, h-len(verdict)-len(menu)), menu)
}

// fullView renders all of the code and the log, which the user can scroll.
func (m *Model) fullView(h int) []string {
	code := m.code(m.w).Rows
	log := m.logRows(m.w, math.MaxInt)
	rows := append(m.section("code", code, m.w, len(code)), m.section("events", log, m.w, len(log))...)
	m.scroll = max(0, min(m.scroll, len(rows)-h))
	return rows[m.scroll:]
}

// section renders the heading with the given message key, followed by h rows.
func (m *Model) section(key string, rows []string, w, h int) []string {
	rule, title := m.look.Signs.Horizontal, " "+messages.T(key)+" "
	heading := m.look.Paint(look.Faint, rule+title+strings.Repeat(rule, max(0, w-look.Width(title)-2)))
	return m.look.FitAll(append([]string{heading}, rows...), w, h+1)
}

// paragraph wraps text to w cells, including a margin on each side.
func (m *Model) paragraph(role look.Role, text string, w int) []string {
	return look.Indent(m.look.Wrap(role, m.look.Transliterate(text), w-2))
}

func (m *Model) code(w int) *boardview.Code {
	return boardview.LayOut(m.look, m.board.Code, 3*m.Challenge.Clients, w, false)
}

// menu renders at most h options, including the selected one. It also returns the width that all of them need.
func (m *Model) menu(h int) (rows []string, w int) {
	w = look.Width(messages.T("choices")) + 6
	options := m.options()
	for i, o := range options {
		role, sign := look.Normal, " "
		if i == m.selected && !m.endsItem() {
			role, sign = look.Select, m.look.Signs.Point
		} else if o.Fault {
			role = look.Bad
		}
		row := sign + m.look.Paint(look.Key, fmt.Sprint(o.Number)) + " " + m.look.Paint(role, m.look.Transliterate(o.Text))
		rows = append(rows, row)
		w = max(w, look.Width(row)+1)
	}
	if len(rows) > h {
		top := max(0, m.selected-h+2)
		position := m.look.Paint(look.Faint, fmt.Sprintf("   %s %d/%d", m.look.Signs.Ellipsis, m.selected+1, len(options)))
		rows = append(rows[top:top+h-1], position)
	}
	return rows, min(w, m.w*3/5)
}

// logRows renders the end of the log in at most h rows.
func (m *Model) logRows(w, h int) []string {
	var entries []board.Entry
	for _, text := range m.board.Log {
		entries = append(entries, board.Entry{Text: text})
	}
	return boardview.Log(m.look, entries, -1, w, h)
}

// recentEvents renders the end of the log in at most h rows, followed by a notice, the verdict or the rules. While a
// move is left, only a hint tells the player that the game is lost.
func (m *Model) recentEvents(w, h int) []string {
	var status []string
	switch p := m.Position; {
	case m.notice != "":
		status = m.paragraph(look.Waiter, m.notice, w)
	case len(p.Choices) == 0:
		status = m.paragraph(look.Bad, p.Verdict[0], w)
	case len(p.Moves) == 0:
		status = m.paragraph(look.Voice, messages.T("rules"), w)
	}
	return append(m.logRows(w, h-len(status)), status...)
}

// footer renders as many key hints as fit.
func (m *Model) footer() string {
	if m.fullCode {
		return keybar.Draw(m.look, m.w, keyHint("↑/↓", "key.scroll"), keybar.Help(), keybar.Back())
	}
	hints := []look.KeyHint{keyHint("1-9", "key.choose"), keyHint("h", "key.hint"), keyHint("u", "key.undo"),
		keyHint("r", "key.restart"), keyHint("c", "key.code"), keyHint("y", "key.link")}
	if m.win != nil {
		hints = []look.KeyHint{boardview.Hint("←/→", "move"), keyHint("1-9", "key.choose"), boardview.Hint("T", "picture"),
			keyHint("u", "key.undo"), keyHint("r", "key.restart"), keyHint("y", "key.link")}
	}
	if m.endsItem() {
		hints = slices.Insert(hints, 0, look.KeyHint{Key: "enter", Label: course.ContinueLabel()})
	}
	return keybar.Draw(m.look, m.w, append(hints, keybar.Help(), keyHint("esc", "key.leave"))...)
}

func keyHint(key, label string) look.KeyHint { return look.KeyHint{Key: key, Label: messages.T(label)} }
