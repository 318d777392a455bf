package simulator

import (
	"errors"
	"fmt"
	"hash/crc32"

	"lockstep/internal/i18n"
	"lockstep/page/facts"
)

// editorResponse is the response to an "editor" request. It holds the code to edit and the help that is shown next to it.
type editorResponse struct {
	Lock      string          `json:"lock"`
	Original  string          `json:"original"` // the code before the user's edits
	Name      string          `json:"name"`     // identifies the scenario and its original lock, in any language
	Exercise  *facts.Exercise `json:"exercise,omitempty"`
	Reference []string        `json:"reference"`
}

func (r *run) editor() editorResponse {
	origin, summary := r.Origin().Plan, newSummary(r.Recording)
	original := origin.Recipe.Inlined()
	e := editorResponse{Exercise: facts.NewExercise(summary), Reference: summary.Reference()}
	e.Name = fmt.Sprintf("%s.%x", origin.Scenario.Name(), crc32.ChecksumIEEE([]byte(original)))
	e.Lock, _ = i18n.TranslateRecipe(r.Plan.Recipe.Inlined())
	e.Original, _ = i18n.TranslateRecipe(original)
	return e
}

// solutionResponse is the response to a "solution" request.
type solutionResponse struct {
	Legend string     `json:"legend"`
	Diff   facts.Line `json:"diff,omitempty"` // one span per line
}

// solution compares code with the solution of the run's exercise.
func (r *run) solution(code string) (any, error) {
	summary := newSummary(r.Recording)
	if !summary.HasSolution() {
		return nil, errors.New("this run has no exercise with a solution")
	}
	legend, diff := summary.SolutionDiff(code)
	return solutionResponse{legend, facts.Parts(diff)}, nil
}
