package svg

import (
	"slices"
	"strings"
)

// legendKinds lists the classes of all lines in the order of the legend. "timer" stands for the bars.
var legendKinds = []string{
	"owns grants", "owns grants untied", "owns", "owns untied", "watches", "polls", "suspended", "notifies",
	"message", "message rejected", "wire", "link", "replicates", "replicates broken", "branch", "pointer", "timer",
}

func (p *painter) footnote(key, class, text string) {
	p.add(key, "", p.cell(0, 1, p.bottom, p.width, 22).stack(label{text, class, 15})...)
	p.bottom += 22
}

func (p *painter) drawFootnotes() {
	if !p.HasOnlyAccount() && !p.OnlyRelease {
		p.footnote("counts", "", msg.T("counts", "requests", p.Requests, "notifications", p.Notifications))
	}
	p.drawLegend()
	if p.Release != nil {
		p.footnote("cost", "strong", p.Release.String())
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

// drawnKinds returns the legendKinds that the picture has so far.
func (p *painter) drawnKinds() []string {
	drawn := map[string]bool{}
	for _, shape := range p.shapes {
		for _, part := range shape.Children {
			switch part.Attrs["class"] {
			case "line":
				drawn[strings.TrimSuffix(shape.Attrs["class"].(string), " dense")] = true
			case "track timed":
				drawn["timer"] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(legendKinds), func(kind string) bool { return !drawn[kind] })
}

// drawLegend explains each kind of line in the picture, in centred rows.
func (p *painter) drawLegend() {
	const sampleWidth, rowHeight = 22, 20
	const reservedRows = 3 // in a growing run
	reserved := p.bottom + reservedRows*rowHeight
	name := func(kind string) label {
		return label{msg.T("legend." + strings.ReplaceAll(kind, " ", ".")), "muted start", 13}
	}
	width := func(kind string) float64 { return sampleWidth + textWidth(name(kind).text)*name(kind).size + 2*gap }
	for kinds := p.drawnKinds(); len(kinds) > 0; p.bottom += rowHeight {
		n, total := 1, width(kinds[0])
		for ; n < len(kinds) && total+width(kinds[n]) <= p.width; n++ {
			total += width(kinds[n])
		}
		at := point{(p.width-total)/2 + gap, p.bottom + rowHeight/2}
		for _, kind := range kinds[:n] {
			sample := polyline(at, at.add(sampleWidth-4, 0))
			if kind == "timer" {
				sample = box{at.add(sampleWidth/2-2, 0), sampleWidth - 4, 4}.rect("timer", 2)
			}
			p.add("legend "+kind, classes("legend", kind, classIf(kind == "timer", "timed")), sample, name(kind).elementAt(at.add(sampleWidth, 0)))
			at.x += width(kind)
		}
		kinds = kinds[n:]
	}
	if p.Growing {
		p.bottom = max(p.bottom, reserved)
	}
}
