package check

import (
	"cmp"
	"flag"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

const (
	explorerSample = 6      // number of trials that plain "go test" tries
	searchStates   = 50_000 // limit on the search's states in one trial
)

var explorerStates = flag.Int("check.cap", 4_000, "limit on the explorer's states for one lock and one fault")

var explorerBudgets = []Budget{noFaults, oneCrash, oneExpiry, oneLostReply, oneLostConnection, oneDeletion}

// An explorerTrial is a lock and a fault for which the explorer and the search must agree.
type explorerTrial struct {
	lock   string
	text   string
	budget Budget

	newSession bool
}

// An explorerResult summarizes a trial for the log.
type explorerResult string

const (
	foundBug       explorerResult = "found a bug"
	finished       explorerResult = "finished"
	finishedInTime explorerResult = "finished within its limits on time"
	reachedCap     explorerResult = "reached its cap"
	notCompared    explorerResult = "did not run, because the search was inconclusive or found a client stuck"
)

// TestExplorerAgreesWithSearch compares the search with the unreduced explorer, for two clients and at most one fault.
// "make long SUITE=explorer" tries every lock under every fault.
func TestExplorerAgreesWithSearch(t *testing.T) {
	tier.Slow(t)
	all := explorerTrials(t)
	tried := 0
	locks := map[string]bool{}
	results := map[explorerResult]int{}
	for _, trial := range tier.Sample(t, explorerSample, all, "explorer") {
		t.Run(trial.name(), func(t *testing.T) {
			tried++
			locks[trial.lock] = true
			results[trial.compare(t)]++
		})
	}
	t.Logf("tried %d of %d pairs of a lock and a fault, with %d locks", tried, len(all), len(locks))
	for _, result := range []explorerResult{foundBug, finished, finishedInTime, reachedCap, notCompared} {
		t.Logf("%4d: the explorer %s", results[result], result)
	}
}

// explorerTrials returns the trials of the corpus, the built-in locks and testdata/cases. A broken lock of the corpus
// has only the fault of its case.
func explorerTrials(t *testing.T) (all []explorerTrial) {
	t.Helper()
	for _, c := range readCorpus(t) {
		if c.Break != "" {
			all = append(all, explorerTrial{"laws/" + c.lock + "/" + c.Break, c.text, c.budget, false})
		}
	}
	for _, r := range recipe.Recipes() {
		if r.IsLock() {
			all = append(all, underEveryFault(t, "built-in/"+r.Name, r.Inlined())...)
		}
	}
	for _, dir := range []string{"laws", "cases"} {
		files, _ := filepath.Glob(filepath.Join("testdata", dir, "*.star"))
		for _, file := range files {
			all = append(all, underEveryFault(t, dir+"/"+filepath.Base(file), readTestFile(t, file))...)
		}
	}
	return all
}

// underEveryFault returns a trial for each fault that applies to a lock, or none if only random runs can check the lock.
func underEveryFault(t *testing.T, name, text string) (trials []explorerTrial) {
	t.Helper()
	p := mustPlan(t, text, explorerClients)
	for _, b := range explorerBudgets {
		o := &Options{Budget: b}
		if o.validate(p) == nil && unsearchableReason(p, o) == "" {
			trials = append(trials, explorerTrial{name, text, b, false})
			if b == oneExpiry && serviceOf(p).Sessions {
				trials = append(trials, explorerTrial{name, text, b, true})
			}
		}
	}
	return trials
}

func (trial *explorerTrial) name() string {
	if trial.newSession {
		return trial.lock + "/new-session"
	}
	if f := slices.Index(trial.budget[:], 1); f >= 0 {
		return trial.lock + "/" + Fault(f).String()
	}
	return trial.lock + "/no-faults"
}

func (trial *explorerTrial) compare(t *testing.T) explorerResult {
	p := Workload{NewSession: trial.newSession}.Apply(mustPlan(t, trial.text, explorerClients))
	oneRound := Workload{Rounds: 1, NewSession: trial.newSession}
	out := mustCheck(t, p, oneRound, Options{Budget: trial.budget, Runs: -1, MostStates: searchStates, skipVariants: true})
	if !canBeContradicted(out) {
		return notCompared
	}
	e := explore(t, p, trial.budget, *explorerStates)
	t.Logf("%s after %d states; the explorer %s after %d", out.Status().Label(), out.States, e.result(), e.states)
	command := commandLine(explorerClients, trial.budget, oneRound)
	if v := e.missedBy(out); v != nil {
		t.Errorf("the explorer finds that %s, but the search gives %s\n%s\n%s\npath: %q",
			v.kind.describe(p), out.Verdict(p), command, trial.text, v.path)
	}
	if e.contradicts(out) {
		t.Errorf("the explorer finishes without the violation of %s\n%s\n%s\n%s",
			out.Verdict(p), command, trial.text, transcript(out.Found()))
	}
	return e.result()
}

// canBeContradicted reports whether any exploration could disagree with the search. None can refute a failure of
// progress, because the explorer finds no livelocks.
func canBeContradicted(out *LockVerdict) bool {
	isStuck := out.Mistake != nil && out.Mistake.Kind == Stuck
	return out.Status() != Inconclusive && !isStuck
}

func (e *exploration) result() explorerResult {
	switch {
	case e.bug != nil:
		return foundBug
	case e.capped:
		return reachedCap
	case e.limitedTime:
		return finishedInTime
	}
	return finished
}

// missedBy returns a violation that the explorer has found and that the search's verdict denies, or nil.
func (e *exploration) missedBy(out *LockVerdict) *exploredViolation {
	switch out.Status() {
	case Pass:
		return cmp.Or(e.bug, e.fencing)
	case FencingNeeded:
		return e.bug
	}
	return nil
}

// contradicts reports whether the search has found a violation of safety that the explorer should have found too.
func (e *exploration) contradicts(out *LockVerdict) bool {
	f := out.Found()
	if f == nil || f.Kind == Stuck {
		return false
	}
	if f.Kind == NeedsFencing && e.fencing != nil {
		return false
	}
	switch e.result() {
	case finished:
		return true
	case finishedInTime:
		return needsLittleTime(f)
	}
	return false
}

// needsLittleTime reports whether a counterexample stays within the explorer's limits on time.
func needsLittleTime(f *Counterexample) bool {
	wakeups := map[string]int{}
	for _, step := range f.Run.Plan.Script {
		if step.Kind == scenarios.Fire && step.Count > 0 {
			wakeups[step.Pick.Node]++
		}
		if step.Kind == scenarios.Skip || wakeups[step.Pick.Node] > maxWakeups {
			return false
		}
	}
	return true
}

// An explorer that finds nothing would agree with every pass, so it must find these, which need different kinds of branch.
func TestExplorerFindsKnownViolations(t *testing.T) {
	corpus := readCorpus(t)
	for name, want := range map[string]ViolationKind{
		"queue/waiters deadlock/no-faults":           Stuck,
		"queue/persistent znode/crash":               Stuck,
		"queue/intact/lost-reply":                    Stuck,
		"queue/intact/expiry":                        NeedsFencing,
		"queue/intact/delete":                        NeedsFencing,
		"children/does not sort/no-faults":           TooManyHolders,
		"readwrite/readers ignore writers/no-faults": TooManyHolders,
		"ttl/never renews/no-faults":                 NeedsFencing,
		"redis-key/intact/expiry":                    NeedsFencing,
		"sql-row/shared row lock/no-faults":          TooManyHolders,
		"sql-row/intact/expiry":                      NeedsFencing,
	} {
		t.Run(name, func(t *testing.T) {
			c := corpus[slices.IndexFunc(corpus, func(c corpusCase) bool { return c.name() == name })]
			e := explore(t, mustPlan(t, c.text, explorerClients), c.budget, 1_000)
			if v := cmp.Or(e.bug, e.fencing); v == nil || v.kind != want {
				t.Errorf("after %d states, the explorer has found %v, want %q", e.states, v, want.shortName())
			}
		})
	}
}
