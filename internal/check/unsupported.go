package check

import (
	"cmp"
	"errors"
	"strings"

	"lockstep/internal/check/store"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/trace"
)

// unsupportedReason returns a description of err if it stopped a client at a feature that Lockstep does not simulate,
// and "" for any other error. Such an error is not a bug in the lock, so it makes the verdict inconclusive.
func unsupportedReason(err error) string {
	at, ok := errors.AsType[*mistake.Error](err)
	if !ok || !errors.Is(err, errors.ErrUnsupported) {
		return ""
	}
	line, _, _ := strings.Cut(i18n.ErrorText(at), "\n")
	return msg.T("doubt.unsupported", "error", strings.TrimSuffix(line, "."))
}

// alternatives holds the key of the advice for those unmodelled operations that have a usual replacement.
var alternatives = map[string]string{
	"clock()":      "instead.deadline",
	"wall_clock()": "instead.deadline",
	"stat == stat": "instead.zxid",
}

// timeFields lists the fields of a stat that the search does not model.
var timeFields = []string{".ctime", ".mtime"}

// Reduction: unmodelled operations.
//
// Invariant: an operation whose result depends on something outside the state, such as clock() or the text of a
// published message, gets a fixed result and adds a doubt.
//
// Weakens: a PASS becomes INCONCLUSIVE. A FAIL stands, because the simulator has reproduced it.
//
// Tests: TestUnmodelledOperationsNameAnAlternative.

// noteOperation records that the recipe uses an operation that the simulator runs but the search does not model.
func (m *model) noteOperation(operation string, at trace.SourcePos) {
	if operation == store.StatTimes && m.noteTimeFields() {
		return
	}
	reason := msg.T("unmodelled.operation", "at", position(m.recipe, at), "operation", operation)
	m.noteUnmodelled(i18n.JoinSentences(reason, msg.T(cmp.Or(alternatives[operation], "instead.other"))))
}

// noteTimeFields records the lines that read a znode's time. The search notices only the requests that return a stat,
// most of which have nothing to do with them. It reports whether it found such a line.
func (m *model) noteTimeFields() (noted bool) {
	for _, field := range timeFields {
		if at, found := m.recipe.Uses(field); found {
			reason := msg.T("unmodelled.operation", "at", position(m.recipe, at), "operation", field)
			m.noteUnmodelled(i18n.JoinSentences(reason, msg.T("instead.time")))
			noted = true
		}
	}
	return noted
}
