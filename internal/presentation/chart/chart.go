// Package chart draws bar charts in a terminal. A [Chart] compares message counts, with one row per client count and one column
// per lock. [ReleaseBars] shows the cost of each release in one run.
package chart

import (
	"math"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
)

// Special values that replace a count.
const (
	Unknown      = -1 // not measured yet
	Failed       = -2 // could not be measured
	Stuck        = -3 // a client waits forever
	Incomparable = -4 // the run has another setting or does other work than those beside it
	Refused      = -5 // the servers do not accept that many connections
)

// A row holds each lock's count for one number of clients.
type row struct {
	clients  int
	counts   []int
	requests map[int]int // by column, the requests among the messages that counts has
	extra    bool        // added by the crossover search, not requested by the caller
}

// A Chart is a table of counts that is filled in incrementally.
type Chart struct {
	Names []string
	rows  []*row // sorted by client count
}

// New returns an empty chart for the named locks and the given client counts, which must be positive.
func New(names []string, sizes []int) *Chart {
	c := &Chart{Names: names}
	for _, n := range sizes {
		c.row(n)
	}
	return c
}

func (c *Chart) find(n int) (int, bool) {
	return slices.BinarySearchFunc(c.rows, n, func(r *row, n int) int { return r.clients - n })
}

// row returns the row for n clients, adding it if necessary.
func (c *Chart) row(n int) *row {
	i, ok := c.find(n)
	if !ok {
		c.rows = slices.Insert(c.rows, i, &row{clients: n, counts: slices.Repeat([]int{Unknown}, len(c.Names)), requests: map[int]int{}})
	}
	return c.rows[i]
}

// Add requests a row for n clients, as if it had been passed to [New].
func (c *Chart) Add(n int) { c.row(n).extra = false }

// Set records the count by which the lock in the given column is ranked when there are n clients, or a special value.
func (c *Chart) Set(n, column, count int) {
	r := c.row(n)
	r.counts[column] = count
	delete(r.requests, column)
}

// SetCost is like [Chart.Set] for the messages of a run. The chart shows its requests beside them.
func (c *Chart) SetCost(n, column int, cost releasecost.Cost) {
	r := c.row(n)
	r.counts[column] = cost.Messages
	r.requests[column] = cost.Requests
}

// Next returns the client count and column of the next cell to measure, or false if the chart is complete. The
// requested client counts come first. After that, Next adds rows to locate each crossover by bisection. A crossover is
// the last point at which a lock becomes cheaper or more expensive than the first lock.
func (c *Chart) Next() (n, column int, ok bool) {
	for _, r := range c.rows {
		if i := slices.Index(r.counts, Unknown); i >= 0 {
			return r.clients, i, true
		}
	}
	for column := 1; column < len(c.Names); column++ {
		if low, high, ok := c.crossoverInterval(column); ok && high.clients-low.clients > 1 {
			n := (low.clients + high.clients) / 2
			if _, exists := c.find(n); !exists { // if the row exists, its measurement failed
				c.row(n).extra = true
				return n, 0, true
			}
		}
	}
	return 0, 0, false
}

// crossoverInterval returns the two adjacent rows that enclose the last crossover between the lock in the given column
// and the first lock. It ignores rows that lack a count for either lock.
func (c *Chart) crossoverInterval(column int) (low, high *row, ok bool) {
	var known []*row
	for _, r := range c.rows {
		if r.counts[0] >= 0 && r.counts[column] >= 0 {
			known = append(known, r)
		}
	}
	cheaper := func(r *row) bool { return r.counts[column] < r.counts[0] }
	for i := len(known) - 1; i > 0; i-- {
		if cheaper(known[i]) != cheaper(known[i-1]) {
			return known[i-1], known[i], true
		}
	}
	return nil, nil, false
}

// A crossover records the number of clients at which the named lock becomes the cheaper of two locks.
type crossover struct {
	clients int
	name    string
}

// Crossover compares the counts of the first lock and the lock in the given column. It returns the last
// measured client count n at which a different one of the two becomes the cheaper, and the column of that lock. If the
// counts are equal, the first lock is considered the cheaper. Crossover returns false if the same lock is cheaper in
// every measurement.
func (c *Chart) Crossover(column int) (n, cheaper int, ok bool) {
	_, row, ok := c.crossoverInterval(column)
	if !ok {
		return 0, 0, false
	}
	if row.counts[column] < row.counts[0] {
		return row.clients, column, true
	}
	return row.clients, 0, true
}

func (c *Chart) crossovers() []crossover {
	var crossovers []crossover
	for column := 1; column < len(c.Names); column++ {
		if n, cheaper, ok := c.Crossover(column); ok && !c.endsIncomparable(column) {
			crossovers = append(crossovers, crossover{n, c.Names[cheaper]})
		}
	}
	return crossovers
}

