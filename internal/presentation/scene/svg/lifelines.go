package svg

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/presentation/lifeline"
	"lockstep/trace"
)

// Lifelines selects the strip that is drawn below a scene. The zero value selects none.
type Lifelines struct {
	Run *lifeline.Run

	// MayBeAsking says that a question may be open or ahead. Shapes that could give away its answer then get the class
	// "with-future", and their replacements "without-future". A page shows one or the other.
	MayBeAsking bool
}

// stripSize holds the dimensions of a strip.
type stripSize struct {
	rows                   int
	rowHeight, font        float64
	nameWidth, statusWidth float64
}

const stripAxisHeight = 26

// size returns the dimensions of the strip in a picture of the given width. They are the same at every step.
func (l Lifelines) size(width int) stripSize {
	switch {
	case l.Run == nil:
		return stripSize{}
	case width < Wide:
		return stripSize{rows: min(l.Run.Rows(), 2), rowHeight: 31, font: 12, nameWidth: 42, statusWidth: 88}
	}
	return stripSize{rows: min(l.Run.Rows(), 3), rowHeight: 36, font: 14, nameWidth: 66, statusWidth: 164}
}

func (s stripSize) height() float64 {
	if s.rows == 0 {
		return 0
	}
	return float64(s.rows)*s.rowHeight + stripAxisHeight + 2*gap
}

// drawLifelines adds the strip at the cursor, and returns its description.
func (p *painter) drawLifelines(l Lifelines, size stripSize, c *trace.Cursor) string {
	area := p.cell(0, 1, p.bottom+gap/2, p.width, size.height()-gap)
	p.bottom += size.height()
	strip := l.Run.At(c, lifeline.Options{Rows: size.rows})
	shapes := drawStrip(strip, size, area)
	if l.MayBeAsking {
		past := l.Run.At(c, lifeline.Options{Rows: size.rows, HideFuture: true})
		shapes = alternatives(shapes, drawStrip(past, size, area))
		if past.Text() != strip.Text() {
			p.spoilers = append(p.spoilers, Spoiler{strip.Text(), past.Text()})
		}
	}
	p.shapes = append(p.shapes, shapes...)
	return strip.Text()
}

// alternatives merges two drawings of one strip, whose shapes correspond. See [Lifelines.MayBeAsking].
func alternatives(withFuture, withoutFuture []Element) (merged []Element) {
	variant := func(shape Element, class string) Element {
		shape.Attrs = maps.Clone(shape.Attrs)
		shape.Attrs["data-key"] = fmt.Sprint(shape.Attrs["data-key"], " ", class)
		shape.Attrs["class"] = fmt.Sprint(shape.Attrs["class"], " ", class)
		return shape
	}
	for i, shape := range withFuture {
		if shape.equal(withoutFuture[i]) {
			merged = append(merged, shape)
		} else {
			merged = append(merged, variant(shape, "with-future"), variant(withoutFuture[i], "without-future"))
		}
	}
	return merged
}

// A stripPainter draws a strip. Each row has a name, a line on the time axis and a status.
type stripPainter struct {
	*lifeline.Strip
	stripSize
	top         float64
	left, right float64 // the ends of the time axis
}

// markRoom keeps a mark at an end of the axis off the text beside it.
const markRoom = 9

// drawStrip returns the shapes of a strip. Parts that change at different times are separate shapes, so that a film repeats little.
func drawStrip(strip *lifeline.Strip, size stripSize, area box) []Element {
	part := func(key, class string, children ...Element) Element {
		return group("lifeline "+key, classes("lifeline timed", class), children...)
	}
	if len(strip.Rows) == 0 {
		return []Element{part("note", "", area.stack(label{strip.Note, "muted", size.font})...)}
	}
	p := stripPainter{
		Strip:     strip,
		stripSize: size,
		top:       area.y - area.h/2 + gap/2,
		left:      area.x - area.w/2 + size.nameWidth + markRoom,
		right:     area.x + area.w/2 - size.statusWidth - markRoom,
	}
	shapes := []Element{part("axis", "", slices.Concat([]Element{area.rect("store", 10)}, p.axis(), p.legend(), p.omitted())...)}
	for i, row := range strip.Rows {
		y := p.top + float64(i+1)*p.rowHeight - markRoom // the labels of spans are above the line
		name := box{point{p.left - markRoom - p.nameWidth/2, y}, p.nameWidth - gap, p.rowHeight}
		status := box{point{p.right + markRoom + p.statusWidth/2, y - gap/2}, p.statusWidth - gap, p.rowHeight}
		shapes = append(shapes,
			part(fmt.Sprint("name ", i), "", name.stack(label{row.Name, "strong", p.font})...),
			part(fmt.Sprint("spans ", i), "", p.spans(row, y)...),
			part(fmt.Sprint("marks ", i), "", p.marks(row, y)...),
			part(fmt.Sprint("status ", i), classIf(row.Alarm, "alarm"), status.stack(label{row.Status, "", p.font})...))
	}
	return shapes
}

func (p stripPainter) x(t trace.Time) float64 { return p.left + (p.right-p.left)*p.Position(t) }

func (p stripPainter) axisTop() float64 { return p.top + float64(p.rows)*p.rowHeight }

