package svg

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/internal/text/cells"
)

// The geometry of a slide, in pixels.
const (
	slideWidth, slideHeight = 1280, 720
	slideMargin             = 56
	slideBodyTop            = 160
	slideBodyBottom         = 676 // above the footnote
	slideTextSize           = 28
	slideLineHeight         = 1.3 // in ems; enough for Chinese fonts
	maxNameWidth            = 330
)

// The colors of a slide. They do not follow the viewer's dark mode, because a slide has its own background.
const (
	slideInk   = "#1c1d20"
	slideFaint = "#55575e"
	slideHair  = "#d4d5d9"
	slideBad   = "#bf2626"
	slideGood  = "#17743a"
)

// A Slide is a 16:9 picture for a talk. It uses attributes instead of CSS, which presentation programs often ignore.
type Slide struct {
	Title, Subtitle string
	Detail          string // a line beneath the subtitle; may be empty
	Footnote        string // may be empty
}

const slideFormat = `<svg xmlns="http://www.w3.org/2000/svg" role="img" width="%[1]d" height="%[2]d" viewBox="0 0 %[1]d %[2]d" ` +
	`font-family="Helvetica, Arial, 'Liberation Sans', sans-serif">
%[3]s</svg>
`

// write writes the slide with the given body. The description is for readers who cannot see it.
func (s Slide) write(w io.Writer, description string, body []Element) error {
	const width = slideWidth - 2*slideMargin
	const boldWidening = 1.15 // by which bold text exceeds its estimated width
	all := []Element{
		title(s.Title),
		{Tag: "desc", Text: description},
		{Tag: "rect", Attrs: attrs{"width": slideWidth, "height": slideHeight, "fill": "#fff"}},
		bold(slideText(label{text: s.Title, size: 44}.fit(width/boldWidening), point{slideMargin, 62}, "start", slideInk)),
		slideText(label{text: s.Subtitle, size: slideTextSize}.fit(width), point{slideMargin, 114}, "start", slideFaint),
	}
	if s.Detail != "" {
		all = append(all, slideText(label{text: s.Detail, size: 20}.fit(width), point{slideMargin, 146}, "start", slideFaint))
	}
	if s.Footnote != "" {
		all = append(all, slideText(label{text: s.Footnote, size: 20}.fit(width), point{slideMargin, 698}, "start", slideFaint))
	}
	var b strings.Builder
	for _, e := range append(all, body...) {
		e.writeXML(&b)
	}
	_, err := fmt.Fprintf(w, slideFormat, slideWidth, slideHeight, &b)
	return err
}

// slideText returns a line of text that is vertically centred on p. The anchor is start, middle or end.
func slideText(l label, p point, anchor, color string) Element {
	e := l.elementAt(p)
	e.Attrs["text-anchor"] = anchor
	e.Attrs["fill"] = color
	return e
}

func bold(e Element) Element {
	e.Attrs["font-weight"] = "bold"
	return e
}

func stroke(path, color string, width int) Element {
	return Element{Tag: "path", Attrs: attrs{"d": path, "fill": "none", "stroke": color, "stroke-width": width, "stroke-linejoin": "round"}}
}

// pathThrough returns the path through the points.
func pathThrough(points ...point) string {
	var steps []string
	for _, p := range points {
		steps = append(steps, fmt.Sprintf("%.1f %.1f", p.x, p.y))
	}
	return "M" + strings.Join(steps, " L")
}

// A textBlock holds lines of one font size.
type textBlock struct {
	lines []string
	size  float64
}

func (b textBlock) height() float64 { return float64(len(b.lines)) * b.size * slideLineHeight }

// draw returns the lines, starting at p.x and vertically centred on p.y.
func (b textBlock) draw(p point, color string) (texts []Element) {
	top := p.y - b.height()/2
	for i, line := range b.lines {
		y := top + (float64(i)+0.5)*b.size*slideLineHeight
		texts = append(texts, slideText(label{text: line, size: b.size}, point{p.x, y}, "start", color))
	}
	return texts
}

