package check

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

var gradeText = i18n.Area("grade")

const (
	// exerciseClients is the number of clients that Exercise checks if the scenario lets that number vary. A semaphore
	// may need more. Three clients are enough to expose most bugs.
	exerciseClients = 3

	// The default limits of each trial. They do not depend on the machine or the front end, so neither does a grade.
	trialStates, trialBytes, trialRuns = 300_000, 100 << 20, 10
	// unprovableStates replaces trialStates after an inconclusive trial, when only a violation can change the grade.
	unprovableStates = 10_000
)

// AddExerciseFaults sets o.Budget to the number of faults of each kind that the plan's exercise specifies. It ignores
// the kinds that have no equivalent [Fault].
func (o *Options) AddExerciseFaults(p *scenarios.Plan) {
	for kind, n := range p.Exercise.Breaks {
		if f, ok := faultOfKind(kind); ok {
			o.Budget[f] = n
		}
	}
}

// Exercise grades the plan's lock as an answer to the scenario's exercise. It checks each of [scenarios.Plan.Trials]
// and then, if the exercise asks for it, their faults together and a few runs on three servers.
// The answer is right if the outcome [Result.Holds]. Any limits in the options replace the grader's own.
// As in [Run], invalid code is an error.
//
// If the scenario has no exercise, Exercise checks the lock with the scenario's clients, one of which may crash.
func Exercise(ctx context.Context, p *scenarios.Plan, o Options) (*LockVerdict, error) {
	o.findRescue = true
	if !isExercise(p) {
		o.Budget[Crash] = 1
		o.Runs = cmp.Or(o.Runs, crossCheckRuns/2) // keep interactive checks fast, even in a browser
		out, err := runPlan(ctx, p.LimitClients(max(exerciseClients, ContendingClients(p))), o)
		if err == nil && out.Holds() {
			out.Notes = out.rescueNotes()
		}
		return out, err
	}
	o.ignoreWakeups = true
	o.MostStates = cmp.Or(o.MostStates, trialStates)
	o.MostBytes = cmp.Or(o.MostBytes, trialBytes)
	o.Runs = cmp.Or(o.Runs, trialRuns)
	p, err := answerPlan(p)
	if err != nil {
		return nil, err
	}
	if failed, err := findLonePile(ctx, p, o); failed != nil || err != nil {
		return failed, err
	}
	out, err := runTrials(ctx, p, o)
	if err == nil && out.Mistake == nil && out.Complete { // a timed run can also refute an answer that is in doubt
		err = out.runScripts(ctx, p)
		if out.Stages != nil && !out.Holds() { // these runs complete the last stage
			out.Stages[len(out.Stages)-1] = out.grade()
		}
	}
	passedStages := err == nil && out.Holds() && out.Stages != nil
	if err == nil && out.Holds() && p.Exercise.Combined != nil {
		out, err = out.tryCombined(ctx, p, o)
	}
	if err == nil && out.Holds() && p.Exercise.Combined != nil {
		out, err = out.tryEnsemble(ctx, p)
	}
	if passedStages && out.hasMistake() {
		out.Mistake.followsStages = true
	}
	out, err = rejectInvalidCode(out, err)
	if err != nil || !out.Holds() {
		return out, err
	}
	parentNotes, err := out.tryReplacedParent(ctx, p, o)
	if err != nil {
		return nil, err
	}
	restartNotes, err := out.tryRestart(ctx, p, o)
	if err != nil {
		return nil, err
	}
	sessionNotes, err := out.tryNewSession(ctx, p, o)
	if err != nil {
		return nil, err
	}
	out.Notes = slices.Concat(restartNotes, sessionNotes, out.excusedBlockNotes(), out.ensembleNotes(), parentNotes,
		out.rescueNotes(), wasteNotes(ctx, p))
	return out, ctx.Err()
}

// isExercise reports whether the plan has an exercise. An answer must keep its grade in every release, so a refinement of the
// search's rules does not apply to such a plan.
func isExercise(p *scenarios.Plan) bool { return p.Exercise.Ask != "" }

func runPlan(ctx context.Context, p *scenarios.Plan, o Options) (*LockVerdict, error) {
	p, err := Plan(p, p.Exercise.Again)
	if err != nil {
		return nil, err
	}
	return Run(ctx, [][]*scenarios.Plan{{p}}, o)
}

// answerPlan returns a copy of p with few clients, in which the exercise rather than the answer says which clients may
// hold the lock together and whether their order matters.
func answerPlan(p *scenarios.Plan) (*scenarios.Plan, error) {
	recipe, err := p.Recipe.WithSharingOf(cmp.Or(p.Exercise.Solution, p.Recipe))
	if err != nil {
		return nil, err
	}
	if p.Exercise.HasProperties() {
		recipe.InOrder = hasTrial(p, scenarios.FIFO)
	}
	c := *p
	c.Recipe = recipe
	c = *c.LimitClients(max(exerciseClients, ContendingClients(&c)))
	c.Recipe = recipe
	c.Exercise = p.Exercise
	c.Promises.PermitsOf = permitsSource(p.Recipe, p.Exercise.Solution)
	return &c, nil
}

