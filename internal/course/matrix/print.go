package matrix

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/termtext"
)

func (c *Cell) text() string {
	switch o := c.result(); o {
	case baseline:
		return fmt.Sprintf("%.1f", float64(c.Requests)/float64(c.Acquired))
	case recovered:
		return formatMS(c.UnheldMS)
	default:
		return o.label()
	}
}

// formatMS formats a number of milliseconds, in seconds if it is at least 1000.
func formatMS(ms int64) string {
	if ms < 1000 {
		return fmt.Sprintf("%d ms", ms)
	}
	return fmt.Sprintf("%.1f s", float64(ms)/1000)
}

// legend returns a Markdown list that explains the cells.
func (t *Table) legend() string {
	items := []string{
		msg.T("legend.requests"),
		msg.T("legend.time"),
		msg.T("legend.overlap", "label", overlap.label()),
		msg.T("legend.fenced", "label", fenced.label()),
		msg.T("legend.lost", "label", lost.label()),
		msg.T("legend.failed", "label", failed.label()),
		msg.T("legend.stuck", "label", stuck.label()),
	}
	return "- " + strings.Join(append(items, t.footnoteLegend()...), "\n- ")
}

// maxColumns is the number of locks shown side by side on a terminal.
const maxColumns = 5

// headingWidth is the width of the column of faults on a terminal, in cells.
const headingWidth = 24

// columnWidth returns the width of a lock's column on a terminal, in cells.
func columnWidth(lock string) int { return max(10, cells.Width(lock)+1) }

// blocks returns the indexes of the locks in each block of the table. A new block starts after maxColumns locks, before a
// column that would not fit in width cells, and between locks on services with and without leases.
func (t *Table) blocks(width int) (blocks [][]int) {
	hasLeases := func(i int) bool {
		return service.Of(t.recipe(t.Locks[i]).On).Leases
	}
	used := 0
	for i, name := range t.Locks {
		last := len(blocks) - 1
		used += columnWidth(name)
		if i > 0 && len(blocks[last]) < maxColumns && used <= width && hasLeases(i) == hasLeases(i-1) {
			blocks[last] = append(blocks[last], i)
			continue
		}
		blocks = append(blocks, []int{i})
		used = headingWidth + columnWidth(name)
	}
	return blocks
}

// FprintWidth writes the table for a terminal of width cells, with a column for each lock. It leaves the sentences below
// the table for w to wrap.
func (t *Table) FprintWidth(w io.Writer, width int) {
	for _, columns := range t.blocks(width) {
		printRow := func(heading string, text func(lock int) string) {
			var line strings.Builder
			line.WriteString(pad(heading, headingWidth))
			for _, i := range columns {
				line.WriteString(pad(text(i), columnWidth(t.Locks[i])))
			}
			fmt.Fprintln(w, strings.TrimRight(line.String(), " "))
		}
		printRow("", func(i int) string { return termtext.EscapeLine(t.Locks[i]) })
		for j := range t.Faults {
			printRow(t.heading(j), func(i int) string { return t.Cells[i][j].text() + t.Cells[i][j].footnoteSuffix() })
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintln(w, t.legend())
	for _, name := range slices.Backward(t.Locks) {
		if filepath.IsLocal(name) { // the scenario of a cell cannot load any other file
			fmt.Fprintf(w, "\n%s\n", msg.T("play", "lock", cmdline.Current().Quote(name), "fault", t.Faults[1].Name))
			return
		}
	}
}

func pad(s string, width int) string {
	return cells.Pad(s+" ", width)
}

// heading returns the label of the fault with index j. It names the unit if the fault's cells do not.
func (t *Table) heading(j int) string {
	title := i18n.Text(t.Faults[j].Title)
	if t.Faults[j].Name == noFault {
		return msg.T("heading.requests", "fault", title)
	}
	return title
}

// maxMarkdownColumns is the number of faults shown side by side in Markdown.
const maxMarkdownColumns = 6

// markdownBlock writes a table with a row for each lock and a column for each fault with an index in [from, to).
func (t *Table) markdownBlock(w io.Writer, from, to int) {
	fmt.Fprintf(w, "| %s |", i18n.Display.T("matrix.lock"))
	for j := from; j < to; j++ {
		fmt.Fprintf(w, " %s |", t.heading(j))
	}
	fmt.Fprintf(w, "\n| --- |%s\n", strings.Repeat(" --- |", to-from))
	for i, name := range t.Locks {
		fmt.Fprintf(w, "| `%s` |", strings.ReplaceAll(termtext.EscapeLine(name), "|", `\|`))
		for j := from; j < to; j++ {
			text := t.Cells[i][j].text()
			if t.Cells[i][j].result().isHarmful() {
				text = "**" + text + "**"
			}
			fmt.Fprintf(w, " %s%s |", text, t.Cells[i][j].footnoteSuffix())
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintln(w)
}

// Markdown writes the table with a row for each lock and a column for each fault. It starts a new block after
// maxMarkdownColumns faults.
func (t *Table) Markdown(w io.Writer) {
	for from := 0; from < len(t.Faults); from += maxMarkdownColumns {
		t.markdownBlock(w, from, min(from+maxMarkdownColumns, len(t.Faults)))
	}
	fmt.Fprintf(w, "## %s\n\n%s\n\n## %s\n\n", msg.T("heading.legend"), t.legend(), msg.T("heading.faults"))
	for i := range t.Faults {
		fmt.Fprintf(w, "- **%s**: %s\n", i18n.Text(t.Faults[i].Title), i18n.Text(t.Faults[i].About))
	}
	fmt.Fprintf(w, "\n## %s\n\n", msg.T("heading.locks"))
	for _, name := range t.Locks {
		r := t.recipe(name)
		title := termtext.EscapeLine(i18n.Text(r.Title))
		fmt.Fprintf(w, "- %s\n", i18n.Sentence(i18n.Display.T("matrix.recipe", "name", termtext.EscapeLine(name), "service", r.On, "title", title)))
	}
}
