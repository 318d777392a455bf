package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// The cases in this file are the grader's further checks, applied to any lock. They go beyond the survey's bound of one
// fault on one server.

// extraStates is the default limit of each of their searches. It keeps a search to seconds.
const extraStates = 200_000

// An ExtraCase is the result of a check beyond the bounds of a [Survey]. A violation counts for the survey's verdict, but an
// inconclusive outcome does not.
type ExtraCase struct {
	Outcome     *LockVerdict
	Bounds      string          // describes what was tried
	BriefBounds string          // replaces Bounds where one line must do, or is ""
	Stall       *Counterexample // if Outcome has no bug, a lock-out that the end of a lease would end, or nil

	// These concern Outcome.Mistake, or else Stall.
	Description string
	Flags       string // flags of "lockstep check" that fail with that run, or "" if there are none
	Retries     int    // of a failed job in that run
}

// An extraSpec defines an extra case.
type extraSpec struct {
	name   string
	fits   func(*scenarios.Plan, Open) bool // the case concerns the lock
	canRun func(*extraSurvey) bool          // the lock has survived the faults that the case builds on
	run    extraCheck
}

var extraSpecs = []extraSpec{
	{"fault-pairs", isRecipe, (*extraSurvey).canCombineFaults, (*extraSurvey).combineFaults},
	{laggingServerUse, isZooKeeperRecipe, (*extraSurvey).canLag, (*extraSurvey).lag},
	{"new-session", endsAtExpiry, (*extraSurvey).canOpenNewSession, (*extraSurvey).openNewSession},
	{"election", hasZooKeeperToken, (*extraSurvey).canElect, (*extraSurvey).elect},
}

func isRecipe(_ *scenarios.Plan, open Open) bool { return open.Jobs }

func isZooKeeperRecipe(p *scenarios.Plan, open Open) bool { return open.Jobs && serviceOf(p).Sessions }

func endsAtExpiry(p *scenarios.Plan, _ Open) bool {
	return serviceOf(p).Sessions && !p.World.NewSession
}

func hasZooKeeperToken(p *scenarios.Plan, open Open) bool {
	return isZooKeeperRecipe(p, open) && issuesTokens(p)
}

// ExtraCases returns the names of the extra cases that concern a lock: combined faults, a lagging server, a new session and
// leader elections. w is what the caller applies to all cases.
func ExtraCases(p *scenarios.Plan, w Workload, open Open) (names []string) {
	for _, spec := range extraSpecs {
		if spec.fits(w.Apply(p), open) {
			names = append(names, spec.name)
		}
	}
	return names
}

// Survivals holds all that the extra cases need to know of a [Survey]: which of its cases have run and found no bug.
type Survivals struct {
	faults    [NumFaults]bool
	faultless bool
	timeout   bool
	canLag    bool // see [LockVerdict.canTryLag]
}

// Add records the outcome of the named case.
func (s *Survivals) Add(name string, out *LockVerdict) {
	if out.Mistake == nil {
		s.Presume(name)
	}
	if name == LostReply.String() {
		s.canLag = out.canTryLag()
	}
}

// Presume records that the named case is expected to find no bug.
func (s *Survivals) Presume(name string) {
	for f := range NumFaults {
		s.faults[f] = s.faults[f] || name == f.String()
	}
	s.faultless = s.faultless || name == faultlessCase
	s.timeout = s.timeout || name == timeoutCase
	s.canLag = s.canLag || name == LostReply.String()
}

// RunExtraCase runs one of [ExtraCases]. w and retries are what the caller has applied to all cases of the [Survey]. A fault
// that breaks the lock on its own is left out, because its failure would hide any other. If that leaves nothing to try, the
// result is nil.
func RunExtraCase(ctx context.Context, name string, p *scenarios.Plan, w Workload, retries int, o Options, survived Survivals) (*ExtraCase, error) {
	o.MostStates = cmp.Or(o.MostStates, extraStates)
	o.Runs = -1
	o.skipVariants = true
	s := extraSurvey{plan: p, workload: w, retries: retries, options: o, survived: survived}
	spec := extraSpecs[slices.IndexFunc(extraSpecs, func(spec extraSpec) bool { return spec.name == name })]
	if !spec.canRun(&s) {
		return nil, nil
	}
	c, err := s.runPastStalls(ctx, spec.run)
	return &c, err
}

// An extraCheck runs one extra case.
type extraCheck func(*extraSurvey, context.Context) (ExtraCase, error)

