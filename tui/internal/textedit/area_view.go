package textedit

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
)

// A viewport is the part of an [Area] that is on the screen.
type viewport struct {
	width, height int  // of the text in the latest view, in cells
	gutter        int  // cells before the text, which show the number of the line
	top           int  // index of the first visible row
	cursorToTop   bool // the next view starts at the cursor's row

	noteAt, noteHeight int // the rows of the latest view that a note takes

	// goal is the cell in which vertical moves keep the cursor, even across shorter rows. It is valid if hasGoal is set.
	goal    int
	hasGoal bool
}

// A row is the part of a line that fits the width.
type row struct {
	start, end int // byte offsets; the last row of a line includes the cell after it, where the cursor can stand
	number     int // of the line if this is its first row, and otherwise 0
}

// characterAt returns the character at an offset as it is drawn, and its length in the text. The end of a line is drawn
// as a space.
func (a *Area) characterAt(offset int) (shown string, size int) {
	if offset == len(a.text) || a.text[offset] == '\n' {
		return " ", 1
	}
	character := firstCharacter(a.text[offset:])
	return mistake.Visible(character), len(character)
}

// rows wraps the text to the viewport's width. A line breaks after a space if its row has one beyond the indentation.
func (a *Area) rows() (rows []row) {
	start, number := 0, 0
	for line := range strings.SplitSeq(a.text, "\n") {
		number++
		end := start + len(line) + 1
		for first := number; start < end; first = 0 {
			next := a.rowEnd(start, end)
			rows = append(rows, row{start, next, first})
			start = next
		}
	}
	return rows
}

// rowEnd returns the end of the row at start, in a line that ends at end. A row has at least one character.
func (a *Area) rowEnd(start, end int) int {
	if end-start <= a.width { // no character takes more cells than bytes
		return end
	}
	used, afterSpace, hasWord := 0, 0, false
	for at := start; at < end; {
		shown, size := a.characterAt(at)
		used += cells.Width(shown)
		if used > a.width && at > start {
			if afterSpace > 0 {
				at = afterSpace
			}
			return start + cells.BreakBefore(a.text[start:end-1], at-start)
		}
		at += size
		if shown != " " {
			hasWord = true
		} else if hasWord {
			afterSpace = at
		}
	}
	return end
}

func (a *Area) cursorRow(rows []row) int {
	return sort.Search(len(rows), func(i int) bool { return rows[i].end > a.cursor })
}

// rowsMoved returns the number of rows by which a key moves the cursor down, or 0 if it is not such a key.
func (a *Area) rowsMoved(key string) int {
	page := max(1, a.height-1)
	return map[string]int{"up": -1, "ctrl+p": -1, "down": 1, "ctrl+n": 1, "pgup": -page, "pgdown": page}[key]
}

func (a *Area) moveByRows(delta int) {
	if a.width == 0 { // nothing has been drawn yet
		a.width = MaxSize
	}
	rows := a.rows()
	current := a.cursorRow(rows)
	if !a.hasGoal {
		a.goal = cells.Width(mistake.Visible(a.text[rows[current].start:a.cursor]))
		a.hasGoal = true
	}
	a.moveIntoRow(rows[max(0, min(current+delta, len(rows)-1))], a.goal)
}

// MoveToCell moves the cursor as near as the text allows to column x of row y of the latest view.
func (a *Area) MoveToCell(x, y int) {
	if a.noteHeight > 0 && y >= a.noteAt { // a click on the note is one on its line
		y = max(a.noteAt-1, y-a.noteHeight)
	}
	rows := a.rows()
	a.moveIntoRow(rows[min(a.top+y, len(rows)-1)], max(0, x-a.gutter))
	a.hasGoal = false
}

// moveIntoRow puts the cursor on the character that covers a cell of the row, or else on the row's last.
func (a *Area) moveIntoRow(target row, cell int) {
	for at, used := target.start, 0; at < target.end && used <= cell; {
		a.cursor = at
		shown, size := a.characterAt(at)
		at += size
		used += cells.Width(shown)
	}
}

// ScrollCursorToTop makes the next view start at the cursor's row, or as near to it as fills the view.
func (a *Area) ScrollCursorToTop() { a.cursorToTop = true }

// A Style says what a view adds to the text. The zero value adds nothing.
type Style struct {
	Color func(line string) []Piece
	Note  *Note

	MarksCaret bool // leave the cursor to the terminal, and only mark its place with a [termtext.Caret]
}

