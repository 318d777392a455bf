// Package click lets a screen report its click targets. The screen marks a piece of text where it draws it. Marks take
// no cells, so they follow the text through frames, columns and overlays. The app removes them from the finished view,
// and keeps their positions. Marks are sealed by package termtext, so a user's text cannot forge one.
package click

import (
	"net/url"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/termtext"
)

// A Hit is the message for a click on text that [Item] has marked.
type Hit struct {
	List  string
	Index int
	X     int // cells from the start of the text
}

// Key marks text so that a click on it presses the key with the given name; see [ParseKey].
func Key(l *look.Look, name, text string) string { return mark(l, name, text) }

// Item marks text so that a click on it sends a [Hit]. The name of the list must be a word.
func Item(l *look.Look, list string, index int, text string) string {
	return mark(l, list+"#"+strconv.Itoa(index), text)
}

// mark requires text to be part of one line, without marks of its own. A mark with a name starts a target, and an empty
// one ends it. The name is escaped, because a mark may contain only ASCII.
func mark(l *look.Look, name, text string) string {
	if !l.MarksClicks || text == "" {
		return text
	}
	return termtext.Mark(url.QueryEscape(name)) + text + termtext.Mark("")
}

// Disable returns lines without their targets, for a screen that a dialog covers.
func Disable(lines []string) []string {
	plain := make([]string, len(lines))
	for i, line := range lines {
		plain[i] = termtext.WithoutMarks(line)
	}
	return plain
}

// Targets holds the positions of a view's targets.
type Targets []target

type target struct {
	name        string
	y, from, to int // to is the column after the last
}

// Extract removes the marks from the lines of a view, and returns their targets.
func Extract(lines []string) (targets Targets) {
	for y, line := range lines {
		var plain strings.Builder
		var open target
		for {
			before, escaped, rest, found := termtext.CutMark(line)
			plain.WriteString(before)
			if !found {
				break
			}
			x := look.Width(plain.String())
			if open.name != "" {
				open.to = x
				targets = append(targets, open)
			}
			open = target{y: y, from: x}
			open.name, _ = url.QueryUnescape(escaped)
			line = rest
		}
		lines[y] = plain.String()
	}
	return targets
}

// Translate converts a left click on a target to a key or a [Hit]. It returns other messages unchanged.
func (targets Targets) Translate(msg tea.Msg) tea.Msg {
	mouse, ok := msg.(tea.MouseClickMsg)
	if !ok || mouse.Button != tea.MouseLeft {
		return msg
	}
	for _, t := range targets {
		if t.y != mouse.Y || mouse.X < t.from || mouse.X >= t.to {
			continue
		}
		if key, ok := ParseKey(t.name); ok {
			return key
		}
		list, number, _ := strings.Cut(t.name, "#")
		index, _ := strconv.Atoi(number)
		return Hit{list, index, mouse.X - t.from}
	}
	return msg
}

// WheelKey returns the name of the arrow key that a turn of the wheel stands for, or "" if it turns sideways.
func WheelKey(msg tea.MouseWheelMsg) string {
	switch msg.Button {
	case tea.MouseWheelUp:
		return "up"
	case tea.MouseWheelDown:
		return "down"
	}
	return ""
}
