package main

import "lockstep/internal/analysis/realverdict"

// verdictLines returns the sentences of a verdict, with the first one in color.
func verdictLines(v *realverdict.Verdict) []string {
	paintHeadline := newPainter().bad
	if v.Agrees() {
		paintHeadline = newPainter().good
	}
	lines := v.Sentences()
	lines[0] = paintHeadline(lines[0])
	return lines
}
