package check

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

var surveyText = i18n.Area("survey")

const (
	faultlessCase   = "no-faults"
	operatorCase    = "operator-write"
	secondRoundCase = "second-round"
	timeoutCase     = "timeout"
	combinedCase    = "combined"
	surveyTimeout   = time.Second

	// quickClients is enough for a queue to have a holder, a waiter and a waiter's successor.
	quickClients = 3
	// quickStates keeps a search to a few seconds.
	quickStates = 400_000
	// undecisiveStates limits a search that cannot make the verdict better. Searches are breadth-first, so it still finds the
	// short runs that most bugs have.
	undecisiveStates = 20_000
)

// Case is one combination of faults and workload in a [Survey].
type Case struct {
	Name     string
	Flags    string // flags of "lockstep check" that select the case, or "" if none do
	Workload Workload
	Bounds   string // describes the faults, if the case has several

	faults          [numAllFaults]int
	keepsAllClients bool // see [Case.Quicken]
	goal            goal
}

// Quicken returns the plan and options with which the case stays quick. Only the cases without a fault, with a crash and with
// the scenario's own faults are always checked with all clients. Any other has at most three, unless a semaphore needs more,
// and may settle for fewer if it is too large.
func (c *Case) Quicken(p *scenarios.Plan, o Options) (*scenarios.Plan, Options) {
	if c.keepsAllClients {
		return p, o
	}
	o.AmpleStates = quickStates
	clients := quickClients
	if p.Recipe.Modes() == nil { // with modes, the permits only stand for "any number of readers"
		clients = max(clients, p.Recipe.Permits+1)
	}
	if fewer := p.LimitClients(clients); len(fewer.Processes) == clients { // otherwise --clients could not select that plan
		return fewer, o
	}
	return p, o
}

// Options returns o with its faults replaced by those of the case.
func (c *Case) Options(o Options) Options {
	o.Budget = Budget(c.faults[:NumFaults])
	o.Partitions = c.faults[partition]
	o.ClockJumps = c.faults[clockJump]
	o.goal = c.goal
	o.skipVariants = c.Name != faultlessCase // which covers them
	return o
}

func newTimeoutCase(d time.Duration) Case {
	return Case{Name: timeoutCase, Flags: fmt.Sprint("--crash 0 --give-up ", d), Workload: Workload{Timeout: d}}
}

// basicFault returns the fault that matters most to a plan. A scenario that asks for new sessions is about an expiry.
func basicFault(p *scenarios.Plan) Fault {
	if p.World.NewSession {
		return Expiry
	}
	return Crash
}

// newCombinedCase returns the case in which the faults of the plan's exercise meet its basic fault.
func newCombinedCase(p *scenarios.Plan) Case {
	var o Options
	o.Budget[basicFault(p)] = 1
	o.AddExerciseFaults(p)
	bounds := msg.T("bounds.faults", "faults", i18n.ListAll(faultCounts(p, o.Budget[:])))
	return Case{Name: combinedCase, Flags: o.Budget.Flags(), Bounds: bounds, faults: o.faultBudget(), keepsAllClients: true}
}

// Within fits the case to the nonzero bounds, and reports whether that is possible. A shorter timeout is still a timeout, but
// fewer rounds or a shorter hold would leave a case nothing to test.
func (c *Case) Within(bounds Workload) (Case, bool) {
	if c.Name == timeoutCase {
		shorter := newTimeoutCase(bounds.limitTimeout(c.Workload.Timeout))
		if c.Workload.Writes {
			shorter.addWrites()
		}
		return shorter, true
	}
	moreRounds := bounds.Rounds > 0 && c.Workload.Rounds > bounds.Rounds
	longerHold := bounds.Hold > 0 && c.Workload.Hold > bounds.Hold
	return *c, !moreRounds && !longerHold
}

// limitTimeout returns d, or the workload's timeout if it has a shorter one.
func (w Workload) limitTimeout(d time.Duration) time.Duration { return min(d, cmp.Or(w.Timeout, d)) }

// limitTimeouts shortens the timeouts of a job that exceed the workload's.
func (w Workload) limitTimeouts(job []scenarios.JobTask) []scenarios.JobTask {
	return editTasks(job, func(t *scenarios.JobTask) bool {
		if t.Does == "acquire" {
			t.For = w.limitTimeout(t.For)
		}
		return true
	})
}