// runPastStalls runs a case. A search stops at its first violation, so if that is only a stall, it runs the case again to find
// any other.
func (s extraSurvey) runPastStalls(ctx context.Context, check extraCheck) (ExtraCase, error) {
	c, err := s.run(ctx, check)
	if err != nil || !c.Outcome.Mistake.isLeaseStall() {
		return c, err
	}
	s.options.ignoreLeaseStalls = true
	past, err := s.run(ctx, check)
	if err != nil || past.Outcome.Mistake != nil {
		return past, err
	}
	c.Stall = c.Outcome.Mistake
	c.Outcome = past.Outcome
	return c, nil
}

// run makes a case inconclusive if it runs out of time or reaches invalid code.
func (s *extraSurvey) run(ctx context.Context, check extraCheck) (ExtraCase, error) {
	c, err := check(s, ctx)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		c.Outcome = inconclusiveOutcome(s.plan, surveyText.T("out-of-time"))
	case errors.Is(err, recipe.ErrInvalidCode):
		c.Outcome = inconclusiveOutcome(s.plan, i18n.ErrorText(err))
	default:
		return c, err
	}
	return c, nil
}

func inconclusiveOutcome(p *scenarios.Plan, reason string) *LockVerdict {
	out := &LockVerdict{Plan: p, Result: &Result{}}
	out.addDoubt(reason)
	return out
}

// extraSurvey holds the arguments of [RunExtraCase].
type extraSurvey struct {
	plan     *scenarios.Plan
	workload Workload
	retries  int
	options  Options
	survived Survivals
}

// searchByFlags searches as "lockstep check" does, so that the command finds the same counterexample.
func (s *extraSurvey) searchByFlags(ctx context.Context, w Workload, retries int, b Budget) (*LockVerdict, error) {
	sizes, err := PlansBySize(s.plan, w, retries, s.options.Open.Jobs)
	if err != nil {
		return nil, err
	}
	o := s.options
	o.Budget = b
	o.Open = Open{} // the other uses of the lock are no part of these cases
	return Run(ctx, sizes, o)
}

// survivedFaults returns the faults to combine. As in the course, an expiry is not among them: it can happen in every
// state, and would use up the search.
func (s *extraSurvey) survivedFaults() faultMix {
	mix := faultMix{timeout: s.survived.timeout}
	for _, f := range []Fault{Crash, LostRequest, LostReply, LostConnection, Restart} {
		if s.survived.faults[f] {
			mix.Budget[f] = 1
		}
	}
	return mix
}

// splitForSearch divides a mix into parts that each fit a search. A restart is paired only with the lost messages, because it matters
// where a client looks for a znode that it may have created.
func (mix faultMix) splitForSearch() []faultMix {
	restart := faultMix{Budget: Budget{Restart: mix.Budget[Restart]}}
	mixes := mix.without(restart).splitLostConnection()
	if mix.Budget[Restart] > 0 {
		losses := faultMix{Budget: Budget{LostRequest: mix.Budget[LostRequest], LostReply: mix.Budget[LostReply]}}
		mixes = append(mixes, restart.with(losses))
	}
	return mixes
}

// names returns the cases of the survey that the mix combines.
func (mix faultMix) names() (names []string) {
	if mix.timeout {
		names = append(names, timeoutCase)
	}
	for f, n := range mix.Budget {
		if n > 0 {
			names = append(names, Fault(f).String())
		}
	}
	return names
}

// contenders returns the smallest number of clients of which one has to wait.
func contenders(p *scenarios.Plan) int { return max(2, ContendingClients(p)) }

func (s *extraSurvey) canCombineFaults() bool {
	hasContenders := len(s.plan.Processes) >= contenders(s.plan)
	return hasContenders && len(s.survivedFaults().names()) > 1
}

func (s *extraSurvey) combineFaults(ctx context.Context) (ExtraCase, error) {
	all := s.survivedFaults()
	clients := contenders(s.plan)
	c := ExtraCase{Bounds: surveyText.T("bounds.pairs", "n", clients, "faults", i18n.ListAll(all.names()))}
	c.BriefBounds = surveyText.T("pairs", "n", clients)
	w := Workload{Hold: s.workload.Hold, Writes: s.workload.Writes || issuesTokens(s.plan)}
	for _, p := range plansByMode(s.plan) {
		search := func(mix faultMix) (*LockVerdict, error) {
			bounded := mapJobs(planForMix(p, mix, clients), s.workload.limitTimeouts)
			if s.pairRetries() == 0 {
				bounded = mapJobs(bounded, withoutRetry)
			}
			return searchMix(ctx, w.Apply(bounded), s.options, mix)
		}
		for _, mix := range all.splitForSearch() {
			out, err := withFewestFaults(mix, search)
			if err != nil {
				return c, err
			}
			// Two readers never exclude each other, but the writers have a search of their own.
			if p.Recipe.Modes() != nil && out.Uncontended() && len(out.Doubts) == 1 {
				out.Doubts = nil
			}
			if c.Outcome == nil || out.isWorseThan(c.Outcome) {
				c.Outcome = out
			}
			if out.Mistake != nil {
				return s.explainCombination(ctx, c)
			}
		}
	}
	return c, nil
}