func hasTrial(p *scenarios.Plan, property scenarios.GoalProperty) bool {
	return slices.ContainsFunc(p.Trials(), func(t scenarios.Trial) bool { return t.Property == property })
}

// runTrials returns the outcome of the first trial that fails, or else of the first that is inconclusive, or else of
// the first trial. It also grades the stages up to the one that fails.
func runTrials(ctx context.Context, p *scenarios.Plan, o Options) (worst *LockVerdict, _ error) {
	trials := append(p.Trials(), laterSequenceTrial(p)...)
	slices.SortStableFunc(trials, func(a, b scenarios.Trial) int { return a.Stage - b.Stage })
	var held heldTrials
	var stages []Status
	var rescue *LockVerdict // of the first trial that has one
	wakeupTrial := slices.IndexFunc(trials, func(t scenarios.Trial) bool { return t.Property == wakeup })
	for i, t := range trials {
		if startsStage := t.Stage >= len(stages); startsStage && worst != nil && worst.Holds() && o.StagesPassed != nil {
			o.StagesPassed(t.Stage)
		}
		out, err := held.run(ctx, t, o)
		if err != nil {
			return nil, err
		}
		for len(stages) <= t.Stage {
			stages = append(stages, Pass)
		}
		if worst == nil || out.isWorseThan(worst) {
			worst = out
		}
		if !out.Holds() {
			stages[t.Stage] = out.grade()
			o.MostStates = min(o.MostStates, unprovableStates)
		}
		if out.piledUp {
			o.piledUp = true
			o.MostStates = min(o.MostStates, statesAfterPiledTrial)
		}
		if out.Mistake != nil {
			break
		}
		if out.Rescue != nil {
			rescue = out
			o.findRescue = false
		}
		rescueIsFailure := 0 <= wakeupTrial && wakeupTrial <= i // the trial of wakeup has been reached
		if rescue != nil && rescueIsFailure {
			worst = rescue
			worst.Mistake = rescue.Rescue
			worst.Property = wakeup
			stages = append(stages[:trials[wakeupTrial].Stage], Fail)
			break
		}
	}
	if rescue != nil {
		worst.Rescue = rescue.Rescue
	}
	if p.Exercise.Stages != nil {
		worst.Stages = stages
	}
	return worst, nil
}

// isWorseThan reports whether out takes precedence over the outcome of an earlier trial, which has found no bug.
func (out *LockVerdict) isWorseThan(earlier *LockVerdict) bool {
	if out.Mistake != nil {
		return true
	}
	return earlier.Holds() && !out.Holds()
}

// grade returns the status of a trial that does not hold.
func (out *LockVerdict) grade() Status {
	if out.Mistake != nil {
		return Fail
	}
	return Inconclusive
}

// laterSequenceTrial returns a copy of the first suitable trial in which sequence numbers do not start at 0, or nil if
// there is none. For an exercise without properties, prober.laterSequence does the same.
func laterSequenceTrial(p *scenarios.Plan) []scenarios.Trial {
	for _, t := range p.Trials() {
		if !p.Exercise.HasProperties() || len(t.Plan.Exercise.Breaks) > 0 || len(t.Plan.Processes) < 2 {
			continue
		}
		t.Plan = withLaterSequence(t.Plan)
		if t.Plan != nil {
			return []scenarios.Trial{t}
		}
	}
	return nil
}

// runTrialWithPlainNames is like runTrial, but shows a run with the clients c1, c2 and so on, unless it needs the
// trial's own names. Those decide the grade, because they expose code that depends on the order of names.
func runTrialWithPlainNames(ctx context.Context, t scenarios.Trial, o Options) (*LockVerdict, error) {
	out, err := runTrial(ctx, t, o)
	if err != nil {
		return out, err
	}
	hasRunToShow := out.Mistake != nil || out.Rescue != nil
	needsOwnNames := len(t.Plan.Invariants) > 0 // invariants name their clients
	if !hasRunToShow || needsOwnNames {
		return out, nil
	}
	p := *t.Plan
	plain := t
	p.Processes = slices.Clone(p.Processes)
	plain.Together = nil
	var jobs [][]scenarios.JobTask
	for i, name := range t.Plan.Processes {
		if operatorSet(t.Plan)&(1<<i) == 0 {
			p.Processes[i] = "c" + strconv.Itoa(i+1)
		}
		if slices.Contains(t.Together, name) {
			plain.Together = append(plain.Together, p.Processes[i])
		}
		jobs = append(jobs, t.Plan.Job(name))
	}
	if slices.Equal(p.Processes, t.Plan.Processes) {
		return out, nil
	}
	plain.Plan = p.WithJobs(jobs)
	renamed, err := runTrial(ctx, plain, o)
	switch {
	case err != nil:
		return out, ctx.Err()
	case out.Mistake == nil:
		out.Rescue = cmp.Or(renamed.Rescue, out.Rescue)
	case renamed.failsLike(out):
		return renamed, nil
	}
	return out, nil
}

