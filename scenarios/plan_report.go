package scenarios

import (
	"regexp"
	"strings"

	"lockstep/scenarios/internal/yamltree"
)

// A move that no event shows, such as a wait, is reported by a line of narration; see usermove.Act.Report. A saved scenario has
// that line as a "say" step with "report: true". Unlike other narration, it does not open the run, so the events before it
// keep their steps.

// reportKey is the key of a "say" step that holds its [reportMark].
const reportKey = "report"

// A reportMark says whether a "say" step reports a move.
type reportMark uint8

const (
	unmarked reportMark = iota
	markedReport
	markedNarration
)

// reportMark parses the value of [reportKey]. n may be nil.
func (b *binder) reportMark(n *yamltree.Node) reportMark {
	if n == nil {
		return unmarked
	}
	if isReport, _ := b.bool(n); isReport {
		return markedReport
	}
	return markedNarration
}

// releasedReport matches the reports in the scenarios that release 0da75be7 saved, which have no mark. It is frozen, and
// does not follow the messages.
var releasedReport = regexp.MustCompile(`^(You have waited .* s|You tell .* to (give up|go on), but it sends nothing yet)\.$`)

// isReport reports whether a step of the plan's run is the report of a move. Wording counts only for an unmarked step of a
// saved branch. [Recording.Save] marks every step for which it would.
func (p *Plan) isReport(s *ScriptStep) bool {
	switch {
	case s.reportsAct:
		return true
	case s.report != unmarked:
		return s.report == markedReport
	}
	return s.Kind == Say && !s.Concludes && p.isSavedBranch() && releasedReport.MatchString(s.Text)
}

// isSavedBranch reports whether the scenario has the title or the text that [Recording.Save] gives to a branch.
func (p *Plan) isSavedBranch() bool {
	return strings.HasSuffix(p.Scenario.Title, branchSuffix) || strings.HasPrefix(p.Text, branchTextPrefix)
}

// openingReports counts the reports that the script makes before any other narration, by their text.
func (p *Plan) openingReports() map[string]int {
	reports := map[string]int{}
	p.countReports(p.Script, 1, reports)
	return reports
}

// countReports adds the reports among steps that run a number of times. It returns false if it stops at other narration.
func (p *Plan) countReports(steps []ScriptStep, times int, reports map[string]int) bool {
	for i := range steps {
		switch s := &steps[i]; {
		case p.isReport(s):
			reports[s.Text] += times
		case s.Kind == Say, s.Kind == Predict:
			return false
		case s.Kind == Repeat && s.Count > 0:
			if !p.countReports(s.Do, times*s.Count, reports) {
				return false
			}
		}
	}
	return true
}
