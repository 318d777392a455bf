package library

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
)

// MinWidth and MinHeight are the dimensions of the smallest supported window. A much wider one may be lower.
const (
	MinWidth  = 60
	MinHeight = 18
)

// Layout limits, in cells.
const (
	sideBySideWidth = 76 // minimum width to show the entry list and the lesson text side by side
	stackedHeight   = 34 // minimum height to show the lesson text below the entry list in a narrower window
	maxTextWidth    = 88 // maximum text width, for readability
)

// rect is a rectangle on the screen.
type rect struct{ x, y, w, h int }

func (r rect) contains(x, y int) bool {
	return x >= r.x && x < r.x+r.w && y >= r.y && y < r.y+r.h
}

// areas holds the position of each box. A hidden box has an empty rectangle.
type areas struct{ list, text, params rect }

func (m *Model) tooSmall() bool { return !chrome.FitsFolded(m.w, m.h, MinWidth, MinHeight) }

// areas lays out the boxes between the header and the notice or key bar.
func (m *Model) areas() areas {
	body := rect{0, 1, m.w, m.h - 2 - len(m.noticeRows())}
	var a areas
	right := body
	switch {
	case m.w >= sideBySideWidth:
		a.list = rect{0, body.y, max(38, min(body.w*2/5, 72)), body.h}
		right = rect{a.list.w, body.y, body.w - a.list.w, body.h}
	case m.h >= stackedHeight:
		a.list = rect{0, body.y, body.w, body.h * 2 / 5}
		right = rect{0, body.y + a.list.h, body.w, body.h - a.list.h}
	case !m.showText:
		a.list = body
		return a
	}
	params := min(len(m.paramLines(right.w-4))+2, right.h*2/5)
	a.text = rect{right.x, right.y, right.w, right.h - params}
	a.params = rect{right.x, right.y + a.text.h, right.w, params}
	return a
}

// View renders the screen at the size set by [Model.SetSize].
func (m *Model) View() string {
	return strings.Join(m.help.Over(m.look, m.lines(), m.w, m.screen(), m.helpNotes), "\n")
}

func (m *Model) lines() []string {
	if m.tooSmall() {
		return keybar.Plain(m.look, messages.T("small", "least_w", strconv.Itoa(MinWidth), "least_h", strconv.Itoa(MinHeight),
			"w", strconv.Itoa(m.w), "h", strconv.Itoa(m.h)), keybar.Exit(m.screen()), m.w, m.h)
	}
	a := m.areas()
	var left, right []string
	if a.list.h > 0 {
		left = m.listView(a.list)
	}
	if a.text.h > 0 {
		right = append(m.textView(a.text), m.paramsView(a.params)...)
	}
	body := append(left, right...)
	if len(left) > 0 && len(right) == len(left) && a.text.x > 0 {
		body = look.Beside(left, right)
	}
	lines := slices.Concat([]string{m.header()}, body, m.noticeRows(), []string{keybar.Fit(m.look, m.footer(), m.w)})
	lines = m.look.FitAll(lines, m.w, m.h)
	if m.overlay != nil {
		body := lines[1 : m.h-1]
		copy(body, chrome.CoverMiddle(m.look, body, m.overlay.view(m, min(m.w-4, 76), len(body)), m.w))
	}
	return lines
}

// noticeRows returns the lines of the notice. They get room of their own, because they could cover the selected entry.
func (m *Model) noticeRows() []string {
	rows := keybar.NoticeRows(m.look, m.notice, m.w, m.h)
	if m.loading != nil {
		rows = append(rows, m.loading.Warning(m.w)...)
	}
	return rows
}

// header renders the program's name and the number of finished lessons or, if a learning path is selected, of its
// finished items, which may also be tasks and challenges.
func (m *Model) header() string {
	lessons := scenarios.Names()
	status := messages.T("count", "done", m.countFinished(lessons), "all", len(lessons))
	if lp := m.LearningPath(); lp != nil {
		items := lp.Items()
		status = i18n.WithLabel(i18n.Text(lp.Title), messages.T("count.path", "done", m.countFinished(items), "all", len(items)))
	}
	if slices.ContainsFunc(m.entries, func(e *entry) bool { return m.progress.Of(e.lesson) == progress.Solved }) {
		legend := messages.T("star", "star", progressSymbols[m.isASCII()][progress.Solved]) + "   "
		if look.Width(messages.T("name")+legend+status)+4 <= m.w {
			status = legend + status
		}
	}
	return chrome.Header(m.look, messages.T("name"), status, m.w)
}

// footer renders the last line of the screen, which shows the recording progress or the key hints.
func (m *Model) footer() string {
	if m.loading != nil {
		return m.justify(" "+m.loading.Line(), keybar.Join(m.look, m.keyHints()...)+" ")
	}
	return keybar.Draw(m.look, m.w, m.keyHints()...)
}

// justify returns a full-width line with the first string at its left edge and the second at its right edge.
func (m *Model) justify(left, right string) string {
	return m.look.Fit(left, m.w-look.Width(right)) + right
}

