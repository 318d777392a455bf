package look

import (
	"strings"

	"lockstep/internal/text/cells"
)

// Middle returns the top-left position that centres box in h lines of w cells.
func Middle(box []string, w, h int) (x, y int) {
	if len(box) == 0 {
		return 0, 0
	}
	return max(0, (w-Width(box[0]))/2), max(0, (h-len(box))/2)
}

// OverlayAt returns a copy of lines, which are w cells wide, with box drawn at column x and line y. It omits a box that
// would extend past the last line.
func OverlayAt(lines, box []string, x, y, w int) []string {
	out := append([]string(nil), lines...)
	if len(box) == 0 || y+len(box) > len(lines) {
		return out
	}
	boxWidth := Width(box[0])
	for i, line := range box {
		left := cells.Truncate(lines[y+i], x, "")
		right := cells.TruncateLeft(lines[y+i], x+boxWidth)
		if Width(right) > w-x-boxWidth {
			right = cells.TruncateLeft(lines[y+i], x+boxWidth+1)
		}
		// A wide character that is split by the box's edge becomes a space.
		out[y+i] = left + strings.Repeat(" ", max(0, x-Width(left))) + line +
			strings.Repeat(" ", max(0, w-x-boxWidth-Width(right))) + right
	}
	return out
}
