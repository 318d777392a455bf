package main

import (
	"fmt"
	"io"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/program"
	"lockstep/internal/text/cells"
)

// positionColumn is where the position of a request starts, unless the request is too long.
const positionColumn = 60

// printProgramSteps is like [printSteps], but shows the user's file and line beside each request.
func printProgramSteps(w io.Writer, f *program.Finding) {
	fmt.Fprintf(w, "\n%s\n", checkText.T("counterexample"))
	paint, width := newPainter(), story.NodeColumnWidth(f.Run.Trace)
	for line := range f.Steps.Transcript() {
		text := line.Format(width)
		if position := f.Source.Position(line); position != "" {
			text += strings.Repeat(" ", max(2, positionColumn-cells.Width(text))) + position
		}
		fmt.Fprintln(w, paint.line(line.Category, text))
	}
}
