package parttable

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/text/cmdline"
	"lockstep/scenarios"
)

// A Table shows runs of one script side by side, in the display language.
type Table struct {
	Headings []string `json:"headings"` // the first is that of the titles
	Rows     []Row    `json:"rows"`

	// [Table.Advise] sets these. The command follows the notes, and is to be copied.
	Notes   []string `json:"notes"`
	Command string   `json:"command"`
}

// A Row is one part, with a cell for each run.
type Row struct {
	Title   string   `json:"title"`
	Cells   []Cell   `json:"cells"`
	Reasons []Reason `json:"reasons"` // one if the runs agree, and otherwise one for each run that has a reason
}

// NewTable returns the table of runs of one script. The first column must have its parts.
func NewTable(columns ...Column) *Table {
	t := &Table{Headings: []string{messages.T("heading")}}
	for _, column := range columns {
		t.Headings = append(t.Headings, column.Heading)
	}
	for i, p := range columns[0].Parts {
		t.Rows = append(t.Rows, newRow(p.Title, i, columns))
	}
	return t
}

// newRow returns the row of the part with the given index.
func newRow(title string, index int, columns []Column) Row {
	row := Row{Title: i18n.Text(title), Cells: make([]Cell, len(columns)), Reasons: []Reason{}}
	var shown []scenarios.PartResult
	var labelled []Reason
	for n, column := range columns {
		if index >= min(cmp.Or(column.Shown, len(column.Parts)), len(column.Parts)) {
			continue
		}
		p := column.Parts[index]
		shown = append(shown, p)
		row.Cells[n] = CellOf(p)
		if reason := ReasonOf(p); reason.Text != "" {
			row.Reasons = []Reason{reason} // the last run's, because its events are the ones on display
			labelled = append(labelled, Reason{reason.Status, i18n.WithLabel(column.Heading, reason.Text)})
		}
	}
	if slices.ContainsFunc(shown, func(p scenarios.PartResult) bool { return !Agree(p, shown[0]) }) && labelled != nil {
		row.Reasons = labelled
	}
	return row
}

// Agree reports whether two runs of a part had the same outcome. Names of servers and znodes may differ.
func Agree(a, b scenarios.PartResult) bool {
	failureA, _ := a.Reason.Failure()
	failureB, _ := b.Reason.Failure()
	return a.Outcome == b.Outcome && failureA == failureB
}

// Caveat says what the table cannot show. It belongs beside every table.
func Caveat() string { return messages.T("caveat") }

// Advise adds the [Caveat] to the table, with the command that tries every moment on the plan's lock. program is how the user
// runs Lockstep.
func (t *Table) Advise(p *scenarios.Plan, program string) *Table {
	const placeholder = "my-lock.star"
	argument, introduction := CheckArgument(p), messages.T("check")
	if argument == "" {
		argument, introduction = placeholder, messages.T("check.save", "file", placeholder)
	}
	t.Notes = []string{Caveat(), introduction}
	t.Command = program + " check " + argument
	return t
}

// CheckArgument returns the argument, quoted for the shell, with which "lockstep check" finds the plan's lock. It returns ""
// if the lock's code is only in a link or a scenario.
func CheckArgument(p *scenarios.Plan) string {
	if file := p.LockFile(); file != "" {
		return cmdline.Current().Quote(file)
	}
	main := p.Recipe.Sources[0]
	if bundled, err := recipe.Library(main.File); err == nil && bundled == main.Text {
		return strings.TrimSuffix(main.File, ".star") // with the extension, it would name a file on disk
	}
	return ""
}
