package browser

import (
	"slices"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/progress"
)

// roads shows the chapters as a road: how far the reader has come, what they can explain by now, and the ways through it.
type roads struct{}

// Map shows it.
func (m *Model) Map() { m.overlay = roads{} }

func (roads) keys() string { return "map.keys" }

func (roads) key(m *Model, msg tea.KeyMsg) tea.Cmd {
	m.overlay = nil
	if n, err := strconv.Atoi(msg.String()); err == nil && n >= 0 && n <= len(scenarios.Ways) {
		m.take(n)
	}
	return nil
}

// take leads the reader along a way, which counts from 1; 0 is that through all lessons.
func (m *Model) take(way int) {
	m.way, m.filter = way, newInput("")
	if err := m.progress.Take(way); err != nil && !m.unsaved {
		m.unsaved = true
		m.fail(messages.T("progress.unsaved", "why", err.Error()))
	}
	m.sift()
	m.chooseUnfinished(0)
}

// Way is the one that the reader has taken, nil if there is none.
func (m *Model) Way() *scenarios.Way {
	if m.way == 0 {
		return nil
	}
	return &scenarios.Ways[m.way-1]
}

// seen counts the lessons whose end the reader has seen.
func (m *Model) seen(lessons []string) (n int) {
	for _, l := range lessons {
		if m.progress.Of(l) >= progress.Done {
			n++
		}
	}
	return n
}

func (roads) view(m *Model, w, h int) []string {
	const chapters = 24 // the widest, and a gap
	var lines []string
	for i := 0; i < len(m.entries) && m.entries[i].lesson != ""; {
		chapter, begins := m.entries[i].chapter, i
		var signs strings.Builder
		var terms []string
		for ; i < len(m.entries) && m.entries[i].chapter == chapter; i++ {
			e := m.entries[i]
			sign, role := m.sign(e)
			signs.WriteString(m.look.Paint(role, sign))
			if m.progress.Of(e.lesson) < progress.Done {
				continue
			}
			if plan, err := e.plan(); err == nil && !slices.Contains(terms, i18n.Text(plan.Card.Term)) {
				terms = append(terms, i18n.Text(plan.Card.Term))
			}
		}
		mark := m.look.Signs.Branch
		if begins == 0 {
			mark = m.look.Signs.TopLeft
		} else if i == len(m.entries) || m.entries[i].lesson == "" {
			mark = m.look.Signs.BottomLeft
		}
		line := m.look.Paint(look.Faint, mark+m.look.Signs.Horizontal) + " " + m.look.Fit(i18n.Text(chapter), chapters) + m.look.Fit(signs.String(), 9)
		lines = append(lines, line+m.look.Paint(look.Holder, fitting(terms, w-4-look.Width(line))))
	}
	lines = append(lines, "")
	for i, way := range scenarios.Ways {
		text := messages.T("map.way", "title", i18n.Text(way.Title), "for", i18n.Text(way.For), "seen", strconv.Itoa(m.seen(way.Lessons)), "of", strconv.Itoa(len(way.Lessons)))
		lines = append(lines, m.look.Paint(look.Key, strconv.Itoa(i+1))+"  "+text)
	}
	lines = append(lines, m.look.Paint(look.Key, "0")+"  "+messages.T("map.all"))
	if way := m.Way(); way != nil && m.seen(way.Lessons) == len(way.Lessons) {
		lines = append(lines, "", messages.T("map.done"))
	}
	return m.box(messages.T("map"), lines, messages.T("map.keys"), w, h)
}
