package main

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

func printCounterexample(w io.Writer, f *check.Counterexample, lastLines []cause.ExecutedLine) {
	printSteps(w, checkText.T("counterexample"), f)
	if f.Diagnosis() != nil || f.Explanation() != "" || lastLines != nil {
		fmt.Fprintln(w)
		printCause(w, f, lastLines)
	}
}

// printCause prints the diagnosis of a counterexample or, if it has none, how it ends and the clients' last lines.
func printCause(w io.Writer, f *check.Counterexample, lastLines []cause.ExecutedLine) {
	diagnosis := f.Diagnosis()
	if diagnosis == nil && f.IsOwnCause() {
		finding, remarks, _ := strings.Cut(f.Explanation(), "\n")
		printRemarks(w, remarks)
		printCauseRows(w, cause.EvidentRows(finding, lastLines))
		return
	}
	if diagnosis == nil {
		fmt.Fprintln(w, cmp.Or(f.Explanation(), f.String()))
		if lastLines != nil {
			fmt.Fprintln(w)
			printCauseRows(w, cause.UnknownRows(lastLines))
		}
		return
	}
	printRemarks(w, diagnosis.Remarks)
	printDiagnosis(w, diagnosis)
}

func printRemarks(w io.Writer, remarks string) {
	if remarks != "" {
		fmt.Fprintf(w, "%s\n\n", remarks)
	}
}

// printDiagnosis prints the cause, the faulty line, the fix and the lesson.
func printDiagnosis(w io.Writer, d *cause.Diagnosis) { printCauseRows(w, d.Rows(invocation())) }

func printCauseRows(w io.Writer, rows []cause.Row) {
	const indent = 8
	for _, row := range rows {
		label := ""
		if row.Label != "" {
			label = strings.TrimSpace(i18n.WithLabel(row.Label, ""))
		}
		if row.IsVerbatim {
			fmt.Fprintln(w, cells.Pad(label, indent)+termtext.EscapeLine(row.Text))
		} else {
			printHanging(w, label, indent, termtext.EscapeLine(row.Text))
		}
	}
}
