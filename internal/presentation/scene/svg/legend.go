package svg

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/scene"
)

// legendKinds lists, in order, the classes of the shapes that need an explanation. "znode" stands for the entries of a
// ring, which are too small for text, and "timer" for the bars.
var legendKinds = []string{"znode", "owns", "claims", "watches", "polls", "suspended", "notifies", "replicates", "broken", "timer"}

func (p *painter) footnote(key, class, text string) {
	p.add(key, "", p.cell(0, 1, p.bottom, p.width, 22).stack(label{text, class, 15})...)
	p.bottom += 22
}

// drawCalls draws the step's calls. Their lines are reserved in every step, and it adds some rather than omit a change of the lock.
func (p *painter) drawCalls() {
	if !p.UsesCommands {
		return
	}
	size, rows := 14.0, 2
	if p.width < Wide {
		size, rows = 12, 3
	}
	rowHeight := size + 4
	fits := func(line string) bool { return textWidth(line)*size <= p.width-2*gap }
	calls := scene.CallsOf(p.Scene)
	rows = calls.RowsToAvoid(scene.LosesChange, rows, 2*rows, fits)
	var texts []Element
	for i, line := range calls.Lines(rows, fits) {
		texts = append(texts, label{strings.TrimSpace(line), "", size}.elementAt(point{p.width / 2, p.bottom + (float64(i)+0.5)*rowHeight}))
	}
	if texts != nil {
		p.add("commands", "", texts...)
	}
	p.bottom += float64(rows) * rowHeight
}

func (p *painter) drawFootnotes() {
	p.drawCalls()
	p.drawLegend()
	p.drawCost()
	if p.Omission != nil {
		p.footnote("omitted details", "", p.Omission[0])
	}
	if p.crossing > 0 {
		p.footnote("omitted edges", "", msg.N("omitted.edges", p.crossing))
	}
	if n := len(p.Clients) + len(p.Servers) - len(p.nodes); n > 0 {
		p.footnote("omitted", "", msg.N("omitted.clients", n))
	}
	if n := len(p.Entries) - len(p.entries); n > 0 && len(p.Clients) <= maxClients {
		p.footnote("omitted entries", "", msg.N("omitted.entries", n))
	}
}

// drawCost draws what the last release has cost. Only bars show a part of that, because a sentence would be taken for the whole.
func (p *painter) drawCost() {
	switch cost := p.Handover; {
	case cost != nil && cost.Requests == 0: // there is no release yet, and a zero would seem to deny the requests to join
		p.bottom += 2 * barRowHeight
	case cost != nil:
		class := barClass(cost.Notifications)
		p.drawBar("wakeups", class, cost.Notifications)
		p.drawBar("requests", class, cost.Requests)
	case p.Release != nil && p.Release.IsFinal() && p.Release.Requests > 0:
		p.footnote("cost", "strong", p.Release.String())
	}
}

const barRowHeight = 38

// drawBar draws a count with a bar. A full bar is two messages for each client, so that pictures with the same clients
// share a scale.
func (p *painter) drawBar(key, class string, n int) {
	const left, indent = 230, 20
	y := p.bottom + barRowHeight/2
	length := (p.width - left - indent) * min(1, float64(n)/float64(2*len(p.Clients)))
	p.add(key, class,
		label{msg.T("bar." + key), "start muted", 19}.elementAt(point{indent, y}),
		label{story.Thousands(n), "strong last", 30}.elementAt(point{left - 2*gap, y}),
		box{point{left + length/2, y}, length, 22}.rect("", 3))
	p.bottom += barRowHeight
}

// drawnKinds returns the legendKinds that the picture has so far.
func (p *painter) drawnKinds() []string {
	drawn := map[string]bool{}
	for _, b := range p.entries {
		if p.clientsAsDots && b.h < entryHeight {
			drawn["znode"] = true
		}
	}
	for _, shape := range p.shapes {
		for _, part := range shape.Children {
			switch part.Attrs["class"] {
			case "line":
				drawn[lineKind(shape)] = true
			case "track timed":
				drawn["timer"] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(legendKinds), func(kind string) bool { return !drawn[kind] })
}

// lineKind returns the class that decides how the line of a shape looks.
func lineKind(shape Element) string {
	names := strings.Fields(shape.Attrs["class"].(string))
	for _, overriding := range []string{"broken", "grants"} {
		if slices.Contains(names, overriding) {
			return overriding
		}
	}
	return names[0]
}

// legendSample returns the picture of a kind in the legend.
func legendSample(kind string, area box) Element {
	switch kind {
	case "timer":
		return box{area.point, area.w, 4}.rect("timer draining", 2)
	case "znode":
		return box{area.point, 11, 11}.rect("body", 2)
	}
	return polyline(area.add(-area.w/2, 0), area.add(area.w/2, 0))
}

// drawLegend explains each kind of line in the picture, in centred rows.
func (p *painter) drawLegend() {
	const sampleWidth, rowHeight = 22, 20
	reserved := p.bottom + p.reservedLegendRows()*rowHeight
	name := func(kind string) label {
		return label{msg.T("legend." + kind), "muted start", 13}
	}
	width := func(kind string) float64 { return sampleWidth + textWidth(name(kind).text)*name(kind).size + 2*gap }
	for kinds := p.drawnKinds(); len(kinds) > 0; p.bottom += rowHeight {
		n, total := 1, width(kinds[0])
		for ; n < len(kinds) && total+width(kinds[n]) <= p.width; n++ {
			total += width(kinds[n])
		}
		at := point{(p.width-total)/2 + gap, p.bottom + rowHeight/2}
		for _, kind := range kinds[:n] {
			area := box{at.add(sampleWidth/2-2, 0), sampleWidth - 4, rowHeight}
			class := classes("legend", kind, classIf(kind == "timer", "timed"))
			p.add("legend "+kind, class, legendSample(kind, area), name(kind).elementAt(at.add(sampleWidth, 0)))
			at.x += width(kind)
		}
		kinds = kinds[n:]
	}
	p.bottom = max(p.bottom, reserved)
}

// reservedLegendRows returns the rows that a legend takes even if it is shorter.
func (p *painter) reservedLegendRows() float64 {
	switch {
	case p.Growing: // the picture must not change its size with a move
		return 2
	case p.Handover != nil: // the bars of two pictures must be level
		return 1
	}
	return 0
}
