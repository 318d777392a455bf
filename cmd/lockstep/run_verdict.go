package main

import "lockstep/internal/analysis/realverdict"

// verdictLines returns the sentences of a verdict, with the first one in color unless it is only a warning.
func verdictLines(v *realverdict.Verdict) []string {
	lines := v.Sentences()
	switch {
	case v.Agrees():
		lines[0] = newPainter().good(lines[0])
	case !v.IsWarning():
		lines[0] = newPainter().bad(lines[0])
	}
	return lines
}
