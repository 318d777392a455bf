package program

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/check/checkreport"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
)

// cases lists the rows of the score card. A run belongs to the last one whose action it has.
var cases = []struct {
	action action
	name   string
}{
	{0, "no-faults"},
	{longHold, "long-hold"},
	{try, "timeout"},
	{crash, faultbudget.Crash.String()},
	{loseRequest, faultbudget.LostRequest.String()},
	{loseReply, faultbudget.LostReply.String()},
	{burst, "burst"},
	{disconnect, faultbudget.LostConnection.String()},
	{expire, faultbudget.Expiry.String()},
	{outage, "outage"},
	{partition, faultbudget.Partition.String()},
	{removal, faultbudget.Deletion.String()},
}

// caseName returns the name of the case to which a fault belongs.
func caseName(a action) string {
	for _, c := range cases {
		if c.action == a {
			return c.name
		}
	}
	return ""
}

// mainFault returns the action of the schedule's case.
func (s Schedule) mainFault() action {
	for _, c := range slices.Backward(cases) {
		if s.has(c.action) {
			return c.action
		}
	}
	return 0
}

type caseTotals struct {
	clean, abandoned int
	violations       []*judge.Violation
}

// A Case is the result of the schedules that have one kind of fault.
type Case struct {
	Name     string             `json:"case"`
	Verdict  checkreport.Status `json:"verdict"`
	Runs     int                `json:"runs"`               // schedules that ended without a violation
	Findings []int              `json:"findings,omitempty"` // numbers of the findings that it shows, counting from 1
	Summary  string             `json:"summary"`
	Clean    bool               `json:"clean"` // most of its schedules finished, and none had a violation
}

// Cases returns the result for each kind of fault.
func (out *CheckResult) Cases() (all []Case) {
	for _, c := range cases {
		t := out.cases[c.action]
		row := Case{Name: c.name, Verdict: checkreport.Inconclusive, Runs: t.clean}
		var titles []string
		for i, f := range out.Findings {
			shows := func(v *judge.Violation) bool { return out.findingFor(v) == f }
			if f.Schedule.mainFault() == c.action || slices.ContainsFunc(t.violations, shows) {
				row.Verdict = checkreport.Fail
				row.Findings = append(row.Findings, i+1)
				titles = append(titles, msg.T("case.finding", "n", i+1, "title", f.Title()))
			}
		}
		switch unfinished := t.abandoned + len(t.violations); {
		case titles != nil:
			row.Summary = strings.Join(titles, "\n")
		case t.clean+unfinished == 0:
			row.Summary = msg.T("case.untested")
		case c.action == try && out.neverTimedOut():
			row.Summary = msg.T("caveat.never-timed-out")
		case unfinished >= t.clean:
			row.Summary = msg.T("caveat.unfinished", "n", unfinished, "total", t.clean+unfinished)
		default:
			row.Clean = true
			row.Summary = msg.N("case.clean", t.clean)
			if slices.ContainsFunc(out.unrepeated(), func(p judge.Property) bool { return out.rejected[p].mainFault() == c.action }) {
				row.Summary = msg.T("case.suspected")
			}
			if c.action == burst && len(out.coverage.outlasted) > 0 { // it is still clean, because a lock may retry forever
				row.Summary = msg.T("case.outlasted", "result", row.Summary)
			}
		}
		all = append(all, row)
	}
	return all
}

// findingFor returns the finding that accounts for a violation of the search, or nil.
func (out *CheckResult) findingFor(v *judge.Violation) *ConfirmedViolation {
	for _, q := range out.inquiries {
		if q.result == nil || !q.covers(v) {
			continue
		}
		for _, f := range out.Findings {
			if f.violation.Explains(q.result.verdict.Violation) {
				return f
			}
		}
	}
	return nil
}

