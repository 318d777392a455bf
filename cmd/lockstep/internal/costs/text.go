package costs

import (
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/comparability"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

const (
	gap = "  " // separates columns, and indents a table

	// The longest bar has between minBarWidth and maxBarWidth cells. A name that would make it shorter gets its own line.
	minBarWidth = 8
	maxBarWidth = 32

	// minSentenceWidth is the least room for a sentence beside a name.
	minSentenceWidth = 36
)

// barColors holds the color of each scenario's bars. It has no red or green, which would judge the scenario.
var barColors = []story.Category{story.Commentary, story.Wait, story.Notification, story.Repair}

// A Terminal describes where text is shown.
type Terminal struct {
	Width int // in cells; tables fit it, but sentences are left for the writer to wrap
	Paint func(kind story.Category, text string) string
}

// WriteText writes the comparison for a terminal.
func (t *Table) WriteText(w io.Writer, term Terminal) error {
	var paragraphs []string
	add := func(lines ...string) {
		if text := strings.Join(lines, "\n"); text != "" {
			paragraphs = append(paragraphs, text+"\n")
		}
	}
	if r := t.incomparableRow(); r != nil {
		add(r.headline(), msg.T("incomparable"))
		add(t.outcomeLines(r, term)...)
	}
	if t.isSized() {
		add(msg.T("title"))
		add(t.costLines(term)...)
	} else {
		add(SideBySide(t.Scenarios, t.figures, term.Width)...)
	}
	add(t.totalNote())
	add(t.bytesNote())
	add(t.TimingNotes(termtext.EscapeLine)...)
	add(t.agreementNotes(termtext.EscapeLine)...)
	winner := func(name string) string { return term.Paint(story.Hold, termtext.EscapeLine(name)) }
	add(t.conclusions(winner, termtext.EscapeLine)...)
	add(t.timeNotes(termtext.EscapeLine)...)
	add(t.exceptionsNote())
	add(t.sharedOutcomeNote())
	add(t.SkippedNote())
	_, err := io.WriteString(w, strings.Join(paragraphs, "\n"))
	return err
}

// outcomeLines lists each scenario with its outcome. If the names are too long for a column, each gets its own line.
func (t *Table) outcomeLines(r *Row, term Terminal) (lines []string) {
	nameWidth := widest(t.Scenarios)
	hasNameColumn := nameWidth+2*len(gap)+minSentenceWidth <= term.Width
	for i, name := range t.Scenarios {
		start := gap + gap
		if hasNameColumn {
			start = gap + cells.Pad(name, nameWidth) + gap
		} else {
			for _, part := range wrapName(name, term.Width-len(gap)) {
				lines = append(lines, gap+part)
			}
		}
		start += term.paintSign(r.Costs[i].Outcome) + " "
		indent := cells.Width(start)
		for _, part := range cells.Wrap(r.describe(i), max(1, term.Width-indent)) {
			lines = append(lines, start+part)
			start = strings.Repeat(" ", indent)
		}
	}
	return lines
}

// paintSign marks an outcome without relying on color.
func (term Terminal) paintSign(o comparability.RunOutcome) string {
	switch {
	case o.IsFlawed():
		return term.Paint(story.Bad, "✗")
	case o.IsCompleted():
		return term.Paint(story.Hold, "✓")
	}
	return "·"
}

// costLines returns a table with a line for each run. A line ends with a bar for its messages or, if the costs cannot be
// compared, with the sign of its outcome.
func (t *Table) costLines(term Terminal) []string {
	hasBars := t.incomparableRow() == nil
	endWidth := 1
	if hasBars {
		endWidth = minBarWidth
	}
	columns := t.costColumns()
	room := term.Width - cells.Width(columns.line("", "", t.countHeadings())) - len(gap) // for the name and the end
	heading := msg.T("heading.scenario")
	columns.name = cells.Width(heading)
	for _, name := range t.Scenarios {
		if width := cells.Width(name); width <= room-endWidth {
			columns.name = max(columns.name, width)
		}
	}
	barWidth := min(maxBarWidth, room-columns.name)
	mostMessages := float64(t.mostMessages())

	lines := []string{term.Paint(story.Plain, columns.line("n", heading, t.countHeadings()))}
	for _, r := range t.Rows {
		n := strconv.Itoa(r.N)
		for i, cost := range r.Costs {
			name := t.Scenarios[i]
			if cells.Width(name) > columns.name { // the counts follow on the next line
				for _, part := range wrapName(name, term.Width-columns.n-2*len(gap)) {
					lines = append(lines, gap+cells.PadLeft(n, columns.n)+gap+part)
					n = ""
				}
				name = ""
			}
			line := columns.line(n, name, t.counts(cost))
			switch {
			case !hasBars:
				line += gap + term.paintSign(cost.Outcome)
			case !r.isComparable():
				line += gap + cells.Truncate(msg.T("left_out.mark"), max(1, barWidth), "…")
			case barWidth > 0:
				line += gap + term.Paint(barColors[i%len(barColors)], bar(float64(cost.Messages)/mostMessages, barWidth))
			}
			lines = append(lines, line)
			n = ""
		}
	}
	return lines
}

// costColumns holds the widths of the columns of a table, in cells.
type costColumns struct {
	n, name int
	counts  []int
}

// costColumns measures every column but that of the names, which gets the room that is left.
func (t *Table) costColumns() (c costColumns) {
	for _, heading := range t.countHeadings() {
		c.counts = append(c.counts, cells.Width(heading))
	}
	for _, r := range t.Rows {
		c.n = max(c.n, len(strconv.Itoa(r.N)))
		for _, cost := range r.Costs {
			for i, count := range t.counts(cost) {
				c.counts[i] = max(c.counts[i], len(count))
			}
		}
	}
	return c
}

func (c costColumns) line(n, name string, counts []string) string {
	var line strings.Builder
	line.WriteString(gap + cells.PadLeft(n, c.n) + gap + cells.Pad(name, c.name))
	for i, count := range counts {
		line.WriteString(gap + cells.PadLeft(count, c.counts[i]))
	}
	return line.String()
}

// mostMessages returns the largest number of messages in a run that has a bar, and at least 1.
func (t *Table) mostMessages() int {
	most := 1
	for _, r := range comparableRows(t.Rows) {
		for _, cost := range r.Costs {
			most = max(most, cost.Messages)
		}
	}
	return most
}

// bar returns a bar for a fraction of width cells, with a resolution of one eighth of a cell. It is never empty.
func bar(fraction float64, width int) string {
	eighths := max(1, int(math.Round(fraction*float64(width)*8)))
	partial := []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}
	return strings.Repeat("█", eighths/8) + partial[eighths%8]
}

// wrapName breaks a name into one or more lines of at most width cells. A line feed in a name is not a break.
func wrapName(name string, width int) []string {
	return cells.Wrap(termtext.EscapeLine(name), max(1, width))
}

func widest(texts ...[]string) (width int) {
	for _, text := range slices.Concat(texts...) {
		width = max(width, cells.Width(text))
	}
	return width
}
