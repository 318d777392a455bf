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
	note := rowSummary(out)
	switch {
	case row.ranOut():
		note = surveyText.T("hasty")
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
	color := row.status()
	label := color.Label()
	note := cmp.Or(row.briefBounds, row.bounds)
	switch {
	case row.ranOut():
		note = surveyText.T("hasty")
	case row.stall != nil:
		color = check.Inconclusive
		label = surveyText.T("status.warning")
		note = s.once(row.name, row.stall.String())
	case row.status() == check.Inconclusive:
		note = s.whyOpen(row)
	case row.status() == check.Fail: // it has another cause than any row above
		note = row.outcome.Summary()
	case row.status() == check.FencingNeeded:
		note = s.once(row.name, rowSummary(row.outcome))
	}
	if row.flags != "" && row.stall == nil { // the bounds of the other cases have their own clients
		note = s.withClients(row, note)
	}
	printTableRow(w, row.name, color, label, note)
}

// rowSummary is like [check.Result.Summary], but shorter where that would not fit in a row.
func rowSummary(out *check.LockVerdict) string {
	if out.Status() == check.FencingNeeded {
		return surveyText.T("overlap")
	}
	return out.Summary()
}

// ranOut reports whether a case has stopped at the small limit on states.
func (r *caseResult) ranOut() bool {
	return r.isHasty && r.status() == check.Inconclusive && r.outcome.ReachedLimit() == "states"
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

// whyOpen returns the reasons why an extra case is inconclusive, or a reference to the main case that has the same ones.
func (s *survey) whyOpen(row *caseResult) string {
	var own []string
	var earlier *caseResult
	for _, reason := range row.outcome.Reasons() {
		if i := slices.IndexFunc(s.rows, func(other *caseResult) bool { return slices.Contains(other.outcome.Reasons(), reason) }); i >= 0 {
			earlier = cmp.Or(earlier, s.rows[i])
		} else {
			own = append(own, reason)
		}
	}
	if own == nil && earlier != nil {
		return surveyText.T("same", "case", earlier.name)
	}
	return s.once(row.name, i18n.JoinSentences(own...))
}

func printTableRow(w io.Writer, name string, color check.Status, label, note string) {
	if note == "" {
		fmt.Fprintln(w, cells.Pad(name, caseWidth)+paintStatus(color, label))
		return
	}
	printHanging(w, cells.Pad(name, caseWidth)+paintStatus(color, cells.Pad(label, statusWidth)), caseWidth+statusWidth, note)
}

// printReport follows the rows of the table with the verdict, and its cause and fix. It ends with one next step.
func (s *survey) printReport(w io.Writer) {
	fmt.Fprintln(w)
	printHeadline(w, s.status(), s.verdict())
	switch s.status() {
	case check.Fail:
		s.printFailure(w, s.explained())
	case check.FencingNeeded:
		printFencingFix(w, s.plan)
	}
	s.printStalls(w)
	printHanging(w, "", 0, check.SurveyNotes(outcomesOf(s.rows))...)
	printDetails(w, s.details())
	advice, next := s.nextStep()
	printNext(w, advice, next)
}

func (s *survey) details() (details []check.Detail) {
	add := func(label string, lines ...string) {
		if len(lines) > 0 {
			details = append(details, check.Detail{Label: label, Lines: lines})
		}
	}
	isInTable := func(line string) bool { return s.firstWith[line] != "" }
	for _, d := range check.SurveyDetails(s.plan, outcomesOf(slices.DeleteFunc(slices.Clone(s.rows), (*caseResult).ranOut))) {
		add(d.Label, slices.DeleteFunc(d.Lines, isInTable)...)
	}
	add(surveyText.T("label.retry"), s.retryNotes...)
	if s.status() != check.Fail && !s.allFaults && slices.ContainsFunc(s.rows, s.hasFewerClients) {
		add(surveyText.T("label.clients"), surveyText.T("all-clients", "n", len(s.plan.Processes)))
	}
	var names []string
	for _, fault := range s.untried {
		names = append(names, "--"+fault)
	}
	if names = append(names, s.skipped...); len(names) > 0 {
		add(checkText.T("label.not-tried"), strings.Join(names, ", "))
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

func (s *survey) stalls() []*caseResult {
	return slices.DeleteFunc(slices.Clone(s.extras), func(row *caseResult) bool { return row.stall == nil })
}

func (s *survey) printStalls(w io.Writer) {
	for _, row := range s.stalls() {
		printHanging(w, "", 0, i18n.WithLabel(checkText.T("label.warning"), i18n.JoinSentences(row.description, surveyText.T("stall"))))
	}
}

func (r *caseResult) needsQueue() bool { return r.outcome.Mistake.NeedsQueue() }

// explained returns the one failure that the report explains. A fix often repairs several cases, so the others wait for the
// next check. It is one that a command opens, if possible with a known cause, and then with two holders.
func (s *survey) explained() *caseResult {
	var twoHolders, diagnosed *caseResult
	for _, row := range s.failures() {
		if f := row.outcome.Mistake; s.command(row) != "" && f.Diagnosis() != nil {
			diagnosed = cmp.Or(diagnosed, row)
			if f.Kind == check.TooManyHolders {
				twoHolders = cmp.Or(twoHolders, row)
			}
		}
	}
	return cmp.Or(twoHolders, diagnosed, s.shown())
}

func (s *survey) printFailure(w io.Writer, row *caseResult) {
	if bounds := row.outcome.UseBounds(); bounds != "" && row.description == "" {
		printHanging(w, "", 0, bounds)
	}
	if row.description != "" && row.outcome.Mistake.Diagnosis() == nil {
		printHanging(w, "", 0, row.description)
	}
	printCause(w, row.outcome.Mistake, check.NewReport(row.outcome, row.retries).LastLines)
	// The fix for two holders in such a lock is already a queue.
	if row.outcome.Mistake.Kind != check.TooManyHolders && slices.ContainsFunc(s.failures(), (*caseResult).needsQueue) {
		printHanging(w, "", 0, checkText.T("survey.one-znode"))
	}
}

// verdict names the cases that decide the survey's status. Unless the lock has failed, it also names those that have stayed open.
func (s *survey) verdict() string {
	status := s.status()
	summary := surveyText.T("summary."+strings.ReplaceAll(string(status), " ", "-"), "cases", caseNames(s.deciding()))
	if s.stopsEarly() {
		summary = surveyText.T("summary.faultless")
	}
	verdict := checkText.T("verdict", "status", status.Label(), "summary", summary)
	open := withStatus(s.extras, check.Inconclusive)
	if len(open) == 0 || status == check.Fail {
		return verdict
	}
	return i18n.JoinSentences(verdict, surveyText.T("extra.unknown", "cases", caseNames(open)))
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
		return "", s.command(s.explained())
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
