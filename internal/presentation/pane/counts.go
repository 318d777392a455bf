package pane

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Counts shows the lock's traffic so far, starting with the number of requests.
type Counts struct{}

// NewCounts returns a Counts pane.
func NewCounts() *Counts { return &Counts{} }

// Name implements [Pane].
func (*Counts) Name() string { return paneText.T("counts.name") }

// Help implements [Pane].
func (*Counts) Help() string { return paneText.T("counts.help") }

// A countRow is one counter, with its running total and the current step's share of it.
type countRow struct {
	label        string
	total, delta int
	failed       int
	perOp        bool // the row counts one request type
}

// maxCountedEvents limits how many events of a step are counted.
const maxCountedEvents = 20000

// View draws the counters. If h is 1, it shows only the totals.
func (*Counts) View(m *Moment, w, h int) []string {
	if total := &m.State().Counts; h <= 1 {
		return m.Look.FitAll([]string{m.fitLabel(w, "counts.compact", "requests", story.Thousands(total.Total()),
			"events", story.Thousands(total.Notices), "messages", story.Thousands(total.Messages))}, w, h)
	}
	return m.Look.FitAll(m.drawCounts(m.countRows(h), w), w, h)
}

// Lines implements [TextPane]. It returns the counters, one per line, in at most maxTextRows lines. If they do not all fit,
// it omits minor counters and combines the least frequent request types.
func (*Counts) Lines(m *Moment) (lines []Line) {
	for i, r := range m.countRows(maxTextRows) {
		role := r.role(i)
		line := Line{{role, r.label}, {role, story.Thousands(r.total)}}
		if r.delta > 0 {
			line = append(line, Part{look.Fresh, "+" + story.Thousands(r.delta)})
		}
		if r.failed > 0 {
			line = append(line, Part{look.Bad, m.fitLabel(unlimitedWidth, "counts.fail", "n", story.Thousands(r.failed))})
		}
		lines = append(lines, line)
	}
	return lines
}

// countRows returns the counters to show in h lines.
func (m *Moment) countRows(h int) []countRow {
	total, step := &m.State().Counts, stepCounts(m)
	rows := []countRow{{label: m.label("counts.requests"), total: total.Total(), delta: step.Total()}}
	var ops []countRow
	for _, op := range trace.Ops() {
		failed := total.Failed[op]
		if op == trace.Exists { // the answer no is not a failure
			failed = 0
		}
		if total.Requests[op] > 0 {
			ops = append(ops, countRow{story.Operation(op.String()), total.Requests[op], step.Requests[op], failed, true})
		}
	}
	slices.SortStableFunc(ops, func(a, b countRow) int { return b.total - a.total })
	rest := []countRow{
		{label: m.label("counts.events"), total: total.Notices, delta: step.Notices},
		{label: m.label("counts.messages"), total: total.Messages, delta: step.Messages},
	}
	rest = rest[:min(len(rest), h-1)]
	rows = slices.Concat(rows, m.collapseOps(ops, h-1-len(rest)), rest)
	if len(rows) < h {
		rows = append(rows, countRow{label: m.label("counts.pings"), total: total.Pings, delta: step.Pings})
	}
	if len(rows) < h && total.Expired > 0 {
		rows = append(rows, countRow{label: m.label("counts.expired"), total: total.Expired, delta: step.Expired})
	}
	return rows
}

// collapseOps returns at most h of the per-operation rows. If there are more, the last row that it returns is the sum
// of all the remaining ones. It returns nil if the rows do not fit and h is less than 2.
func (m *Moment) collapseOps(ops []countRow, h int) []countRow {
	if len(ops) <= h {
		return ops
	}
	if h < 2 {
		return nil
	}
	others := countRow{label: m.label("counts.others"), perOp: true}
	for _, op := range ops[h-1:] {
		others.total, others.delta, others.failed = others.total+op.total, others.delta+op.delta, others.failed+op.failed
	}
	return append(ops[:h-1:h-1], others)
}

// stepCounts returns the amounts by which the current step increased the counters. It examines only the last
// maxCountedEvents events of the step.
func stepCounts(m *Moment) *trace.Counts {
	var c trace.Counts
	for e := range hindsight.Events(m.Cursor, max(m.From, m.N()-maxCountedEvents), m.N()) {
		c.Event(&e)
	}
	return &c
}

// role returns the role of the row's label, given the row's index i.
func (c *countRow) role(i int) look.Role {
	switch {
	case i == 0:
		return look.Title
	case c.perOp:
		return look.Faint
	}
	return look.Normal
}

func (m *Moment) drawCounts(rows []countRow, w int) []string {
	var texts, numbers []string
	for i := range rows {
		if rows[i].perOp {
			rows[i].label = "  " + rows[i].label
		}
		texts = append(texts, rows[i].label)
		numbers = append(numbers, story.Thousands(rows[i].total))
	}
	left, right := maxWidth(max(6, w-8), texts...), maxWidth(12, numbers...)
	var lines []string
	for i, r := range rows {
		line := m.Look.Paint(r.role(i), m.Look.Fit(r.label, left))
		line += "  " + strings.Repeat(" ", right-len(numbers[i])) + numbers[i]
		if r.delta > 0 {
			line += " " + m.Look.Paint(look.Fresh, "+"+story.Thousands(r.delta))
		}
		if r.failed > 0 {
			room := w - look.Width(line) - 1
			fails := m.fitLabel(room, "counts.fail", "n", story.Thousands(r.failed), "sign", m.Look.Signs.Fault)
			if look.Width(fails) <= room {
				line += " " + m.Look.Paint(look.Bad, fails)
			}
		}
		lines = append(lines, line)
	}
	return lines
}
