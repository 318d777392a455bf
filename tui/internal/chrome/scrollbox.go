package chrome

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// This file draws the boxes of dialogs, and scrolls a text that is too long for one.

// Frame draws a titled box around lines. The box is just large enough for them, but at most w by h cells.
func Frame(l *look.Look, title string, lines []string, w, h int) []string {
	need := look.Width(title) + 4
	for _, line := range lines {
		need = max(need, look.Width(line)+2)
	}
	need += 2
	if need > w-4 { // a narrower margin would show only the borders of the panes behind the box
		need = w
	}
	return l.Box(title, look.Indent(lines), need, min(h, len(lines)+2), true)
}

// A ScrollBox is the position in a scrolling text.
type ScrollBox struct{ top, maxTop int }

// Scroll handles a key, and reports whether it is one that scrolls.
func (b *ScrollBox) Scroll(key string) bool {
	const page = 10
	switch keys.Pager.ActionOf(key) {
	case keys.Down:
		b.top++
	case keys.Up:
		b.top--
	case keys.PageDown, keys.Next:
		b.top += page
	case keys.PageUp, keys.Previous:
		b.top -= page
	case keys.First:
		b.top = 0
	case keys.Last:
		b.top = b.maxTop
	default:
		return false
	}
	b.top = max(0, min(b.top, b.maxTop))
	return true
}

// View frames the visible lines in at most w by h cells. The title says which they are.
func (b *ScrollBox) View(l *look.Look, title string, lines []string, w, h int) []string {
	rows := max(1, h-2)
	b.maxTop = max(0, len(lines)-rows)
	b.top = min(b.top, b.maxTop)
	last := min(len(lines), b.top+rows)
	widest := 0
	for _, line := range lines {
		widest = max(widest, look.Width(line))
	}
	visible := slices.Clone(lines[b.top:last])
	if len(visible) > 0 {
		visible[0] = l.Fit(visible[0], widest) // keep the width constant while scrolling
	}
	return Frame(l, title+RangeLabel(l, b.top, last, len(lines)), visible, w, h)
}
