package exercise

import (
	"lockstep/internal/course/board"
	"lockstep/scenarios"
)

// A Verdict is what every front end shows for graded or checked code, in the display language.
type Verdict struct {
	Result   Result   // Passed, Failed or Inconclusive
	Headline string   // one plain sentence; for a failure, the board's
	Cause    string   // a second sentence, or ""; on a pass, the [Scope]
	Notes    []string // on a pass: a fragile token, waste, a timer's rescue, or the need for fencing
	Details  []string // properties, bounds and assumptions
	Stages   []Stage

	Board *board.Run           // the failing run, or the run of a note; nil if there is none
	Run   *scenarios.Recording // the same run, for the player and links
}

// Scope returns the limit that a pass of the plan's exercise must state beside its result, or "" if there is none. To
// pass every stage reads as if the lock were finished, although the search cannot show what replication does to it.
func Scope(p *scenarios.Plan) string {
	if p.Mend.Stages == nil {
		return ""
	}
	return gradeText.T("scope")
}
