package check

import (
	"context"
	"slices"
	"strings"
	"time"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// Each trial of an exercise has few clients and usually one kind of fault, so an answer can pass them all and still
// break when faults coincide. The checks in this file and in exercise_long_queue.go are derived from the trials, and
// follow them. Reaching a limit leaves an answer's grade as it is, but code that Lockstep cannot run makes it inconclusive.

// pairStates limits the search of [searchPair]. The search is breadth-first, so it finds the shortest runs first.
const pairStates = 5000

// A faultMix is what may go wrong in one run, or what did.
type faultMix struct {
	Budget
	timeout bool // an acquire times out
}

// tryCombined completes the grade of an answer that has passed every trial. It returns the outcome of a run that breaks
// the answer or cannot go on, or else out, which may then have a note.
func (out *LockVerdict) tryCombined(ctx context.Context, p *scenarios.Plan, o Options) (*LockVerdict, error) {
	o.findRescue = false
	o.Runs = -1
	o.skipVariants = true
	o.MostStates = min(o.MostStates, pairStates)
	for _, mix := range combinedMixes(p) {
		broken, err := searchPair(ctx, p, o, mix)
		if err == nil && broken.hasMistake() && isExcusedBlock(p, broken.Mistake) {
			out.excusedBlock = broken.Mistake
			broken, err = searchPastExcusedBlocks(ctx, p, o, mix)
		}
		if err != nil || broken != nil {
			return out.refutedBy(p, broken), err
		}
	}
	broken, err := runLongQueue(ctx, p, combinedFaults(p), o)
	return out.refutedBy(p, broken), err
}

// refutedBy returns broken with the stages that it leaves passed, or out if broken is nil.
func (out *LockVerdict) refutedBy(p *scenarios.Plan, broken *LockVerdict) *LockVerdict {
	if broken == nil {
		return out
	}
	if out.Stages == nil {
		return broken
	}
	stage := len(out.Stages) - 1
	tokenTrial := slices.IndexFunc(p.Trials(), testsZooKeeperToken)
	switch {
	case broken.Property == scenarios.Fencing && tokenTrial >= 0: // its hints are about the token, regardless of the faults
		stage = p.Trials()[tokenTrial].Stage
	case broken.hasMistake():
		stage = blamedStage(p, broken.Mistake)
	}
	broken.Stages = append(out.Stages[:stage], broken.grade())
	return broken
}

// hasMistake reports whether a check has found a bug. out may be nil.
func (out *LockVerdict) hasMistake() bool { return out != nil && out.Mistake != nil }

// blamedStage returns the latest stage that introduces one of the faults of a run. Its hints suit the failure best.
// A block that the continued exercise excuses belongs to the first stage after that exercise's own.
func blamedStage(p *scenarios.Plan, f *Counterexample) (stage int) {
	if earlier := continuedPlan(p); earlier != nil && earlier.Exercise.Combined != nil && isExcusedBlock(earlier, f) {
		stage = min(len(earlier.Exercise.Stages), len(p.Exercise.Stages)-1)
	}
	unseen := f.suffered
	for _, t := range p.Trials() {
		if rest := unseen.without(mixOf(t)); rest != unseen {
			stage, unseen = max(stage, t.Stage), rest
		}
	}
	return stage
}

// continuedPlan returns the built-in lesson whose exercise p's continues, or nil if there is none.
func continuedPlan(p *scenarios.Plan) *scenarios.Plan {
	s, err := scenarios.Lesson(p.Exercise.Continues)
	if err != nil {
		return nil
	}
	earlier, _ := s.Bind(nil) // it was bound when p was
	return earlier
}

// mixOf returns one of each fault that a trial has.
func mixOf(t scenarios.Trial) faultMix {
	mix := faultMix{timeout: t.Property == scenarios.Timeouts}
	for kind := range t.Plan.Exercise.Breaks {
		mix = mix.with(mixOfKinds(kind))
	}
	return mix
}

func mixOfKinds(kinds ...fault.Kind) (mix faultMix) {
	for _, kind := range kinds {
		if f, ok := faultOfKind(kind); ok {
			mix.Budget[f] = 1
		}
	}
	return mix
}

func (mix faultMix) with(other faultMix) faultMix {
	for f, n := range other.Budget {
		mix.Budget[f] = max(mix.Budget[f], n)
	}
	mix.timeout = mix.timeout || other.timeout
	return mix
}

func (mix faultMix) without(other faultMix) faultMix {
	for f, n := range other.Budget {
		if n > 0 {
			mix.Budget[f] = 0
		}
	}
	mix.timeout = mix.timeout && !other.timeout
	return mix
}

// allFaults returns one of each fault that the exercise expects an answer to survive.
func allFaults(p *scenarios.Plan) faultMix {
	all := mixOfKinds(p.Exercise.Combined.Also...)
	for _, t := range p.Trials() {
		all = all.with(mixOf(t))
	}
	return all
}

// combinedFaults returns those of allFaults that the exercise lets the checks after its trials use.
func combinedFaults(p *scenarios.Plan) faultMix {
	return allFaults(p).without(mixOfKinds(p.Exercise.Combined.Except...))
}

// combinedMixes returns the largest sets of faults that the exercise allows in one run.
func combinedMixes(p *scenarios.Plan) (mixes []faultMix) {
	all, apart := combinedFaults(p), p.Exercise.Combined.Apart
	if len(apart) == 0 {
		return all.splitLostConnection()
	}
	for _, kind := range apart {
		others := mixOfKinds(apart...).without(mixOfKinds(kind))
		mixes = append(mixes, all.without(others).splitLostConnection()...)
	}
	return mixes
}

// splitLostConnection takes a lost connection out of a mix that also loses messages, and pairs it with only the timeout.
// It can itself lose either message, so all of them together would use up the search on a few early moves. What it adds
// is a client that acts while it has no connection, as when its timeout calls give_up.
func (mix faultMix) splitLostConnection() []faultMix {
	losesMessages := mix.Budget[LostRequest]+mix.Budget[LostReply] > 0
	if mix.Budget[LostConnection] == 0 || !losesMessages {
		return []faultMix{mix}
	}
	disconnected := faultMix{Budget: Budget{LostConnection: 1}, timeout: mix.timeout}
	return []faultMix{mix.without(mixOfKinds(fault.Disconnect)), disconnected}
}

// searchPair searches the runs of two clients under a mix of faults, and returns the outcome if it finds a bug or
// reaches an unsupported feature.
func searchPair(ctx context.Context, p *scenarios.Plan, o Options, mix faultMix) (*LockVerdict, error) {
	out, err := withFewestFaults(mix, func(mix faultMix) (*LockVerdict, error) { return searchMix(ctx, planForMix(p, mix, 2), o, mix) })
	if err != nil {
		return nil, err
	}
	if out.Mistake == nil && !out.unsupported {
		return nil, nil
	}
	return out, nil
}

// withFewestFaults returns the outcome of a search under a mix. The shortest failing run may have a fault that only saves
// moves, such as a crash in place of a release. That would mislead, so it then tries to do without each one.
func withFewestFaults(mix faultMix, search func(faultMix) (*LockVerdict, error)) (*LockVerdict, error) {
	broken, err := search(mix)
	if err != nil || !broken.hasMistake() {
		return broken, err
	}
	for f := range mix.Budget {
		fewer := broken.Mistake.suffered
		if fewer.Budget[f] == 0 {
			continue
		}
		fewer.Budget[f] = 0
		simpler, err := search(fewer)
		if err != nil {
			return nil, err
		}
		if simpler.hasMistake() && simpler.Mistake.Kind == broken.Mistake.Kind {
			broken = simpler
		}
	}
	return broken, nil
}

// planForMix returns a plan in which each client holds the lock once. If the mix has a timeout, the first client may time
// out and try again.
func planForMix(p *scenarios.Plan, mix faultMix, clients int) *scenarios.Plan {
	acquire, release := firstRound(p)
	use := []scenarios.JobTask{{Does: "hold"}}
	if hasTrial(p, scenarios.Fencing) {
		use = updateDuring(use[0])
	}
	use = append(use, release)
	stay := scenarios.JobTask{Does: "wait"} // so that closing the session cannot clean up after the recipe
	patient := slices.Concat([]scenarios.JobTask{acquire}, use, []scenarios.JobTask{stay})
	first := patient
	if mix.timeout {
		impatient := acquire
		impatient.For = 2 * time.Second
		tryTwice := scenarios.JobTask{Does: "try", Do: []scenarios.JobTask{impatient}, Else: []scenarios.JobTask{acquire}}
		first = slices.Concat([]scenarios.JobTask{tryTwice}, patient[1:])
	}
	jobs := slices.Repeat([][]scenarios.JobTask{patient}, clients)
	jobs[0] = first
	return withNestedNames(p, jobs...)
}

func searchMix(ctx context.Context, p *scenarios.Plan, o Options, mix faultMix) (*LockVerdict, error) {
	o.Budget = mix.Budget
	return runTrialWithPlainNames(ctx, scenarios.Trial{Property: scenarios.Progress, Plan: p}, o)
}

// withNestedNames is like unscripted, but the name of each client is a prefix of the next one's: c1, c11, c111. That
// exposes a lock that recognizes its znode by the client's name.
func withNestedNames(p *scenarios.Plan, jobs ...[]scenarios.JobTask) *scenarios.Plan {
	c := unscripted(p, jobs...)
	for i := range c.Processes {
		c.Processes[i] = "c1" + strings.Repeat("1", i)
	}
	c = c.WithJobs(jobs)
	c.Exercise.Breaks = nil
	c.Exercise.Again = 0
	return c
}

// isExcusedBlock reports whether a finding is one that the exercise's key "lenient" reduces to a note.
func isExcusedBlock(p *scenarios.Plan, f *Counterexample) bool {
	hasLenientFault := f.suffered.without(mixOfKinds(p.Exercise.Combined.Lenient...)) != f.suffered
	return f.Kind == Stuck && f.suffered.timeout && hasLenientFault
}

// searchPastExcusedBlocks looks for the bugs that an excused block may have hidden, because a search stops at its first.
func searchPastExcusedBlocks(ctx context.Context, p *scenarios.Plan, o Options, mix faultMix) (*LockVerdict, error) {
	for _, fewer := range []faultMix{mix.without(faultMix{timeout: true}), mix.without(mixOfKinds(p.Exercise.Combined.Lenient...))} {
		if broken, err := searchPair(ctx, p, o, fewer); err != nil || broken != nil {
			return broken, err
		}
	}
	o.ignoreStuck = true
	return searchPair(ctx, p, o, mix)
}

func (r *Result) excusedBlockNotes() []string {
	if r.excusedBlock == nil {
		return nil
	}
	return []string{gradeText.T("note.blocked")}
}
