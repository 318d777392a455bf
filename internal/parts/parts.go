// Package parts presents the outcomes of a script's parts, as in the finale, for every front end.
package parts

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/cells"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/look"
)

var messages = i18n.Area("parts")

// A Status says how a cell is marked. Its values appear in JSON.
type Status string

// These are the statuses.
const (
	Held    Status = "held"
	Broken  Status = "broken"
	Running Status = "running"
	Open    Status = "open" // the part has no result
)

var statuses = map[string]Status{"survived": Held, "write rejected": Held, "deposit lost": Broken, "two holders": Broken,
	"client failed": Broken, "blocked": Broken, "running": Running, "unfinished": Open, "skipped": Open, "not reached": Open}

// A Cell is the outcome of a part on one backend.
type Cell struct {
	Status  Status `json:"status"`
	Text    string `json:"text"`
	Balance string `json:"balance"` // "" if there is none
}

// CellOf describes a part in the display language.
func CellOf(p scenarios.Part) Cell {
	status, isKnown := statuses[p.Outcome]
	if !isKnown { // it comes from a newer version's trace file
		return Cell{Status: Open, Text: p.Outcome}
	}
	c := Cell{Status: status, Text: messages.T("outcome." + strings.ReplaceAll(p.Outcome, " ", "-"))}
	if p.Balance != 0 {
		c.Balance = strconv.FormatInt(p.Balance, 10)
	}
	return c
}

// Sentence describes a part in one line.
func Sentence(p scenarios.Part) string {
	c, key := CellOf(p), "row"
	switch {
	case p.Why != "":
		return skipNote(p)
	case c.Balance != "":
		key = "row.balance"
	}
	return messages.T(key, "title", i18n.Text(p.Title), "outcome", c.Text, "balance", c.Balance)
}

func skipNote(p scenarios.Part) string {
	why := p.Why
	for _, key := range []string{"why.existing", "why.standalone"} {
		if why == messages.English().T(key) {
			why = messages.T(key)
		}
	}
	return messages.T("skip", "title", i18n.Text(p.Title), "why", why)
}

// A Column holds the parts of one run. If it has none, its cells are empty.
type Column struct {
	Heading string
	Parts   []scenarios.Part
	Shown   int // the number of parts that have a cell so far, or 0 for all
}

// SimulatorHeading returns the heading of a simulated run.
func SimulatorHeading() string { return messages.T("simulator") }

// RealHeading returns the heading of a run on n real servers.
func RealHeading(n int) string { return messages.N("real", n) }

// ColumnOf returns the column of a run.
func ColumnOf(rec *scenarios.Recording) Column {
	if !rec.Real() {
		return Column{Heading: SimulatorHeading(), Parts: rec.Result.Parts}
	}
	servers := 0
	for _, n := range rec.Trace.Nodes {
		if n.Role == trace.Server {
			servers++
		}
	}
	return Column{Heading: RealHeading(servers), Parts: rec.Result.Parts}
}

// A Table shows runs of one script side by side, in the display language.
type Table struct {
	Headings []string `json:"headings"` // the first is that of the titles
	Rows     []Row    `json:"rows"`
	Notes    []string `json:"notes"`
}

// A Row is one part, with a cell for each run.
type Row struct {
	Title string `json:"title"`
	Cells []Cell `json:"cells"`
}

// NewTable returns the table of runs of one script. The first column must have its parts.
func NewTable(columns ...Column) *Table {
	t := &Table{Headings: []string{messages.T("heading")}, Notes: []string{}}
	for _, p := range columns[0].Parts {
		t.Rows = append(t.Rows, Row{Title: i18n.Text(p.Title), Cells: make([]Cell, len(columns))})
	}
	hasBalance := false
	for n, column := range columns {
		t.Headings = append(t.Headings, column.Heading)
		shown := min(cmp.Or(column.Shown, len(column.Parts)), len(t.Rows))
		for i, p := range column.Parts[:shown] {
			t.Rows[i].Cells[n] = CellOf(p)
			hasBalance = hasBalance || p.Balance != 0
			if p.Why != "" && !slices.Contains(t.Notes, skipNote(p)) {
				t.Notes = append(t.Notes, skipNote(p))
			}
		}
	}
	if hasBalance {
		t.Notes = append(t.Notes, messages.T("legend"))
	}
	return t
}

// Lines renders the table, without its notes, in lines of at most w cells. If that is too narrow, it omits the balances,
// and then cuts the titles. A column is as wide as any outcome, so that it does not move while a run goes on.
func (t *Table) Lines(l *look.Look, w int) []string {
	const gap, sign, balance = 2, 2, 4
	titleWidth, textWidth := cells.Width(t.Headings[0]), 0
	for _, row := range t.Rows {
		titleWidth = max(titleWidth, cells.Width(row.Title))
	}
	for outcome := range statuses {
		textWidth = max(textWidth, cells.Width(CellOf(scenarios.Part{Outcome: outcome}).Text))
	}
	columns, cellWidth := len(t.Headings)-1, sign+textWidth+balance
	if titleWidth+columns*(gap+cellWidth) > w {
		cellWidth -= balance
	}
	titleWidth = max(1, min(titleWidth, w-columns*(gap+cellWidth)))
	line := func(title string, texts []string) string {
		text := l.Fit(l.Cut(l.Transliterate(title), titleWidth), titleWidth)
		for _, cell := range texts {
			text += strings.Repeat(" ", gap) + l.Fit(cell, cellWidth)
		}
		return strings.TrimRight(text, " ")
	}
	lines := []string{l.Paint(look.Title, line(t.Headings[0], t.Headings[1:]))}
	for _, row := range t.Rows {
		texts := make([]string, columns)
		for i, c := range row.Cells {
			if c.Status == "" {
				continue
			}
			texts[i] = l.Paint(c.Status.Role(), c.Status.Sign(l)+" "+cells.Pad(c.Text, textWidth))
			if cellWidth > sign+textWidth {
				texts[i] += cells.PadLeft(c.Balance, balance)
			}
		}
		lines = append(lines, line(row.Title, texts))
	}
	return lines
}
