package simulator

import (
	"cmp"
	"context"
	"errors"
	"regexp"

	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/recipe"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// An editor answers the requests about code that is typed over a link's run. It does not run the code in the link, which may be
// slow or broken, unless a move depends on it.
type editor struct {
	*run // the lesson without the link's edit and moves, if the link can be taken apart; otherwise the link's run

	code     string // the edited lock of the link
	isEdited bool
	hasMoves bool   // the link has moves of the user
	base     string // link of the run that a new lock repeats
}

func (s *Simulator) newEditor(ctx context.Context, link string) (e editor, err error) {
	parts, ok := scenarios.SplitEditedLink(link)
	if ok {
		e = editor{code: parts.Code, isEdited: true, hasMoves: parts.HasMoves, base: parts.Original}
		if parts.HasMoves {
			e.base = link
		}
		e.run, err = s.loadRun(ctx, parts.Original)
		return e, err
	}
	r, err := s.loadRun(ctx, link)
	if err != nil {
		return e, err
	}
	isEdited := r.Edited() || r.hasOtherLockInLink()
	return editor{run: r, code: r.Plan.Recipe.Sources[0].Text, isEdited: isEdited, hasMoves: len(r.Moves) > 0, base: link}, nil
}

// hasOtherLockInLink reports whether the run's link carries the code of a lock that replaces the scenario's.
func (r *run) hasOtherLockInLink() bool {
	return r.Plan.OtherLock() != "" && recipe.IsScript(r.Plan.Lock)
}

// unedited returns the run whose lock the editor starts from. Another lock than the scenario's has work of its own.
func (r *run) unedited() *scenarios.Recording {
	if r.Plan.OtherLock() == "" {
		return r.Origin()
	}
	rec := r.Recording
	for rec.Parent != nil && rec.Parent.Plan.OtherLock() == r.Plan.OtherLock() {
		rec = rec.Parent
	}
	return rec
}

// editorText returns code as the editor shows it: translated, and with one kind of line break.
func editorText(code string) string {
	text, _ := i18n.TranslateRecipe(textfile.Decode(code))
	return text
}

// dispatchEditor handles a request about the text of the editor.
func (s *Simulator) dispatchEditor(ctx context.Context, req *Request) (any, error) {
	e, err := s.newEditor(ctx, req.Link)
	if err != nil {
		return nil, err
	}
	switch req.Ask {
	case "editor":
		return e.source(req.Text), nil
	case "solution":
		return e.solution(req.Text)
	case "lint":
		return e.lint(req.Text), nil
	case "lock":
		resp, err := s.editLock(ctx, e, req.Text)
		if err != nil { // the lock's fault, which the page must tell from a request that it can repeat
			return changeResponse{Halted: e.describeHalt(cmp.Or(context.Cause(ctx), err))}, nil
		}
		return resp, nil
	}
	plan, err := e.planWith(req.Text)
	if err != nil {
		return nil, err
	}
	if req.Ask == "grade" {
		return s.grade(ctx, e, plan)
	}
	return replays(ctx, plan), nil
}

// describeHalt says why typed code has no run. That code borrows the file name of the lock that it replaces, so a position is
// given only by its line.
func (e editor) describeHalt(err error) string {
	position := regexp.MustCompile(`\S*` + regexp.QuoteMeta(e.Plan.Recipe.Sources[0].File) + `:(\d+)(:\d+)?`)
	return position.ReplaceAllString(i18n.ErrorText(err), pageText.T("board.line", "line", "${1}"))
}

// editLock reruns the editor's run with script as its recipe.
func (s *Simulator) editLock(ctx context.Context, e editor, script string) (any, error) {
	plan, err := e.planWith(script)
	if err != nil {
		return nil, err
	}
	base, err := s.loadRun(ctx, e.base)
	if err != nil {
		return nil, err
	}
	return s.applyRecipe(ctx, base.Recording, plan)
}

// editorResponse is the response to an "editor" request. It holds the code to edit and the help that is shown next to it.
type editorResponse struct {
	Name string `json:"name"` // identifies the scenario and its original lock, in any language
	// Former lists the names under which releases stored the same work, newest first.
	Former []string `json:"former"`

	Base string `json:"base"` // the link over whose run the code is typed; see [editor]

	Original string  `json:"original"`         // the scenario's own code
	Edited   *string `json:"edited,omitempty"` // the code in the link

	Continues string `json:"continues,omitempty"` // the lesson whose answer the request should carry
	Earlier   string `json:"earlier,omitempty"`   // that answer, if the exercise starts from it
	Note      string `json:"note,omitempty"`      // says which code the exercise starts from

	// OpensAt says where the editor opens an exercise; see [exercise.Openings]. Only the page has the draft to search.
	OpensAt []string `json:"opensAt,omitempty"`
	guide
}

// A guide is the help next to the editor.
type guide struct {
	Exercise    *pagedata.Exercise `json:"exercise,omitempty"`
	Stages      []stage            `json:"stages,omitempty"`
	Preparation string             `json:"preparation,omitempty"` // names the items of the course that the failed stage needs
	Reference   []string           `json:"reference"`
	Others      []string           `json:"others,omitempty"` // entries of the reference that the exercise does not need
}

type stage struct {
	Name   string          `json:"name"`
	Result exercise.Result `json:"result"`
	Text   string          `json:"text"` // the number, result and name in words
}

// guide returns the help that fits a grade, which may be nil.
func (r *run) guide(grade *check.LockVerdict) guide {
	summary := newSummary(r.Recording)
	g := guide{Exercise: pagedata.NewExercise(summary)}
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

// source answers an "editor" request. earlier is the learner's answer to the lesson that the exercise continues, or "".
func (e editor) source(earlier string) (resp editorResponse) {
	origin := e.unedited()
	resp = editorResponse{Base: e.base, guide: e.guide(nil), Continues: origin.Plan.Exercise.Continues}
	resp.Name, resp.Former = draftNames(origin.Plan)
	resp.Original = editorText(origin.Plan.Starter())
	start, note := exercise.Start(origin, earlier)
	resp.Note = note
	if start == earlier {
		resp.Earlier = earlier
	}
	if e.isEdited {
		resp.Edited = new(editorText(e.code))
	}
	if resp.Exercise != nil {
		resp.OpensAt = exercise.Openings(origin.Plan)
	}
	return resp
}

// solutionResponse is the response to a "solution" request.
type solutionResponse struct {
	Legend string             `json:"legend"`
	Diff   pagedata.Line      `json:"diff,omitempty"`   // one span per line
	Limits *locklimits.Report `json:"limits,omitempty"` // which faults break the solution
}

// solution compares code with the solution of the run's exercise.
func (r *run) solution(code string) (any, error) {
	summary := newSummary(r.Recording)
	if !summary.HasSolution() {
		return nil, errors.New("this run has no exercise with a solution")
	}
	legend, diff := summary.SolutionDiff(code)
	resp := solutionResponse{Legend: legend, Diff: pagedata.Parts(diff)}
	if l := locklimits.OfRecipe(r.Plan.Exercise.Solution); l != nil {
		resp.Limits = l.Report()
	}
	return resp, nil
}
