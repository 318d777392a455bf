package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
)

var surveyText = i18n.Area("survey")

// The report of a survey states each reason once. A row of the table is printed as soon as its check ends, so it states its reason
// or refers to an earlier row. The details omit what a row has stated, and an extra case omits what the details give.

// These are the widths of the first two columns of the table.
const (
	caseWidth   = 17
	statusWidth = 15
)

func (s *survey) printRow(w io.Writer, row *caseResult) {
	if len(s.rows) == 0 {
		fmt.Fprintf(w, "%s%s\n", cells.Pad(checkText.T("survey.case"), caseWidth), checkText.T("survey.verdict"))
	}
	out := row.outcome
	note := out.Summary()
	switch {
	case out.Status() == check.Inconclusive && out.Growth() != "":
		note = out.Growth()
	case out.Unchecked():
		note = out.Reasons()[len(out.Reasons())-1]
	case len(out.Unfired) > 0:
		note = checkText.T("survey.never-fired")
	case out.Status() == check.Pass:
		note = ""
	}
	note = cmp.Or(s.once(row.name, note), row.bounds)
	printTableRow(w, row.name, out.Status(), out.Status().Label(), s.withClients(row, note))
}

func (s *survey) printExtraRow(w io.Writer, row *caseResult) {
	if len(s.extras) == 0 {
		fmt.Fprintf(w, "\n%s\n", surveyText.T("extra"))
	}
	color := row.status()
	label := color.Label()
	note := row.bounds
	switch {
	case row.stall != nil:
		color = check.Inconclusive
		label = surveyText.T("status.warning")
		note = s.once(row.name, row.stall.String())
	case row.status() == check.Inconclusive:
		note = s.once(row.name, i18n.JoinSentences(s.ownReasons(row)...))
	case row.status() == check.Fail: // it has another cause than any row above
		note = row.outcome.Summary()
	case row.status() == check.FencingNeeded:
		note = s.once(row.name, row.outcome.Summary())
	}
	if row.flags != "" && row.stall == nil { // the bounds of the other cases have their own clients
		note = s.withClients(row, note)
	}
	printTableRow(w, row.name, color, label, note)
}

// withClients adds the number of clients to the note of a case that has found no bug with fewer than all of them.
func (s *survey) withClients(row *caseResult, note string) string {
	switch {
	case !s.hasFewerClients(row):
		return note
	case note == "":
		return surveyText.T("fewer-clients", "n", row.clients)
	}
	return surveyText.T("fewer-clients.note", "n", row.clients, "note", note)
}

