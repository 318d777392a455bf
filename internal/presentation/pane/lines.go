package pane

import "lockstep/internal/presentation/look"

// TextPane is a pane that can provide its content as structured text, without a terminal layout.
type TextPane interface {
	Pane
	// Lines returns the pane's content at m, line by line. A long list is cut short and ends with a count of the omitted
	// rows.
	Lines(m *Moment) []Line
}

// A Line is one row of a pane's content. It usually names a client, server or znode and then describes its state.
type Line []Part

// A Part is a span of text with a role. Its text may be empty.
type Part struct {
	Role look.Role
	Text string
}

// maxTextRows is the maximum length of a list in the output of [TextPane.Says].
const maxTextRows = 12

// formatRows formats up to maxTextRows rows. If there are more, it adds a line that counts them.
func formatRows[R any](m *Moment, rows []R, format func(*R) Line) (lines []Line) {
	for i := range rows[:min(len(rows), maxTextRows)] {
		lines = append(lines, format(&rows[i]))
	}
	if more := len(rows) - maxTextRows; more > 0 {
		lines = append(lines, Line{{look.Faint, m.moreLine(unlimitedWidth, "more", more)}})
	}
	return lines
}

// unlimitedWidth is a width in which any text fits.
const unlimitedWidth = 1 << 20
