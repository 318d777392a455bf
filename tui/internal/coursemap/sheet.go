package coursemap

import (
	"strconv"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/prose"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/topology"
)

const (
	frame = 2         // rows or columns that a box needs for its border
	inset = frame + 2 // columns of a box that its text cannot use
)

// A sheet collects the lines of a page, above its button.
type sheet struct {
	*Model
	width, height int
	lines         []string
}

func (s *sheet) add(lines ...string) { s.lines = append(s.lines, lines...) }

// room returns the number of rows that are left.
func (s *sheet) room() int { return s.height - len(s.lines) }

// addGap adds a blank line, if more rows are left than are still needed.
func (s *sheet) addGap(needed int) {
	if s.room() > needed {
		s.add("")
	}
}

// paragraph wraps text to the page, within its margins.
func (s *sheet) paragraph(role look.Role, text string) []string {
	return look.Indent(s.look.Wrap(role, s.look.Transliterate(text), s.width-2))
}

func (s *sheet) markdown(text string, w int) []string { return prose.New(s.look).Draw(text, w) }

// box frames lines in w by h cells.
func (s *sheet) box(title string, lines []string, w, h int, focused bool) []string {
	return s.look.Box(s.look.Transliterate(title), look.Indent(lines), w, h, focused)
}

// addHeading adds a large figure beside a title and a text. It leaves the given number of rows, if necessary by adding
// only the text, or nothing.
func (s *sheet) addHeading(role look.Role, figure, title, text string, needed int) {
	const margins = 5
	big := topology.SolidText(s.look, topology.DrawBigText(s.look, figure, topology.SmallText))
	w := look.Width(big[0]) + margins
	for i, line := range big {
		big[i] = "  " + s.look.Paint(role, line)
	}
	lines := append([]string{s.look.Paint(look.Title, title)}, s.markdown(text, s.width-w-1)...)
	if h := max(len(big), len(lines)); h+needed <= s.room() {
		s.addGap(h + needed)
		s.add(look.Beside(s.look.FitAll(big, w, h), s.look.FitAll(lines, s.width-w, h))...)
		s.addGap(needed)
	} else if plain := look.Indent(s.markdown(text, s.width-2)); len(plain)+needed <= s.room() {
		s.add(plain...)
	}
}

// The lists whose rows are click targets.
const chapterRows, itemRows = "chapter", "item"

// listRow renders row i of a list in w cells, with a pointer if it is selected.
func (s *sheet) listRow(list string, i int, text string, selected bool, w int) string {
	return click.Item(s.look, list, i, s.look.Fit(s.pointer(selected)+" "+text, w))
}

// pointer renders the cell that marks the selected row.
func (s *sheet) pointer(selected bool) string {
	if selected {
		return s.look.Paint(look.Focus, s.look.Signs.Point)
	}
	return " "
}

func (s *sheet) emphasize(text string, selected bool) string {
	if selected {
		return s.look.Paint(look.Title, text)
	}
	return text
}

func chaptersHeight() int { return len(course.Chapters()) + frame }

// chaptersBox lists the chapters in w cells, and points to the one that has the given item, which may be nil.
func (s *sheet) chaptersBox(current *course.Item, w int, focused bool) []string {
	const pointerWidth = 2
	marksWidth, minutesWidth := 0, 0
	for _, c := range course.Chapters() {
		marksWidth = max(marksWidth, len(c.Items)+1)
		minutesWidth = max(minutesWidth, look.Width(minutes(c)))
	}
	var rows []string
	for i, c := range course.Chapters() {
		marks, selected := "", current != nil && current.Chapter == c
		for _, it := range c.Items {
			marks += s.mark(s.Finished(it))
		}
		title := s.emphasize(strconv.Itoa(c.Number)+" "+c.Title(), selected)
		text := s.look.Fit(title, max(0, w-inset-pointerWidth-marksWidth-minutesWidth-1)) + " " + s.look.Fit(marks, marksWidth)
		rows = append(rows, s.listRow(chapterRows, i, text+s.look.Paint(look.Faint, minutes(c)), selected, w-inset))
	}
	return s.box(messages.T("course.chapters"), rows, w, chaptersHeight(), focused)
}

func minutes(c *course.Chapter) string { return courseText.T("minutes", "n", c.Minutes) }

// skipped says how many of the items are unfinished. If none is, it returns the message with the given key.
func (s *sheet) skipped(items []*course.Item, otherwise string) string {
	if n := len(items) - s.countFinished(items); n > 0 {
		return courseText.N("end.unfinished", n)
	}
	return messages.T(otherwise)
}
