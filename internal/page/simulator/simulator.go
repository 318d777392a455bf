// Package simulator handles requests from a playground page. Each run is identified by its link, and each change to a
// run produces a new link.
package simulator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

// A Simulator records runs on request and caches the most recent ones. The zero value is ready to use.
type Simulator struct {
	StagesPassed   func(stages int) // see [check.Options]; may be nil
	FinishProgress func(events int) // receives the length of a run while it is played out; may be nil

	runs     []*run
	shell    *scenarios.Shell // the session of a shell page, or nil
	progress func(events int)

	challenge string // name of the challenge that game plays, or ""
	game      *check.Game
}

type run struct {
	link string // the link by which the run is cached
	*scenarios.Recording
	step int // step to open, counting from 1
}

// maxCachedRuns is the maximum number of runs that a Simulator caches.
const maxCachedRuns = 8

// maxEvents is the number of events after which a run is aborted as too long for a browser.
const maxEvents = 500_000

// maxStates is the maximum number of states that the model checker explores, which keeps a check in the browser short.
const maxStates = 300_000

// A Request is a request from a page. Ask names the operation, which determines the other fields that are used.
type Request struct {
	Ask    string            `json:"ask"`
	Link   string            `json:"link"`
	Step   int               `json:"step"`
	Values map[string]string `json:"values"`
	Text   string            `json:"text"`
	Node   string            `json:"node"` // for an "ideas" request, a node whose faults are always listed
}

// Handle processes a JSON-encoded [Request] and returns the JSON response. A failure is returned as an object with an
// "error" key.
func (s *Simulator) Handle(ctx context.Context, request []byte) []byte {
	var req Request
	var resp any
	err := json.Unmarshal(request, &req)
	if err == nil {
		resp, err = s.dispatch(ctx, &req)
	}
	if err != nil {
		resp = map[string]string{"error": i18n.ErrorText(err)}
	}
	text, _ := json.Marshal(resp)
	return text
}

func (s *Simulator) dispatch(ctx context.Context, req *Request) (resp any, err error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	s.progress = func(events int) {
		if events > maxEvents {
			stop(fmt.Errorf("the run has more than %d events, too many for a browser; use smaller parameter values", maxEvents))
		}
	}
	defer func() {
		if errors.Is(err, context.Canceled) {
			err = context.Cause(ctx)
		}
	}()
	if req.Ask == "challenge" {
		return s.playChallenge(ctx, req.Link)
	}
	if strings.HasPrefix(req.Ask, "shell.") {
		return s.dispatchShell(ctx, req)
	}
	switch req.Ask {
	case "open", "ideas", "preview", "finish", "set", "check":
		return s.dispatchRun(ctx, req)
	case "editor", "solution", "lint", "lock", "grade", "replays":
		return s.dispatchEditor(ctx, req)
	}
	return nil, fmt.Errorf("unknown request %q; expected open, ideas, preview, finish, set, check, editor, solution, lint, lock, grade or replays", req.Ask)
}

// dispatchRun handles a request about the run of a link.
func (s *Simulator) dispatchRun(ctx context.Context, req *Request) (any, error) {
	r, err := s.loadRun(ctx, req.Link)
	if err != nil {
		return nil, err
	}
	switch req.Ask {
	case "open":
		return r.open(ctx, s.progress)
	case "ideas":
		return r.options(ctx, req.Step, req.Node)
	case "preview":
		return r.preview(ctx, req.Step, req.Text)
	case "finish":
		return s.finish(ctx, r)
	case "set":
		return s.changeSetup(ctx, r, req.Values)
	default:
		found, err := s.search(ctx, r.Plan)
		return r.verdict(found, err)
	}
}

// loadRun returns the run for a link, from the cache if possible.
func (s *Simulator) loadRun(ctx context.Context, link string) (*run, error) {
	for _, r := range s.runs {
		if r.link == link {
			return r, nil
		}
	}
	rec, step, err := scenarios.OpenLink(ctx, link, s.progress)
	if err != nil {
		return nil, err
	}
	return s.cache(&run{link, rec, step}), nil
}

func (s *Simulator) cache(r *run) *run {
	s.runs = append(s.runs[max(0, len(s.runs)+1-maxCachedRuns):], r)
	return r
}