func (c *Case) addWrites() {
	c.Workload.Writes = true
	if c.Flags != "" {
		c.Flags += " --writes"
	}
}

// Undecisive returns o with the small limit that suits a case once the survey can no longer pass.
func (o Options) Undecisive() Options {
	o.AmpleStates = 0
	o.MostStates = undecisiveStates
	o.isUndecisive = true
	return o
}

// AfterPile returns the options for the remaining cases of a [Survey], if the first has [Result.PiledUp]. State that keeps growing
// without faults also does so with them, so those cases need not measure it again.
func (o Options) AfterPile() Options {
	o.piledUp = true
	return o
}

// RetryClients returns the number of clients with which the case should also be checked with one retry, or 0 if it
// should not. A retry multiplies the states, so that can be fewer clients than p has. A mutex gets at most three, and a lock
// with modes at most two. A semaphore gets at most three, or one more than its permits if it has three to five.
func (c *Case) RetryClients(p *scenarios.Plan) int {
	// A retry starts the job over, which is no fair use of the lock if the client still holds an earlier one.
	acquiresSeveral := func(name string) bool { return countAcquires(p.Job(name)) > 1 }
	if c.Workload.Timeout == 0 || slices.ContainsFunc(p.Processes, acquiresSeveral) {
		return 0
	}
	clients := max(quickClients, ContendingClients(p))
	if p.Recipe.Modes() != nil { // each combination of modes has a search of its own
		clients = 2
	}
	return len(p.LimitClients(clients).Processes)
}

// issuesTokens reports whether the lock has a token that the account can judge. The holders of a semaphore would overwrite each
// other, whatever their tokens.
func issuesTokens(p *scenarios.Plan) bool {
	return p.Recipe.Mentions(".fence") && !p.Recipe.IsSemaphore()
}

// Survey returns a case without faults, a case for each fault that applies to the plan's service, and cases for the
// workloads that expose other bugs. It includes a partition only if the recipe defines a "holds" function, and a clock
// jump only if the recipe reads the wall clock or can be checked only by random runs. It includes a second round
// only if no job specifies its rounds. If the recipe stores a fencing token, holders write to the account in every case.
// If the scenario's exercise has "default: true", one case combines its faults.
func Survey(p *scenarios.Plan) []Case {
	cases := []Case{{Name: faultlessCase, Flags: "--crash 0", keepsAllClients: true}}
	for f := range numAllFaults {
		c := Case{Name: f.String(), Flags: fmt.Sprintf("--%v 1", f)}
		c.faults[f] = 1
		c.keepsAllClients = f == Crash || f == basicFault(p)
		if canOccur(f, p) && isWorthSurveying(f, p) {
			cases = append(cases, c)
		}
	}
	if p.Exercise.Default {
		cases = append(cases, newCombinedCase(p))
	}
	cases = append(cases, newTimeoutCase(surveyTimeout))
	if _, renews := p.Recipe.Uses("background"); renews && serviceOf(p).Leases {
		hold := 3 * p.World.Redis.Lease
		cases = append(cases, Case{Name: "long-hold", Flags: fmt.Sprintf("--crash 0 --hold %v", hold), Workload: Workload{Hold: hold}})
	}
	if !slices.ContainsFunc(p.Processes, func(name string) bool { return setsRounds(p.Job(name)) }) {
		cases = append(cases, Case{Name: secondRoundCase, Flags: "--crash 0 --rounds 2", Workload: Workload{Rounds: 2}})
	}
	if serviceOf(p).Tree {
		cases = append(cases, Case{Name: operatorCase, goal: goalOf(scenarios.Trial{Property: operatorWrite, Plan: p})})
	}
	for i := range cases {
		if cases[i].needsWrites(p) {
			cases[i].addWrites()
		}
	}
	return cases
}

// needsWrites reports whether the holders must update the account. Only that shows whether a token works, or whether a holder
// steps down in time.
func (c *Case) needsWrites(p *scenarios.Plan) bool { return c.faults[partition] > 0 || issuesTokens(p) }

