package costs

import (
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strconv"

	"lockstep/internal/text/termtext"
)

// WriteCSV writes a record for each run. The headings and values are the same in every language.
func (t *Table) WriteCSV(w io.Writer) error {
	records := [][]string{{"n", "scenario", "requests", "watch_events", "messages", "waiting", "unfinished", "acquisitions", "outcome"}}
	for _, r := range t.Rows {
		n := ""
		if t.isSized() {
			n = strconv.Itoa(r.N)
		}
		for i, cost := range r.Costs {
			run := []string{n, spreadsheetText(t.Scenarios[i])}
			outcome := []string{strconv.Itoa(cost.Waiting), strconv.Itoa(cost.Outcome.Unfinished()),
				strconv.Itoa(cost.Outcome.Acquisitions), cost.Outcome.Code()}
			records = append(records, slices.Concat(run, cost.counts(), outcome))
		}
	}
	return csv.NewWriter(w).WriteAll(records)
}

var (
	// formulaStart matches where a spreadsheet would start a formula. In many locales, a semicolon starts a new cell.
	formulaStart = regexp.MustCompile(`(^|;)([\s"]*[-=+@－＝＋＠])`)
	// literal matches a name that a spreadsheet would convert to a number, a date or a truth value.
	literal = regexp.MustCompile(`(?i)^\s*(\.?\d[\d\s.,:/%e+-]*|true|false)$`)
)

// spreadsheetText returns a name in a form that a spreadsheet does not evaluate. A leading apostrophe marks a cell as text.
func spreadsheetText(name string) string {
	name = termtext.EscapeLine(name)
	if literal.MatchString(name) {
		return "'" + name
	}
	return formulaStart.ReplaceAllString(name, "$1'$2")
}
