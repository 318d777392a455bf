package coursemap

import (
	"slices"
	"strconv"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

const (
	itemsWidth       = 47  // fits the longest title
	wideWidth        = 110 // from here on, the item's text is beside the list, and the picture above both
	maxPictureHeight = 13
)

// drawChapter draws the chapter's problem, its items, a picture and the selected item's text. The list stays in place
// from item to item, unless a text needs the rows of the heading.
func (s *sheet) drawChapter() {
	if s.isFolded() {
		s.drawFoldedChapter()
		return
	}
	if s.width >= wideWidth {
		s.drawWideChapter()
		return
	}
	items := s.item.Chapter.Items
	listHeight, textHeight := len(items)+frame, s.textHeight(s.item, s.width)
	s.addChapterHeading(listHeight + s.textHeight(items[0], s.width))
	if listHeight+textHeight > s.room() {
		s.lines = nil
		s.addChapterHeading(listHeight + textHeight)
	}
	h := max(1+frame, min(s.room()-textHeight, maxPictureHeight)) // the list scrolls if it must
	if picture := s.chapterPicture(s.width-itemsWidth-1, h); picture != nil {
		s.add(look.Beside(s.itemsBox(itemsWidth, h), look.Indent(picture))...)
	} else {
		s.add(s.itemsBox(s.width, min(h, listHeight))...)
	}
	s.add(s.textBox(s.width, max(frame, s.room()))...)
}

func (s *sheet) drawWideChapter() {
	const pictureWidth = 72
	const usualTextHeight = 6 + frame // only a longer text takes rows from the picture
	textWidth := s.width - itemsWidth
	h := min(max(len(s.item.Chapter.Items)+frame, usualTextHeight, s.textHeight(s.item, textWidth)), s.room())
	s.addChapterHeading(h)
	const gaps = 2 // below the picture and above the button
	if picture := s.chapterPicture(pictureWidth, s.room()-h-gaps); picture != nil {
		s.add(chrome.Centre(picture, pictureWidth, s.width)...)
		s.add("")
	}
	s.add(look.Beside(s.itemsBox(itemsWidth, h), s.textBox(textWidth, h))...)
	s.addGap(0)
}

func (s *sheet) addChapterHeading(needed int) {
	chapter := s.item.Chapter
	s.addHeading(look.Focus, strconv.Itoa(chapter.Number), chapter.Title(), chapter.Problem(), needed)
}

func (s *sheet) textHeight(it *course.Item, w int) int {
	return len(s.introduction(it, w-inset)) + frame
}

// chapterPicture returns h lines of w cells, or nil if the picture does not fit.
func (s *sheet) chapterPicture(w, h int) []string {
	scene := chapterScene(s.item.Chapter)
	if scene == nil || h < int(topology.Compact) {
		return nil
	}
	picture := topology.Lock{Scene: scene}.Draw(s.look, w, topology.SizeFor(h)).Lines()
	above := make([]string, (h-len(picture))/2)
	return s.look.FitAll(append(above, picture...), w, h)
}

func (s *sheet) itemsBox(w, h int) []string {
	const kindWidth = 9
	chapter := s.item.Chapter
	var rows [][]string
	for i, it := range chapter.Items {
		kind := s.look.Fit(s.look.Paint(look.Faint, it.Kind.Label()), kindWidth)
		text := s.mark(s.Finished(it)) + " " + kind + s.emphasize(it.Title(), it == s.item)
		rows = append(rows, []string{s.listRow(itemRows, i, text, it == s.item, w-inset)})
	}
	from, to := chrome.VisibleRange(rows, s.row(), h-frame)
	title := messages.T("course.items", "time", minutes(chapter)) + chrome.RangeLabel(s.look, from, to, len(rows))
	return s.box(title, slices.Concat(rows[from:to]...), w, h, true)
}

// textBox renders the selected item's text. If that is too long, it shows either its start or its end.
func (s *sheet) textBox(w, h int) []string {
	text, rows := s.introduction(s.item, w-inset), h-frame
	if len(text) <= rows {
		return s.box(s.item.Title(), text, w, h, false)
	}
	s.hidesText = s.scrolled != s.item
	visible := text[:rows]
	if s.scrolled == s.item {
		visible = text[len(text)-rows:]
	}
	scroll := keybar.Hint(s.look, keybar.For(keys.Chapter, keys.Scroll))
	return chrome.WithFooter(s.look, s.box(s.item.Title(), visible, w, h, false), scroll)
}

// introduction renders why an item comes next, and the terms that it introduces.
func (s *sheet) introduction(it *course.Item, w int) []string {
	lines := s.markdown(it.Introduction(), w)
	if it.Kind == course.Watch { // a lesson defines each term at the step that needs it
		return lines
	}
	for _, term := range it.Definitions() {
		lines = append(lines, look.Wrap(i18n.WithLabel(s.look.Paint(look.Title, term.Name), s.look.Transliterate(term.Means)), w)...)
	}
	return lines
}

// drawSummary draws what the chapter has taught and, if there is room, the user's place in the course.
func (s *sheet) drawSummary() {
	const maxWidth = 92
	s.width = min(s.width, maxWidth)
	chapter := s.item.Chapter
	title := "teaches"
	if slices.ContainsFunc(chapter.Items, s.Finished) {
		title = "learned"
	}
	var lines []string
	for _, line := range chapter.Learned() {
		lines = append(lines, s.markdown("- "+line, s.width-inset)...)
	}
	needed := len(lines) + frame
	showsChapters := needed+chaptersHeight()+int(topology.SmallText) <= s.room()
	if showsChapters {
		needed += chaptersHeight()
	}
	s.addHeading(look.Focus, strconv.Itoa(chapter.Number), chapter.Title(), s.skipped(chapter.Items, "course.complete"), needed)
	s.add(s.box(courseText.T(title), lines, s.width, len(lines)+frame, false)...)
	if showsChapters {
		s.add(s.chaptersBox(s.next, s.width, false)...)
	}
	s.addGap(0)
}
