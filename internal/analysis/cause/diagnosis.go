package cause

import (
	"fmt"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
)

// A Diagnosis is a cause with its faulty line, as a report shows it.
type Diagnosis struct {
	Cause
	Lock    Locks  // the kinds that the lock may be of; usually one
	Naming  Naming // of the znode that the cause concerns
	Claim   Claim  // how the recipe spells its create
	Source  Source
	Remarks string // what a report must still say of the symptom, such as an error; in the display language
}

// A Source is a line of a file. The zero value means that no line is known to be at fault.
type Source struct {
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"` // differs from [Cause.Line] if the recipe is part of a scenario
	Code string `json:"code,omitempty"` // without indentation and comment
}

// Quote returns the position and the code.
func (s Source) Quote() string { return fmt.Sprintf("%s:%d    %s", s.File, s.Line, s.Code) }

// Sentences returns the cause and the number of its line in the display language, for a view that shows the recipe.
func (d *Diagnosis) Sentences() string {
	if d.Line == 0 {
		return d.Cause.String()
	}
	return i18n.JoinSentences(d.Cause.String(), messages.T("line", "line", d.Line))
}

// Citation returns a sentence in the display language that names and quotes the line, which must be known.
func (d *Diagnosis) Citation() string {
	return messages.T("line.quoted", "file", d.Source.File, "line", d.Source.Line, "code", story.ShortText(d.Source.Code))
}

// fix returns the rows of the fix, without a label. They have the lines to type if those are known, and otherwise describe them.
func (d *Diagnosis) fix(catalog i18n.Messages) []Row {
	advice := d.fixInWords(catalog)
	if advice == "" {
		return nil
	}
	if rows := d.fixInLines(catalog); rows != nil {
		return rows
	}
	return []Row{{Text: advice}}
}

func (d *Diagnosis) fixInWords(catalog i18n.Messages) string {
	if d.concernsLostZnode() { // the lock may already follow the kind's general advice
		return offeredFix(catalog, string(d.Kind)+d.variant(), d.Lock)
	}
	return d.Kind.fix(catalog, d.Naming, d.Lock)
}

// Advice returns the fix and the name of the lesson in the display language, or "". Each line of code is on a line of its own,
// which starts with [CodeIndent].
func (d *Diagnosis) Advice() string {
	rows := d.fix(messages.All())
	if d.Kind.Lesson() == "" {
		return joinRows(rows)
	}
	lesson := messages.T("lesson", "name", d.Kind.Lesson())
	if len(rows) > 1 {
		return joinRows(append(rows, Row{Text: lesson}))
	}
	return i18n.JoinSentences(joinRows(rows), lesson)
}

func joinRows(rows []Row) string {
	var lines []string
	for _, row := range rows {
		lines = append(lines, row.Text)
	}
	return strings.Join(lines, "\n")
}

// LabelFix returns the rows of a fix with their label.
func LabelFix(rows ...Row) []Row {
	if len(rows) > 0 {
		rows[0].Label = messages.T("label.fix")
	}
	return rows
}

// A Row is a part of a report, in the display language.
type Row struct {
	Label      string // or "" for a row that continues the one before
	Text       string
	IsVerbatim bool // it is code or a command, and must not be wrapped
}

// Rows returns the cause, the line, the fix and the lesson, as far as they are known. program is the name of this program.
func (d *Diagnosis) Rows(program string) []Row {
	rows := []Row{{Label: messages.T("label.cause"), Text: d.Cause.String()}}
	if d.Source.Line != 0 {
		rows = append(rows, Row{Text: d.Source.Quote(), IsVerbatim: true})
	}
	rows = append(rows, LabelFix(d.fix(messages.All())...)...)
	if lesson := d.Kind.Lesson(); lesson != "" {
		rows = append(rows, Row{Label: messages.T("label.lesson"), Text: program + " play " + lesson, IsVerbatim: true})
	}
	return rows
}

// A Report is a diagnosis as JSON has it, in English.
type Report struct {
	Kind   Kind   `json:"kind"`
	Client string `json:"client"`
	Text   string `json:"text"`
	Source
	Fix    string `json:"fix,omitempty"`
	Lesson string `json:"lesson,omitempty"`
}

// Report returns the whole diagnosis, or nil if d is nil.
func (d *Diagnosis) Report() *Report {
	r := d.ReportWithoutFix()
	if r != nil {
		r.Fix = joinRows(d.fix(messages.English()))
		r.Lesson = d.Kind.Lesson()
	}
	return r
}

// ReportWithoutFix is like [Diagnosis.Report] for an answer to an exercise, which the fix and the lesson would give away.
func (d *Diagnosis) ReportWithoutFix() *Report {
	if d == nil {
		return nil
	}
	return &Report{Kind: d.Kind, Client: d.Client, Text: d.English(), Source: d.Source}
}
