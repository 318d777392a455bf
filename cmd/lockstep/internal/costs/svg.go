package costs

import (
	"cmp"
	"io"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/text/termtext"
)

// WriteSVG writes a slide. It shows the messages as curves, or as bars if each scenario ran once. If the costs cannot be
// compared, it shows the outcomes instead.
func (t *Table) WriteSVG(w io.Writer) error {
	var names []string
	for _, name := range t.Scenarios {
		names = append(names, termtext.EscapeLine(name))
	}
	hold, unheld := t.describeTiming(termtext.EscapeLine)
	hold = cmp.Or(t.longerHoldNote(termtext.EscapeLine), hold) // beside that note, the names give the holds that matter
	footnote := i18n.JoinSentences(t.serversNote(termtext.EscapeLine), unheld, t.exceptionsNote(), t.SkippedNote())
	slide := svg.Slide{Subtitle: i18n.JoinSentences(msg.T("counted"), hold), Footnote: footnote}
	if r := t.incomparableRow(); r != nil {
		slide.Title = t.withSubject(r.headline())
		slide.Subtitle = msg.T("incomparable")
		var statements []svg.Statement
		for i, cost := range r.Costs {
			o := cost.Outcome
			text := r.describe(i)
			if r.differences() != nil {
				text = i18n.JoinSentences(text, msg.T("setting.value", "what", msg.T("heading.messages"), "value", story.Thousands(cost.Messages)))
			}
			statements = append(statements, svg.Statement{Name: names[i], Text: text, IsBad: o.IsFlawed(), IsGood: o.IsCompleted()})
		}
		return slide.WriteStatements(w, statements)
	}

	rows := comparableRows(t.Rows)
	slide.Detail = rows[len(rows)-1].requestsNote(names)
	for i, h := range t.holds() {
		names[i] = h.Qualify(names[i])
	}
	chart := svg.Chart{XTitle: msg.T("axis.clients"), YTitle: msg.T("axis.messages"), Names: names, Y: make([][]int, len(names))}
	for _, r := range rows {
		chart.X = append(chart.X, r.N)
		for i, cost := range r.Costs {
			chart.Y[i] = append(chart.Y[i], cost.Messages)
		}
	}
	switch {
	case len(rows) > 1:
		slide.Title = t.withSubject(msg.T("title.curve"))
		return slide.WriteLines(w, chart)
	case t.isSized():
		slide.Title = t.withSubject(msg.N("title.size", rows[0].N))
	default:
		slide.Title = t.withSubject(msg.T("title.once"))
	}
	return slide.WriteBars(w, chart)
}

// requestsNote gives the requests of the runs of a row, which have the given names.
func (r *Row) requestsNote(names []string) string {
	var counts []string
	for i, cost := range r.Costs {
		counts = append(counts, msg.T("requests.of", "n", story.Thousands(cost.Requests), "lock", names[i]))
	}
	list := i18n.JoinClauses(counts...)
	return r.either(msg.T("requests", "counts", list), msg.N("requests.size", r.N, "n", story.Thousands(r.N), "counts", list))
}

// withSubject says in a slide's title whose locks it compares, because a slide is seen without the command that made it. It
// returns the title unchanged if a scenario uses no lock.
func (t *Table) withSubject(title string) string {
	var services []string
	for _, cost := range t.Rows[0].Costs {
		if cost.service == "" {
			return title
		}
		if name := msg.T("service." + cost.service); !slices.Contains(services, name) {
			services = append(services, name)
		}
	}
	return i18n.WithLabel(msg.T("subject", "services", i18n.List(services)), title)
}
