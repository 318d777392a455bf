package scenarios

import (
	"slices"
	"time"

	"lockstep/internal/record/label"
	"lockstep/scenarios/internal/steps"
)

// A scriptRunner performs the steps of a script. It flattens them into instructions, so its position is a program counter and a
// few loop counters. Apart from the backend and the hooks, it is plain data that can be copied.
type scriptRunner struct {
	plan           *Plan
	backend        Backend
	simulation     *Simulation // the backend, or nil if that is not the simulator; see [scriptRunner.enter]
	seed           uint64
	code           []instruction
	pc             int
	loops          []int // remaining iterations of the enclosing "repeat" steps
	rounds         []steps.Round
	notStarted     []string     // clients that have not started
	justStarted    []string     // clients that have started since the script last let the world advance
	earlySteps     []ScriptStep // see [Result.EarlySteps]
	added          []string     // clients that moves have added and started; see plan_acts.go
	expectations   []ExpectationResult
	failedAt       []Pos // see [Result.FailurePositions]
	invariants     []invariantMonitor
	questionStates []questionState
	forecasts      []forecast
	lastLeader     string // the server that TheLeader last resolved to, or ""
	ended          bool   // whether the script is done and the backend is inactive, or a "stop" step has run
	failed         bool   // whether a step was impossible, so that the script stopped early
	extended       bool   // whether a client has been ordered to continue after the script ended

	mode       mode
	skipped    []SkippedStep
	userFaults userFaultsState
	polling    pollingState
	parts      partsState
	finishing  finishState
	// observer, if not nil, receives the parts and the questions while the script runs.
	observer *BackgroundRun
	// actionHook, if not nil, intercepts every action. It must call its second argument to perform the action.
	actionHook func(*ScriptStep, func() error) error
}

// A waitSpec describes what the script is waiting for.
type waitSpec struct {
	step      *ScriptStep
	until     func() bool   // the awaited condition; nil when waiting for a duration or for the run to end
	duration  time.Duration // if positive, the time to wait
	event     int           // if positive, the event count to wait for, even if only heartbeats remain
	awaitsEnd bool          // whether the script waits for the run to end
	canDrain  bool          // whether messages in flight may be delivered without checking the condition
	retry     bool          // whether the runner tries again after the wait, rather than pass the step or end the run
	runOver   bool          // whether the run is over, so that there is nothing to wait for
}

func newScriptRunner(p *Plan, b Backend, seed uint64) (*scriptRunner, error) {
	r := &scriptRunner{plan: p, backend: b, simulation: simulationOf(b), seed: p.seed(seed), code: flatten(p.Script, nil), notStarted: slices.Clone(p.Processes)}
	p.hasTask(func(t *JobTask) bool {
		r.polling.longestTask = max(r.polling.longestTask, t.For, t.StepBack)
		return false
	})
	for i := range p.Invariants {
		r.invariants = append(r.invariants, invariantMonitor{Invariant: &p.Invariants[i]})
	}
	if p.OtherLock() != "" {
		if err := r.enter(otherLockMode); err != nil {
			return nil, err
		}
	}
	return r, CheckFeasible(p, b)
}

func (r *scriptRunner) clone(b Backend) *scriptRunner {
	c := *r
	c.backend = b
	c.simulation = simulationOf(b)
	c.loops = slices.Clone(r.loops)
	c.rounds = slices.Clone(r.rounds)
	c.notStarted = slices.Clone(r.notStarted)
	c.justStarted = slices.Clip(r.justStarted)
	c.earlySteps = slices.Clip(r.earlySteps)
	c.expectations = slices.Clip(r.expectations)
	c.failedAt = slices.Clip(r.failedAt)
	c.invariants = slices.Clone(r.invariants)
	for i := range c.invariants {
		c.invariants[i].states = slices.Clone(c.invariants[i].states)
	}
	c.questionStates = slices.Clip(r.questionStates)
	c.forecasts = slices.Clip(r.forecasts)
	c.skipped = slices.Clip(r.skipped)
	return &c
}

