package compare

import (
	"slices"
	"strconv"

	"lockstep/internal/presentation/look"
)

// Beneath the pictures, a step is told in full. If that needs more room than there is, the step has several pages. Its
// questions follow the last of them.

const (
	borderHeight = 2
	// narrationHeight is the usual height of a box that tells all the runs, including its border.
	narrationHeight = 11
)

// narrates reports whether the area beneath the runs shows the pages of the step. The chart is a result, so it takes their place
// only if the user asks for it.
func (m *Model) narrates() bool {
	prefersChart := m.swapped && m.chart != nil
	return m.topologyVisible && !m.chartHidden && !prefersChart
}

// lastPage returns the index of the current step's last page.
func (m *Model) lastPage() int {
	if !m.narrates() || m.isTooSmall() {
		return 0
	}
	return len(m.pages()) - 1
}

// atLastPage reports whether nothing follows the current screen.
func (m *Model) atLastPage() bool { return m.atLastStep() && m.page >= m.lastPage() }

// minPageHeight leaves two lines for text.
const minPageHeight = borderHeight + 2

// pageRoom returns the number of lines that a page may take.
func (m *Model) pageRoom() int {
	return max(minPageHeight, m.textRoom(m.describedPictureHeight(m.runWidth())))
}

// pages renders the pages of the current step. There is at least one.
func (m *Model) pages() [][]string {
	if m.order == asStory && m.atLastStep() { // the remaining releases are in the summary
		return [][]string{m.drawSummary()}
	}
	pages := m.narrationPages(m.pageRoom())
	if m.atLastStep() {
		pages = append(pages, m.drawSummary())
	}
	return pages
}

// narrationPages tells the step in boxes of at most h lines. It adds at most one definition, and only in spare room.
func (m *Model) narrationPages(h int) [][]string {
	if len(m.paragraphs(m.definition)) == 1 {
		if pages := m.boxes(append(m.texts(), m.definition), h); len(pages) == 1 {
			return pages
		}
	}
	return m.boxes(m.texts(), h)
}

// boxes renders texts on pages of at most h lines. On a wide screen that is not calm, each run has its own box if one page is then enough.
func (m *Model) boxes(texts []text, h int) (pages [][]string) {
	if m.textWidth() >= sideBySideWidth && !m.isCalm() {
		feedback := look.Indent(m.storyFeedback(m.textWidth() - 2))
		if page := append(feedback, m.boxPerRun(texts, len(feedback))...); len(page) <= h {
			return [][]string{page}
		}
	}
	feedback, paragraphs := m.storyFeedback(m.textWidth()-4), m.paragraphs(texts...)
	contents := m.paginate(feedback, paragraphs, h-borderHeight)
	if spaced := m.spacedPage(feedback, paragraphs); m.spacing().Gap > 0 && len(spaced) <= m.pageHeight(0)-borderHeight {
		contents = [][]string{spaced}
	}
	for i, lines := range contents {
		title := m.format("why")
		if len(contents) > 1 {
			title += " " + m.format("place", "i", strconv.Itoa(i+1), "of", strconv.Itoa(len(contents)))
		}
		height := max(len(lines)+borderHeight, min(h, narrationHeight))
		pages = append(pages, m.look.Box(title, look.Indent(lines), m.textWidth(), height, false))
	}
	return pages
}

// boxPerRun renders texts in a box beneath each run. The boxes grow to hold them, and fill what the given number of lines
// above them leaves.
func (m *Model) boxPerRun(texts []text, above int) []string {
	h, contents := maxExplanationHeight, map[*side][]string{}
	for i, s := range m.sides {
		for _, render := range texts {
			contents[s] = append(contents[s], render(s, m.columnWidth(m.textWidth(), i)-4)...)
		}
		h = max(h, len(contents[s])+borderHeight)
	}
	h = m.pageHeight(above+h) - above
	return m.columns(m.textWidth(), func(s *side, w int) []string {
		return m.look.Box(m.format("why"), look.Indent(contents[s]), w, h, false)
	})
}

// spacedPage puts some opening lines and the paragraphs on one page, with a blank line before each new name.
func (m *Model) spacedPage(opening []string, paragraphs []paragraph) []string {
	page := slices.Clone(opening)
	for i, p := range paragraphs {
		name := p.name
		if i > 0 && name == paragraphs[i-1].name {
			name = ""
		} else if len(page) > 0 {
			page = append(page, "")
		}
		page = append(page, m.withName(name, p.lines)...)
	}
	return page
}

// paginate fills at least one page of at most h lines with some opening lines and the paragraphs. It divides only a part that is longer
// than a page.
func (m *Model) paginate(opening []string, paragraphs []paragraph, h int) (pages [][]string) {
	var page []string
	add := func(lines []string) {
		for part := range slices.Chunk(lines, h) {
			if len(page)+len(part) > h {
				pages = append(pages, page)
				page = nil
			}
			page = append(page, part...)
		}
	}
	add(opening)
	for i, p := range paragraphs {
		name := p.name
		if i > 0 && name == paragraphs[i-1].name && len(page)+len(p.lines) <= h {
			name = "" // the page already has it
		}
		add(m.withName(name, p.lines))
	}
	return append(pages, page)
}
