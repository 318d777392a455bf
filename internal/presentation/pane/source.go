package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/presentation/look"
	"lockstep/internal/recipe"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/keys"
	"lockstep/trace"
)

// Source shows the lock's recipe and marks the line that each client has reached.
type Source struct {
	HidesComments bool // and the lines that describe the recipe

	top      int  // first visible row
	end      int  // the row after the last visible one, in the latest view
	rows     int  // the number of rows that the latest view had to choose from
	lastN    int  // value of Moment.N at the last view, or -1
	scrolled bool // the user has scrolled since the last step
	showDiff bool // show the diff instead of the code
}

// NewSource returns a Source pane.
func NewSource() *Source { return &Source{lastN: -1} }

// Name implements [Pane].
func (*Source) Name() string { return paneText.T("source.name") }

// Help implements [Pane].
func (*Source) Help() string { return paneText.T("source.help") }

// Key implements [Keyed]. It scrolls the code and toggles the diff.
func (s *Source) Key(m *Moment, key string) bool {
	action := keys.Player.ActionOf(key)
	turnsPage := action == keys.PageUp || action == keys.PageDown
	showsAll := s.top == 0 && s.end == s.rows
	if turnsPage && showsAll && !s.showDiff {
		return false
	}
	switch action {
	case keys.Diff:
		if before, _, _ := m.recipeVersions(); before == nil {
			return false
		}
		s.showDiff, s.top = !s.showDiff, 0
	case keys.Up:
		s.top--
	case keys.Down:
		s.top++
	case keys.PageUp:
		s.top -= 10
	case keys.PageDown:
		s.top += 10
	default:
		return false
	}
	s.top, s.scrolled = max(0, s.top), true
	return true
}

// View draws the code with the clients' names in the margin.
func (s *Source) View(m *Moment, w, h int) []string {
	if before, _, _ := m.recipeVersions(); s.showDiff && before != nil {
		return s.drawDiff(m, w, h)
	}
	code := m.layOutCode(w, h, s.HidesComments)
	var lines []string
	status := m.holdersText(w - 2)
	if status != "" {
		status = m.Look.Paint(look.Holder, m.Look.Signs.Holds) + " " + status
	}
	isBeside := w >= minSteadyWidth
	hidesAcquire := code.fitsFromAcquire(h) && !code.fitsFromAcquire(h-1)
	if status != "" && h > 3 && !hidesAcquire && !isBeside {
		lines = append(lines, status)
	}
	room := h - len(lines)
	s.scroll(m, code, room)
	lines = append(lines, s.visible(code.rows, room)...)
	if isBeside {
		lines = m.withStatusBeside(lines, status, w)
	}
	return m.Look.FitAll(lines, w, h)
}

// minSteadyWidth is the width from which the pane keeps the code in its place at every step, whichever clients it names.
const minSteadyWidth = 96

// withStatusBeside writes a status at the right end of the first row that has room for it in w cells.
func (m *Moment) withStatusBeside(rows []string, status string, w int) []string {
	const gap = 2
	start := w - 1 - look.Width(status)
	if i := slices.IndexFunc(rows, func(row string) bool { return look.Width(row)+gap <= start }); i >= 0 {
		rows[i] = m.Look.Fit(rows[i], start) + status
	}
	return rows
}

// visible returns at most h of the rows, starting at the first visible one.
func (s *Source) visible(rows []string, h int) []string {
	s.rows = len(rows)
	s.end = min(s.rows, s.top+h)
	return rows[s.top:s.end]
}

// VisibleRows returns the range of rows in the latest view, and the number of all rows.
func (s *Source) VisibleRows() (from, to, all int) { return s.top, s.end, s.rows }

// A codeLayout is a rendered listing. Long lines are wrapped instead of truncated, so one line may take several rows.
type codeLayout struct {
	rows    []string
	acquire int // the row that defines the acquire function
	// The line of the most recently active client takes the rows in [activeFrom, activeTo). Both are 0 if there is none.
	activeFrom, activeTo int
}

// fitsFromAcquire reports whether h rows that start at the acquire function include the active line, if there is one.
func (c codeLayout) fitsFromAcquire(h int) bool {
	if c.activeTo == 0 {
		return true
	}
	return c.acquire <= c.activeFrom && c.activeTo <= c.acquire+h
}

// minSpacedHeight is the height from which the pane has room for the blank lines between functions.
const minSpacedHeight = 15

