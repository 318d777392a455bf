package textedit

import (
	"sort"
	"strconv"
	"strings"

	"lockstep/internal/cells"
	"lockstep/mistake"
)

// A viewport is the part of an [Area] that is on the screen.
type viewport struct {
	width, height int  // of the text in the latest view, in cells
	gutter        int  // cells before the text, which show the number of the line
	top           int  // index of the first visible row
	cursorToTop   bool // the next view starts at the cursor's row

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
				return afterSpace
			}
			return at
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

// View draws at most h rows of at most w cells. It scrolls as little as is needed to show the cursor.
func (a *Area) View(w, h int) []string {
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
	a.top = max(min(a.top, current), current-a.height+1)

	var lines []string
	for _, r := range rows[a.top:min(len(rows), a.top+a.height)] {
		number := ""
		if r.number > 0 {
			number = strconv.Itoa(r.number)
		}
		lines = append(lines, cells.PadLeft(number, digits)+" "+a.drawRow(r))
	}
	return lines
}

// The cursor is drawn in reverse video, which is not a colour, and so is also used under NO_COLOR.
const cursorOn, cursorOff = "\x1b[7m", "\x1b[0m"

func (a *Area) drawRow(r row) string {
	if a.cursor < r.start || a.cursor >= r.end {
		return mistake.Visible(strings.TrimSuffix(a.text[r.start:min(r.end, len(a.text))], "\n"))
	}
	var line strings.Builder
	for at := r.start; at < r.end; {
		shown, size := a.characterAt(at)
		if at <= a.cursor && a.cursor < at+size {
			shown = cursorOn + shown + cursorOff
		}
		line.WriteString(shown)
		at += size
	}
	return line.String()
}