// next executes the next instruction, or returns what the script must wait for first.
func (r *scriptRunner) next() (*waitSpec, error) {
	switch {
	case r.pc == len(r.code) && r.finishing.isActive:
		return r.continueFinish()
	case r.pc == len(r.code) && r.ended:
		return r.continueNextClient()
	case r.extended, r.pc == len(r.code) && r.releasesHolders():
		return &waitSpec{until: r.canContinue}, nil
	case r.pc == len(r.code):
		return &waitSpec{awaitsEnd: true, canDrain: true}, nil
	}
	in := r.code[r.pc]
	if in.step == nil { // the jump at the end of a "repeat" step
		r.loop(in.target)
		return nil, nil
	}
	if r.mode.has(adapting) {
		if w, handled, err := r.adaptStep(in.step); handled {
			return w, err
		}
	}
	return r.execute(in)
}

// loop ends a round of the "repeat" step at an instruction, and continues with its next round or else after it.
func (r *scriptRunner) loop(start int) {
	repeat, top := r.code[start].step, len(r.loops)-1
	if repeat.unfolds {
		r.endRound()
	}
	r.loops[top]--
	if r.loops[top] == 0 {
		r.loops = r.loops[:top]
		r.pc++
		return
	}
	r.beginRound(repeat)
	r.pc = start + 1
}

// execute executes the script step of an instruction, or returns what the script must wait for first.
func (r *scriptRunner) execute(in instruction) (*waitSpec, error) {
	if in.step.Kind.advancesWorld() {
		r.justStarted = nil
	}
	switch s := in.step; s.Kind {
	case Repeat:
		if s.Count == 0 {
			r.pc = in.target + 1
			return nil, nil
		}
		r.loops = append(r.loops, s.Count)
		r.beginRound(s)
	case Until:
		switch s.Until.State {
		case Ended:
			return &waitSpec{step: s, awaitsEnd: true, canDrain: true}, nil
		case Happened:
			return &waitSpec{step: s, until: r.condition(s.Until), event: s.Until.Event}, nil
		}
		if r.isInPart() {
			return &waitSpec{step: s, until: r.partCondition(s.Until)}, nil
		}
		return &waitSpec{step: s, until: r.condition(s.Until), canDrain: s.Until.State == Settled}, nil
	case Wait:
		return &waitSpec{step: s, duration: s.For}, nil
	case Say, Predict:
		if s.startsPart {
			r.beginPart(s)
		} else if !r.mode.has(silent) || s.reportsAct {
			r.narrate(s)
		}
	default:
		if r.mode.has(lenient) && r.alreadyOrdered(s) {
			r.skip(s)
			break
		}
		if r.mode.has(lenient) && !r.canPerform(s) {
			return &waitSpec{step: s, until: func() bool { return r.canPerform(s) }}, nil
		}
		if r.awaitsPoller(s) {
			return &waitSpec{step: s, until: func() bool { _, held := r.holder(); return held }}, nil
		}
		ok, err := r.performNotingEarly(s)
		if err != nil {
			return nil, r.plan.positionError(s, err)
		}
		if !ok {
			r.pc = len(r.code)
			return nil, nil
		}
	}
	r.pc++
	return nil, nil
}

// endWait continues the script after a wait. If the run ended before the condition was satisfied, the step fails and
// the script stops, except that a lenient runner skips the step.
func (r *scriptRunner) endWait(w waitSpec, satisfied bool) {
	switch {
	case w.step == nil:
		r.ended = !w.retry
	case w.step.awaits(Ended), w.step.awaits(Settled) && r.mode.has(adapting|driven):
		r.pc++
	case w.until != nil && !satisfied && r.mode.has(lenient):
		r.skip(w.step)
		r.pc++
	case w.step.Kind == Release && !satisfied:
		r.fail(w.step, "release holder", "no client holds the lock")
		r.pc = len(r.code)
	case w.until != nil && !satisfied:
		r.fail(w.step, label.Until.Add(w.step.Until.String()), r.whyUnmet(w.step.Until))
		r.pc = len(r.code)
	case w.step.Kind == Until && !w.retry || w.step.Kind == Wait:
		r.pc++
	}
}
