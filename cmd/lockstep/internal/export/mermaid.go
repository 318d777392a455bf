package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

// noteWidth is the column at which notes wrap. Mermaid does not wrap them itself.
const noteWidth = 60

// Mermaid writes a sequence diagram of the steps in the range [from, to]. Steps are numbered from 1. A lower bound of 0
// means the first step, and an upper bound of 0 means the last. The bounds must pass [CheckRange].
func Mermaid(out io.Writer, rec *scenarios.Recording, from, to int) error {
	to = cmp.Or(to, len(rec.Steps()))
	run := walkthrough.New(rec, nil)
	w := bufio.NewWriter(out)
	fmt.Fprintln(w, "sequenceDiagram")
	columns := run.Columns()
	for i, c := range columns {
		fmt.Fprintf(w, "  participant n%d as %s\n", i, escape(c.Name))
	}
	for i, step := range run.All() {
		for _, r := range step.Rows {
			if i+1 >= from && i < to && (r.Way != pane.InFlight || i+1 == to) {
				writeMermaidRow(w, &r, len(columns)-1)
			}
		}
		if i+1 == to {
			break
		}
	}
	return w.Flush()
}

func writeMermaidRow(w io.Writer, r *pane.Row, last int) {
	arrow, text := map[pane.RowKind]string{pane.Delivered: "->>", pane.InFlight: "--)", pane.Lost: "-x"}[r.Way], escape(r.Text)
	switch {
	case r.Way == pane.Narration:
		lines := look.Wrap(r.Text, noteWidth)
		for i := range lines {
			lines[i] = escape(lines[i])
		}
		fmt.Fprintf(w, "  Note over n0,n%d: %s\n", last, strings.Join(lines, "<br/>"))
	case arrow == "":
		over := fmt.Sprintf("n%d", r.From[0])
		if n := len(r.From); n > 1 {
			over += fmt.Sprintf(",n%d", r.From[n-1])
		}
		fmt.Fprintf(w, "  Note over %s: %s\n", over, text)
	}
	for _, a := range r.From {
		for _, b := range r.To {
			fmt.Fprintf(w, "  n%d%sn%d: %s\n", a, arrow, b, text)
		}
	}
}

// escape replaces Mermaid's special characters with entity codes.
var escape = strings.NewReplacer("#", "#35;", ";", "#59;", "%", "#37;", "<", "#lt;", ">", "#gt;", "&", "#amp;").Replace