// layOutCode renders the recipe for a pane of w by h cells.
func (m *Moment) layOutCode(w, h int, hidesComments bool) (c codeLayout) {
	listing := cachedListing(m.Rec.Plan.Recipe)
	byLine, activeLine := m.clientsByLine(listing)
	acquireLine := slices.IndexFunc(listing.lines, func(l recipe.Line) bool { return strings.HasPrefix(l.Code, "def acquire(") })
	margins, margin := m.marginLabels(byLine, w)
	emptyMargin := strings.Repeat(" ", margin+2)
	for n, l := range listing.lines {
		isBlank := strings.TrimSpace(l.Code+l.Comment) == ""
		lacksRoom := isBlank && h < minSpacedHeight
		isHidden := hidesComments && !isBlank && isOnlyComment(l)
		if lacksRoom || isHidden {
			continue
		}
		lead, role := emptyMargin, look.Normal
		if label, occupied := margins[n]; occupied {
			mark := look.Waiter
			if n == activeLine {
				mark = look.Focus
			}
			role = look.Fresh
			label = m.Look.Cut(label, margin)
			lead = strings.Repeat(" ", max(0, margin-look.Width(label))) + m.Look.Paint(mark, label+" "+m.Look.Signs.Point)
		}
		code, comment := l.Code, l.Comment
		if hidesComments {
			code, comment = strings.TrimRight(code, " "), ""
		}
		if w < 72 { // halve the indentation
			code = code[len(indentOf(code))/2:]
		}
		if l.Number == 0 {
			comment = m.Look.Signs.Horizontal + m.Look.Signs.Horizontal + " " + comment
		}
		above, rows := m.placeComment(code, comment, codeStyle{role, listing.spans[n]}, w-margin-3)
		for _, text := range above {
			c.rows = append(c.rows, emptyMargin+" "+text)
		}
		if n == acquireLine {
			c.acquire = len(c.rows)
		}
		if n == activeLine {
			c.activeFrom = len(c.rows)
			c.activeTo = len(c.rows) + len(rows)
		}
		for _, text := range rows {
			c.rows = append(c.rows, lead+" "+text)
			lead = emptyMargin
		}
	}
	return c
}

// isOnlyComment reports whether a line has no code, or only a docstring that starts and ends there.
func isOnlyComment(l recipe.Line) bool {
	const quotes = `"""`
	code := strings.TrimSpace(l.Code)
	isDocstring := strings.HasPrefix(code, quotes) && strings.Count(code, quotes) == 2
	return code == "" || isDocstring
}

// marginLabels returns the names beside each line in a pane of w cells, and the width of their margin.
func (m *Moment) marginLabels(byLine map[int][]trace.Node, w int) (labels map[int]string, margin int) {
	const steadyMargin = 9 // fits two names and the number of the others
	limit := max(4, w/4)
	if w >= minSteadyWidth {
		limit, margin = steadyMargin, steadyMargin
	}
	labels = map[int]string{}
	for line, nodes := range byLine {
		labels[line] = m.marginLabel(nodes, limit)
		margin = max(margin, min(limit, look.Width(labels[line])))
	}
	return labels, margin
}

// placeComment renders a line of code in rows of w cells. Its comment stays beside it if that fits, and otherwise goes
// above it. Beneath, it would seem to describe the next line.
func (m *Moment) placeComment(code, comment string, style codeStyle, w int) (above, rows []string) {
	const gap = "  "
	bare := strings.TrimRight(code, " ")
	switch {
	case comment == "", look.Width(code+comment) <= w:
		return nil, m.wrapCode(code, comment, style, w)
	case bare == "":
		return nil, m.wrapComment(code, comment, w)
	case look.Width(bare+gap+comment) <= w:
		return nil, m.wrapCode(bare+gap, comment, style, w)
	}
	return m.wrapComment(indentOf(code), comment, w), m.wrapCode(bare, "", style, w)
}

// wrapComment wraps a comment that has its own rows. If there is room, each row starts with "#", so that none looks like code.
func (m *Moment) wrapComment(indent, comment string, w int) (rows []string) {
	const sign, minTextWidth = "# ", 30
	text, hasSign := strings.CutPrefix(comment, sign)
	room := w - len(indent+sign)
	if !hasSign || room < minTextWidth {
		return m.wrapCode(indent, comment, codeStyle{role: look.Faint}, w)
	}
	for _, row := range look.Wrap(text, room) {
		rows = append(rows, indent+m.Look.Paint(look.Faint, sign+row))
	}
	return rows
}

func indentOf(line string) string { return line[:len(line)-len(strings.TrimLeft(line, " "))] }

// Positions describes where the clients are in the recipe's listing. The map names holds the names of the clients at
// each line. activeLine is the line of the most recently active client, or -1. The sentence returned names the clients
// that have returned from the recipe's acquire function.
func (*Source) Positions(m *Moment) (names map[int]string, activeLine int, returned string) {
	byLine, activeLine := m.clientsByLine(cachedListing(m.Rec.Plan.Recipe))
	names = map[int]string{}
	for line, nodes := range byLine {
		names[line] = m.nameList(nodes, maxTextRows)
	}
	return names, activeLine, m.holdersText(unlimitedWidth)
}

