package library

import (
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

// A row is one screen line of the list.
type row struct {
	// entry is an index into Model.visible, or -1 for a heading or blank line.
	entry int
	line  string
}

// Levels of detail for list entries. The list uses the highest level at which all entries fit, or titleOnly if there is
// none.
const (
	titleOnly = iota // title only
	withGoal         // title and goal
	maxDetail = withGoal
)

// rows renders the given entries and their chapter headings, in lines of at most w cells. Lessons that a search has
// ranked have a heading only if they follow other results.
func (m *Model) rows(visible []int, w, detail int) []row {
	var rows []row
	if m.isFiltered() && m.showsClosest && len(visible) > 0 {
		for _, line := range look.Wrap(i18n.Display.T("list.closest"), max(1, w)) {
			rows = append(rows, row{-1, line})
		}
	}
	chapter := ""
	for i, index := range visible {
		e := m.entries[index]
		heading := e.chapter
		if m.isFiltered() && e.lesson != "" && m.activities[e] == nil {
			heading = ""
			if chapter != "" {
				heading = messages.T("lessons")
			}
		}
		if heading != chapter {
			chapter = heading
			if len(rows) > 0 {
				rows = append(rows, row{-1, ""})
			}
			rows = append(rows, row{-1, m.look.Paint(look.Title, m.look.Cut(i18n.Text(heading), w))})
		}
		for _, line := range m.entryLines(e, i == m.selected, w, detail) {
			rows = append(rows, row{i, line})
		}
	}
	return rows
}

// entryLines renders one entry: the selection marker, the progress symbol and the title, followed by the requested
// detail and by the tags or the question that explain a filter match.
func (m *Model) entryLines(e *entry, selected bool, w, detail int) []string {
	const margin = 4 // width of the marker and the symbol
	mark := " "
	if selected {
		mark = m.look.Signs.Point
	}
	sign, role := m.progressSymbol(e)
	var lines []string
	for i, line := range look.Wrap(i18n.Text(e.scenario.Title), max(1, w-margin)) {
		switch {
		case selected && i == 0:
			lines = append(lines, m.look.Paint(look.Select, m.look.Fit(mark+" "+sign+" "+line, w)))
		case selected:
			lines = append(lines, m.look.Paint(look.Select, m.look.Fit("    "+line, w)))
		case i == 0:
			lines = append(lines, mark+" "+m.look.Paint(role, sign)+" "+line)
		default:
			lines = append(lines, "    "+line)
		}
	}
	addDetail := func(text string) {
		for _, line := range look.Wrap(text, max(1, w-margin)) {
			lines = append(lines, "    "+m.look.Paint(look.Faint, line))
		}
	}
	if detail >= withGoal {
		addDetail(i18n.Text(e.scenario.Goal))
	}
	if matched := m.matchingTags(e, w-margin); matched != "" {
		addDetail(matched)
	} else if m.isFiltered() && e.question != "" {
		addDetail(i18n.Text(e.question))
	}
	return lines
}

// matchingTags lists the tags that explain why an entry matches the filter. A tag is listed if it contains a filter
// word that is missing from the entry's title. The result is at most w cells wide.
func (m *Model) matchingTags(e *entry, w int) string {
	var tags []string
	for _, tag := range e.scenario.DisplayTags() {
		for word := range strings.FieldsSeq(strings.ToLower(m.filter.String())) {
			if strings.Contains(strings.ToLower(tag), word) && !strings.Contains(strings.ToLower(i18n.Text(e.scenario.Title)), word) {
				tags = append(tags, tag)
				break
			}
		}
	}
	return joinTags(tags, w)
}

// joinTags joins as many whole tags as fit in w cells, followed by a count of those omitted.
func joinTags(tags []string, w int) string {
	for n := len(tags); n > 0; n-- {
		line := i18n.JoinItems(tags[:n]...)
		if n < len(tags) {
			line += " +" + strconv.Itoa(len(tags)-n)
		}
		if look.Width(line) <= w {
			return line
		}
	}
	return ""
}

// detailThatFits returns the highest level of detail at which the list fits in h rows, or else titleOnly. It counts all
// entries, so that the level does not change while the user types a filter.
func (m *Model) detailThatFits(w, h int) int {
	if len(m.entries) > h { // each takes at least one row, so there is no need to render them
		return titleOnly
	}
	all := make([]int, len(m.entries))
	for i := range all {
		all[i] = i
	}
	detail, unfiltered := maxDetail, *m
	unfiltered.filter = newInput("")
	for detail > titleOnly && len(unfiltered.rows(all, w, detail)) > h {
		detail--
	}
	return detail
}

// listRows returns the rows of the list in r and the index of the first visible row.
func (m *Model) listRows(r rect) ([]row, int) {
	w, room := r.w-4, r.h-2
	rows := m.rows(m.visible, w, m.detailThatFits(w, room))
	first, last := -1, -1
	for i, row := range rows {
		if row.entry == m.selected {
			if first < 0 {
				first = i
			}
			last = i
		}
	}
	if m.selected == 0 {
		first = 0 // include the chapter heading
	}
	m.top = max(min(m.top, first), last-room+1)
	m.top = max(0, min(m.top, len(rows)-room))
	return rows, m.top
}

func (m *Model) listView(r rect) []string {
	title := messages.T("lessons")
	switch {
	case m.editingFilter:
		title = messages.T("lessons.some", "filter", m.filter.View(m.look, max(1, r.w-16)))
	case m.filter.String() != "":
		title = messages.T("lessons.some", "filter", m.filter.String())
	}
	rows, top := m.listRows(r)
	end := min(len(rows), top+max(0, r.h-2))
	if top > 0 {
		title += m.look.Transliterate(" ↑")
	}
	if end < len(rows) {
		title += m.look.Transliterate(" ↓")
	}
	var lines []string
	for _, row := range rows[top:end] {
		lines = append(lines, row.line)
	}
	if len(rows) == 0 {
		lines = look.Wrap(messages.T("lessons.empty"), r.w-4)
	}
	return m.look.Box(title, look.Indent(lines), r.w, r.h, m.overlay == nil)
}
