package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
)

var surveyText = i18n.Area("survey")

// The report of --all-faults states each reason once. A row of the main table is printed as soon as its check ends, so it states
// its reason or refers to an earlier row. The details omit what a row has stated, and an extra case omits what the details give.

// These are the widths of the first two columns of the --all-faults table.
const (
	caseWidth   = 17
	statusWidth = 15
)

func (s *survey) printRow(w io.Writer, name string, out *check.Outcome) {
	note := out.Summary()
	switch {
	case out.Status() == check.Inconclusive && out.Growth() != "":
		note = out.Growth()
	case len(out.Unfired) > 0:
		note = checkText.T("survey.never-fired")
	case out.Status() == check.Pass:
		note = ""
	}
	printTableRow(w, name, out.Status(), out.Status().Label(), s.once(name, note))
}

// once returns the note of a case, or a reference to an earlier case with the same note.
func (s *survey) once(name, note string) string {
	if first, ok := s.firstWith[note]; ok && note != "" {
		return surveyText.T("same", "case", first)
	}
	s.firstWith[note] = name
	return note
}

// ownReasons returns the reasons why an extra case is inconclusive, without those that the details give for the other cases.
func (s *survey) ownReasons(row extraRow) []string {
	return slices.DeleteFunc(slices.Clone(row.Reasons), func(reason string) bool {
		return slices.ContainsFunc(s.rows, func(other surveyRow) bool { return slices.Contains(other.Reasons, reason) })
	})
}

func printTableRow(w io.Writer, name string, color check.Status, label, note string) {
	if note == "" {
		fmt.Fprintln(w, cells.Pad(name, caseWidth)+paintStatus(color, label))
		return
	}
	printHanging(w, cells.Pad(name, caseWidth)+paintStatus(color, cells.Pad(label, statusWidth)), caseWidth+statusWidth, note)
}

func (s *survey) printExtraRows(w io.Writer) {
	if len(s.extras) > 0 {
		fmt.Fprintf(w, "\n%s\n", surveyText.T("extra"))
	}
	for _, row := range s.extras {
		switch out := row.result.Outcome; row.Verdict {
		case check.Fail:
			printTableRow(w, row.Case, check.Inconclusive, surveyText.T("status.warning"), s.once(row.Case, out.Summary()))
		case check.Inconclusive:
			printTableRow(w, row.Case, row.Verdict, row.Verdict.Label(), s.once(row.Case, i18n.JoinSentences(s.ownReasons(row)...)))
		case check.FencingNeeded:
			printTableRow(w, row.Case, row.Verdict, row.Verdict.Label(), s.once(row.Case, out.Summary()))
		default:
			printTableRow(w, row.Case, row.Verdict, row.Verdict.Label(), row.Bounds)
		}
	}
}

// printReport follows the rows of the table with the details, and ends with one verdict and one next step.
func (s *survey) printReport(w io.Writer) {
	s.printExtraRows(w)
	fmt.Fprintln(w)
	if s.addedWrites != nil {
		printHanging(w, "", 0, checkText.T("survey.writes", "cases", i18n.ListAll(s.addedWrites)))
		fmt.Fprintln(w)
	}
	printDetails(w, s.details())
	advice, next := s.nextStep()
	s.printOtherCommands(w, next)
	s.printWarnings(w)
	if failed := s.rowsWith(check.Fail); failed != nil {
		fmt.Fprintf(w, "\n%s\n", checkText.T("survey.first-failure", "case", failed[0].Case))
		printCause(w, failed[0].outcome.Mistake, failed[0].LastLines)
	}
	fmt.Fprintln(w)
	printHeadline(w, s.status(), s.verdict())
	printNext(w, advice, next)
}

func (s *survey) details() []check.Detail {
	var details []check.Detail
	for _, d := range check.SurveyDetails(s.plan, s.outcomes()) {
		d.Lines = slices.DeleteFunc(d.Lines, func(line string) bool { return s.firstWith[line] != "" }) // the table has stated it
		if len(d.Lines) > 0 {
			details = append(details, d)
		}
	}
	if s.retryNotes == nil {
		return details
	}
	return append(details, check.Detail{Label: surveyText.T("label.retry"), Lines: s.retryNotes})
}

