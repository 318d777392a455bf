package costs

import (
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/text/termtext"
)

// WriteCSV writes a record for each run. The headings and values are the same in every language.
func (t *Table) WriteCSV(w io.Writer) error {
	records := [][]string{{"n", "scenario", "requests", "watch_events", "messages", "waiting", "unfinished", "acquisitions", "outcome"}}
	if t.isReal() { // last, so that the other columns have the same positions on every backend
		records[0] = append(records[0], "bytes", "releases_ms", "matches_simulator", "servers")
	}
	for _, r := range t.Rows {
		n := ""
		if t.isSized() {
			n = strconv.Itoa(r.N)
		}
		for i, cost := range r.Costs {
			run := []string{n, spreadsheetText(t.Scenarios[i])}
			outcome := []string{strconv.Itoa(cost.Waiting), strconv.Itoa(cost.Outcome.Unfinished()),
				strconv.Itoa(cost.Outcome.Acquisitions), cost.Outcome.Code()}
			records = append(records, slices.Concat(run, cost.counts(), outcome, cost.realFields()))
		}
	}
	return csv.NewWriter(w).WriteAll(records)
}

// realFields returns the fields that only a real run has. What was not measured is empty.
func (c Cost) realFields() []string {
	if c.Real == nil {
		return nil
	}
	measured := func(value int64) string {
		if value == 0 {
			return ""
		}
		return strconv.FormatInt(value, 10)
	}
	servers := spreadsheetText(strings.Join(c.Real.Servers, ", "))
	return []string{measured(int64(c.Real.Bytes)), measured(c.Real.ReleasesMS), strconv.FormatBool(c.matchesSimulator()), servers}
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