// fitNames lays out names so that they can stand below each other in the given height. It also returns the width of the
// widest. If shortening makes two names look alike, all are numbered in order.
func fitNames(names []string, height float64) (blocks []textBlock, width float64) {
	rowHeight := height / float64(len(names))
	size := max(1, float64(int(min(slideTextSize, rowHeight/slideLineHeight))))
	mayWrap := rowHeight >= 2.5*size*slideLineHeight // which leaves a gap between names
	for _, name := range names {
		blocks = append(blocks, fitName(name, size, mayWrap))
	}
	if looksAmbiguous(names, blocks) {
		for i, name := range names {
			blocks[i] = fitName(fmt.Sprintf("%d. %s", i+1, name), size, mayWrap)
		}
	}
	for _, b := range blocks {
		for _, line := range b.lines {
			width = max(width, textWidth(line)*size)
		}
	}
	return blocks, width
}

// fitName fits a name to maxNameWidth, in two lines if it may wrap.
func fitName(name string, size float64, mayWrap bool) textBlock {
	b := textBlock{size: size}
	if mayWrap && textWidth(name)*size > maxNameWidth {
		end := nameBreak(name, maxNameWidth/size)
		b.lines = append(b.lines, name[:end])
		name = name[end:]
	}
	b.lines = append(b.lines, label{text: name, size: size}.elide(maxNameWidth).text)
	return b
}

// nameBreak returns the end of the first line of a name that is wider than ems. It prefers to break after a separator in
// the second half of that line.
func nameBreak(name string, ems float64) (end int) {
	for i := range name {
		if textWidth(name[:i]) > ems {
			break
		}
		end = i
	}
	if separator := strings.LastIndexAny(name[:end], ` /\-_`); separator >= end/2 {
		return separator + 1
	}
	return end
}

// looksAmbiguous reports whether different names have the same lines.
func looksAmbiguous(names []string, blocks []textBlock) bool {
	for i := range names {
		for j := range i {
			if names[i] != names[j] && slices.Equal(blocks[i].lines, blocks[j].lines) {
				return true
			}
		}
	}
	return false
}

// A Statement is a sentence about something that has a name.
type Statement struct {
	Name, Text    string
	IsBad, IsGood bool // at most one is set
}

// WriteStatements writes a slide that lists statements, each with a cross, a tick or a dash.
func (s Slide) WriteStatements(w io.Writer, statements []Statement) error {
	const height = slideBodyBottom - slideBodyTop
	const maxRowHeight = 150
	var names, description []string
	for _, f := range statements {
		names = append(names, f.Name)
		description = append(description, f.Name+": "+f.Text)
	}
	blocks, nameWidth := fitNames(names, height)
	rowHeight := min(maxRowHeight, height/float64(len(statements)))
	signX := slideMargin + nameWidth + 44
	textX := signX + 36
	var body []Element
	for i, f := range statements {
		top := slideBodyTop + float64(i)*rowHeight
		y := top + rowHeight/2
		body = append(body, stroke(pathThrough(point{slideMargin, top}, point{slideWidth - slideMargin, top}), slideHair, 1))
		body = append(body, blocks[i].draw(point{slideMargin, y}, slideInk)...)
		body = append(body, f.sign(point{signX, y}, blocks[i].size*0.4))
		body = append(body, fitParagraph(f.Text, slideWidth-slideMargin-textX, rowHeight).draw(point{textX, y}, slideInk)...)
	}
	return s.write(w, strings.Join(description, " "), body)
}

// sign returns a cross, a tick or a dash that extends r from p. It is a path, because a font may lack these characters.
func (f Statement) sign(p point, r float64) Element {
	if f.IsBad {
		falling := pathThrough(point{p.x - r, p.y - r}, point{p.x + r, p.y + r})
		rising := pathThrough(point{p.x - r, p.y + r}, point{p.x + r, p.y - r})
		return stroke(falling+" "+rising, slideBad, 5)
	}
	if !f.IsGood {
		return stroke(pathThrough(point{p.x - r, p.y}, point{p.x + r, p.y}), slideInk, 5)
	}
	return stroke(pathThrough(point{p.x - r, p.y}, point{p.x - r/3, p.y + r}, point{p.x + r, p.y - r}), slideGood, 5)
}

// fitParagraph wraps text in the largest font that fits the given size.
func fitParagraph(text string, width, height float64) textBlock {
	const emsPerCell = 0.55 // more than the average of English and of Chinese sentences
	for size := float64(slideTextSize); ; size-- {
		b := textBlock{cells.Wrap(text, int(width/size/emsPerCell)), size}
		if b.height() <= height || size == 1 {
			return b
		}
	}
}
