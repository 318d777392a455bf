package agreement

import (
	"fmt"
	"io"
	"strings"

	"lockstep/internal/text/reflow"
)

// Fprint writes the report as a table. Each line has a pass or fail mark, the quantity, its simulated and real values,
// and the rule, if any. If onlyDifferences is set, it omits the rows that agree.
func (r *Report) Fprint(w io.Writer, onlyDifferences bool) {
	table := reflow.Table{Indent: "  ", AlignRight: []int{1, 2}, Rows: [][]string{{"", "simulated", "real"}}}
	for _, row := range r.Rows {
		if onlyDifferences && row.OK {
			continue
		}
		mark := "✓ "
		if !row.OK {
			mark = "✗ "
		}
		cells := []string{mark + row.What, row.Sim, row.Real}
		if row.Rule != "" {
			cells = append(cells, "("+row.Rule+")")
		}
		table.Rows = append(table.Rows, cells)
	}
	if len(table.Rows) > 1 { // more than the heading
		fmt.Fprintln(w, strings.Join(table.Lines(reflow.Columns(w)), "\n"))
	}
	if r.Attempt > 1 {
		fmt.Fprintf(w, "  This was attempt %d on real servers. The machine stalled in earlier attempts.\n", r.Attempt)
	}
	if r.faultTime > 0 {
		fmt.Fprintf(w, "  The faults took %s to inject on real servers, so the simulator took as long.\n", formatSeconds(r.faultTime))
	}
	if r.First != "" {
		fmt.Fprintf(w, "  First difference: %s\n", r.First)
	}
}
