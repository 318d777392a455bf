package look

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/termtext"
)

// This file provides a grid of terminal cells on which styled text is drawn at any position.

// A Cell is one position in the grid.
type Cell struct {
	Text string // "" for the second half of a wide character
	Role Role
	Fill bool // the role colors the background
	Used bool // a character has been drawn here
	Tag  any  // value of Canvas.Tag when the cell was drawn
}

// A Canvas is a grid of cells. By default, text replaces whatever was drawn before it, and text that crosses the left
// or right edge leaves a truncation sign there.
type Canvas struct {
	Look    *Look
	Tag     any  // stored in the cells drawn next, for hit testing
	Fill    bool // stored in the cells drawn next
	Strict  bool // skip cells that are used or outside the grid
	Skipped int  // number of cells skipped in strict mode

	width, height int
	cells         []Cell
	clipped       [][2]int // x and y of each edge cell at which text was cut off
	needsFit      bool     // lines must be refitted, because adjacent characters may combine
}

// NewCanvas returns a blank canvas of h lines of w cells. Neither may be negative.
func NewCanvas(l *Look, w, h int) *Canvas {
	return &Canvas{Look: l, width: w, height: h, cells: slices.Repeat([]Cell{{Text: " "}}, w*h)}
}

// At returns the cell at column x of line y, or nil if that is outside the grid.
func (c *Canvas) At(x, y int) *Cell {
	if x < 0 || x >= c.width || y < 0 || y >= c.height {
		return nil
	}
	return &c.cells[y*c.width+x]
}

// Text draws s on line y starting at column x, and returns the column after it. Control characters are escaped.
func (c *Canvas) Text(x, y int, s string, role Role) int {
	if r, n := utf8.DecodeRuneInString(s); n == len(s) && isSimple(r) { // fast path for one common character
		c.put(x, y, s, 1, role)
		return x + 1
	}
	c.needsFit = true
	s = termtext.EscapeLine(s)
	for s != "" {
		char, w := ansi.FirstGraphemeCluster(s, ansi.GraphemeWidth)
		s = s[len(char):]
		if w > 0 {
			c.put(x, y, char, w, role)
			x += w
		}
	}
	return x
}

// isSimple reports whether r is an ASCII or drawing character that takes one cell regardless of its neighbors.
func isSimple(r rune) bool { return r >= ' ' && r < 0x7f || r >= 0x2500 && r < 0x25f0 }

// put draws one character that is w cells wide.
func (c *Canvas) put(x, y int, char string, w int, role Role) {
	if !c.Strict {
		if x < 0 || x+w > c.width {
			if char != " " && x < 0 {
				c.clipped = append(c.clipped, [2]int{0, y})
			} else if char != " " {
				c.clipped = append(c.clipped, [2]int{c.width - 1, y})
			}
			return
		}
		// Blank the remaining half of any wide character that this one partly covers.
		if left := c.At(x-1, y); left != nil && c.At(x, y).Text == "" {
			left.Text = " "
		}
		if right := c.At(x+w, y); right != nil && right.Text == "" {
			right.Text = " "
		}
	}
	for i := range w {
		if cell := c.At(x+i, y); cell == nil || c.Strict && cell.Used {
			c.Skipped++
		} else {
			*cell = Cell{char, role, c.Fill, true, c.Tag}
		}
		char = ""
	}
}

// Lines returns the canvas as styled text, with every line exactly as wide as the canvas.
func (c *Canvas) Lines() []string {
	for _, p := range c.clipped {
		if edge := c.At(p[0], p[1]); edge != nil {
			c.put(p[0], p[1], c.Look.Signs.Cut, 1, edge.Role)
		}
	}
	lines := make([]string, c.height)
	for y := range lines {
		var line, run strings.Builder
		var style Cell // only its Role and Fill count
		for _, cell := range c.cells[y*c.width : (y+1)*c.width] {
			// A space looks the same in every style that has no background, so it does not need a change of style.
			visible := cell.Text != " " || style.hasBackground() || cell.hasBackground()
			changes := cell.Role != style.Role || cell.Fill != style.Fill
			if visible && changes {
				line.WriteString(c.paint(style, run.String()))
				run.Reset()
				style = cell
			}
			run.WriteString(cell.Text)
		}
		lines[y] = line.String() + c.paint(style, run.String())
		if c.needsFit {
			lines[y] = c.Look.Fit(lines[y], c.width)
		}
	}
	return lines
}

func (c *Cell) hasBackground() bool { return c.Fill || c.Role == Select }

// paint styles text like a cell.
func (c *Canvas) paint(style Cell, text string) string {
	if style.Fill {
		text = c.Look.Paint(Select, text)
	}
	return c.Look.Paint(style.Role, text)
}
