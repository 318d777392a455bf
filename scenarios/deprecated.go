package scenarios

import (
	"context"
	"slices"
	"time"

	"lockstep/trace"
)

// Deprecated: Use [RunRef].
type Ahead = RunRef

// Deprecated: Use [SkippedStep].
type LeftOut = SkippedStep

// Deprecated: Use [Exercise].
type Mend = Exercise

// Deprecated: Use [AskedQuestion].
type Asked = AskedQuestion

// Deprecated: Use [LearningPath].
type Way = LearningPath

// Deprecated: Use [ExpectationResult].
type ExpectationDone = ExpectationResult

// Deprecated: Use [Recording.Captured].
func (r *Recording) Witnessed() bool { return r.Captured() }

// Deprecated: Use [Recording.CheckEditable].
func (r *Recording) Fixed() error { return r.CheckEditable() }

// Deprecated: Use [Always.Holds].
func (inv *Always) True(states []ProcNow) (bool, error) { return inv.Holds(states) }

// Deprecated: Use [AskedQuestion.AnswerText].
func (a AskedQuestion) Words() string { return a.AnswerText() }

// Deprecated: Use [AskedQuestion.IsCorrect].
func (a AskedQuestion) Right(answer string) bool { return a.IsCorrect(answer) }

// Deprecated: Use [Setup.CheckRealZooKeeper].
func (s *Setup) OnlySimulated() error { return s.CheckRealZooKeeper() }

// Deprecated: Use [Plan.Alternatives].
func (p *Plan) Others() ([]*Plan, error) { return p.Alternatives() }

// Deprecated: Use [Plan.LimitClients].
func (p *Plan) Few(limit int) *Plan { return p.LimitClients(limit) }

// Deprecated: Use [Plan.Resolve].
func (p *Plan) To(ref *RunRef) (*Plan, error) { return p.Resolve(ref) }

// Deprecated: Use [Plan.RunSuggested].
func (p *Plan) Tried(ctx context.Context, r *Result) (*Result, error) { return p.RunSuggested(ctx, r) }

// Deprecated: Use [Card.Lines].
func (c Card) Tell(runs ...*Result) []string { return c.Lines(runs...) }

// Deprecated: Use [Card.Observations].
func (c Card) Saw(runs ...*Result) []string { return c.Observations(runs...) }

// Deprecated: Use [Scaffold].
func Begin(from string, file string) (string, []byte, error) { return Scaffold(from, file) }

// Deprecated: Use [Recording.WithPlan].
func (r *Recording) With(ctx context.Context, p *Plan, progress func(events int)) (*Recording, int, error) {
	return r.WithPlan(ctx, p, progress)
}

// Deprecated: Use [Scenario.WithExpectation].
func (s *Scenario) Judged(cond string, observation string) *Scenario {
	return s.WithExpectation(cond, observation)
}

// Deprecated: Use [ExpandTitles].
func Titled(text string) string { return ExpandTitles(text) }

// Deprecated: Use [Live.Done].
func (l *Live) Over() <-chan struct{} { return l.Done() }

// Deprecated: Use [Plan.Overrides].
func (p *Plan) Chosen() []string { return p.Overrides() }

// Deprecated: Use [Recording.OptionsAt], and [Recording.Preview] for the consequence of a fault.
func (r *Recording) Possible(ctx context.Context, at int, follow ...string) (*Options, error) {
	o, err := r.OptionsAt(ctx, at, follow...)
	if err != nil {
		return o, err
	}
	for _, g := range o.Groups {
		for i := range g.Options {
			g.Options[i].Then, _ = r.Preview(ctx, g.Options[i].Move) // a branch that fails has no description
		}
	}
	return o, ctx.Err()
}

// Deprecated: Use [NewRecording].
func Recorded(p *Plan, r *Result, t *trace.Trace) *Recording { return NewRecording(p, r, t) }

// Deprecated: Use [Scenario.Matches].
func (s *Scenario) About(query string, extra ...string) bool { return s.Matches(query, extra...) }

// Deprecated: Use [Scenario.Location].
func (s *Scenario) Place() string { return s.Location() }

// Deprecated: Use [Scenario.HasClientCount].
func (s *Scenario) Sized() bool { return s.HasClientCount() }

// Deprecated: Use [ForLock].
func OfLock(name string) (*Scenario, error) { return ForLock(name) }

// Deprecated: Use [Play.Choices].
func (s *Simulation) Routine() (Pick, bool) { return s.NextRoutineStep() }

// Deprecated: Use [Plan.Untimed].
func (p *Plan) AnyTime(retries int) *Plan { return p.Untimed(retries) }

// Deprecated: Use [Plan.JobVariants].
func (p *Plan) Uses() [][]Task { return p.JobVariants() }

// Deprecated: Use [Plan.WithJobs].
func (p *Plan) With(jobs [][]Task) *Plan { return p.WithJobs(jobs) }

// Deprecated: Use [FromCapture].
func Witnessed(t *trace.Trace, tick time.Duration, stopped error) *Recording {
	return FromCapture(t, tick, stopped)
}

// Clone returns an independent copy of a run that [NewPlay] started. Given the same actions, the copy continues exactly
// as the original does.
//
// Deprecated: Use [Recording.Branch], which replays the run.
func (p *Play) Clone() *Play {
	c := *p
	c.world = p.world.Clone()
	c.runner = p.runner.clone(c.world)
	c.runner.actionHook = c.recordAction
	c.wait = nil // its condition refers to the original world; the copy recreates it
	c.actions = slices.Clip(p.actions)
	return &c
}

// Clone returns an independent copy of the simulation, which must have been created with histories.
//
// Deprecated: Use [Recording.Branch], which replays the run.
func (s *Simulation) Clone() *Simulation {
	return &Simulation{s.world.Clone(), s.timing, s.quietPeriod}
}
