package costs

import (
	"io"

	"lockstep/internal/cells/termtext"
	"lockstep/internal/scene/svg"
)

// WriteSVG writes a slide. It shows the messages as curves, or as bars if each scenario ran once. If the costs cannot be
// compared, it shows the outcomes instead.
func (t *Table) WriteSVG(w io.Writer) error {
	var names []string
	for _, name := range t.Scenarios {
		names = append(names, termtext.EscapeLine(name))
	}
	slide := svg.Slide{Subtitle: msg.T("counted"), Footnote: t.SkippedNote()}
	if r := t.incomparableRow(); r != nil {
		slide.Title = r.headline()
		slide.Subtitle = msg.T("incomparable")
		var findings []svg.Finding
		for i, cost := range r.Costs {
			o := cost.Outcome
			findings = append(findings, svg.Finding{Name: names[i], Text: o.describe(), IsBad: o.IsFlawed(), IsGood: o.isCompleted()})
		}
		return slide.WriteFindings(w, findings)
	}

	chart := svg.Chart{XTitle: msg.T("axis.clients"), YTitle: msg.T("axis.messages"), Names: names, Y: make([][]int, len(names))}
	for _, r := range t.Rows {
		chart.X = append(chart.X, r.N)
		for i, cost := range r.Costs {
			chart.Y[i] = append(chart.Y[i], cost.Messages)
		}
	}
	switch {
	case len(t.Rows) > 1:
		slide.Title = msg.T("title.curve")
		return slide.WriteLines(w, chart)
	case t.isSized():
		slide.Title = msg.N("title.size", t.Rows[0].N)
	default:
		slide.Title = msg.T("title.once")
	}
	return slide.WriteBars(w, chart)
}