// printOtherCommands lists the commands that open a counterexample, except the one that is the next step.
func (s *survey) printOtherCommands(w io.Writer, next string) {
	var commands []string
	for _, row := range s.rows {
		if row.Command != "" && row.Command != next && !s.isMasked(row) {
			commands = append(commands, "  "+row.Command)
		}
	}
	if commands != nil {
		fmt.Fprintf(w, "\n%s\n%s\n", checkText.T("survey.open"), strings.Join(commands, "\n"))
	}
}

// isMasked reports whether the lock fails without faults, and the row has no other failure. The row's command would then open
// the same failure, whatever the row says, because the check of one case includes the runs without faults.
func (s *survey) isMasked(row surveyRow) bool {
	faultless := s.rows[0].outcome
	if faultless.Status() != check.Fail {
		return false
	}
	return row.outcome.Status() != check.Fail || row.outcome.Summary() == faultless.Summary()
}

func (s *survey) printWarnings(w io.Writer) {
	for _, row := range s.extrasWith(check.Fail) {
		fmt.Fprintln(w)
		printHanging(w, "", 0, i18n.WithLabel(checkText.T("label.warning"), row.Warning))
		if row.result.Flags == "" {
			printSteps(w, checkText.T("warning.run"), row.result.Outcome.Mistake)
		} else {
			fmt.Fprintln(w, "  "+row.Command)
		}
	}
}

func (s *survey) rowsWith(status check.Status) (rows []surveyRow) {
	for _, row := range s.rows {
		if row.outcome.Status() == status {
			rows = append(rows, row)
		}
	}
	return rows
}

func (s *survey) extrasWith(status check.Status) []extraRow {
	return slices.DeleteFunc(slices.Clone(s.extras), func(row extraRow) bool { return row.Verdict != status })
}

// verdict names the cases that decide the survey's status, and every other case that has failed or stayed open.
// Unless the lock has failed, it also names the faults that have no case.
func (s *survey) verdict() string {
	var deciding []string
	for _, row := range s.rowsWith(s.status()) {
		deciding = append(deciding, row.Case)
	}
	summary := surveyText.T("summary."+strings.ReplaceAll(string(s.status()), " ", "-"), "cases", i18n.ListAll(deciding))
	sentences := []string{checkText.T("verdict", "status", s.status().Label(), "summary", summary)}
	for _, status := range []check.Status{check.Fail, check.Inconclusive} {
		var names []string
		if status != s.status() { // otherwise the summary has named them
			for _, row := range s.rowsWith(status) {
				names = append(names, row.Case)
			}
		}
		for _, row := range s.extrasWith(status) {
			names = append(names, row.Case)
		}
		if names != nil {
			sentences = append(sentences, surveyText.T("extra."+string(status), "cases", i18n.ListAll(names)))
		}
	}
	if untried := s.untriedFaults(); len(untried) > 0 && s.status() != check.Fail {
		sentences = append(sentences, surveyText.T("untried", "faults", i18n.ListAll(untried)))
	}
	return i18n.JoinSentences(sentences...)
}

// enoughClients is the number of clients with which a pass is the end of the advice. A queue then has a holder, a waiter and a
// waiter's successor.
const enoughClients = 3

// nextStep returns the most useful command, with its reason unless the verdict gives that. A warning comes before the need
// for fencing, which every lock without a token has. There is no command if none would come nearer to a verdict.
func (s *survey) nextStep() (advice, command string) {
	status := s.status()
	first := s.rowsWith(status)[0]
	if status == check.Fail {
		return "", first.Command
	}
	for _, row := range s.extrasWith(check.Fail) {
		if row.result.Flags != "" {
			return "", row.Command
		}
	}
	clients := len(s.plan.Processes)
	switch {
	case status == check.Inconclusive:
		var open []*check.Outcome
		for _, row := range s.rowsWith(status) {
			open = append(open, row.outcome)
		}
		return s.stepPastLimit(s.cmd, "--all-faults", open...)
	case status == check.FencingNeeded:
		return fencingAdvice(first.outcome.Plan, checkLine(s.cmd, first.flags))
	case !s.plan.Scenario.HasClientCount():
		return surveyText.T("next.none"), ""
	case clients < enoughClients:
		return surveyText.T("next.clients"), checkLine(s.cmd, fmt.Sprintf("--all-faults --clients %d", enoughClients))
	}
	return i18n.JoinSentences(surveyText.T("next.none"), surveyText.T("next.optional")), ""
}