// clientsByLine returns the clients at each line of code and the line of the most recently active client, or -1 if
// there is none. That client is listed first on its line.
func (m *Moment) clientsByLine(code *listing) (byLine map[int][]trace.Node, activeLine int) {
	at := m.positions(code)
	activeLine, actor := -1, trace.NoNode
	for _, n := range activeClients(m) {
		if line, ok := at[n]; ok {
			activeLine, actor = line, n
			break
		}
	}
	byLine = map[int][]trace.Node{}
	for n, line := range at {
		byLine[line] = append(byLine[line], n)
	}
	for _, nodes := range byLine {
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
	return byLine, activeLine
}

// wrapCode wraps a line of code and its comment into rows of at most w cells. Continuation rows are indented further
// than the first if there is room. If w is less than 12, the line is not wrapped and may be wider than w.
func (m *Moment) wrapCode(code, comment string, style codeStyle, w int) []string {
	if look.Width(code)+look.Width(comment) <= w || w < 12 {
		return []string{style.paintRows(m.Look, []string{code})[0] + m.Look.Paint(look.Faint, comment)}
	}
	if strings.TrimSpace(code) == "" {
		code, comment = "", code+comment
	}
	indent := indentOf(code+comment) + "  "
	indent = indent[:min(len(indent), w/2)]
	rows := style.paintRows(m.Look, breakRows(code, indent, w, false))
	for _, row := range breakRows(comment, indent, w, len(rows) > 0) {
		rows = append(rows, m.Look.Paint(look.Faint, row))
	}
	return rows
}

// breakRows breaks a text into rows of at most w cells. Each starts with indent, except for a first that continues no other.
func breakRows(text, indent string, w int, continues bool) (rows []string) {
	for text = strings.TrimRight(text, " "); strings.TrimSpace(text) != ""; continues = true {
		if continues {
			text = strings.TrimLeft(text, " ")
			word := cells.Segments(text)[0] // the indent shrinks to make room for the first word
			if end := strings.IndexAny(word, " "+breakChars); end >= 0 {
				word = text[:end+1]
			}
			text = indent[:max(0, min(len(indent), w-look.Width(word)))] + text
		}
		cut := len(text)
		if look.Width(text) > w {
			cut = breakAt(text, w)
		}
		rows = append(rows, text[:cut])
		text = text[cut:]
	}
	return rows
}

// breakChars are the characters after which code may be wrapped.
const breakChars = "(,{"

// breakAt returns the byte offset at which to break a line that is wider than w cells: between words, or else after one
// of breakChars or a dot, or else after the last character that fits.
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
	for _, after := range []string{breakChars, "."} {
		if at := strings.LastIndexAny(text[:fits], after) + 1; at > indent {
			return at
		}
	}
	return cells.BreakBefore(text, fits)
}

// scroll keeps the active line in view, unless the user has scrolled since the last step. It starts at the acquire
// function if it can, and otherwise moves as little as possible.
func (s *Source) scroll(m *Moment, code codeLayout, h int) {
	if s.lastN != m.N() {
		s.lastN, s.scrolled = m.N(), false
	}
	switch {
	case len(code.rows) <= h:
		s.top = 0
	case s.scrolled:
	case code.fitsFromAcquire(h):
		s.top = code.acquire
	default:
		lookahead := h / 8 // what the client does next
		s.top = min(max(s.top, code.activeTo+lookahead-h), code.activeFrom)
	}
	s.top = min(s.top, max(code.acquire, len(code.rows)-h))
}

// marginLabel names the clients at one line, in w cells if possible.
func (m *Moment) marginLabel(nodes []trace.Node, w int) string {
	var forms []string
	for shown := min(len(nodes), 2); shown > 0; shown-- {
		text := strings.Join(m.Trace().Names(nodes[:shown]), ",")
		if more := len(nodes) - shown; more > 0 {
			text = m.label("source.more", "who", text, "n", strconv.Itoa(more))
		}
		forms = append(forms, text)
	}
	if len(nodes) > 1 {
		forms = append(forms, parseForms(m.label("source.many", "n", strconv.Itoa(len(nodes)))).all()...)
	}
	return firstFit(w, forms)
}

// holdersText names the clients that have returned from the recipe's acquire function and now hold the lock. It returns
// "" if there are none.
func (m *Moment) holdersText(w int) string {
	holders := slices.DeleteFunc(m.State().Holders(), func(n trace.Node) bool { return m.State().Procs[n].Phase != trace.Holding })
	if len(holders) == 0 {
		return ""
	}
	return m.fitLabel(w, "source.returned", "who", m.nameList(holders, 4), "n", strconv.Itoa(len(holders)))
}
