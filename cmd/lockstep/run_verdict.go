package main

import (
	"io"
	"math"
	"os"

	"github.com/charmbracelet/x/term"

	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios"
	"lockstep/tui/look"
)

// printServerVerdict prints the verdict of an ordered run on real servers, and nothing for any other run.
func printServerVerdict(w io.Writer, r *scenarios.Result) {
	if r.Verdict != nil {
		printParagraph(w, verdictLines(r.Verdict))
	}
}

// verdictLines returns the sentences of a verdict for printParagraph. They are wrapped only for a terminal.
func verdictLines(v *verdict.Verdict) (lines []string) {
	const margin = 4 // the paragraph's indent, on both sides
	width := math.MaxInt32
	if columns, _, err := term.GetSize(os.Stdout.Fd()); err == nil && columns > margin {
		width = columns - margin
	}
	paintHeadline := newPainter().bad
	if v.Agrees() {
		paintHeadline = newPainter().good
	}
	for i, sentence := range v.Sentences() {
		for _, line := range look.Wrap(sentence, width) {
			if i == 0 {
				line = paintHeadline(line)
			}
			lines = append(lines, line)
		}
	}
	return lines
}
