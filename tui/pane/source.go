package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cells"
	"lockstep/trace"
	"lockstep/tui/look"
)

// Source shows the lock's own code, with each process at the line that it has reached.
type Source struct {
	top      int  // the first line on the screen
	seen     int  // events that there were when it was last drawn; −1 before
	scrolled bool // by the reader, since the last step
	differs  bool // what a repair changes, or the reader has, is shown in place of the code
}

func NewSource() *Source { return &Source{seen: -1} }

func (*Source) Name() string { return paneText.T("source.name") }
func (*Source) Help() string { return paneText.T("source.help") }

// Key scrolls, and shows what is changed.
func (s *Source) Key(m *Moment, key string) bool {
	switch key {
	case "d":
		if before, _, _ := m.versions(); before == nil {
			return false
		}
		s.differs, s.top = !s.differs, 0
	case "up", "k":
		s.top--
	case "down", "j":
		s.top++
	case "pgup":
		s.top -= 10
	case "pgdown":
		s.top += 10
	default:
		return false
	}
	s.top, s.scrolled = max(0, s.top), true
	return true
}

// View draws the code with the processes in a margin.
func (s *Source) View(m *Moment, w, h int) []string {
	if before, _, _ := m.versions(); s.differs && before != nil {
		return s.difference(m, w, h)
	}
	listing := listingOf(m.Rec.Plan.Recipe)
	by, acting := m.standing(listing)
	status := m.returned(w - 2)
	room := h
	if status != "" && h > 3 {
		room--
	} else {
		status = ""
	}
	margins := map[int]string{}
	var names []string
	for line, nodes := range by {
		margins[line] = m.margin(nodes, max(4, w/4))
		names = append(names, margins[line])
	}
	margin := widest(max(4, w/4), names...)
	// Code is wrapped rather than cut: a row is a line, or what goes on from the row before.
	var rows []string
	actingRow := -1
	for n := range listing.lines {
		l := &listing.lines[n]
		who, here := margins[n]
		lead := m.Look.Paint(look.Faint, m.Look.Fit("", margin)) + "  "
		role := look.Normal
		if here {
			mark := look.Waiter
			if n == acting {
				mark, actingRow = look.Focus, len(rows)
			}
			role = look.Fresh
			who = m.Look.Cut(who, margin)
			lead = strings.Repeat(" ", max(0, margin-look.Width(who))) + m.Look.Paint(mark, who+" "+m.Look.Signs.Point)
		}
		code, comment := l.Code, l.Comment
		if w < 72 { // the code is indented half as far
			code = code[(len(code)-len(strings.TrimLeft(code, " ")))/2:]
		}
		if l.Number == 0 {
			comment = m.Look.Signs.Horizontal + m.Look.Signs.Horizontal + " " + comment
		}
		for i, text := range m.wrapCode(code, comment, role, w-margin-3) {
			if i > 0 {
				lead = strings.Repeat(" ", margin+2)
			}
			rows = append(rows, lead+" "+text)
		}
	}
	s.scroll(m, actingRow, len(rows), room)
	var lines []string
	if status != "" {
		lines = append(lines, m.Look.Paint(look.Holder, m.Look.Signs.Holds)+" "+status)
	}
	return m.Look.FitAll(append(lines, rows[s.top:min(len(rows), s.top+room)]...), w, h)
}

// Standing says who is at which lines of the recipe's listing, the line of whoever acted last, or −1, and who has come back
// from acquire.
func (*Source) Standing(m *Moment) (names map[int]string, acting int, returned string) {
	by, acting := m.standing(listingOf(m.Rec.Plan.Recipe))
	names = map[int]string{}
	for line, nodes := range by {
		names[line] = m.named(nodes, mostSaid)
	}
	return names, acting, m.returned(anyWidth)
}

// standing are the processes at each line of the code, and the line of whoever acted last, who comes first there; −1 if that
// is none.
func (m *Moment) standing(code *listing) (by map[int][]trace.Node, acting int) {
	at := m.positions(code)
	acting, actor := -1, trace.NoNode
	for _, n := range actors(m) {
		if line, ok := at[n]; ok {
			acting, actor = line, n
			break
		}
	}
	by = map[int][]trace.Node{}
	for n, line := range at {
		by[line] = append(by[line], n)
	}
	for _, nodes := range by {
		slices.SortFunc(nodes, func(a, b trace.Node) int {
			switch actor {
			case a:
				return -1
			case b:
				return 1
			}
			return cmp.Compare(a, b)
		})
	}
	return by, acting
}

