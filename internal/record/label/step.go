// Package label holds the fixed strings of a run: the marks that say which kind of step has recorded a text, and the names of timers.
//
// A Say event and the result of an expectation have no field for that kind, so their text starts with a mark. Trace files
// and JSON output contain the marks, so the values must not change.
package label

import "strings"

// A StepMark is the prefix of the texts that one kind of step records.
type StepMark string

// Question marks the Say event of a "predict" step. The author of a "say" step can start its text in the same way, and
// only the script tells the two apart.
const Question StepMark = "? "

// Marks of the result of an expectation.
//
//i18n:ignore They are a stored format.
const (
	Until     StepMark = "until "                     // precedes the condition of an "until" step that has failed
	Part      StepMark = "part: "                     // precedes the title of a part
	EarlyPart StepMark = "before the fault of part: " // precedes the title of a part in which the lock failed before the fault
)

// Add returns text with the mark.
func (m StepMark) Add(text string) string { return string(m) + text }

// Cut returns text without the mark, and reports whether it had the mark.
func (m StepMark) Cut(text string) (rest string, found bool) {
	return strings.CutPrefix(text, string(m))
}

// Marks reports whether text has the mark.
func (m StepMark) Marks(text string) bool { return strings.HasPrefix(text, string(m)) }
