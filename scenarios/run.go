package scenarios

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/lock"
	"lockstep/mistake"
	"lockstep/sim"
)

// Setup is what the plan needs of a world. A seed of 0 is the scenario's own.
func (p *Plan) Setup(seed uint64, keep bool) Setup {
	recipe := p.Recipe
	locks := map[string]int{}
	for _, name := range p.Locks {
		locks[p.service().Path(name)] = recipe.Places
	}
	return Setup{
		Processes: p.Processes, Program: p.job, On: recipe.On, Servers: p.World.Servers, Tree: p.World.Tree,
		Tick: p.World.Tick, Timeout: p.World.Timeout, Latency: p.World.Latency, Jitter: p.World.Jitter,
		Seed: p.seed(seed), Keep: keep, Locks: locks, Redis: p.World.Redis, Resource: p.UsesAccount(), Table: recipe.Table,
	}
}

// Run performs a plan's script in a world, until the script is done and nothing but
// heartbeats is left. The result says which expectations hold; an error means that the run
// could not be performed. Whoever wants to know hears now and then how many events there are.
func Run(ctx context.Context, p *Plan, b Backend, seed uint64, progress ...func(events int)) (*Result, error) {
	play, err := playIn(b, p, seed)
	if err != nil {
		return nil, err
	}
	err = play.follow(ctx, nil, nil, func(events int) {
		for _, tell := range progress {
			tell(events)
		}
	})
	if stopped := (*stoppedError)(nil); errors.As(err, &stopped) {
		err = stopped.error
	}
	if err != nil {
		return nil, err
	}
	return play.run.finish(), nil
}

// Count performs a plan in the simulated world, and keeps no events: only what they come to.
func Count(ctx context.Context, p *Plan, seed uint64) (*Result, error) {
	world, err := Simulate(p.Setup(seed, false), false)
	if err != nil {
		return nil, err
	}
	defer world.Close()
	return Run(ctx, p, world, seed)
}

// runner is where a run stands in its script. All of it but the backend is plain data.
type runner struct {
	plan   *Plan
	b      Backend
	seed   uint64
	code   []instruction
	pc     int
	loops  []int    // what is left of the repeats that it is in
	unborn []string // processes not started yet
	done   []ExpectationDone
	always []watched
	asked  []asked
	led    string // the server that was hit as the leader, "" if none was
	ended  bool   // the script is done, and the world has come to rest

	// lenient: something was done that the script knows nothing of. See lenient.go.
	lenient bool
	leftOut []LeftOut
	// silent: something was broken or mended that the script knows nothing of, so what it tells and
	// asks is about another run.
	silent bool
	// completes: clients finish their jobs after the script ends; completing: that has begun. See complete.go.
	completes, completing bool
	// act, if there is one, is handed every action that is performed, and must let it happen.
	act func(*Step, func() error) error
}

// asked is a question of the script's, and where the run was.
type asked struct {
	question *Question
	event    int
	acquired int // acquisitions before it
	told     int // the event with which the run has answered it; 0: it has not yet
	answer   Prediction
}

// waiting says what the world must do before the script can go on.
type waiting struct {
	step   *Step
	until  func() bool   // nil: to come to rest
	pause  time.Duration // or to let this time pass
	event  int           // or to let so many events happen, whether it rests or not; until says so too
	drains bool          // the wait cannot end while a client's message is in flight
	over   bool          // nothing: the run is over
}

func newRunner(p *Plan, b Backend, seed uint64) (*runner, error) {
	r := &runner{plan: p, b: b, seed: p.seed(seed), code: flatten(p.Script, nil), unborn: slices.Clone(p.Processes)}
	for i := range p.Always {
		r.always = append(r.always, watched{Always: &p.Always[i]})
	}
	return r, Feasible(p, b)
}

func (r *runner) clone(b Backend) *runner {
	c := *r
	c.b = b
	c.loops = slices.Clone(r.loops)
	c.unborn = slices.Clone(r.unborn)
	c.done = slices.Clip(r.done)
	c.always = slices.Clone(r.always)
	for i := range c.always {
		c.always[i].now = slices.Clone(c.always[i].now)
	}
	c.asked = slices.Clip(r.asked)
	c.leftOut = slices.Clip(r.leftOut)
	return &c
}

func (r *runner) at(s *Step, err error) error { return r.plan.at(s, err) }

// at puts a step's place before an error.
func (p *Plan) at(s *Step, err error) error {
	if loop := (*sim.LoopError)(nil); errors.As(err, &loop) {
		for _, src := range p.Recipe.Sources {
			if lines, n := strings.Split(src.Text, "\n"), int(loop.At.Line); src.File == loop.At.File && n >= 1 && n <= len(lines) {
				line := strings.Repeat(" ", src.Indent) + lines[n-1]
				column := 1 + len(line) - len(strings.TrimLeft(line, " \t"))
				return &Error{File: src.File, Line: src.Line + n, Column: column, Found: loop.Message, Source: line}
			}
		}
	}
	var own *mistake.Error // of a script, which says where
	if s == nil || err == nil || errors.As(err, &own) || lock.IsScript(p.Scenario.File) {
		return err
	}
	return fmt.Errorf("%s:%d:%d: %w", p.Scenario.Place(), s.Pos.Line, s.Pos.Column, err)
}

