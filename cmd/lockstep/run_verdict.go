package main

import "lockstep/internal/analysis/realverdict"

// verdictLines colors the first of the sentences of a verdict, unless it is only a warning, and returns them.
func verdictLines(v *realverdict.Verdict, lines []string) []string {
	switch {
	case v.Agrees():
		lines[0] = newPainter().good(lines[0])
	case !v.IsWarning():
		lines[0] = newPainter().bad(lines[0])
	}
	return lines
}
