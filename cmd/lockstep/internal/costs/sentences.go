package costs

import (
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/comparability"
)

var msg = i18n.Area("costs")

// countHeadings returns the headings of [Table.counts].
func (t *Table) countHeadings() []string {
	headings := []string{msg.T("heading.requests"), msg.T("heading.events"), msg.T("heading.messages")}
	if t.hasBytes() {
		return append(headings, msg.T("heading.bytes"))
	}
	return headings
}

// counts returns the numbers that this table shows for a run.
func (t *Table) counts(c Cost) []string {
	if t.hasBytes() {
		return append(c.counts(), strconv.Itoa(c.Real.Bytes))
	}
	return c.counts()
}

// counts returns the numbers that every table shows.
func (c Cost) counts() []string {
	return []string{strconv.Itoa(c.Requests), strconv.Itoa(c.WatchEvents), strconv.Itoa(c.Messages)}
}

// sharedOutcomeNote describes the largest runs if their costs can be compared although they did not simply complete.
// Otherwise it is empty.
func (t *Table) sharedOutcomeNote() string {
	r := t.Rows[len(t.Rows)-1]
	first := r.Costs[0].Outcome
	if t.incomparableRow() != nil || !r.isComparable() || !first.HasObservations() {
		return ""
	}
	return i18n.JoinSentences(r.either(msg.T("alike"), msg.N("alike.size", r.N)), first.Describe())
}

// exceptionsNote names the sizes that the chart and the conclusions leave out. It is empty if there are none.
func (t *Table) exceptionsNote() string {
	if t.incomparableRow() != nil {
		return ""
	}
	var sentences []string
	for _, r := range t.oddRows() {
		sentences = append(sentences, r.whyLeftOut())
	}
	return i18n.JoinSentences(sentences...)
}

func (r *Row) whyLeftOut() string {
	if differences := r.differences(); differences != nil {
		return msg.T("left_out.settings", "n", r.N, "what", differences.Names())
	}
	if r.all(func(run, first comparability.RunOutcome) bool { return run.Acquisitions == first.Acquisitions }) {
		return msg.T("left_out", "n", r.N)
	}
	var counts []string
	for _, c := range r.Costs {
		counts = append(counts, strconv.Itoa(c.Outcome.Acquisitions))
	}
	return msg.T("left_out.acquisitions", "n", r.N, "counts", i18n.List(counts))
}

// SkippedNote names the sizes that have no row. It is empty if there are none.
func (t *Table) SkippedNote() string {
	if t.Skipped == nil {
		return ""
	}
	var sizes []string
	for _, n := range t.Skipped.Sizes {
		sizes = append(sizes, strconv.Itoa(n))
	}
	return msg.T("skipped", "sizes", strings.Join(sizes, ", "))
}

// NoChartNote says why [Table.WriteSVG] draws no chart. It is empty if there is a chart.
func (t *Table) NoChartNote() string {
	if r := t.incomparableRow(); r != nil {
		return i18n.JoinSentences(r.headline(), msg.T("no_chart"))
	}
	return ""
}

// totalNote explains the total of the messages, because no column shows the replies.
func (t *Table) totalNote() string {
	for _, r := range t.Rows {
		for _, c := range r.Costs {
			if replies := c.Messages - c.Requests - c.WatchEvents; replies != c.Requests {
				return msg.T("counted")
			}
		}
	}
	return msg.T("counted.sum")
}
