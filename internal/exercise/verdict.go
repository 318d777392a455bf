package exercise

import (
	"lockstep/internal/board"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A Verdict is what every front end shows for graded or checked code, in the display language.
type Verdict struct {
	Result   Result   // Passed, Failed or Inconclusive
	Headline string   // one plain sentence; for a failure, the board's
	Cause    string   // a second sentence, or ""; on a pass, it describes Board, which is then shown at once
	Notes    []string // on a pass: a fragile token, waste, a timer's rescue, or the need for fencing
	Details  []string // properties, bounds and assumptions
	Stages   []Stage

	Board *board.Run           // the failing run, or the run of a note; nil if there is none
	Run   *scenarios.Recording // the same run, for the player and links
}

// ShowRejection makes a pass show the lesson's run with the answer's lock, if the account rejects a write in it. The
// run of a note takes precedence, because it shows where the lock fails.
func (v *Verdict) ShowRejection(rec *scenarios.Recording) {
	if v.Result != Passed || v.Board != nil || rec.Plan.Mend.Ask == "" {
		return
	}
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == trace.Send && e.Msg.Class == trace.Accessed && e.Msg.Op == trace.Set && e.Msg.Err != "" {
			v.Cause = helpText.T("rejected", "who", rec.Trace.Name(e.Peer))
			v.Board, v.Run = board.NewRun(rec, e.N, rec.Trace.Len()), rec
		}
	}
}
