package player

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
)

// menuItem is an entry in a menu.
type menuItem struct {
	key    string // the digit that chooses it, or ""
	text   string
	detail string // secondary text, such as the effect of choosing the item
}

// menu is an overlay with a list of choices.
type menu struct {
	baseOverlay
	title    string
	intro    string
	items    []menuItem
	selected int
	keys     *keys.Screen
	onChoose func(i int) tea.Cmd
	onSave   func() tea.Cmd             // nil unless keys has that action
	reopen   func(selected int) tea.Cmd // opens the menu again in another language
	lines    chrome.ListLines
}

func (mn *menu) screen() *keys.Screen { return mn.keys }

func (mn *menu) handleKey(_ host, k tea.KeyPressMsg) request {
	switch name := k.String(); mn.keys.ActionOf(name) {
	case keys.Back, keys.Leave:
		return dismiss{}
	case keys.Up:
		mn.selected = max(0, mn.selected-1)
	case keys.Down:
		mn.selected = max(0, min(mn.selected+1, len(mn.items)-1))
	case keys.First:
		mn.selected = 0
	case keys.Last:
		mn.selected = max(0, len(mn.items)-1)
	case keys.Proceed:
		if mn.selected < len(mn.items) {
			return mn.choose()
		}
	case keys.Save:
		return callback(mn.onSave)
	case keys.Choose:
		if i := slices.IndexFunc(mn.items, func(item menuItem) bool { return item.key == name }); i >= 0 {
			mn.selected = i
			return mn.choose()
		}
	}
	return nil
}

func (mn *menu) choose() request {
	return callback(func() tea.Cmd { return mn.onChoose(mn.selected) })
}

// handleClick selects the item under the pointer, or chooses it if it is already selected.
func (mn *menu) handleClick(_ host, at pointer) request {
	i, ok := mn.lines.At(at.y)
	switch {
	case !at.isOnOverlay || !ok:
		return nil
	case i == mn.selected:
		return mn.choose()
	}
	mn.selected = i
	return nil
}

func (mn *menu) retranslate(host) request {
	return callback(func() tea.Cmd { return mn.reopen(mn.selected) })
}

// view renders the menu, wrapping each item as needed. If the details do not fit next to the items, it shows only the
// selected item's detail, below the list.
func (mn *menu) view(from host, w, h int) []string {
	l := from.currentLook()
	inner := max(1, w-4)
	textWidth, detailWidth := mn.columns(inner)
	rows := make([][]string, len(mn.items))
	width, height := 0, 0
	for i := range mn.items {
		rows[i] = mn.row(l, i, textWidth, detailWidth)
		height += len(rows[i])
		for _, line := range rows[i] {
			width = max(width, look.Width(line))
		}
	}
	var below []string
	if detailWidth == 0 {
		below = mn.selectedDetail(inner)
	}
	var intro []string
	if mn.intro != "" {
		intro = append(look.Wrap(mn.intro, min(inner, 72)), "")
	}
	room := max(1, h-2-len(intro)-len(below))
	if len(intro) > 0 && room < min(height, 10) { // drop the introduction in favour of the list
		room += len(intro)
		intro = nil
	}
	first, end := chrome.VisibleRange(rows, mn.selected, room)
	mn.lines.Record(1+len(intro), rows, first, end)
	lines := slices.Concat(rows[first:end]...)
	for len(lines) < min(height, room) { // keep the height constant while scrolling
		lines = append(lines, "")
	}
	lines = lines[:min(len(lines), room)]
	lines[0] = l.Fit(lines[0], width)
	return chrome.Frame(l, mn.title+chrome.RangeLabel(l, first, end, len(rows)), slices.Concat(intro, lines, below), w, h)
}

// itemMargin is the width of the selection marker and shortcut key before an item.
const itemMargin = 4

// columns divides a width between the items' texts and their details. The width of the details is 0 if there are none,
// or if any would wrap to too many lines.
func (mn *menu) columns(inner int) (textWidth, detailWidth int) {
	const maxLines = 3
	room := max(1, inner-itemMargin)
	for _, item := range mn.items {
		textWidth, detailWidth = max(textWidth, look.Width(item.text)), max(detailWidth, look.Width(item.detail))
	}
	if detailWidth == 0 {
		return min(textWidth, room), 0
	}
	if textWidth+2+detailWidth > room {
		fullWidth := textWidth
		textWidth = min(textWidth, max(room/2, room-2-detailWidth))
		detailWidth = room - 2 - textWidth
		for _, item := range mn.items {
			if detailWidth < 1 || len(look.Wrap(item.detail, detailWidth)) > maxLines {
				return min(fullWidth, room), 0
			}
		}
	}
	return textWidth, detailWidth
}

// row renders item i: its key, its text and, if detailWidth is positive, its detail.
func (mn *menu) row(l *look.Look, i, textWidth, detailWidth int) []string {
	item := mn.items[i]
	text, detail := look.Wrap(item.text, textWidth), look.Wrap(item.detail, detailWidth)
	var lines []string
	for n := range max(len(text), len(detail)) {
		mark, key, left, right := " ", "", "", ""
		if n == 0 {
			key = item.key
		}
		if n < len(text) {
			left = text[n]
		}
		if n < len(detail) {
			right = detail[n]
		}
		key, left = l.Fit(key, 2), l.Fit(left, textWidth)
		if detailWidth > 0 {
			right = "  " + l.Fit(right, detailWidth)
		}
		if i != mn.selected {
			lines = append(lines, strings.TrimRight(mark+" "+l.Paint(look.Key, key)+left+l.Paint(look.Faint, right), " "))
			continue
		}
		if n == 0 {
			mark = l.Signs.Point
		}
		lines = append(lines, l.Paint(look.Select, mark+" "+key+left+right))
	}
	return lines
}

// selectedDetail renders the selected item's detail for display below the list. It pads the result to the height of the
// longest detail, so that the list does not move.
func (mn *menu) selectedDetail(w int) []string {
	height := 0
	for _, item := range mn.items {
		if item.detail != "" {
			height = max(height, len(look.Wrap(item.detail, w)))
		}
	}
	if height == 0 {
		return nil
	}
	lines := append(make([]string, 1, height+1), look.Wrap(mn.items[mn.selected].detail, w)...)
	for len(lines) < height+1 {
		lines = append(lines, "")
	}
	return lines
}