// pairRetries returns how often a client of the combined faults may try again. The grader's client does so once.
func (s *extraSurvey) pairRetries() int {
	if s.options.Open.Retries {
		return max(s.retries, 1)
	}
	return s.retries
}

// withoutRetry returns a job of [planForMix] in which a failed acquire ends the job.
func withoutRetry(job []scenarios.JobTask) []scenarios.JobTask {
	if job[0].Does == "try" {
		return slices.Concat(job[0].Do, job[1:])
	}
	return job
}

// plansByMode returns, for each mode of the lock, a plan whose [firstRound] uses that mode.
func plansByMode(p *scenarios.Plan) []*scenarios.Plan {
	isDowngrade := func(p *scenarios.Plan) bool { return countAcquires(p.Job(p.Processes[0])) > 1 }
	all := Mixes(p.LimitClients(1))
	return append(all[:1:1], slices.DeleteFunc(all[1:], isDowngrade)...)
}

// explainCombination completes a case that has failed. The grader's clients have names and jobs that no flags select, so it
// prefers a run that flags can repeat.
func (s *extraSurvey) explainCombination(ctx context.Context, c ExtraCase) (ExtraCase, error) {
	found := c.Outcome.Mistake
	mix := found.suffered
	w := s.workload
	retries := s.pairRetries()
	flags := mix.Budget.Flags()
	if mix.timeout {
		w.Timeout = w.limitTimeout(surveyTimeout)
		flags += fmt.Sprintf(" --give-up %v", w.Timeout)
	}
	flags += fmt.Sprintf(" --again %d", retries)
	if found.blamesToken() {
		w.Writes = true
		flags += " --writes"
	}
	byFlags := *s
	byFlags.options.ignoreLeaseStalls = false // as in the command
	repeated, err := byFlags.searchByFlags(ctx, w, retries, mix.Budget)
	if err != nil {
		return c, err
	}
	isMilder := repeated.Mistake.isLeaseStall() && !found.isLeaseStall()
	if repeated.Mistake != nil && !isMilder {
		c.Outcome = repeated
		c.Flags = flags
		c.Retries = retries
	}
	faults := msg.T("bounds.no-faults")
	if names := mix.names(); names != nil {
		faults = i18n.ListAll(names)
	}
	c.Description = surveyText.T("found.pairs", "faults", faults, "violation", c.Outcome.Mistake)
	return c, nil
}

func (s *extraSurvey) canLag() bool { return s.survived.canLag }

func (s *extraSurvey) lag(ctx context.Context) (ExtraCase, error) {
	c := ExtraCase{Bounds: surveyText.T("bounds.lag")}
	out, err := runLagInEachMode(ctx, s.plan)
	c.Outcome = out
	if out.hasMistake() {
		c.Flags = fmt.Sprintf("--%v 1", LostReply) // see LockVerdict.TryLaggingServer
		c.Description = out.Notes[0]
	}
	return c, err
}

func (s *extraSurvey) canOpenNewSession() bool { return s.survived.faults[Expiry] }

func (s *extraSurvey) openNewSession(ctx context.Context) (ExtraCase, error) {
	c := ExtraCase{Bounds: surveyText.T("bounds.new-session")}
	flags := "--new-session"
	w := s.workload
	w.NewSession = true
	if issuesTokens(s.plan) {
		w.Writes = true
		flags += " --writes"
	}
	out, err := s.searchByFlags(ctx, w, s.retries, Budget{Expiry: 1})
	c.Outcome = out
	c.Retries = s.retries
	if !s.options.ignoreLeaseStalls { // otherwise the command would stop at the stall
		c.Flags = flags
	}
	if out.hasMistake() {
		c.Description = surveyText.T("found.new-session", "violation", out.Mistake)
	}
	return c, err
}

func (s *extraSurvey) canElect() bool { return s.survived.faultless }

func (s *extraSurvey) elect(ctx context.Context) (ExtraCase, error) {
	c := ExtraCase{Bounds: surveyText.T("bounds.election", "n", maxElections), Outcome: &LockVerdict{Plan: s.plan, Result: &Result{Complete: true}}}
	for _, p := range plansByMode(s.plan) {
		if acquire, _ := firstRound(p); slices.Contains(readerModes(p), acquire.Mode) { // a reader does not use the account
			continue
		}
		f, err := findElectionFailure(ctx, p)
		if f != nil {
			c.Outcome = ensembleVerdict(f)
			c.Description = surveyText.T("found.election", "violation", f)
		}
		if f != nil || err != nil {
			return c, err
		}
	}
	return c, nil
}