// UntriedFaults returns the names of the faults that apply to the plan's lock, but that none of the cases has.
func UntriedFaults(p *scenarios.Plan, cases []Case) (names []string) {
	for f := range numAllFaults {
		if canOccur(f, p) && !slices.ContainsFunc(cases, func(c Case) bool { return c.faults[f] > 0 }) {
			names = append(names, f.String())
		}
	}
	return names
}

func isWorthSurveying(f Fault, p *scenarios.Plan) bool {
	switch f {
	case partition:
		return p.Recipe.Defines("holds")
	case clockJump:
		return usesWallClock(p) || unsearchableReason(p, &Options{}) != ""
	}
	return true
}

// WorstStatus returns the verdict for a whole survey, which is the most severe status among the outcomes.
func WorstStatus(outcomes []*LockVerdict) Status {
	for _, status := range []Status{Fail, Inconclusive, FencingNeeded} {
		if slices.ContainsFunc(outcomes, func(out *LockVerdict) bool { return out.Status() == status }) {
			return status
		}
	}
	return Pass
}

// Including returns a copy of out that also has the uses and warnings of the case without faults. The other cases of a [Survey]
// leave those to that case, although a check of one of them alone would have them.
func (out *LockVerdict) Including(faultless *LockVerdict) *LockVerdict {
	if out.Mistake != nil {
		return out
	}
	all := *out
	all.Result = new(*out.Result)
	all.trials = faultless.trials
	all.addTrials(out.trials)
	all.tolerance.add(faultless.tolerance)
	all.Unreached = intersect(slices.Clone(out.Unreached), faultless.Unreached)
	return &all
}

// SurveyDetails is like [LockVerdict.Details], but combines the outcomes of all cases of a [Survey], and is shorter. The bounds
// come last.
func SurveyDetails(p *scenarios.Plan, outcomes []*LockVerdict) []Detail {
	first := *outcomes[0]
	first.Result = new(*first.Result)
	all := &LockVerdict{Plan: p, Result: &Result{Unreached: slices.Clone(first.Unreached)}}
	for _, out := range outcomes {
		all.Unreached = intersect(all.Unreached, out.Unreached)
		first.tolerance.add(out.tolerance)
		first.addTrials(out.trials)
		if out.wakeupWarnings() != nil {
			first.missedWakeup = cmp.Or(first.missedWakeup, out.missedWakeup)
		}
		first.idleReaders = first.idleReaders || out.idleReaders
		first.Budget[Takeover] = max(first.Budget[Takeover], out.Budget[Takeover]) // the assumptions must say which were tried
		if out.Plan.World.NewSession {                                             // the assumptions must say what follows an expiry
			first.Budget[Expiry] = max(first.Budget[Expiry], out.Budget[Expiry])
		}
		for _, reason := range out.Reasons() {
			all.addDoubt(reason)
		}
	}
	details := slices.Concat(detail("warning", first.warnings()...), detail("assumptions", first.surveyAssumptions(outcomes)...))
	if WorstStatus(outcomes) != Fail { // they qualify only the absence of a bug
		details = slices.Concat(details, detail("limits", append(all.Reasons(), first.useLimits()...)...), all.unreachedDetail())
	}
	if endedEarly := len(outcomes) == 1 && first.Mistake != nil; endedEarly {
		return append(details, detail("bounds", first.describeBounds(0))...)
	}
	return append(details, detail("bounds", first.surveyBounds(len(p.Processes))...)...)
}

// surveyBounds describes the bounds of a survey whose uses are those of out.
func (out *LockVerdict) surveyBounds(clients int) []string {
	key := "survey.bounds"
	if out.ChecksWrites() {
		key = "survey.bounds.writes"
	}
	lines := []string{msg.T(key, "n", clients)}
	var uses []string
	for _, t := range out.trials {
		if t.finding == nil && t.isComplete && t.name != secondRoundUse { // a second round also has a row
			uses = append(uses, useName(t.name))
		}
	}
	if uses != nil {
		lines = append(lines, surveyText.T("bounds.also", "cases", i18n.ListAll(uses)))
	}
	return lines
}

// UseBounds describes the small case in which the counterexample was found, or returns "" if it is from the main search.
func (out *LockVerdict) UseBounds() string {
	if out.failedUse == "" {
		return ""
	}
	return envMsg.T("survey.use", "use", useName(out.failedUse), "bounds", out.describeBounds(0))
}
