package coursemap

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
	"lockstep/tui/prose"
)

var (
	courseText = i18n.Area("course")
	messages   = i18n.Area("tui")
)

const (
	margin       = 2
	maxTextWidth = 84
)

// A sheet collects the lines of a page.
type sheet struct {
	*Model
	width int
	lines []string
}

// add appends a paragraph, after a blank line if the screen has room for those.
func (s *sheet) add(lines ...string) {
	if len(lines) > 0 && s.h >= 22 {
		s.lines = append(s.lines, "")
	}
	s.lines = append(s.lines, look.Indent(look.Indent(lines))...) // by the margin
}

func (s *sheet) markdown(text string) []string { return prose.New(s.look).Draw(text, s.width) }

// addList appends the page's list, and marks the selected row.
func (s *sheet) addList(rows []string) {
	for i, row := range rows {
		rows[i] = "  " + row
		if i == s.row() {
			rows[i] = s.look.Paint(look.Key, s.look.Signs.Point) + " " + row
		}
	}
	s.add(rows...)
	s.firstRow = 1 + len(s.lines) - len(rows) // below the header
}

// View renders the screen.
func (m *Model) View() string {
	s := &sheet{Model: m, width: max(1, min(m.w-2*margin, maxTextWidth))}
	title, hints := courseText.T("title"), []look.KeyHint(nil)
	switch m.page {
	case mapPage:
		hints = s.drawMap()
	case welcomePage:
		s.add(s.markdown(courseText.T("pitch") + "\n\n" + s.item.Introduction())...)
		hints = []look.KeyHint{s.enterHint(), hint("m", "map"), hint("l", "library"), keybar.Language(s.look)}
	case chapterPage:
		title, hints = m.item.Chapter.Heading(), s.drawChapter()
	case summaryPage:
		title, hints = m.item.Chapter.Heading(), s.drawSummary()
	case endPage:
		hints = s.drawEnd()
	}
	all := course.Items()
	status := messages.T("course.done", "n", len(all)-m.countUnfinished(all), "all", len(all))
	header := " " + m.look.Paint(look.Title, m.look.Transliterate("Lockstep › "+title))
	header = m.look.Fit(header, max(0, m.w-look.Width(status)-1)) + m.look.Paint(look.Faint, status)

	var notice []string
	if m.notice != "" {
		notice = look.Indent(m.look.Wrap(look.Waiter, m.notice, max(1, m.w-2)))
	}
	if m.h == 0 {
		return ""
	}
	body := m.look.FitAll(s.lines, m.w, max(0, m.h-2-len(notice)))
	lines := m.look.FitAll(slices.Concat([]string{header}, body, notice), m.w, m.h-1)
	lines = append(lines, keybar.Draw(m.look, m.w, append(hints, keybar.Help(), hint("q", "quit"))...))
	return strings.Join(m.help.Over(m.look, lines, m.w, m.helpLines), "\n")
}

func (m *Model) helpLines(w int) []string { return help.Table(m.look, messages.T("help.course"), w) }

func hint(key, label string) look.KeyHint {
	return look.KeyHint{Key: key, Label: messages.T("course.key." + label)}
}

func (m *Model) countUnfinished(items []*course.Item) (n int) {
	for _, it := range items {
		if !m.Finished(it) {
			n++
		}
	}
	return n
}

// mark returns the symbol for the progress in an item.
func (m *Model) mark(it *course.Item) string {
	if m.Finished(it) {
		return m.look.Paint(look.Holder, m.look.Signs.Mend)
	}
	return m.look.Paint(look.Faint, m.look.Transliterate("·"))
}

// addNext appends a line that names the item to which Enter leads. If that is nil, Enter leads to the end.
func (s *sheet) addNext(it *course.Item) {
	text := messages.T("course.to_end")
	if it != nil {
		text = messages.T("course.next", "chapter", it.Chapter.Number, "title", it.Title())
	}
	s.add(s.look.Wrap(look.Key, s.look.Transliterate(text), s.width)...)
}

func (s *sheet) enterHint() look.KeyHint {
	if !s.hasStarted() {
		return hint("enter", "start")
	}
	return look.KeyHint{Key: "enter", Label: course.ContinueLabel()}
}

func (s *sheet) drawMap() []look.KeyHint {
	const marksWidth, minutesWidth = 9, 8
	s.add(s.markdown(courseText.T("pitch"))...)
	var rows []string
	for _, c := range course.Chapters() {
		marks := ""
		for _, it := range c.Items {
			marks += s.mark(it)
		}
		title := s.look.Fit(strconv.Itoa(c.Number)+"  "+c.Title(), max(0, min(42, s.width-2-marksWidth-minutesWidth)))
		rows = append(rows, title+s.look.Fit(marks, marksWidth)+s.look.Paint(look.Faint, courseText.T("minutes", "n", c.Minutes)))
	}
	s.addList(rows)
	if s.hasNewItems() {
		s.add(s.look.Wrap(look.Key, course.AdditionsNotice(), s.width)...)
	}
	s.addNext(s.item)
	var saving string
	if s.progress.Notice() == "" { // otherwise the app has said why it may not be saved
		saving = messages.T("course.saved")
	}
	s.add(s.look.Wrap(look.Faint, i18n.JoinSentences(saving, i18n.Credit()), s.width)...)
	return []look.KeyHint{s.enterHint(), hint("l", "library"), hint("↑/↓", "choose"), keybar.Language(s.look)}
}

func (s *sheet) drawChapter() []look.KeyHint {
	const kindWidth = 9
	chapter := s.item.Chapter
	s.add(s.markdown(chapter.Problem())...)
	var rows []string
	for _, it := range chapter.Items {
		rows = append(rows, s.mark(it)+" "+s.look.Fit(s.look.Paint(look.Faint, it.Kind.Label()), kindWidth)+it.Title())
	}
	s.addList(rows)
	s.add(s.markdown(s.item.Introduction())...)
	if s.item.Kind != course.Watch { // a lesson defines each term at the step that needs it
		var lines []string
		for _, term := range s.item.Definitions() {
			lines = append(lines, look.Wrap(i18n.WithLabel(s.look.Paint(look.Title, term.Name), term.Means), s.width)...)
		}
		s.add(lines...)
	}
	return []look.KeyHint{s.enterHint(), hint("s", "skip"), hint("↑/↓", "choose"), hint("m", "map"), hint("l", "library")}
}

func (s *sheet) drawSummary() []look.KeyHint {
	chapter := s.item.Chapter
	title := "teaches"
	if slices.ContainsFunc(chapter.Items, s.Finished) {
		title = "learned"
	}
	s.add(s.look.Paint(look.Title, courseText.T(title)))
	for _, line := range chapter.Learned() {
		s.add(s.markdown("- " + line)...)
	}
	s.addUnfinished(chapter.Items)
	s.addNext(s.next)
	return []look.KeyHint{s.enterHint(), hint("←", "back"), hint("m", "map"), hint("l", "library")}
}

func (s *sheet) addUnfinished(items []*course.Item) {
	if n := s.countUnfinished(items); n > 0 {
		s.add(s.look.Wrap(look.Faint, courseText.N("end.unfinished", n), s.width)...)
	}
}
