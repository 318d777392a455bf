package simulator

import (
	"errors"

	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

// scriptName returns the file name of the recipe in the editor.
func (r *run) scriptName() string {
	return exercise.FileStem(r.Plan) + ".star"
}

// diagnostic is an error or a warning that the editor marks in the recipe.
type diagnostic struct {
	Line    int    `json:"line"`
	Column  int    `json:"column"`
	Message string `json:"message"`
	Warning bool   `json:"warning,omitempty"`
}

// lint returns the errors that can be found without running script, or else its warnings. If none of the errors has a
// position in the script, they are reported together at its start.
func (r *run) lint(script string) []diagnostic {
	found := []diagnostic{}
	plan, err := r.withScript(script)
	all, _ := errors.AsType[mistake.Errors](err)
	if single, ok := errors.AsType[*mistake.Error](err); ok && all == nil {
		all = mistake.Errors{single}
	}
	if err == nil {
		all = plan.Recipe.Warnings()
	}
	for _, e := range all {
		if e.File == r.scriptName() {
			found = append(found, diagnostic{e.Line, e.Column, i18n.Diagnostic(e.Message()), err == nil})
		}
	}
	if err != nil && len(found) == 0 {
		found = append(found, diagnostic{1, 1, i18n.ErrorText(err), false})
	}
	return found
}

// withScript returns the run's plan with script as its recipe.
func (r *run) withScript(script string) (*scenarios.Plan, error) {
	plan, err := r.Plan.WithScript(r.scriptName(), script)
	return plan, exercise.PointToHelpers(err, r.Plan, nil)
}

// planWith returns the run's plan with the editor's text as its recipe.
func (r *run) planWith(script string) (*scenarios.Plan, error) {
	origin := r.Origin().Plan
	sources := []string{r.Plan.Recipe.Inlined(), origin.Recipe.Inlined(), origin.Starter()} // where translated text can come from
	if solution := r.Plan.Exercise.Solution; solution != nil {
		sources = append(sources, solution.Inlined())
	}
	for _, source := range sources {
		_, restore := i18n.TranslateRecipe(source)
		script = restore(script)
	}
	plan, err := r.withScript(script)
	return plan, firstError(err)
}
