package histories

import (
	"fmt"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/internal/record/label"
	"lockstep/trace"
)

// explainStuck describes the waiters of a run that did not finish after all faults were cleared. This concerns progress
// and not safety, so Check does not report it.
func explainStuck(t *trace.Trace) Violation {
	f := Violation{Property: Progress, Event: t.Len() - 1}
	c := t.Cursor()
	c.Seek(t.Len())
	v := view.At(c)
	var waiting []string
	for n, p := range c.State().Procs {
		if p.Waits() {
			waiting = append(waiting, t.Name(trace.Node(n)))
		}
	}
	if len(waiting) == 0 {
		f.Text = "the workload did not finish"
		return f
	}
	f.Text = strings.Join(waiting, ", ") + " waiting forever"
	if claims := v.Claims(); len(claims) > 0 && claims[0].First {
		first := claims[0]
		f.Text += fmt.Sprintf(": the lock belongs to %s", label.ZnodeName(first.Name))
		if !c.State().Procs[first.Owner].IsHolder() {
			f.Text += fmt.Sprintf(", a znode of %s, which does not know that it holds the lock", t.Name(first.Owner))
		}
	}
	return f
}