// failsLike reports whether out has the same kind of violation of the same property as a failed outcome.
func (out *LockVerdict) failsLike(failed *LockVerdict) bool {
	return out.Mistake != nil && out.Property == failed.Property && out.Mistake.Kind == failed.Mistake.Kind
}

func runTrial(ctx context.Context, t scenarios.Trial, o Options) (*LockVerdict, error) {
	o.AddExerciseFaults(t.Plan)
	o.goal = goalOf(t)
	o.Apart = o.Apart || t.Together != nil
	searchOnly := o
	searchOnly.Runs = -1
	out, err := runPlan(ctx, t.Plan, searchOnly)
	if err != nil {
		return nil, err
	}
	mayBeEndless := out.unbounded || out.limit != "" // random runs of an endless answer are very slow
	if t.Property == scenarios.Fencing && !out.Holds() && usesWallClock(t.Plan) {
		// The search cannot follow a token that comes from a clock.
		o.ClockJumps = 1
		o.Runs = crossCheckRuns
	}
	if out.Mistake == nil && !mayBeEndless {
		if err := out.crossCheck(ctx, []*scenarios.Plan{out.Plan}, &o); err != nil {
			return nil, err
		}
	}
	faultCanTakeLock := o.Budget[Expiry] > 0 || operatorSet(t.Plan) != 0
	if out.Mistake == nil && t.Plan.Exercise.HasProperties() && !faultCanTakeLock {
		out.Mistake = out.Fencing // no fault took the lock away, so the answer let it expire under its holder
	}
	if out.Mistake != nil {
		out.Property = violatedProperty(t.Property, out)
		if out.Property == scenarios.Sharing {
			out.Mistake.noteUnshared()
		}
	} else if t.Property == scenarios.NoHerd {
		err = out.findHerd(ctx, t.Plan)
	}
	return out, err
}

// noteUnshared refines the symptom of a failed trial of sharing, if the client is stuck while another holds the lock.
func (ce *Counterexample) noteUnshared() {
	switch {
	case ce.Kind != Stuck || len(ce.Run.Trace.Summary().Holders) == 0:
	case ce.symptom == livelock:
		ce.symptom = unsharedLivelock
	default:
		ce.symptom = unshared
	}
}

// These properties are part of every exercise, but have no trials of their own.
const noErrors, requestLimit, invariants, scriptedRun scenarios.GoalProperty = "errors", "requests", "invariants", "script"

// violatedProperty returns the property that best describes the violation that a trial of the tested property found.
func violatedProperty(tested scenarios.GoalProperty, out *LockVerdict) scenarios.GoalProperty {
	isViolated := func(a scenarios.Invariant) bool { return a.Text == out.Mistake.Invariant }
	switch what := out.Mistake.Kind; {
	case what == Overtaken:
		return scenarios.FIFO
	case what == RuntimeError:
		return noErrors
	case what == TooManyRequests:
		return requestLimit
	case what == InvariantViolated && slices.ContainsFunc(out.Plan.Invariants, isViolated):
		return invariants
	case what == LostUpdate, out.Mistake.symptom == fencedOut:
		return scenarios.Fencing
	case what == InvariantViolated, tested == scenarios.Reentry, tested == scenarios.Downgrade:
		return tested
	case what == TooManyHolders, what == NeedsFencing:
		return scenarios.Exclusion
	}
	switch {
	case testsSpecialCase(tested, out.Budget):
		return tested
	case out.Mistake.Kind == Stuck:
		return scenarios.Progress
	}
	return noErrors
}

// testsSpecialCase reports whether a trial puts the lock in a situation of its own, so that its property describes a
// stuck client or an error better than the general properties do.
func testsSpecialCase(tested scenarios.GoalProperty, faults Budget) bool {
	switch tested {
	case scenarios.Exclusion, scenarios.FIFO, scenarios.Progress, scenarios.NoHerd, wakeup:
		return false
	case scenarios.Recovery:
		return faults != Budget{} // a run without faults has nothing to recover from
	}
	return true
}

// Verdict is like [Result.Verdict], with a further line for out.Property and for each of out.Notes.
func (out *LockVerdict) Verdict(p *scenarios.Plan) string {
	lines := []string{out.Result.Verdict(p)}
	if key := string(out.Property); key != "" {
		lines = append(lines, i18n.JoinSentences(gradeText.T("violated", "property", gradeText.T("name."+key)), gradeText.T("rule."+key)))
	}
	return strings.Join(append(lines, out.Notes...), "\n")
}