// openResponse is the response to an "open" request.
type openResponse struct {
	*pagedata.Run
	Step int `json:"step"`
}

func (r *run) open(ctx context.Context, progress func(events int)) (any, error) {
	data, err := pagedata.NewRun(ctx, r.Recording)
	if err != nil {
		return nil, err
	}
	comparison, _, err := pagedata.Compare(ctx, r.Recording, progress)
	data.SetComparison(comparison, err)
	if !r.hasTextOfPage() {
		for paragraph := range strings.SplitSeq(course.ExpandTitles(r.Plan.Text), "\n\n") {
			data.Text = append(data.Text, []any{"p", paragraph})
		}
	}
	return openResponse{data, r.step}, nil
}

// hasTextOfPage reports whether the lesson's page already has the run's text. The page shows the latest edition.
func (r *run) hasTextOfPage() bool {
	lesson, err := scenarios.Lesson(r.Plan.Scenario.Lesson())
	if err != nil || r.Plan.OtherLock() != "" {
		return false
	}
	defaults, err := lesson.Bind(nil)
	return err == nil && defaults.Text == r.Plan.Text
}

// changeResponse is the response to a "set" or "lock" request. It links to the resulting run.
type changeResponse struct {
	Link   string `json:"link,omitempty"`
	Halted string `json:"halted,omitempty"` // why the run with an edited lock has no link
}

// setParams reruns the scenario with other parameter values. It keeps an edited recipe but drops the user's moves,
// which refer to events of the old run.
func (s *Simulator) setParams(ctx context.Context, r *run, values map[string]string) (any, error) {
	base, err := s.recordWith(ctx, r.Origin(), values)
	if err != nil {
		return nil, err
	}
	plan, err := r.Plan.Scenario.Bind(values)
	if err != nil {
		return nil, firstError(err)
	}
	return s.applyRecipe(ctx, base, plan)
}

// recordWith records the scenario of rec with other parameter values.
func (s *Simulator) recordWith(ctx context.Context, rec *scenarios.Recording, values map[string]string) (*scenarios.Recording, error) {
	plan, err := rec.Plan.Scenario.Bind(values)
	if err != nil {
		return nil, firstError(err)
	}
	return scenarios.Record(ctx, plan, rec.Seed, nil, s.progress)
}

// applyRecipe reruns rec with the recipe of the given plan, caches the new run and returns a response that links to it.
// If the recipe is unchanged, it caches and links to rec instead.
func (s *Simulator) applyRecipe(ctx context.Context, rec *scenarios.Recording, plan *scenarios.Plan) (any, error) {
	at := -1
	// Even a blank line counts, because the board refers to line numbers.
	if plan.Recipe.Sources[0].Text != rec.Plan.Recipe.Sources[0].Text {
		next, n, err := s.rerun(ctx, rec, plan)
		if err == nil {
			err = next.Stopped
		}
		if err != nil {
			return nil, err
		}
		rec, at = next, n
	}
	link, err := rec.Link(0)
	if err != nil {
		return nil, err
	}
	s.cache(&run{link, rec, 1 + rec.StepOf(max(0, at))})
	return changeResponse{Link: link}, nil
}

// rerun is like [scenarios.Recording.WithPlan]. An answer that was written from an empty file is not a variant of the
// lesson's lock, so its run has none of the narration about that lock.
func (s *Simulator) rerun(ctx context.Context, rec *scenarios.Recording, plan *scenarios.Plan) (*scenarios.Recording, int, error) {
	if !plan.Exercise.Blank {
		return rec.WithPlan(ctx, plan, s.progress)
	}
	next, err := scenarios.Record(ctx, plan, rec.Seed, []scenarios.Move{scenarios.AdaptAt(0)}, s.progress)
	if err != nil {
		return nil, 0, err
	}
	next.Parent = rec
	return next, 0, nil
}

// newSummary returns the end-of-run summary of rec.
func newSummary(rec *scenarios.Recording) *walkthrough.End {
	return &walkthrough.End{Recording: rec, Look: pagedata.Look, Changed: rec.Parent != nil}
}

// firstError returns the first element if err is a [mistake.Errors], so that the user fixes one error at a time.
// Otherwise it returns err unchanged.
func firstError(err error) error {
	if all, ok := errors.AsType[mistake.Errors](err); ok {
		return all[0]
	}
	return err
}
