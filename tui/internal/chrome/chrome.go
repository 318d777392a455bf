// Package chrome draws the parts that the screens share, such as lists, columns and a lesson's text, so that they look alike.
package chrome

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/click"
)

// Header draws the first line of a screen: its title and, at the right edge, a status.
func Header(l *look.Look, title, status string, w int) string {
	left := l.Fit(" "+l.Paint(look.Title, l.Transliterate(title)), max(0, w-look.Width(status)-2))
	return l.Fit(left+" "+l.Paint(look.Faint, status), w)
}

// Fill draws text on a background in the color of a role.
func Fill(l *look.Look, role look.Role, text string) string {
	return l.Paint(role, l.Paint(look.Select, text))
}

// Button draws the button that says what Enter does, in at most w cells. A screen has at most one.
func Button(l *look.Look, label string, w int) string {
	text := l.Cut("enter "+l.Signs.Point+" "+l.Transliterate(label), w-2)
	if !l.Styled() {
		return click.Key(l, "enter", "["+text+"]")
	}
	return click.Key(l, "enter", Fill(l, look.Voice, " "+text+" "))
}

// Band announces a success in lines that fill w cells.
func Band(l *look.Look, text string, w int) (lines []string) {
	for _, line := range bandText(l, text, w) {
		lines = append(lines, bandLine(l, line, w))
	}
	return lines
}

// BandWithButton is like [Band], with a button at the end of the last line or, if there is no room, below it.
func BandWithButton(l *look.Look, text, button string, w int) []string {
	lines := Band(l, text, w)
	last := len(lines) - 1
	lastText := bandText(l, text, w)[last]
	room := w - look.Width(button) - 1
	if look.Width(lastText) > room {
		return append(lines, " "+button)
	}
	lines[last] = bandLine(l, lastText, room) + " " + button
	return lines
}

// bandText returns the lines of a band without colour or padding.
func bandText(l *look.Look, text string, w int) (lines []string) {
	lead := " " + l.Signs.Recovery + " "
	for _, line := range look.Wrap(l.Transliterate(text), w-look.Width(lead)) {
		lines = append(lines, lead+line)
		lead = "   "
	}
	return lines
}

func bandLine(l *look.Look, text string, w int) string { return Fill(l, look.Holder, l.Fit(text, w)) }

// Centre indents lines of at most the given width, so that they are in the middle of w cells.
func Centre(lines []string, width, w int) []string {
	margin := strings.Repeat(" ", max(0, w-width)/2)
	centred := make([]string, len(lines))
	for i, line := range lines {
		centred[i] = margin + line
	}
	return centred
}

// WithFooter writes a text, which may be "", into the right end of a box's bottom border.
func WithFooter(l *look.Look, box []string, text string) []string {
	if text == "" || len(box) == 0 {
		return box
	}
	w := look.Width(box[0])
	text = " " + l.Cut(text, w-6) + " "
	return look.OverlayAt(box, []string{text}, max(0, w-2-look.Width(text)), len(box)-1, w)
}

// Stack joins two boxes, which then share a row of their frames.
func Stack(l *look.Look, top, bottom []string) []string {
	if len(top) == 0 || len(bottom) == 0 {
		return append(top, bottom...)
	}
	shared := strings.Replace(bottom[0], l.Signs.TopLeft, l.Signs.FromLeft, 1)
	shared = strings.Replace(shared, l.Signs.TopRight, l.Signs.FromRight, 1)
	return slices.Concat(top[:len(top)-1], []string{shared}, bottom[1:])
}

// Cover draws a dialog at column x of line y, over lines of w cells, whose click targets it disables. A dialog of the
// full width also hides a bottom border just below it, which would look like a second border of its own.
func Cover(l *look.Look, lines, dialog []string, x, y, w int) []string {
	lines = look.OverlayAt(click.Disable(lines), dialog, x, y, w)
	spansWidth := len(dialog) > 0 && look.Width(dialog[0]) == w
	if below := y + len(dialog); spansWidth && below < len(lines) && IsBottomBorder(l, lines[below]) {
		lines[below] = l.Fit("", w)
	}
	return lines
}

// CoverMiddle is like [Cover], but centers the dialog.
func CoverMiddle(l *look.Look, lines, dialog []string, w int) []string {
	x, y := look.Middle(dialog, w, len(lines))
	return Cover(l, lines, dialog, x, y, w)
}

// IsBottomBorder reports whether a line starts with the bottom border of a box.
func IsBottomBorder(l *look.Look, line string) bool {
	return strings.HasPrefix(ansi.Strip(line), l.Signs.BottomLeft+l.Signs.Horizontal)
}

// WithAside extends the title of a box by the first of the asides with which it fits in w cells, if any.
func WithAside(l *look.Look, title string, asides []string, w int) string {
	for _, aside := range asides {
		if longer := title + "  " + l.Paint(look.Voice, l.Transliterate(aside)); look.Width(longer) <= w {
			return longer
		}
	}
	return title
}

// MarkCut ends a line of at most w cells with an ellipsis.
func MarkCut(l *look.Look, line string, w int) string {
	ellipsis := " " + l.Signs.Ellipsis
	return cells.Truncate(line, w-look.Width(ellipsis), "") + ellipsis
}
