package simulator

import (
	"context"
	"errors"
	"slices"

	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/survival"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/trace"
)

var pageText = i18n.Area("boardpage")

// verdictResponse is the response to a "check" or "grade" request.
type verdictResponse struct {
	Result   exercise.Result        `json:"result"`
	Headline string                 `json:"headline"`
	Cause    string                 `json:"cause,omitempty"`
	Notes    []string               `json:"notes,omitempty"`
	Warnings []string               `json:"warnings,omitempty"` // about the code, regardless of the result
	Details  []string               `json:"details,omitempty"`
	Problem  *diagnostic            `json:"problem,omitempty"` // an error in the code that only a run has found
	Solved   bool                   `json:"solved,omitempty"`  // the lock solves the exercise
	Guide    guide                  `json:"guide"`             // the help that fits the verdict
	Board    *boardView             `json:"board,omitempty"`
	Link     string                 `json:"link,omitempty"` // opens the board's run in the player
	Confirm  *pagedata.ConfirmOffer `json:"confirm,omitempty"`

	ShowsLesson bool `json:"showsLesson,omitempty"` // the board's run is the lesson's own, and not one that the checker has found
}

// grade answers a "grade" request. It runs the lesson with the plan's lock only if the verdict depends on that, because a lock that
// polls can make the run very long.
func (s *Simulator) grade(ctx context.Context, e editor, plan *scenarios.Plan) (verdictResponse, error) {
	found, checkErr := s.search(ctx, plan)
	if v, isDecided := newSummary(e.Recording).JudgeBeforeRun(found, checkErr, e.hasMoves); isDecided {
		return e.describe(v, plan, found, checkErr)
	}
	base, err := s.loadRun(ctx, e.base)
	if err != nil {
		return verdictResponse{}, err
	}
	rec, _, err := s.rerun(ctx, base.Recording, plan)
	if err != nil {
		return verdictResponse{}, err
	}
	return (&run{Recording: rec}).verdict(found, checkErr)
}

// search model-checks the plan's lock.
func (s *Simulator) search(ctx context.Context, plan *scenarios.Plan) (*check.LockVerdict, error) {
	limits := check.Options{StagesPassed: s.StagesPassed}
	if plan.Exercise.Ask == "" { // a grade has its own limits
		limits.MostStates = maxStates
	}
	return check.Exercise(ctx, plan, limits)
}

// verdict judges the run's lock, given the result of its search.
func (r *run) verdict(found *check.LockVerdict, checkErr error) (verdictResponse, error) {
	return r.describe(newSummary(r.Recording).Judge(found, checkErr), r.Plan, found, checkErr)
}

// describe converts the verdict on the lock of plan, which is the run's own or an edit of it.
func (r *run) describe(v exercise.AnswerVerdict, plan *scenarios.Plan, found *check.LockVerdict, checkErr error) (resp verdictResponse, err error) {
	isAnswer := plan.Exercise.Ask != "" && (plan != r.Plan || r.Edited())
	resp = verdictResponse{Result: v.Result, Headline: v.Headline, Cause: v.Cause, Notes: v.Notes, Details: v.Details,
		Solved: isAnswer && v.Result == exercise.Passed, Guide: r.guide(found), Board: newBoardView(v.Board, v.Run, scene.NewLayout)}
	for _, w := range plan.Recipe.Warnings() {
		resp.Warnings = append(resp.Warnings, i18n.WithLabel(pageText.T("board.line", "line", w.Line), i18n.Diagnostic(w.Message())))
	}
	if at, ok := errors.AsType[*mistake.Error](checkErr); ok && at.File == plan.Recipe.Sources[0].File {
		resp.Problem = &diagnostic{Line: at.Line, Column: at.Column, Message: i18n.Diagnostic(at.Message())}
	}
	resp.ShowsLesson = v.Run == r.Recording
	if v.Result == exercise.Failed {
		resp.Confirm = pagedata.ConfirmOfferFor(v.Run)
	}
	if v.Run != nil && v.Run.Stopped == nil { // a halted run has no link
		resp.Link, err = v.Run.Link(0)
	}
	return resp, err
}

