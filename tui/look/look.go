// Package look defines the colours, symbols and boxes of the terminal UI, and measures text in terminal cells. Colour
// is never the only way that information is conveyed.
package look

import (
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cells"
)

// Role is what a piece of text stands for; the theme says how that looks.
type Role uint8

const (
	Normal Role = iota
	Faint       // what matters less
	Holder      // who holds the lock, and what went well
	Waiter      // who waits
	Note        // a watch event
	Bad         // a fault, a violation, what goes wrong because of it
	Mend        // what was mended
	Voice       // the narrator
	Fresh       // what the newest step has changed
	Title       // of a pane
	Focus       // the frame of the pane that has the keys
	Key         // a key to press
	Select      // the chosen line of a list
	numRoles
)

var roles = [numRoles]string{"", "faint", "holder", "waiter", "note", "bad", "mend", "voice", "fresh", "title", "focus", "key", "select"}

// String is a role's name, "" for that of normal text.
func (r Role) String() string { return roles[r] }

// Look draws text. The zero value is plain text with Unicode signs.
type Look struct {
	Signs *Signs

	styles [numRoles]string // what a text in a role begins with
	ground string           // what a line of a screen begins with, and goes on with after each style
	on     ground
	styled bool // the terminal knows more than plain text
	many   bool // and 256 colours, or more
}

// Signs are the characters that lines, bars and marks are made of. Each is one cell wide.
type Signs struct {
	Horizontal, Vertical, TopLeft, TopRight, BottomLeft, BottomRight string
	LaneTick, ToRight, ToLeft, FromLeft, FromRight                   string // ├ ▶ ◀ ├ ┤
	Holds, Waits, Lost, Fault, Mend, Point, Ellipsis, Bar, Branch    string
	Folded, Expiry, Position, Dotted, Violation                      string
	Cut                                                              string // for what had no room; Ellipsis is for what is left out on purpose
}

// Unicode and ASCII are the two sets of signs.
var (
	Unicode = &Signs{"─", "│", "╭", "╮", "╰", "╯", "├", "▶", "◀", "├", "┤",
		"●", "○", "✗", "✗", "✓", "▸", "…", "▇", "├", "┆", "⧖", "▲", "┄", "!", "…"}
	ASCII = &Signs{"-", "|", "+", "+", "+", "+", "+", ">", "<", "+", "+",
		"*", "o", "x", "x", "v", ">", "~", "#", "+", ":", "!", "^", ".", "%", "~"}
)

// New makes the look of screens. Without colours (NO_COLOR) there is plain text, and signs remain.
func New(r *lipgloss.Renderer, ascii bool) *Look {
	l := &Look{Signs: Unicode}
	if ascii {
		l.Signs = ASCII
	}
	on := white
	if r.HasDarkBackground() {
		on = black
	}
	l.dye(r.ColorProfile(), on)
	return l
}

// Paint draws text in a role. Text of several lines is drawn line by line.
func (l *Look) Paint(role Role, text string) string {
	style := l.styles[role]
	if text == "" || style == "" {
		return text
	}
	return style + strings.ReplaceAll(text, "\n", reset+"\n"+style) + reset
}

// Width is how many cells a line takes.
func Width(s string) int { return cells.Width(s) }

// Cut shortens a line to at most w cells, and shows that it did.
func (l *Look) Cut(s string, w int) string {
	if w <= 0 {
		return ""
	}
	return ansi.Truncate(s, w, l.Signs.Cut)
}

// Fit makes a line exactly w cells wide.
func (l *Look) Fit(s string, w int) string {
	s = l.Cut(s, w)
	return s + strings.Repeat(" ", max(0, w-Width(s)))
}

// FitAll makes exactly h lines of w cells. If there are more, the last one shows that.
func (l *Look) FitAll(lines []string, w, h int) []string {
	out := make([]string, h)
	for i := range out {
		line := ""
		if i < len(lines) {
			line = lines[i]
		}
		out[i] = l.Fit(line, w)
	}
	if mark := " " + l.Signs.Cut; len(lines) > h && h > 0 && w >= Width(mark) {
		out[h-1] = l.Fit(ansi.Truncate(lines[h-1], w-Width(mark), "")+mark, w)
	}
	return out
}

// Wrap breaks text into lines of at most w cells, between words where it can: the name of a znode stays
// whole at its hyphen.
func Wrap(s string, w int) []string { return cells.Wrap(s, w) }

// Wrap breaks text into lines as [Wrap] does, and draws each by itself.
func (l *Look) Wrap(role Role, s string, w int) []string {
	lines := Wrap(s, w)
	for i, line := range lines {
		lines[i] = l.Paint(role, line)
	}
	return lines
}

// Box puts a frame with a title around lines: h lines of w cells in all.
func (l *Look) Box(title string, lines []string, w, h int, focused bool) []string {
	if w < 2 || h < 2 {
		return l.FitAll(nil, max(0, w), max(0, h))
	}
	s, frame := l.Signs, Faint
	if focused {
		frame = Focus
	}
	title = l.Cut(title, w-4)
	if title != "" {
		title = " " + title + " "
	}
	top := l.Paint(frame, s.TopLeft) + l.Paint(Title, title) +
		l.Paint(frame, strings.Repeat(s.Horizontal, max(0, w-2-Width(title)))+s.TopRight)
	side := l.Paint(frame, s.Vertical)
	out := []string{top}
	for _, line := range l.FitAll(lines, w-2, h-2) {
		out = append(out, side+line+side)
	}
	return append(out, l.Paint(frame, s.BottomLeft+strings.Repeat(s.Horizontal, w-2)+s.BottomRight))
}

// Beside puts columns of equally many lines next to each other.
func Beside(columns ...[]string) []string {
	if len(columns) == 0 {
		return nil
	}
	out := make([]string, len(columns[0]))
	for i := range out {
		var b strings.Builder
		for _, c := range columns {
			b.WriteString(c[i])
		}
		out[i] = b.String()
	}
	return out
}
