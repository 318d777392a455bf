package walkthrough

import (
	"strings"

	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/recipe"
)

var exerciseText = i18n.Area("exercise")

// Hints returns the hints of the run's exercise, numbered and in Markdown.
func (e *End) Hints() []string { return exercise.Hints(e.Plan, nil) }

// solution returns the reference answer to the run's exercise. If the scenario names none, it returns the correct lock
// that one of its parameters selects, or nil.
func (e *End) solution() *recipe.Recipe {
	if e.Plan.Exercise.Solution != nil {
		return e.Plan.Exercise.Solution
	}
	if repair := e.Origin().Plan.Repair(); repair != nil && !repair.Faulty {
		return repair
	}
	return nil
}

// HasSolution reports whether the run has an exercise with a known solution.
func (e *End) HasSolution() bool { return e.NeedsFix() && e.solution() != nil }

// SolutionDiff returns a unified diff from code to the solution, and a sentence that introduces it. Lines that differ
// only in their comments count as equal. code may be translated. HasSolution must be true.
func (e *End) SolutionDiff(code string) (legend string, lines []pane.Part) {
	from, fromCode := comparableLines(code)
	solution := e.solution().Inlined()
	if sources := e.solution().Sources; len(sources) == 1 && !strings.Contains("\n"+code, "\n#") {
		solution = sources[0].Text // code has none of the comment lines that Inlined adds
	}
	to, toCode := comparableLines(solution)
	hunks := pane.DiffHunks(fromCode, toCode)
	if hunks == nil {
		return exerciseText.T("solution.same"), nil
	}
	for _, hunk := range hunks {
		if hunk[0].To > 0 {
			lines = append(lines, pane.Part{Role: look.Faint, Text: e.Look.Signs.Ellipsis})
		}
		for _, l := range hunk {
			switch l.Sign {
			case pane.LineRemoved:
				lines = append(lines, pane.Part{Role: look.Bad, Text: "- " + from[l.From]})
			case pane.LineAdded:
				lines = append(lines, pane.Part{Role: look.Recovery, Text: "+ " + to[l.To]})
			case pane.LineUnchanged:
				lines = append(lines, pane.Part{Text: "  " + to[l.To]})
			}
		}
	}
	return exerciseText.T("solution.legend"), lines
}

// comparableLines returns the lines of a recipe in the display language, and the same lines without comments.
func comparableLines(source string) (lines, code []string) {
	source, _ = i18n.TranslateRecipe(strings.TrimRight(strings.ReplaceAll(source, "\r\n", "\n"), " \n"))
	for line := range strings.SplitSeq(i18n.MapComments(source, func(string) string { return "" }), "\n") {
		code = append(code, strings.TrimRight(line, " #"))
	}
	return strings.Split(source, "\n"), code
}

// Reference returns a short reference of the functions that the run's recipe can use. Each entry is in Markdown.
func (e *End) Reference() []string {
	needed, others := exercise.Reference(e.Recording)
	return append(needed, others...)
}
