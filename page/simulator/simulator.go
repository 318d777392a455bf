// Package simulator handles requests from a playground page. Each run is identified by its link, and each change to a
// run produces a new link.
package simulator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/mistake"
	"lockstep/page/facts"
	"lockstep/scenarios"
	"lockstep/tui/pane"
	"lockstep/tui/told"
)

// Simulator performs runs, and keeps the newest.
type Simulator struct {
	runs     []*run
	progress func(events int)
}

type run struct {
	link string // without a step
	*scenarios.Recording
	step int // that a link without one leads to
}

// mostRuns is how many runs are kept: what one has changed, and what that came from.
const mostRuns = 8

// mostEvents ends a run that would be too long for a browser.
const mostEvents = 500_000

// mostStates ends a search that takes too long for who waits for it.
const mostStates = 300_000

// Question is what a page asks. Ask says which of the others matter.
type Question struct {
	Ask    string            `json:"ask"` // open, ideas, set, lint, lock or check
	Link   string            `json:"link"`
	Step   int               `json:"step"`
	Values map[string]string `json:"values"`
	Text   string            `json:"text"`
	Node   string            `json:"node"` // a node whose faults are offered even among many clients
}

// Answer answers a question, both in JSON. What goes wrong is an answer, too.
func (s *Simulator) Answer(ctx context.Context, question []byte) []byte {
	var q Question
	var answer any
	err := json.Unmarshal(question, &q)
	if err == nil {
		answer, err = s.answer(ctx, &q)
	}
	if err != nil {
		answer = map[string]string{"error": err.Error()}
	}
	text, _ := json.Marshal(answer)
	return text
}

func (s *Simulator) answer(ctx context.Context, q *Question) (answer any, err error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	s.progress = func(events int) {
		if events > mostEvents {
			stop(fmt.Errorf("the run has more than %d events, too many for a browser; use smaller parameter values", mostEvents))
		}
	}
	defer func() {
		if errors.Is(err, context.Canceled) {
			err = context.Cause(ctx)
		}
	}()
	r, err := s.run(ctx, q.Link)
	if err != nil {
		return nil, err
	}
	switch q.Ask {
	case "open":
		return r.opened(ctx, s.progress)
	case "ideas":
		return r.ideas(ctx, q.Step, q.Node)
	case "lint":
		return r.lint(q.Text), nil
	case "set":
		return s.set(ctx, r, q.Values)
	case "lock":
		return s.lock(ctx, r, q.Text)
	case "check":
		return r.check(ctx)
	}
	return nil, fmt.Errorf("unknown request %q; expected open, ideas, set, lint, lock or check", q.Ask)
}

// run is the run of a link.
func (s *Simulator) run(ctx context.Context, link string) (*run, error) {
	for _, r := range s.runs {
		if r.link == link {
			return r, nil
		}
	}
	rec, step, err := scenarios.OpenLink(ctx, link, s.progress)
	if err != nil {
		return nil, err
	}
	return s.keep(&run{link, rec, step}), nil
}

func (s *Simulator) keep(r *run) *run {
	s.runs = append(s.runs[max(0, len(s.runs)+1-mostRuns):], r)
	return r
}

// opened is a run for a page to show.
type opened struct {
	*facts.Run
	Step int `json:"step"`
}

func (r *run) opened(ctx context.Context, progress func(events int)) (any, error) {
	shown, err := facts.Tell(ctx, r.Recording)
	if err != nil {
		return nil, err
	}
	comparison, _, err := facts.Compare(ctx, r.Recording, progress)
	shown.SetComparison(comparison, err)
	own, err := r.Plan.Scenario.Bind(nil)
	if err != nil || r.Plan.Scenario.Lesson() == "" || own.Text != r.Plan.Text { // else the lesson's page has it
		for paragraph := range strings.SplitSeq(scenarios.Titled(r.Plan.Text), "\n\n") {
			shown.Text = append(shown.Text, []any{"p", paragraph})
		}
	}
	return opened{shown, r.step}, nil
}

// ideas is what one can change about a run.
type ideas struct {
	Groups []group `json:"groups"` // what can be done at a step
	Values []value `json:"values"`
	Lock   string  `json:"lock"` // its script
}

// group holds the faults of a node or of its network link. The group without a node reorders events.
type group struct {
	Node  string `json:"node,omitempty"`
	Link  bool   `json:"link,omitempty"`
	About string `json:"about"`
	Ideas []idea `json:"ideas"`
}

type idea struct {
	Text  string `json:"text"`
	Then  string `json:"then"`
	Mends bool   `json:"mends,omitempty"`
	Link  string `json:"link"`
}

type value struct {
	Name    string   `json:"name"`
	About   string   `json:"about"`
	Value   string   `json:"value"`
	Choices []string `json:"choices,omitempty"`
}