// Report is the machine-readable outcome of a check. Its runs are the schedules that ended without a violation, and the
// fields that describe a violation belong to the first finding.
type Report struct {
	checkreport.Report
	Notes       []string        `json:"notes,omitempty"`
	LongestWait int64           `json:"longest_wait_ms"`
	Schedule    string          `json:"schedule,omitempty"`
	Replays     int             `json:"replays,omitempty"`
	Reproduced  int             `json:"reproduced,omitempty"`
	Lesson      string          `json:"lesson,omitempty"`
	Source      Source          `json:"source,omitzero"`
	Findings    []FindingReport `json:"findings"`
	Cases       []Case          `json:"cases,omitempty"`
	Sites       []SiteCoverage  `json:"sites,omitempty"` // only without findings
	NotTried    []string        `json:"not_tried"`
}

// A FindingReport is the machine-readable form of a [ConfirmedViolation].
type FindingReport struct {
	Title       string         `json:"title"`
	Property    judge.Property `json:"property"`
	Symptom     judge.Symptom  `json:"symptom"`
	Explanation []string       `json:"explanation"`
	Fix         string         `json:"fix,omitempty"`
	Output      []string       `json:"output,omitempty"`
	Source      Source         `json:"source,omitzero"`
	Schedule    string         `json:"schedule"`
	Command     string         `json:"command"`
	Replays     int            `json:"replays"`
	Reproduced  int            `json:"reproduced"`
	Lesson      string         `json:"lesson,omitempty"`
	Chapter     int            `json:"chapter,omitempty"`
}

// Report returns the report of the outcome. command returns the command line that opens a finding, and chapter the number of
// the chapter with a name.
func (out *CheckResult) Report(command func(*ConfirmedViolation) string, chapter func(name string) int) Report {
	o := out.options
	r := Report{
		Notes:       out.notes(),
		LongestWait: out.observed.LongestWait.Milliseconds(),
		Findings:    []FindingReport{},
		Lock:        strings.Join(o.Command, " "),
		Faults:      map[string]int{},
		Again:       o.Again,
		Verdict:     string(out.Status()),
		Rounds:      o.Rounds,
		Runs:        out.clean,
		Reasons:     slices.Concat(out.doubts(), out.timeoutNotes()),
		Assumptions: out.assumptions(),
		Unfired:     out.unfired(),
	}
	for i := range cmp.Or(o.Schedule.clients(), o.Clients) {
		r.Processes = append(r.Processes, clientName(i))
	}
	for f, n := range out.budget() {
		r.Faults[faultbudget.Fault(f).String()] = n
	}
	if f := out.Finding; f != nil {
		r.setFirstFinding(f)
	} else {
		r.Warnings = out.caveats()
		r.Sites = out.coverage.report()
	}
	r.NotTried = impossibleFaults
	r.Report.NotTried = out.OmittedFaults()
	for _, f := range out.Findings {
		r.Findings = append(r.Findings, f.report(command(f), chapter(f.Chapter())))
	}
	if o.AllFaults {
		r.Cases = out.Cases()
	}
	return r
}

func (r *Report) setFirstFinding(f *ConfirmedViolation) {
	r.Found = f.Property()
	r.Property = string(f.violation.Property)
	r.Steps = len(f.Schedule)
	r.Schedule = f.Schedule.String()
	r.Replays = f.Replays
	r.Reproduced = f.Reproduced
	r.Lesson = f.Lesson()
	r.Source = f.Source
}

func (cv *ConfirmedViolation) report(command string, chapter int) FindingReport {
	return FindingReport{
		Title:       englishTitle(cv.violation),
		Property:    cv.violation.Property,
		Symptom:     cv.violation.Symptom,
		Explanation: cv.explanation,
		Fix:         fixIn(english, cv.violation),
		Output:      cv.Output(),
		Source:      cv.Source,
		Schedule:    cv.Schedule.String(),
		Command:     command,
		Replays:     cv.Replays,
		Reproduced:  cv.Reproduced,
		Lesson:      cv.Lesson(),
		Chapter:     chapter,
	}
}
