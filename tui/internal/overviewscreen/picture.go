package overviewscreen

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/tui/internal/chrome"
)

const (
	clientsWidth                   = 22
	minServerWidth, maxServerWidth = 11, 27
	serverHeight, tallServerHeight = 3, 5
)

// picture draws the runs and the legend in at most h lines. Without room for boxes, each run takes two lines.
func (m *Model) picture(h int) (lines []string) {
	rows := m.current().Rows
	servers := 1
	for _, row := range rows {
		servers = max(servers, len(row.Servers))
	}
	rowHeight := (h - 1) / len(rows)
	width := min((m.columnWidth()-clientsWidth-4)/servers-1, maxServerWidth)
	height := serverHeight
	if rowHeight > tallServerHeight+1 {
		height = tallServerHeight
	}
	for i, row := range rows {
		if rowHeight <= serverHeight || width < minServerWidth {
			lines = append(lines, m.compactRow(i, row, (m.columnWidth()-2)/servers-1)...)
			continue
		}
		lines = append(lines, m.heading(i, row, ""))
		lines = append(lines, look.Beside(m.look.FitAll(m.servers(row, width, height), servers*(width+1)+4, height), m.clients(row, height))...)
		if rowHeight > height+1 {
			lines = append(lines, "")
		}
	}
	return append(lines, m.legend())
}

// heading draws the rule above a run, with its key, its name, any details, and its status.
func (m *Model) heading(run int, row overview.Row, details string) string {
	left := " " + m.look.Paint(look.Key, strconv.Itoa(run+1)) + " " + m.look.Paint(look.Title, m.overview.Names[run]) + m.sourceOf(run) + details + " "
	var status string
	switch {
	case row.Alarm:
		status = " " + chrome.Fill(m.look, look.Bad, " "+row.Status+" ")
	case row.Status != "":
		status = " " + m.look.Paint(look.Bad, row.Status)
	}
	rule := strings.Repeat(m.look.Signs.Horizontal, max(0, m.columnWidth()-1-look.Width(left+status)))
	return left + m.look.Paint(look.Faint, rule) + status
}

// sourceOf labels a run as real or simulated, unless all are simulated.
func (m *Model) sourceOf(run int) string {
	if m.overview.Sources == nil {
		return ""
	}
	return " " + msg.T("source", "source", m.overview.Sources[run])
}

func (m *Model) servers(row overview.Row, w, h int) []string {
	columns := [][]string{m.look.FitAll(nil, 1, h)}
	for _, s := range row.Servers {
		columns = append(columns, look.Indent(m.server(s, w, h)))
	}
	return look.Beside(columns...)
}

// server draws a box of w by h cells.
func (m *Model) server(s overview.Server, w, h int) []string {
	signs, inner := m.look.Signs, w-2
	frame, horizontal, vertical := look.Faint, signs.Horizontal, signs.Vertical
	switch {
	case s.Down:
		frame, horizontal, vertical = look.Bad, signs.Dotted, signs.Folded
	case s.Writes:
		frame = look.Normal
	}
	title := m.serverName(s)
	if s.Role != "" && look.Width(title+s.Role)+3 <= inner {
		title += " " + s.Role
	}
	side := m.look.Paint(frame, vertical)
	lines := slices.Repeat([]string{side + m.contents(s, "", inner) + side}, h)
	lines[0] = m.look.Paint(frame, signs.TopLeft+m.centre(" "+title+" ", horizontal, inner)+signs.TopRight)
	lines[h/2] = side + m.contents(s, s.Copy, inner) + side
	lines[h-1] = m.look.Paint(frame, signs.BottomLeft+strings.Repeat(horizontal, inner)+signs.BottomRight)
	return lines
}

func (m *Model) serverName(s overview.Server) string {
	switch {
	case s.Down:
		return m.look.Signs.Fault + " " + s.Name
	case s.Writes:
		return m.look.Transliterate("★ ") + s.Name
	}
	return s.Name
}

