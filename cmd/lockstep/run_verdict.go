package main

import (
	"io"

	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios"
)

// printServerVerdict prints the verdict of an ordered run on real servers, and nothing for any other run.
func printServerVerdict(w io.Writer, r *scenarios.Result) {
	if r.Verdict != nil {
		printParagraph(w, verdictLines(r.Verdict))
	}
}

// verdictLines returns the sentences of a verdict for printParagraph.
func verdictLines(v *verdict.Verdict) []string {
	paintHeadline := newPainter().bad
	if v.Agrees() {
		paintHeadline = newPainter().good
	}
	lines := v.Sentences()
	lines[0] = paintHeadline(lines[0])
	return lines
}