// wrapCode breaks a line of code and its comment into rows of at most w cells; what goes on is
// indented once more than where it begins.
func (m *Moment) wrapCode(code, comment string, role look.Role, w int) []string {
	if look.Width(code)+look.Width(comment) <= w || w < 12 {
		return []string{m.Look.Paint(role, code) + m.Look.Paint(look.Faint, comment)}
	}
	if strings.TrimSpace(code) == "" {
		code, comment = "", code+comment
	}
	indent := code + comment
	indent = indent[:len(indent)-len(strings.TrimLeft(indent, " "))] + "  "
	indent = indent[:min(len(indent), w/2)]
	var rows []string
	for _, part := range []struct {
		text string
		role look.Role
	}{{code, role}, {comment, look.Faint}} {
		text := strings.TrimRight(part.text, " ")
		for first := true; strings.TrimSpace(text) != ""; first = false {
			if !first || len(rows) > 0 {
				text = strings.TrimLeft(text, " ")
				word := cells.Segments(text)[0] // the indent shrinks to make room for the first word
				if end := strings.IndexAny(word, " "+joints); end >= 0 {
					word = text[:end+1]
				}
				text = indent[:max(0, min(len(indent), w-look.Width(word)))] + text
			}
			cut := len(text)
			if look.Width(text) > w {
				cut = breakAt(text, w)
			}
			rows = append(rows, m.Look.Paint(part.role, text[:cut]))
			text = text[cut:]
		}
	}
	return rows
}

// joints are what code can be broken behind.
const joints = "(,{"

// breakAt returns the byte offset at which to break a line that is wider than w cells: between words,
// or else after a joint or a dot, or else after the last character that fits.
func breakAt(text string, w int) int {
	fits := len(ansi.Truncate(text, w, ""))
	indent := len(text) - len(strings.TrimLeft(text, " #"))
	at, start := 0, 0
	for _, segment := range cells.Segments(text) {
		if end := start + len(strings.TrimRight(segment, " ")); end <= fits {
			at = end
		}
		start += len(segment)
	}
	if at > indent {
		return at
	}
	for _, after := range []string{joints, "."} {
		if at := strings.LastIndexAny(text[:fits], after) + 1; at > indent {
			return at
		}
	}
	return fits
}

// scroll keeps the line of whoever acted last in view, unless the reader has looked elsewhere since.
func (s *Source) scroll(m *Moment, acting, lines, h int) {
	if s.seen != m.N() {
		s.seen, s.scrolled = m.N(), false
	}
	if !s.scrolled && acting >= 0 && (acting < s.top+1 || acting > s.top+h-2) {
		s.top = acting - h/2
	}
	s.top = max(0, min(s.top, lines-h))
}

// margin names the processes at one line, in w cells if that is possible.
func (m *Moment) margin(nodes []trace.Node, w int) string {
	var forms []string
	for most := min(len(nodes), 2); most > 0; most-- {
		var names []string
		for _, n := range nodes[:most] {
			names = append(names, m.who(n))
		}
		text := strings.Join(names, ",")
		if more := len(nodes) - most; more > 0 {
			text = m.label("source.more", "who", text, "n", strconv.Itoa(more))
		}
		forms = append(forms, text)
	}
	if len(nodes) > 1 {
		forms = append(forms, worded(m.label("source.many", "n", strconv.Itoa(len(nodes)))).all()...)
	}
	return longest(w, forms)
}

// returned says who has come back from acquire, and is in none of the lock's lines.
func (m *Moment) returned(w int) string {
	holders := slices.DeleteFunc(m.State().Believers(), func(n trace.Node) bool { return m.State().Procs[n].Phase != trace.Holding })
	if len(holders) == 0 {
		return ""
	}
	return m.fitting(w, "source.returned", "who", m.named(holders, 4), "n", strconv.Itoa(len(holders)))
}