func (s *survey) hasFewerClients(row *caseResult) bool {
	return row.clients < len(s.plan.Processes) && row.status() != check.Fail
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
func (s *survey) ownReasons(row *caseResult) []string {
	return slices.DeleteFunc(row.outcome.Reasons(), func(reason string) bool {
		return slices.ContainsFunc(s.rows, func(other *caseResult) bool { return slices.Contains(other.outcome.Reasons(), reason) })
	})
}

func printTableRow(w io.Writer, name string, color check.Status, label, note string) {
	if note == "" {
		fmt.Fprintln(w, cells.Pad(name, caseWidth)+paintStatus(color, label))
		return
	}
	printHanging(w, cells.Pad(name, caseWidth)+paintStatus(color, cells.Pad(label, statusWidth)), caseWidth+statusWidth, note)
}

// printReport follows the rows of the table with the details, and ends with one verdict and one next step.
func (s *survey) printReport(w io.Writer) {
	fmt.Fprintln(w)
	if s.addedWrites != nil {
		printHanging(w, "", 0, checkText.T("survey.writes", "cases", i18n.ListAll(s.addedWrites)))
		fmt.Fprintln(w)
	}
	printDetails(w, s.details())
	advice, next := s.nextStep()
	s.printOtherCommands(w, next)
	s.printStalls(w)
	s.printFailures(w)
	fmt.Fprintln(w)
	printHeadline(w, s.status(), s.verdict())
	printNext(w, advice, next)
}

func (s *survey) details() (details []check.Detail) {
	add := func(label string, lines ...string) {
		if len(lines) > 0 {
			details = append(details, check.Detail{Label: label, Lines: lines})
		}
	}
	isInTable := func(line string) bool { return s.firstWith[line] != "" }
	for _, d := range check.SurveyDetails(s.plan, outcomesOf(s.rows)) {
		add(d.Label, slices.DeleteFunc(d.Lines, isInTable)...)
	}
	if len(s.untried) > 0 {
		add(checkText.T("label.not-tried"), "--"+strings.Join(s.untried, ", --"))
	}
	add(surveyText.T("label.retry"), s.retryNotes...)
	if slices.ContainsFunc(s.rows, s.hasFewerClients) && !s.allFaults {
		add(surveyText.T("label.clients"), surveyText.T("all-clients", "n", len(s.plan.Processes)))
	}
	if slices.ContainsFunc(s.failures(), (*caseResult).needsQueue) {
		add(checkText.T("label.hint"), checkText.T("survey.one-znode"))
	}
	return details
}

func (s *survey) failures() []*caseResult { return withStatus(s.decisive(), check.Fail) }

func caseNames(rows []*caseResult) string {
	var names []string
	for _, row := range rows {
		names = append(names, row.name)
	}
	return i18n.ListAll(names)
}

// printOtherCommands lists the commands that open a counterexample, except the one that is the next step.
func (s *survey) printOtherCommands(w io.Writer, next string) {
	var commands []string
	for _, row := range s.decisive() {
		if command := s.command(row); command != "" && command != next && !s.isMasked(row) {
			commands = append(commands, "  "+command)
		}
	}
	if commands != nil {
		fmt.Fprintf(w, "\n%s\n%s\n", checkText.T("survey.open"), strings.Join(commands, "\n"))
	}
}

// isMasked reports whether the lock fails without faults, and the row has no other failure. The row's command would then open
// the same failure, whatever the row says, because the check of one case includes the runs without faults.
func (s *survey) isMasked(row *caseResult) bool {
	faultless := s.rows[0].outcome
	if faultless.Status() != check.Fail {
		return false
	}
	return row.status() != check.Fail || row.outcome.Summary() == faultless.Summary()
}

func (s *survey) stalls() []*caseResult {
	return slices.DeleteFunc(slices.Clone(s.extras), func(row *caseResult) bool { return row.stall == nil })
}

func (s *survey) printStalls(w io.Writer) {
	for _, row := range s.stalls() {
		fmt.Fprintln(w)
		printHanging(w, "", 0, i18n.WithLabel(checkText.T("label.warning"), i18n.JoinSentences(row.description, surveyText.T("stall"))))
		if row.flags == "" {
			printSteps(w, checkText.T("warning.run"), row.stall)
		} else {
			fmt.Fprintln(w, "  "+s.command(row))
		}
	}
}

func (r *caseResult) needsQueue() bool { return r.outcome.Mistake.NeedsQueue() }

// hasOwnCause reports whether a failure is unlikely to share the cause of an earlier one, and no hint explains it. That is so for
// the first with two holders, and for an extra case, whose faults the lock survives one at a time.
func (s *survey) hasOwnCause(row *caseResult) bool {
	isDistinct := row == s.shown() || slices.Contains(s.extras, row)
	return isDistinct && !row.needsQueue()
}

// printFailures explains the first failure, and each other that has a cause of its own.
func (s *survey) printFailures(w io.Writer) {
	for i, row := range s.failures() {
		heading := "survey.first-failure"
		if i > 0 {
			heading = "survey.other-failure"
		}
		if i > 0 && !s.hasOwnCause(row) {
			continue
		}
		fmt.Fprintf(w, "\n%s\n", checkText.T(heading, "case", row.name))
		if row.description != "" {
			printHanging(w, "", 0, row.description)
		}
		lastLines := check.NewReport(row.outcome, row.retries).LastLines
		if row.flags == "" { // no other command prints this run
			printCounterexample(w, row.outcome.Mistake, lastLines)
		} else {
			printCause(w, row.outcome.Mistake, lastLines)
		}
	}
}

// verdict names the cases that decide the survey's status, and every other case that has a warning or has stayed open.
// Unless the lock has failed, it also names the faults that have no case.
func (s *survey) verdict() string {
	status := s.status()
	summary := surveyText.T("summary."+strings.ReplaceAll(string(status), " ", "-"), "cases", caseNames(s.deciding()))
	sentences := []string{checkText.T("verdict", "status", status.Label(), "summary", summary)}
	if stalls := s.stalls(); len(stalls) > 0 {
		sentences = append(sentences, surveyText.T("extra.warning", "cases", caseNames(stalls)))
	}
	open := withStatus(s.extras, check.Inconclusive)
	if status != check.Inconclusive { // otherwise the summary has named them
		open = append(withStatus(s.rows, check.Inconclusive), open...)
	}
	if len(open) > 0 {
		sentences = append(sentences, surveyText.T("extra.unknown", "cases", caseNames(open)))
	}
	if len(s.untried) > 0 && status != check.Fail {
		sentences = append(sentences, surveyText.T("untried", "faults", i18n.ListAll(s.untried)))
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
	first := s.deciding()[0]
	if status == check.Fail {
		return "", cmp.Or(s.command(first), s.command(s.shown()))
	}
	for _, row := range s.stalls() {
		if row.flags != "" {
			return "", s.command(row)
		}
	}
	switch {
	case status == check.Inconclusive:
		return s.stepPastLimit(s.cmd, s.selection(), outcomesOf(s.deciding())...)
	case status == check.FencingNeeded:
		return fencingAdvice(first.outcome.Plan, s.commandLine(first, ""))
	case !s.plan.Scenario.HasClientCount():
		return surveyText.T("next.none"), ""
	case len(s.plan.Processes) < enoughClients:
		return surveyText.T("next.clients"), checkLine(s.cmd, fmt.Sprintf("%s --clients %d", s.selection(), enoughClients))
	}
	return i18n.JoinSentences(surveyText.T("next.none"), surveyText.T("next.optional")), ""
}
