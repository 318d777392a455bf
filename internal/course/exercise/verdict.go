package exercise

import (
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// An AnswerVerdict is what every front end shows for graded or checked code, in the display language.
type AnswerVerdict struct {
	Result   Result   // Passed, Failed or Inconclusive
	Headline string   // one plain sentence; for a failure, the board's
	Cause    string   // a second sentence, or ""; on a pass, what the check left out
	Notes    []string // on a pass: a fragile token, waste, a timer's rescue, or the need for fencing
	Details  []string // properties, bounds and assumptions
	Stages   []Stage

	Board *board.Run           // the failing run, or the run of a note; nil if there is none
	Run   *scenarios.Recording // the same run, for the player and links
}

// Scope returns the limit that a pass of the plan's exercise must state beside its result, or "" if there is none. To
// pass every stage reads as if the lock were finished, although the search cannot show what replication does to it.
func Scope(p *scenarios.Plan) string {
	if p.Exercise.Stages == nil {
		return ""
	}
	return gradeText.T("scope")
}

// PassHeadline returns the headline for a right answer to the plan's exercise. It names the faults that were tried.
func PassHeadline(p *scenarios.Plan) string {
	faults := faultNames(p)
	switch stages := len(p.Exercise.Stages); {
	case stages > 0 && faults != "":
		return gradeText.N("headline.stages", stages, "faults", faults)
	case stages > 0:
		return gradeText.N("headline.stages.no-faults", stages)
	case faults != "":
		return gradeText.T("headline.exercise", "faults", faults)
	}
	return gradeText.T("headline.exercise.no-faults")
}

// Coverage returns the sentences that name the faults of the plan's exercise, for a grade that has no [PassHeadline].
func Coverage(p *scenarios.Plan) string {
	covered := gradeText.T("covers.no-faults")
	if faults := faultNames(p); faults != "" {
		covered = gradeText.T("covers", "faults", faults)
	}
	return i18n.JoinSentences(covered, gradeText.T("more-faults"))
}

// ErrorMessage returns the position and message of a recipe's warning or first error, without the source line that it quotes. The
// message has further lines for edits that belong together, and for the number of errors that remain.
func ErrorMessage(err error) string {
	const quoteStart = "\n  "
	message, _, _ := strings.Cut(err.Error(), quoteStart)
	return message
}