// endsIncomparable reports whether the largest size contradicts a note that one of two locks is cheaper from some size on.
func (c *Chart) endsIncomparable(column int) bool {
	largest := c.rows[len(c.rows)-1]
	return largest.counts[0] == Incomparable || largest.counts[column] == Incomparable
}

// barRole returns the color of a row's bar. A lock that is stuck counts as costlier than any other.
func (r *row) barRole(column int) look.Role {
	totals := slices.Clone(r.counts)
	for i, count := range totals {
		if count == Stuck {
			totals[i] = math.MaxInt
		}
	}
	return BarRole(totals, column)
}

// Lines renders the chart in w cells: a header with the locks' names, then a line for each requested client count and
// each crossover, then any crossover notes that do not fit beside the bars. If log is true, the scale is logarithmic.
func (c *Chart) Lines(l *look.Look, messages i18n.Messages, w int, log bool) []string {
	const labelWidth, gap = 8, 2
	column := max(0, w-labelWidth) / max(1, len(c.Names))
	digits, maxCount := 1, 1
	for _, r := range c.rows {
		for i, count := range r.counts {
			maxCount = max(maxCount, count)
			digits = max(digits, look.Width(r.label(l, i, column-gap)))
		}
	}
	var head strings.Builder
	head.WriteString(l.Fit(l.Paint(look.Faint, messages.T("chart.n")), labelWidth))
	for _, name := range c.Names {
		head.WriteString(l.Fit(l.Paint(look.Title, l.Cut(name, column-gap)), column))
	}
	lines := []string{l.Fit(head.String(), w)}
	crossovers := c.crossovers()
	var below []string // crossover notes that do not fit beside the bars
	for _, r := range c.rows {
		if r.extra && !slices.ContainsFunc(crossovers, func(cross crossover) bool { return cross.clients == r.clients }) {
			continue
		}
		line := l.Fit(leftPad(story.Thousands(r.clients), labelWidth-2), labelWidth)
		for i, count := range r.counts {
			cell := c.cell(l, messages, count, r.label(l, i, column-gap), barFraction(count, maxCount, log), column-gap, digits, r.barRole(i))
			line = l.Fit(line, labelWidth+i*column) + cell
		}
		for _, cross := range crossovers {
			note := "  " + l.Signs.ToLeft + " " + messages.T("chart.turn", "name", cross.name)
			switch {
			case cross.clients != r.clients:
			case look.Width(line)+look.Width(note) <= w:
				line += l.Paint(look.Holder, note)
			default:
				if mark := "  " + l.Signs.ToLeft; look.Width(line)+look.Width(mark) <= w {
					line += l.Paint(look.Holder, mark)
				}
				below = append(below, l.Paint(look.Holder, l.Signs.ToLeft+" "+l.Transliterate(messages.T("chart.turn.at", "n", story.Thousands(cross.clients), "name", cross.name))))
			}
		}
		lines = append(lines, l.Fit(line, w))
	}
	for _, line := range below {
		lines = append(lines, l.Fit(line, w))
	}
	return lines
}

// label returns a count of the row, followed by its requests if both fit in w cells.
func (r *row) label(l *look.Look, column, w int) string {
	count := story.Thousands(r.counts[column])
	requests, ok := r.requests[column]
	both := count + " " + l.Paint(look.Faint, "("+story.Thousands(requests)+")")
	if ok && look.Width(both) <= w {
		return both
	}
	return count
}

// cell renders a bar and the label of its count in at most w cells. If both do not fit, it omits the bar.
func (c *Chart) cell(l *look.Look, messages i18n.Messages, count int, label string, fraction float64, w, digits int, role look.Role) string {
	switch count {
	case Unknown:
		return l.Cut(l.Paint(look.Faint, l.Signs.Ellipsis), w)
	case Failed:
		return l.Cut(l.Paint(look.Bad, l.Signs.Fault+" "+messages.T("chart.failed")), w)
	case Stuck:
		return l.Cut(l.Paint(look.Bad, l.Signs.Fault+" "+messages.T("chart.stuck")), w)
	case Refused:
		return l.Cut(l.Paint(look.Faint, messages.T("chart.refused")), w)
	case Incomparable:
		return l.Cut(l.Paint(look.Faint, messages.T("chart.incomparable")), w)
	}
	room := w - digits - 1
	if room < 3 {
		return l.Cut(label, w)
	}
	bar := strings.Repeat(l.Signs.Bar, int(math.Round(fraction*float64(room))))
	if bar == "" {
		bar = l.Signs.Vertical // the bar is shorter than half a cell
	}
	return l.Paint(role, bar) + " " + label
}

// barFraction returns the length of the bar for count, as a fraction of the bar for maxCount.
func barFraction(count, maxCount int, log bool) float64 {
	if log {
		return math.Log1p(float64(max(0, count))) / math.Log1p(float64(maxCount))
	}
	return float64(count) / float64(maxCount)
}

func leftPad(s string, w int) string { return strings.Repeat(" ", max(0, w-len(s))) + s }