func (r *run) ideas(ctx context.Context, step int, node string) (any, error) {
	stops := r.Stops()
	options, err := r.Possible(ctx, stops[max(1, min(step, len(stops)))-1].N, node)
	if err != nil {
		return nil, err
	}
	linkTo, err := r.LinkTo()
	if err != nil {
		return nil, err
	}
	var all ideas
	all.Lock, _ = i18n.Comments(r.Plan.Recipe.Whole())
	for _, of := range append(options.Groups, scenarios.Group{About: told.Say(facts.Look, "picks"), Options: options.Picks}) {
		for _, link := range []bool{false, true} {
			g := group{Node: of.Node, Link: link, About: of.About}
			for _, o := range of.Options {
				if f := o.Move.Fault; link == (f != nil && f.Kind.OnLink()) {
					if f != nil {
						o.Then = scene.DescribeFault(*f)
					}
					g.Ideas = append(g.Ideas, idea{o.Text, o.Then, f != nil && f.Kind.Mends(), linkTo(o.Move)})
				}
			}
			if g.Ideas != nil {
				all.Groups = append(all.Groups, g)
			}
		}
	}
	now := r.Plan.Values()
	for _, p := range r.Plan.Scenario.Params {
		v := value{Name: p.Name, About: i18n.Text(p.About), Value: now[p.Name]}
		if v.Choices = p.Choices(); v.Choices == nil && v.About == "" {
			v.About = p.DisplayAllowed()
		} else if v.Choices == nil {
			v.About = i18n.Labelled(v.About, p.DisplayAllowed())
		}
		all.Values = append(all.Values, v)
	}
	return all, nil
}

// changed leads to a run that somebody has changed.
type changed struct {
	Link   string     `json:"link"`
	Said   facts.Line `json:"said,omitempty"`
	Solved bool       `json:"solved,omitempty"` // the lock solves the exercise
}

// set gives parameters other values. What was done to the run is not done again: its events are others.
func (s *Simulator) set(ctx context.Context, r *run, values map[string]string) (any, error) {
	plan, err := r.Origin().Plan.Scenario.Bind(values)
	if err != nil {
		return nil, first(err)
	}
	own, err := scenarios.Record(ctx, plan, r.Seed, nil, s.progress)
	if err != nil {
		return nil, err
	}
	if plan, err = r.Plan.Scenario.Bind(values); err != nil {
		return nil, first(err)
	}
	return s.with(ctx, own, plan)
}

// scriptName is the file name of the recipe in the editor.
func (r *run) scriptName() string {
	name, _, _ := strings.Cut(r.Plan.Recipe.Name, ".")
	return name + ".star"
}

// diagnostic is an error that the editor marks in the recipe.
type diagnostic struct {
	Line    int    `json:"line"`
	Column  int    `json:"column"`
	Message string `json:"message"`
}

// lint returns the errors that can be found without running a script. An error with no position in
// the script is reported at its start.
func (r *run) lint(script string) []diagnostic {
	found := []diagnostic{}
	_, err := r.Plan.WithScript(r.scriptName(), script)
	all, _ := errors.AsType[mistake.Errors](err)
	if one, ok := errors.AsType[*mistake.Error](err); ok && all == nil {
		all = mistake.Errors{one}
	}
	for _, e := range all {
		if e.File == r.scriptName() {
			found = append(found, diagnostic{e.Line, e.Column, e.Message()})
		}
	}
	if err != nil && len(found) == 0 {
		found = append(found, diagnostic{1, 1, err.Error()})
	}
	return found
}

// lock changes the run's lock.
func (s *Simulator) lock(ctx context.Context, r *run, script string) (any, error) {
	_, restore := i18n.Comments(r.Plan.Recipe.Whole())
	plan, err := r.Plan.WithScript(r.scriptName(), restore(script))
	if err != nil {
		return nil, first(err)
	}
	return s.with(ctx, r.Recording, plan)
}

// with performs a run again with a plan whose lock may be another.
func (s *Simulator) with(ctx context.Context, rec *scenarios.Recording, plan *scenarios.Plan) (any, error) {
	c, at := changed{}, -1
	if plan.Recipe.Whole() != rec.Plan.Recipe.Whole() {
		next, n, err := rec.With(ctx, plan, s.progress)
		if err == nil {
			err = next.Stopped
		}
		if err != nil {
			return nil, err
		}
		rec, at = next, n
		if at < 0 {
			c.Said = facts.Parts([]pane.Part{{Text: told.Say(facts.Look, "lock.same")}})
		} else {
			c.Said = facts.Parts([]pane.Part{ending(rec).Outcome("lock.differs")})
		}
	}
	link, err := rec.Link(0)
	if err != nil {
		return nil, err
	}
	c.Link = link
	s.keep(&run{link, rec, 1 + rec.StopOf(max(0, at))})
	return c, nil
}

// ending is what there is to say of a run.
func ending(rec *scenarios.Recording) *told.End {
	return &told.End{Recording: rec, Look: facts.Look, Changed: rec.Parent != nil}
}

// first is the first of several mistakes: one is mended after the other.
func first(err error) error {
	if all := (mistake.Errors)(nil); errors.As(err, &all) {
		return all[0]
	}
	return err
}

// check tries every interleaving of the run's lock, and leads to a run that shows how it breaks.
func (r *run) check(ctx context.Context) (any, error) {
	found, err := check.Task(ctx, r.Plan, check.Options{MostStates: mostStates})
	c := changed{Said: facts.Parts(ending(r.Recording).Verdict(found, err))}
	c.Solved = err == nil && ending(r.Recording).Mended(found)
	if err == nil && found.Found() != nil {
		c.Link, err = found.Found().Run.Link(0)
		return c, err
	}
	return c, nil
}
