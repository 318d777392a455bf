// Package look defines the colors, symbols and boxes of the terminal UI, and measures text in terminal cells. Symbols
// accompany colors, so that the UI is usable without color. A [Canvas] is a grid of cells to draw on.
package look

import (
	"strings"

	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

// A Role is the meaning of a piece of text. A [Look] maps each role to a style.
type Role uint8

const (
	Normal   Role = iota
	Faint         // secondary information
	Holder        // a lock holder, or a success
	Waiter        // a waiting client
	Note          // a watch notification
	Bad           // a fault, a violation or a resulting failure
	Recovery      // recovery from a fault
	Voice         // the accent: the narrator's text, hints, calls and buttons
	Fresh         // a change made by the current step
	Title         // the title of a pane
	Focus         // the frame of the focused pane
	Key           // a key to press
	Select        // the selected line of a list
	numRoles
)

var roleNames = [numRoles]string{"", "faint", "holder", "waiter", "note", "bad", "mend", "voice", "fresh", "title", "focus", "key", "select"}

// String returns the name of the role, or "" for Normal.
func (r Role) String() string { return roleNames[r] }

// A Look styles text for a terminal. A Look with only Signs set produces plain text.
type Look struct {
	Signs *Signs

	// MarksClicks is set if the caller removes the marks of click targets from each view. Otherwise screens draw none.
	MarksClicks bool

	styles     [numRoles]string // sealed sequence that starts each role
	baseStyle  string           // escape sequence that sets the screen's base colors
	background Background
	profile    colorprofile.Profile
}

// Signs holds the characters used for lines, bars and marks. Each is one cell wide.
type Signs struct {
	Horizontal, Vertical, TopLeft, TopRight, BottomLeft, BottomRight  string
	ToRight, ToLeft, FromLeft, FromRight                              string // ▶ ◀ ├ ┤
	Holds, Waits, Lost, Fault, Recovery, Point, Ellipsis, Bar, Branch string
	Folded, Expiry, Position, Dotted, Violation                       string
	Cut                                                               string // marks text truncated for lack of space
}

// Unicode and ASCII are the two sets of signs.
var (
	Unicode = &Signs{"─", "│", "╭", "╮", "╰", "╯", "▶", "◀", "├", "┤",
		"●", "○", "✗", "✗", "✓", "▸", "…", "▇", "├", "┆", "◷", "▲", "┄", "!", "…"}
	ASCII = &Signs{"-", "|", "+", "+", "+", "+", ">", "<", "+", "+",
		"*", "o", "x", "x", "v", ">", "~", "#", "+", ":", "!", "^", ".", "%", "~"}
)

// New returns a Look for a terminal. Text is unstyled if the profile has no colors, as when NO_COLOR is set. If ascii is
// true, it uses the ASCII signs.
func New(profile colorprofile.Profile, bg Background, ascii bool) *Look {
	l := &Look{Signs: Unicode, profile: profile}
	if ascii {
		l.Signs = ASCII
	}
	l.SetBackground(bg)
	return l
}

// Paint styles text in a role. Each line of the text is styled separately.
func (l *Look) Paint(role Role, text string) string {
	style := l.styles[role]
	if text == "" || style == "" {
		return text
	}
	return style + strings.ReplaceAll(text, "\n", termtext.Reset+"\n"+style) + termtext.Reset
}

// Width returns the width of a line in terminal cells.
func Width(s string) int { return cells.Width(s) }

// Cut truncates a line to at most w cells, marking any truncation with Signs.Cut.
func (l *Look) Cut(s string, w int) string {
	if w <= 0 {
		return ""
	}
	if line, width := cells.Measure(s); width <= w { // Truncate measures more slowly
		return line
	}
	return cells.Truncate(s, w, l.Signs.Cut)
}

// Fit truncates or pads a line to exactly w cells.
func (l *Look) Fit(s string, w int) string {
	if line, width := cells.Measure(s); w > 0 && width <= w { // most lines fit, and need measuring only once
		return line + strings.Repeat(" ", w-width)
	}
	return cells.Pad(l.Cut(s, w), w)
}

// FitAll returns exactly h lines of w cells. If it drops lines, it marks the last remaining one as truncated.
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
		out[h-1] = l.Fit(cells.Truncate(lines[h-1], w-Width(mark), "")+mark, w)
	}
	return out
}

// Wrap breaks text into lines of at most w cells, between words where possible. It does not break at hyphens, so a
// znode name stays whole if it fits on a line.
func Wrap(s string, w int) []string { return cells.Wrap(s, w) }

// Wrap is like the [Wrap] function, but also styles each line in role.
func (l *Look) Wrap(role Role, s string, w int) []string {
	lines := Wrap(s, w)
	for i, line := range lines {
		lines[i] = l.Paint(role, line)
	}
	return lines
}

// Box draws a titled frame around lines. The result is h lines of w cells, including the frame.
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

// Indent returns the lines with a space before each.
func Indent(lines []string) (indented []string) {
	for _, line := range lines {
		indented = append(indented, " "+line)
	}
	return indented
}

// Beside joins columns side by side. They must have the same number of lines.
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

// A KeyHint names a key and what it does.
type KeyHint struct{ Key, Label string }

// Transliterate replaces the non-ASCII symbols that messages use with ASCII equivalents, if l uses the ASCII signs.
// Other characters, such as letters, are unchanged.
func (l *Look) Transliterate(text string) string {
	if l.Signs != ASCII {
		return text
	}
	return asciiReplacer.Replace(text)
}

// asciiReplacer replaces the Unicode symbols in messages and help texts with ASCII equivalents.
var asciiReplacer = strings.NewReplacer(
	"→", "->", "←", "<-", "↑/↓", "up/down", "↑", "^", "↓", "v", "⇧", "s-",
	"“", `"`, "”", `"`, "‘", "'", "’", "'", "…", "...", "–", "-", "—", "-", "›", ">",
	"×", "x", "−", "-", "²", "^2", "≤", "<=", "≥", ">=", "≠", "!=", "¼", "1/4", "½", "1/2",
	"▸", ">", "▶", ">", "◀", "<", "◂", "<", "─", "-", "│", "|", "┃", "#", "║", `"`, "╱", "/",
	"┆", ":", "┄", ".", "├", "+", "┤", "+", "┬", "+", "┴", "+",
	"●", "*", "○", "o", "✗", "x", "✓", "v", "◷", "!", "▲", "^", "▇", "#",
	"·", ".", "∞", "oo", "◆", "@", "★", "^", "▷", ">", "◁", "<", "♥", "*", "•", "o", "╳", "X", "‖", `"`)
