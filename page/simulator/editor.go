package simulator

import (
	"errors"

	"lockstep/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/page/facts"
)

// editorResponse is the response to an "editor" request. It holds the code to edit and the help that is shown next to it.
type editorResponse struct {
	Lock     string `json:"lock"`
	Original string `json:"original"` // the code before the user's edits
	Name     string `json:"name"`     // identifies the scenario and its original lock, in any language
	// Former lists the names under which releases stored the same draft, newest first.
	Former    []string `json:"former"`
	Continues string   `json:"continues,omitempty"` // the lesson whose answer the request should carry
	Note      string   `json:"note,omitempty"`      // says which code an unedited run starts from
	// OpensAt says where the editor opens an exercise; see [exercise.Openings]. Only the page has the draft to search.
	OpensAt []string `json:"opensAt,omitempty"`
	guide
}

// A guide is the help next to the editor.
type guide struct {
	Exercise    *facts.Exercise `json:"exercise,omitempty"`
	Stages      []stage         `json:"stages,omitempty"`
	Preparation string          `json:"preparation,omitempty"` // names the items of the course that the failed stage needs
	Reference   []string        `json:"reference"`
	Others      []string        `json:"others,omitempty"` // entries of the reference that the exercise does not need
}

type stage struct {
	Name   string          `json:"name"`
	Result exercise.Result `json:"result"`
	Text   string          `json:"text"` // the number, result and name in words
}

// guide returns the help that fits a grade, which may be nil.
func (r *run) guide(grade *check.Outcome) guide {
	summary := newSummary(r.Recording)
	g := guide{Exercise: facts.NewExercise(summary)}
	g.Reference, g.Others = exercise.Reference(r.Recording)
	if g.Exercise != nil {
		g.Exercise.Hints = exercise.Hints(r.Plan, grade)
	}
	stages := exercise.Stages(r.Plan, grade)
	g.Preparation = exercise.Preparation(r.Plan, stages)
	for _, s := range stages {
		g.Stages = append(g.Stages, stage{i18n.Text(s.Name), s.Result, s.String()})
	}
	return g
}

func (r *run) editor(earlier string) editorResponse {
	origin := r.Origin().Plan
	code, note := exercise.Start(r.Recording, earlier)
	e := editorResponse{guide: r.guide(nil), Continues: origin.Mend.Continues, Note: note}
	e.Name, e.Former = draftNames(origin)
	if e.Exercise != nil {
		e.OpensAt = exercise.Openings(origin)
	}
	if r.Edited() { // exactly as it was typed, because a verdict refers to its lines
		code = r.Plan.Recipe.Sources[0].Text
	}
	e.Lock, _ = i18n.TranslateRecipe(code)
	e.Original, _ = i18n.TranslateRecipe(origin.Starter())
	return e
}

// solutionResponse is the response to a "solution" request.
type solutionResponse struct {
	Legend string             `json:"legend"`
	Diff   facts.Line         `json:"diff,omitempty"`   // one span per line
	Limits *locklimits.Report `json:"limits,omitempty"` // which faults break the solution
}

// solution compares code with the solution of the run's exercise.
func (r *run) solution(code string) (any, error) {
	summary := newSummary(r.Recording)
	if !summary.HasSolution() {
		return nil, errors.New("this run has no exercise with a solution")
	}
	legend, diff := summary.SolutionDiff(code)
	resp := solutionResponse{Legend: legend, Diff: facts.Parts(diff)}
	if l := locklimits.OfRecipe(r.Plan.Mend.Solution); l != nil {
		resp.Limits = l.Report()
	}
	return resp, nil
}