// next performs the next thing that the script says, or gives what has to be waited for first.
func (r *runner) next() (*waiting, error) {
	switch {
	case r.pc == len(r.code) && r.ended:
		return r.complete()
	case r.completing:
		return &waiting{until: r.canContinue}, nil
	case r.pc == len(r.code):
		return &waiting{drains: true}, nil
	}
	in := r.code[r.pc]
	if in.step == nil { // the end of a repeat
		if top := len(r.loops) - 1; r.loops[top] > 1 {
			r.loops[top]--
			r.pc = in.back + 1
		} else {
			r.loops = r.loops[:top]
			r.pc++
		}
		return nil, nil
	}
	switch s := in.step; s.Kind {
	case Repeat:
		if s.Count == 0 {
			r.pc = in.back + 1
			return nil, nil
		}
		r.loops = append(r.loops, s.Count)
	case Until:
		switch s.Until.State {
		case Ended:
			return &waiting{step: s, drains: true}, nil
		case Happened:
			return &waiting{step: s, until: r.condition(s.Until), event: s.Until.Event}, nil
		}
		return &waiting{step: s, until: r.condition(s.Until), drains: s.Until.State == Settled}, nil
	case Wait:
		return &waiting{step: s, pause: s.For}, nil
	case Say, Predict:
		if !r.silent {
			r.narrate(s)
		}
	default:
		if r.lenient && r.told(s) {
			r.leaveOut(s)
			break
		}
		if r.lenient && !r.possible(s) {
			return &waiting{step: s, until: func() bool { return r.possible(s) }}, nil
		}
		ok, err := r.perform(s)
		if err != nil {
			return nil, r.at(s, err)
		}
		if !ok {
			r.pc = len(r.code)
			return nil, nil
		}
	}
	r.pc++
	return nil, nil
}

// resolve tells how the waiting ended. When the world comes to rest before what was waited
// for, that has failed, and the script is over.
func (r *runner) resolve(w waiting, held bool) {
	switch {
	case w.step == nil:
		r.ended = true
	case w.until != nil && !held && r.lenient:
		r.leaveOut(w.step)
		r.pc++
	case w.until != nil && !held:
		r.fail(w.step, "until "+w.step.Until.String(), "the run ended first")
		r.pc = len(r.code)
	case w.step.Kind == Until || w.step.Kind == Wait:
		r.pc++
	}
}

// finish checks what is expected at the end.
func (r *runner) finish() *Result {
	result := r.result()
	env := resultEnv(r.plan, result, r.b.Trace())
	for _, w := range r.always {
		if !w.untrue {
			r.done = append(r.done, w.ended(true, true))
		}
	}
	for i := range r.plan.Expect {
		r.expect(&r.plan.Expect[i], env)
	}
	result.Expectations = append(result.Expectations, r.done...)
	for _, q := range r.asked {
		if q.told == 0 {
			q.answer = q.judge(result, env)
		}
		result.Predictions = append(result.Predictions, q.answer)
	}
	result.questions = r.questions(result)
	result.see(r.plan.Card, env)
	return result
}

// questions are those that have been asked, with their answers if the run is over.
func (r *runner) questions(result *Result) []Asked {
	var all []Asked
	for i, q := range r.asked {
		asked := Asked{Question: q.question, Event: q.event, Told: q.told}
		if i < len(result.Predictions) {
			asked.Answer = result.Predictions[i].Answer
		}
		all = append(all, asked)
	}
	return all
}

// answer computes the answers to what has been asked: the narrator has just summed up what has happened since.
func (r *runner) answer() {
	for i, q := range r.asked {
		if q.told > 0 {
			continue
		}
		result := r.result()
		q.answer, q.told = q.judge(result, resultEnv(r.plan, result, r.b.Trace())), r.b.Trace().Len()-1
		r.asked = slices.Clone(r.asked)
		r.asked[i] = q
	}
}

// judge computes from how the run went on what the script had asked.
func (q asked) judge(result *Result, env map[string]any) Prediction {
	env["next_holder"] = ""
	if len(result.Acquired) > q.acquired {
		env["next_holder"] = result.Acquired[q.acquired]
	}
	got, err := q.question.Answer.Eval(env)
	if err != nil {
		got = err.Error()
	}
	return Asked{Question: q.question, Event: q.event, Answer: got}.prediction()
}

func (r *runner) result() *Result { return resultOf(r.plan, r.b, r.seed) }

func (r *runner) fail(s *Step, text, got string) {
	r.done = append(r.done, ExpectationDone{text, false, got, s.Pos.Line})
}

func (r *runner) expect(e *Expectation, env map[string]any) {
	ok, got, err := e.Eval(env)
	if err != nil {
		ok, got = false, err.Error()
	}
	r.done = append(r.done, ExpectationDone{e.Text, ok, got, e.Pos.Line})
}