// A replayView is a run that a right answer survives or, if Failure is set, only the reason why a run cannot be shown.
type replayView struct {
	Failure  string     `json:"failure,omitempty"`
	Stage    string     `json:"stage,omitempty"`
	Sentence string     `json:"sentence"`
	First    int        `json:"first"`
	Board    *boardView `json:"board"`
}

// replays answers a "replays" request. That is apart from "grade", so that a verdict does not wait for it.
func replays(ctx context.Context, plan *scenarios.Plan) []replayView {
	views := []replayView{}
	all, failures := survival.Of(ctx, plan)
	for _, one := range all {
		views = append(views, replayView{Stage: one.Stage, Sentence: one.Sentence, First: one.First,
			Board: newBoardView(one.Board, nil, scene.NewLayout)})
	}
	for _, text := range failures {
		views = append(views, replayView{Failure: text})
	}
	return views
}

// A boardView holds what js/board.js needs to step through a run without asking the simulator again.
type boardView struct {
	Headline string            `json:"headline"`
	Cause    string            `json:"cause,omitempty"`
	Listing  []board.Line      `json:"listing"`
	Moves    []move            `json:"moves"`
	Opening  int               `json:"opening"`
	Breaking int               `json:"breaking"`
	Picture  *pagedata.Picture `json:"picture"` // one frame for each move
}

// A move is an entry of the log, with the positions of the clients after it.
type move struct {
	board.Entry
	Clients map[int][]string `json:"clients"` // by index in the listing
	Marked  int              `json:"marked"`  // index in the listing of the line that the move ran, or -1
	Holders []string         `json:"holders"`
	Step    int              `json:"step"` // the player's step that contains the move

	Focus   []board.Part      `json:"focus"` // what to keep in view, the most important first
	Subject *board.Subject    `json:"subject,omitempty"`
	Values  map[int]lineValue `json:"values,omitempty"` // by index in the listing
}

// A lineValue holds the fields of a board.Line that depend on the move's subject.
type lineValue struct {
	Value  string `json:"value"`
	Remark string `json:"remark,omitempty"`
	Fresh  bool   `json:"fresh,omitempty"`
}

// newBoardView returns nil if there is no run to show. rec is the same run for the player, and may be nil. newLayout
// places the run's clients and entries.
func newBoardView(run *board.Run, rec *scenarios.Recording, newLayout func(*trace.Trace) *scene.Layout) *boardView {
	if run == nil || len(run.Log) == 0 {
		return nil
	}
	view := &boardView{Headline: run.Headline, Cause: run.Cause, Listing: run.Code(run.Breaking), Breaking: run.Breaking,
		Opening: run.Opening}
	for i := range view.Listing { // each move has its own values
		line := &view.Listing[i]
		line.Value, line.Remark, line.Fresh = "", "", false
	}
	view.Picture = pagedata.NewPicture(run.Trace, svg.Half)
	layout, cursor := newLayout(run.Trace), run.Trace.Cursor()
	var earlierLosses []scene.Message
	for i, entry := range run.Log {
		m := move{Entry: entry, Clients: map[int][]string{}, Marked: -1, Holders: run.Holders(i),
			Subject: run.Subject(i), Values: map[int]lineValue{}}
		lines := run.Code(i)
		m.Focus = run.Focus(i, lines)
		for n, line := range lines {
			if len(line.Clients) > 0 {
				m.Clients[n] = line.Clients
			}
			if line.Value != "" {
				m.Values[n] = lineValue{line.Value, line.Remark, line.Fresh}
			}
			if line.Marked {
				m.Marked = n
			}
		}
		if rec != nil {
			m.Step = 1 + rec.StepOf(max(0, entry.To-1))
		}
		view.Moves = append(view.Moves, m)
		cursor.Seek(entry.To)
		s := layout.WithCalls(cursor, entry.From, entry.From)
		s.ShortNames = true // as in the log
		losses := s.Lost
		if i == run.Opening { // the board opens here, and a loss is part of the cause
			s.Lost = slices.Concat(losses, earlierLosses)
		}
		for _, lost := range losses {
			lost.Label = pageText.T("board.lost", "what", lost.Label, "move", i+1)
			lost.Detail = "" // it would replace the label, and the loss would seem to be new
			earlierLosses = append(earlierLosses, lost)
		}
		view.Picture.Add(s, entry.From, entry.To, trace.NoNode)
	}
	return view
}