// A Piece is a part of a line with one color.
type Piece struct {
	Size  int // in bytes
	Paint func(text string) string
}

// A Note is drawn under a line, or under the last one if the text is shorter.
type Note struct {
	Line int
	Rows func(width int) []string
}

// View draws at most h rows of at most w cells. It scrolls as little as is needed to show the cursor, and the note if
// that is under the cursor's line.
func (a *Area) View(w, h int, style Style) []string {
	const minDigits, minWidth = 3, 2 // a wide character must fit in a row
	digits := max(minDigits, len(strconv.Itoa(1+strings.Count(a.text, "\n"))))
	a.gutter = digits + 1
	a.width = max(minWidth, w-a.gutter)
	a.height = max(1, h)

	rows := a.rows()
	current := a.cursorRow(rows)
	if a.cursorToTop {
		a.top = min(current, max(0, len(rows)-a.height))
		a.cursorToTop = false
	}
	note, noteAfter := a.noteRows(style.Note, rows)
	last := current // of the rows that should be visible, counting those of the note
	if current > noteAfter {
		last += len(note)
	} else if note != nil && a.Cursor().Line == a.lineOf(rows[noteAfter]) {
		last = noteAfter + len(note)
	}
	a.top = min(max(a.top, last-a.height+1), current)

	var lines []string
	a.noteHeight = 0
	for i := a.top; i < len(rows) && len(lines) < a.height; i++ {
		number := ""
		if rows[i].number > 0 {
			number = strconv.Itoa(rows[i].number)
		}
		lines = append(lines, cells.PadLeft(number, digits)+" "+a.drawRow(rows[i], style))
		if i == noteAfter {
			a.noteAt, a.noteHeight = len(lines), len(note)
			lines = append(lines, note...)
		}
	}
	return lines[:min(len(lines), a.height)]
}

func (a *Area) lineOf(r row) int { return 1 + strings.Count(a.text[:r.start], "\n") }

// noteRows renders a note, which may be nil, and returns the index of the row that it follows.
func (a *Area) noteRows(n *Note, rows []row) (note []string, after int) {
	after = len(rows) - 1
	if n == nil {
		return nil, after
	}
	if next := slices.IndexFunc(rows, func(r row) bool { return r.number > n.Line }); next > 0 {
		after = next - 1
	}
	for _, text := range n.Rows(a.width) {
		note = append(note, strings.Repeat(" ", a.gutter)+text)
	}
	return note, after
}

// The cursor is drawn in reverse video, which is not a colour, and so is also used under NO_COLOR.
var cursorOn, cursorOff = termtext.Style("7"), termtext.Reset

func (a *Area) drawRow(r row, style Style) string {
	var line, run strings.Builder // run holds the characters of one piece
	colors := a.piecesOf(r, style)
	paint := -1
	flush := func() {
		line.WriteString(colors.paint(paint, run.String()))
		run.Reset()
	}
	for at := r.start; at < r.end; {
		shown, size := a.characterAt(at)
		if i := colors.indexAt(at); i != paint {
			flush()
			paint = i
		}
		switch isEnd := at == len(a.text) || a.text[at] == '\n'; {
		case at <= a.cursor && a.cursor < at+size:
			flush()
			if style.MarksCaret {
				line.WriteString(termtext.Caret + shown)
			} else {
				line.WriteString(cursorOn + shown + cursorOff)
			}
		case !isEnd:
			run.WriteString(shown)
		}
		at += size
	}
	flush()
	return line.String()
}

// pieces holds the colors of a line.
type pieces struct {
	all  []Piece
	ends []int // byte offsets in the text
}

// piecesOf returns the pieces of a row's line. A very long line has none, because each of its rows would pay for them.
func (a *Area) piecesOf(r row, style Style) (p pieces) {
	const maxColored = 1000
	start := strings.LastIndexByte(a.text[:r.start], '\n') + 1
	line, _, _ := strings.Cut(a.text[start:], "\n")
	if style.Color == nil || len(line) > maxColored {
		return p
	}
	p.all = style.Color(line)
	for _, piece := range p.all {
		start += piece.Size
		p.ends = append(p.ends, start)
	}
	return p
}

func (p pieces) indexAt(offset int) int { return sort.SearchInts(p.ends, offset+1) }

func (p pieces) paint(i int, text string) string {
	if i < 0 || i >= len(p.all) {
		return text
	}
	return p.all[i].Paint(text)
}