// contents draws a line of w cells inside a server. The server is filled if it has the lock.
func (m *Model) contents(s overview.Server, text string, w int) string {
	if look.Width(text) > w {
		text = s.Brief
	}
	if text != "" && look.Width(text)+4 <= w {
		text = " " + text + " "
	}
	solid, shaded := "█", "░"
	if m.look.Signs == look.ASCII {
		solid, shaded = "#", "/"
	}
	switch {
	case !s.HasLock:
		return m.look.Paint(look.Faint, m.centre(text, " ", w))
	case s.Down:
		return m.look.Paint(look.Faint, m.centre(text, shaded, w))
	case m.look.Styled():
		return chrome.Fill(m.look, look.Holder, m.centre(text, " ", w))
	}
	return m.centre(text, solid, w)
}

// centre pads text on both sides to w cells.
func (m *Model) centre(text, padding string, w int) string {
	text = m.look.Cut(text, w)
	spare := max(0, w-look.Width(text))
	return strings.Repeat(padding, spare/2) + text + strings.Repeat(padding, spare-spare/2)
}

func (m *Model) clients(row overview.Row, h int) []string {
	lines := make([]string, h)
	for i, c := range row.Clients {
		lines[(h-overview.MaxClients)/2+i] = m.client(c, c.Name+" "+c.Label)
	}
	return lines
}

// client draws a text with the sign and the color of a client's state.
func (m *Model) client(c overview.Client, text string) string {
	role, sign := look.Faint, "·"
	switch {
	case c.Alarm:
		role, sign = look.Bad, "!"
	case c.State == scene.Holding:
		role, sign = look.Holder, "●"
	case c.State == scene.Waiting:
		role, sign = look.Waiter, "○"
	case c.State == scene.Active:
		role, sign = look.Normal, "▸"
	case c.State == scene.Crashed, c.State == scene.Failed:
		role, sign = look.Bad, "✗"
	}
	return m.look.Paint(role, m.look.Transliterate(sign+" "+text))
}

// compactRow draws the clients in the heading, and below it each server in w cells.
func (m *Model) compactRow(run int, row overview.Row, w int) []string {
	const nameWidth = 5
	var clients strings.Builder
	clients.WriteString(strings.Repeat(" ", widest(m.overview.Names)-look.Width(m.overview.Names[run])))
	for _, c := range row.Clients {
		clients.WriteString("  " + m.client(c, c.Name))
	}
	var line strings.Builder
	line.WriteString(" ")
	for _, s := range row.Servers {
		name := m.serverName(s)
		name = strings.Repeat(" ", max(0, nameWidth-look.Width(name))) + name
		if s.Down {
			name = m.look.Paint(look.Bad, name)
		}
		line.WriteString(" " + name + "[" + m.contents(s, s.Copy, min(w, maxServerWidth)-nameWidth-2) + "]")
	}
	return []string{m.heading(run, row, clients.String()), line.String()}
}

// legend explains the marks that the current screen uses.
func (m *Model) legend() string {
	var writes, live, stopped string
	for _, row := range m.current().Rows {
		for _, s := range row.Servers {
			if s.Writes {
				writes = m.legendEntry(m.look.Transliterate("★"), "legend.writes")
			}
			switch {
			case s.HasLock && s.Down:
				stopped = m.legendEntry(m.contents(s, "", 1), "legend.stopped")
			case s.HasLock:
				live = m.legendEntry(m.contents(s, "", 1), "legend.copy")
			}
		}
	}
	if live+stopped == "" {
		return " " + m.look.Paint(look.Faint, msg.T("legend.servers")) + " " + writes
	}
	return strings.TrimSuffix(writes+live+stopped, " ")
}

func (m *Model) legendEntry(mark, key string) string {
	return " " + mark + " " + m.look.Paint(look.Faint, msg.T(key)) + " "
}