// textView renders the box that describes the selected entry.
func (m *Model) textView(r rect) []string {
	title, lines := "", []string(nil)
	if e := m.selectedEntry(); e != nil {
		title, lines = i18n.Text(e.scenario.Title), m.textLines(e, r.w-4)
	}
	room, total := max(0, r.h-2), len(lines)
	m.textTop = max(0, min(m.textTop, len(lines)-room))
	part := ""
	if len(lines) > room {
		part = " " + m.look.Signs.Horizontal + " " + messages.T("lines", "from", strconv.Itoa(m.textTop+1),
			"to", strconv.Itoa(m.textTop+room), "all", strconv.Itoa(len(lines)))
	}
	if look.Width(title+part) > r.w-4 { // the list already shows the title
		title = messages.T("lesson")
	}
	title += part
	lines = lines[m.textTop:min(len(lines), m.textTop+room)]
	box := m.look.Box(title, look.Indent(lines), r.w, r.h, m.w < sideBySideWidth && m.h < stackedHeight)
	return chrome.WithFooter(m.look, box, m.scrollHint(m.textTop+room < total))
}

// scrollHint names the key that shows more of the lesson's text, or returns "" if all of it is visible.
func (m *Model) scrollHint(hasMoreBelow bool) string {
	switch {
	case hasMoreBelow:
		return keybar.Hint(m.look, keybar.For(keys.Library, keys.TextDown))
	case m.textTop > 0:
		return keybar.Hint(m.look, keybar.For(keys.Library, keys.LineUp))
	}
	return ""
}

// textLines renders an entry's goal, text, questions and sources.
func (m *Model) textLines(e *entry, w int) []string {
	w = min(w, maxTextWidth)
	s := e.scenario
	lines := m.look.Wrap(look.Title, i18n.Text(s.Goal), w)
	lines = append(lines, "")
	lines = append(lines, m.text.Draw(course.ExpandTitles(m.body(e)), w)...)
	if questions := s.DisplayQuestions(); questions != "" {
		lines = append(append(lines, ""), m.text.Draw(questions, w)...)
	}
	if len(s.Sources) > 0 {
		lines = append(lines, "")
	}
	for _, source := range s.Sources {
		lines = append(lines, m.look.Wrap(look.Faint, messages.T("source", "url", source), w)...)
	}
	return lines
}

// paramsView renders the box that shows the parameter values of the selected entry.
func (m *Model) paramsView(r rect) []string {
	title := messages.T("params")
	e := m.selectedEntry()
	lines := m.paramLines(r.w - 4)
	if e != nil && len(e.scenario.Params) > 0 {
		title += " " + m.look.Signs.Horizontal + " " + click.Key(m.look, keys.Library.Key(keys.Parameters), messages.T("params.edit"))
	}
	if room := r.h - 2; len(lines) > room && room > 0 {
		lines = append(lines[:room-1:room-1], m.look.Paint(look.Faint, messages.T("params.more", "n", strconv.Itoa(len(lines)-room+1))))
	}
	return m.look.Box(title, look.Indent(lines), r.w, r.h, false)
}

// paramLines renders each parameter of the selected entry with its value, allowed values and description.
func (m *Model) paramLines(w int) []string {
	e := m.selectedEntry()
	if e == nil {
		return nil
	}
	if len(e.scenario.Params) == 0 {
		return []string{m.look.Paint(look.Faint, messages.T("params.none"))}
	}
	var lines []string
	for _, p := range e.scenario.Params {
		value, role := formatValue(p.Default), look.Normal
		if v, ok := e.values[p.Name]; ok {
			value, role = v, look.Fresh
		}
		setting := m.look.Paint(role, p.Name+" = "+value)
		allowed := m.describeAllowed(p, value)
		below := look.Wrap(i18n.Text(p.About), max(1, w-2))
		if line := setting + m.look.Paint(look.Faint, "  "+allowed); look.Width(line) <= w {
			lines = append(lines, line)
		} else {
			lines = append(lines, m.look.Cut(setting, w))
			below = append(look.Wrap(allowed, max(1, w-2)), below...)
		}
		for _, l := range below {
			if l != "" {
				lines = append(lines, m.look.Paint(look.Faint, "  "+l))
			}
		}
	}
	return lines
}

// describeAllowed summarizes a parameter's allowed values, and adds its default if value differs from it.
func (m *Model) describeAllowed(p scenarios.Param, value string) string {
	text := i18n.Text(p.Type.String())
	switch {
	case len(p.OneOf) > 0:
		text = ""
		for i, v := range p.OneOf {
			if i > 0 {
				text += ", "
			}
			text += formatValue(v)
		}
	case p.Min != nil && p.Max != nil:
		text = messages.T("param.range", "min", formatValue(p.Min), "max", formatValue(p.Max))
	case p.Min != nil:
		text = messages.T("param.min", "min", formatValue(p.Min))
	case p.Max != nil:
		text = messages.T("param.max", "max", formatValue(p.Max))
	}
	if value != formatValue(p.Default) {
		text = messages.T("param", "allowed", text, "default", formatValue(p.Default))
	}
	return text
}
