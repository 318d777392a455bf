package locklimits

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/text/reflow"
)

// A Report presents the results of a lock.
type Report struct {
	Title string     `json:"title"`
	Intro string     `json:"intro,omitempty"` // precedes the table; "" if the lock survives every fault
	Table [][]string `json:"table"`           // a row of headings, and then each fault and its result
	Notes []string   `json:"notes"`           // paragraphs that follow the table
}

// Names of the cases that a report treats specially.
const (
	noFaults  = "no-faults"
	lostReply = "lost-reply"
)

// recoveringLock is the bundled ZooKeeper lock to which a report points if a lost reply breaks another.
const recoveringLock = "queue-marked"

// fastTwins maps a case with slow links to the case that has the same fault without them.
var fastTwins = map[string]string{"slow-connection": "lost-connection", "slow-partition": "partition"}

// Report describes the results, and then how they were obtained.
func (l *Lock) Report() *Report {
	r := &Report{Title: Title(), Table: [][]string{{msg.T("heading.fault"), msg.T("heading.result")}}, Notes: l.notes()}
	survived, broken := l.listedCases()
	if len(broken) > 0 {
		r.Intro = msg.T("intro")
	}
	for _, name := range slices.Concat(survived, broken) {
		r.Table = append(r.Table, []string{msg.T("case." + name), l.describeResult(name)})
	}
	return r
}

// TableLines lays out the table for w cells. It first passes each text through transliterate, which may change its width.
func (r *Report) TableLines(w int, transliterate func(string) string) []string {
	var table reflow.Table
	for _, row := range r.Table {
		table.Rows = append(table.Rows, []string{transliterate(row[0]), transliterate(row[1])})
	}
	return table.Lines(w)
}

// listedCases returns the cases that get a row: those that the lock survives, and the others, worst first.
func (l *Lock) listedCases() (survived, broken []string) {
	for _, o := range outcomes {
		for _, name := range l.Cases[o] {
			switch {
			case slices.Contains(survived, name), slices.Contains(broken, name), l.isImplied(name):
			case l.violations(name) == nil:
				survived = append(survived, name)
			default:
				broken = append(broken, name)
			}
		}
	}
	return survived, broken
}

// isImplied reports whether the row of a case would add nothing to the others.
func (l *Lock) isImplied(name string) bool {
	if name == noFaults {
		return l.violations(name) == nil
	}
	twin, hasTwin := fastTwins[name]
	return hasTwin && l.hasCase(twin) && slices.Equal(l.violations(name), l.violations(twin))
}

func (l *Lock) hasCase(name string) bool {
	return slices.ContainsFunc(outcomes, func(o caseResult) bool { return slices.Contains(l.Cases[o], name) })
}

// violations returns what can go wrong in a case, worst first.
func (l *Lock) violations(name string) (found []caseResult) {
	for _, o := range outcomes {
		isPass := o == proved || o == sampled
		if !isPass && slices.Contains(l.Cases[o], name) {
			found = append(found, o)
		}
	}
	return found
}

func (l *Lock) describeResult(name string) string {
	var texts []string
	for _, o := range l.violations(name) {
		texts = append(texts, msg.T("outcome."+string(o)))
	}
	switch {
	case texts != nil:
		return "✗ " + i18n.JoinItems(texts...)
	case slices.Contains(l.Cases[proved], name):
		return "✓ " + msg.T("outcome."+string(proved))
	}
	return "✓ " + msg.T("outcome."+string(sampled))
}

func (l *Lock) notes() (all []string) {
	if l.hasSessions() && l.violations(lostReply) != nil {
		all = append(all, msg.T("lost-reply", "lock", recoveringLock))
	}
	if l.Writes {
		all = append(all, msg.T("tokens"))
	}
	all = append(all, msg.T("method"))
	if l.hasSessions() {
		all = append(all, msg.T("sessions"))
	}
	if _, builtIn := recipe.Find(l.Name); builtIn {
		all = append(all, msg.T("name", "lock", l.Name), msg.T("command", "command", l.command()))
	}
	return all
}
