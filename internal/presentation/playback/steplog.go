package playback

import (
	"iter"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// This file lists the events of a step literally, without selecting among them.

// StepLog returns the narrator's transcript of the events [from, to), one line each. It leaves out the events for which omits
// returns true.
func StepLog(narrator story.Narrator, t *trace.Trace, from, to int, omits func(event int) bool) iter.Seq[string] {
	return func(yield func(string) bool) {
		c := t.Cursor()
		for c.Seek(from); c.N() < min(to, t.Len()); {
			e, _ := c.Next()
			if omits(e.N) {
				continue
			}
			if line, ok := narrator.Line(c, e); ok && !yield(strings.Join(strings.Fields(line.Format(0)), " ")) {
				return
			}
		}
	}
}
