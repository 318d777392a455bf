package library

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/click"
)

// pathsDialog shows the user's progress and the terms learned in each chapter, and offers the learning paths.
type pathsDialog struct{}

// ShowPaths opens the overview of chapters and learning paths.
func (m *Model) ShowPaths() { m.overlay = pathsDialog{} }

func (pathsDialog) screen() *keys.Screen { return keys.LearningPaths }

func (pathsDialog) handleKey(m *Model, msg tea.KeyPressMsg) tea.Cmd {
	m.overlay = nil
	switch key := msg.String(); keys.LearningPaths.ActionOf(key) {
	case keys.Lessons:
		m.selectPath(0)
	case keys.Choose:
		if n := int(key[0] - '0'); n <= len(catalog.LearningPaths) {
			m.selectPath(n)
		}
	}
	return nil
}

// selectPath selects learning path n, counting from 1. Path 0 includes all lessons.
func (m *Model) selectPath(n int) {
	m.learningPath, m.filter = n, newInput("")
	m.progress.SetLearningPath(n) // the app reports a failure
	m.applyFilter()
	m.selectUnfinished(0)
}

// LearningPath returns the selected learning path, or nil if there is none.
func (m *Model) LearningPath() *catalog.LearningPath {
	if m.learningPath == 0 {
		return nil
	}
	return &catalog.LearningPaths[m.learningPath-1]
}

// countFinished returns the number of the given lessons that the user has finished.
func (m *Model) countFinished(lessons []string) (n int) {
	for _, l := range lessons {
		if m.progress.Of(l) >= progress.Done {
			n++
		}
	}
	return n
}

// pathRow draws the row that selects learning path n.
func (m *Model) pathRow(n int, text string) string {
	key := strconv.Itoa(n)
	return click.Key(m.look, key, m.look.Paint(look.Key, key)+"  "+text)
}

func (pathsDialog) view(m *Model, w, h int) []string {
	const chapterWidth = 24 // the longest chapter name plus a gap
	var lines []string
	for i := 0; i < len(m.entries) && m.entries[i].lesson != ""; {
		chapter, first := m.entries[i].chapter, i
		var symbols strings.Builder
		var terms []string
		for ; i < len(m.entries) && m.entries[i].chapter == chapter; i++ {
			e := m.entries[i]
			sign, role := m.progressSymbol(e)
			symbols.WriteString(m.look.Paint(role, sign))
			if m.progress.Of(e.lesson) < progress.Done || m.activities[e] != nil {
				continue
			}
			if plan, err := e.plan(); err == nil && !slices.Contains(terms, i18n.Text(plan.Card.Term)) {
				terms = append(terms, i18n.Text(plan.Card.Term))
			}
		}
		mark := m.look.Signs.Branch
		if first == 0 {
			mark = m.look.Signs.TopLeft
		} else if i == len(m.entries) || m.entries[i].lesson == "" {
			mark = m.look.Signs.BottomLeft
		}
		line := m.look.Paint(look.Faint, mark+m.look.Signs.Horizontal) + " " + m.look.Fit(i18n.Text(chapter), chapterWidth) + m.look.Fit(symbols.String(), 9)
		lines = append(lines, line+m.look.Paint(look.Holder, joinTags(terms, w-4-look.Width(line))))
	}
	lines = append(lines, "")
	firstPath := len(lines)
	for i, lp := range catalog.LearningPaths {
		text := messages.T("map.way", "title", i18n.Text(lp.Title), "for", i18n.Text(lp.For), "seen", strconv.Itoa(m.countFinished(lp.Items())), "of", strconv.Itoa(len(lp.Items())))
		lines = append(lines, m.pathRow(i+1, text))
	}
	lines = append(lines, m.pathRow(0, messages.T("map.all")))
	if lp := m.LearningPath(); lp != nil && m.countFinished(lp.Items()) == len(lp.Items()) {
		lines = append(lines, "", messages.T("map.done"))
	}
	if m.h < MinHeight { // the window has no room for the chapters
		lines = lines[firstPath:]
	}
	return m.box(messages.T("map"), lines, w, h)
}