// axis returns a grid line and a label for each division. It uses the finest divisions whose labels stay apart.
func (p stripPainter) axis() []Element {
	const maxParts = 8
	font := p.font - 1
	divisions := p.Axis(maxParts)
	isCrowded := func(d lifeline.Division) bool {
		return textWidth(d.Label)*font+gap > p.x(divisions[1].At)-p.x(divisions[0].At)
	}
	for parts := maxParts - 1; len(divisions) > 1 && slices.ContainsFunc(divisions, isCrowded); parts-- {
		divisions = p.Axis(parts)
	}
	var labels []Element
	var grid strings.Builder
	for _, d := range divisions {
		x := p.x(d.At)
		fmt.Fprintf(&grid, "M%vV%d", point{x, p.top + gap}, round(p.axisTop()))
		x = min(x, p.right+markRoom-textWidth(d.Label)*font/2) // clear of the legend
		if p.Omitted > 0 {
			x = max(x, p.left-markRoom+gap/2+textWidth(d.Label)*font/2) // and of the count of omitted lifelines
		}
		labels = append(labels, label{d.Label, "muted", font}.elementAt(point{x, p.axisTop() + stripAxisHeight/2}))
	}
	return append(labels, pathElement("grid", grid.String()))
}

// legend explains the mark of a heartbeat, below the statuses.
func (p stripPainter) legend() []Element {
	y := p.axisTop() + stripAxisHeight/2
	name := label{p.Legend, "muted start", p.font - 2}.fit(p.statusWidth - 2*markRoom - gap)
	sample := point{p.right + markRoom + (p.statusWidth-textWidth(name.text)*name.size)/2, y}
	return []Element{
		pathElement(markClass(lifeline.Mark{Kind: lifeline.KeepAlive}), markPath(lifeline.KeepAlive, sample)),
		name.elementAt(sample.add(markRoom, 0)),
	}
}

// omitted counts the lifelines that have no row, below the names.
func (p stripPainter) omitted() []Element {
	if p.Omitted == 0 {
		return nil
	}
	corner := box{point{p.left - markRoom - p.nameWidth/2, p.axisTop() + stripAxisHeight/2}, p.nameWidth, stripAxisHeight}
	return corner.stack(label{p.OmittedLabel(), "muted", p.font - 2})
}

// spans returns the lines of a row and their labels. What has yet to happen is dashed.
func (p stripPainter) spans(row lifeline.Row, y float64) (parts []Element) {
	line := func(class string, from, to trace.Time) {
		if start, end := round(p.x(from)), round(p.x(to)); start < end {
			parts = append(parts, pathElement(classes("span", class), fmt.Sprintf("M%d %dH%d", start, round(y), end)))
		}
	}
	for _, span := range row.Spans {
		class := "span-" + string(span.Kind)
		line(class, span.From, min(span.To, p.Now))
		line(classes(class, "forecast"), max(span.From, p.Now), span.To)
		if text, centre := p.spanLabel(span); text != "" {
			parts = append(parts, label{text, classes(class, "halo"), p.font}.elementAt(point{centre, y - p.font - 1}))
		}
	}
	return parts
}

// spanLabel returns the longest label that fits above a span, or "". The wait for the check ends its line, so its shortest label
// may extend past it.
func (p stripPainter) spanLabel(span lifeline.Span) (text string, centre float64) {
	from, to := p.x(span.From), p.x(span.To)
	width := 0.0
	for _, text = range span.Labels {
		width = textWidth(text) * p.font
		if width <= to-from {
			return text, (from + to) / 2
		}
	}
	if span.Kind == lifeline.Tick && from+width <= p.right {
		return text, from + width/2
	}
	return "", 0
}

// marks returns one path for each series of alike marks.
func (p stripPainter) marks(row lifeline.Row, y float64) (parts []Element) {
	var series []string
	for i, m := range row.Marks {
		series = append(series, markPath(m.Kind, point{p.x(m.At), y}))
		if i+1 == len(row.Marks) || markClass(row.Marks[i+1]) != markClass(m) {
			parts = append(parts, pathElement(markClass(m), slices.Compact(series)...))
			series = nil
		}
	}
	return parts
}

// markOutlines holds the path of each mark, relative to its centre. Marks are not text, because a font may lack these
// symbols or show them as emoji.
var markOutlines = map[lifeline.MarkKind]string{
	lifeline.Contact:   "h0",                                     // a dot, by its round cap
	lifeline.KeepAlive: "m0 6c-13-9-4-15 0-9c4-6 13 0 0 9",       // a heart
	lifeline.Crash:     "m-6-6l12 12m0-12l-12 12",                // a cross
	lifeline.Pause:     "m-3-7v14m6 0v-14",                       // two bars
	lifeline.Partition: "m-6 7l6-14m0 14l6-14",                   // a break in the line
	lifeline.Recovery:  "m-4-6l10 6l-10 6z",                      // a triangle
	lifeline.Timeout:   "m0-8v16",                                // a bar
	lifeline.Expiry:    "m0-7a7 7 0 0 0 0 14a7 7 0 0 0 0-14v7h4", // a clock
}

func markPath(kind lifeline.MarkKind, at point) string { return "M" + at.String() + markOutlines[kind] }

func markClass(m lifeline.Mark) string {
	return classes("mark", "mark-"+string(m.Kind), classIf(m.IsForecast, "forecast"))
}
