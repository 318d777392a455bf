package check

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

var (
	recipeCount = flag.Int("check.recipes", 0, "number of recipes for TestEnginesAgreeOnGeneratedRecipes, or 0 for a sample")
	firstSeed   = flag.Uint64("check.seed", 0, "first seed for TestEnginesAgreeOnGeneratedRecipes, and seed for the sample of TestMutants")
)

// recipePlan wraps the text of a recipe in the scenario that "lockstep check" uses for a bare recipe.
func recipePlan(text string, clients int) (*scenarios.Plan, error) {
	s, err := scenarios.Parse("mine.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\nparams: {n: {default: %d, min: 1}}\nprocesses: = n\n"+
		"job: {hold: 5s}\nscript: [start: all]\nlock: mine.star\nscripts:\n  mine.star: |\n    %s\n", clients, strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    ")))
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

func mustCheck(t testing.TB, p *scenarios.Plan, w Workload, o Options) *LockVerdict {
	t.Helper()
	sizes, err := PlansBySize(p, w, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Run(t.Context(), sizes, o)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// checkWithRandomRuns checks a plan with random runs only, without the exhaustive search.
func checkWithRandomRuns(t *testing.T, p *scenarios.Plan, w Workload, o Options, runs int) *Result {
	t.Helper()
	r, mixes := &Result{}, Mixes(p)
	for _, mix := range mixes {
		if err := randomRuns(t.Context(), w.Apply(mix), &o, runs/len(mixes), false, r); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

var commentPattern = regexp.MustCompile(`(?m) *# .*$`)

// TestEnginesAgreeOnGeneratedRecipes checks generated recipes with each engine alone. The search must never pass a recipe in which a random
// run finds a violation, and a restyling must never change the search's verdict.
func TestEnginesAgreeOnGeneratedRecipes(t *testing.T) {
	tier.Slow(t)
	bases := slices.Concat(recipe.Recipes(), redisBases(t), databaseBases(t), zooKeeperBases(t))
	d := &differentialTest{t: t, seen: map[string]bool{}, verdicts: map[Status]int{}, services: map[recipe.Service]int{}, styles: map[string]int{}}
	checkSeed := func(seed uint64) { d.checkMutant(bases[seed%uint64(len(bases))], seed) }
	if *recipeCount == 0 {
		for _, offset := range tier.Sample(t, 24, tier.Range(0, 119), "generated recipes") {
			checkSeed(*firstSeed + uint64(offset))
		}
	}
	for seed := *firstSeed; len(d.seen) < *recipeCount; seed++ {
		checkSeed(seed)
	}
	t.Logf("%d recipes: %v; %v; restylings: %v; random runs refuted %d; %d more use clusters",
		len(d.seen), d.verdicts, d.services, d.styles, d.numRefuted, d.numClusters)
	if n := len(d.seen); n >= 100 && (len(d.services) < 3 || d.verdicts[Pass] < n/10 || d.numRefuted < n/10 || d.verdicts[Inconclusive] > n/20) {
		t.Error("the sample must cover every service, passes and failures, with at most 5% inconclusive")
	}
}

// differentialTest holds the statistics that TestEnginesAgreeOnGeneratedRecipes collects about its recipes.
type differentialTest struct {
	t           *testing.T
	seen        map[string]bool // texts of the recipes compared so far
	verdicts    map[Status]int
	services    map[recipe.Service]int
	styles      map[string]int // number of uses of each restyling
	numRefuted  int            // recipes in which a random run found a bug
	numClusters int            // recipes skipped because they need a cluster
}

// A specimen is a generated recipe together with the conditions under which it is checked.
type specimen struct {
	name     string // description for failure messages
	text     string
	service  recipe.Service
	clients  int
	plan     *scenarios.Plan
	workload Workload
	options  Options
}

// checkMutant derives a recipe from base, and compares the engines on it and on one restyling of it.
func (d *differentialTest) checkMutant(base *recipe.Recipe, seed uint64) {
	rng := rand.New(rand.NewPCG(seed, 24))
	text := commentPattern.ReplaceAllString(base.Inlined(), "")
	for range []int{0, 1, 1, 1, 2}[rng.IntN(5)] {
		text = mutate(text, rng)
	}
	clients := 3
	if base.Modes() != nil || base.Mentions("background", "watch_state", "transaction") {
		clients = 2
	}
	if strings.Contains(text, "COMMIT") && seed%4 > 0 { // transactions take many steps
		clients = 2
	}
	p, err := recipePlan(text, clients)
	if err != nil || d.seen[text] {
		return // the mutant does not compile, or is not new
	}
	cases := slices.DeleteFunc(Survey(p), func(c Case) bool { return c.faults[partition]+c.faults[clockJump] > 0 })
	c := cases[rng.IntN(len(cases))]
	s := specimen{name: fmt.Sprintf("seed %d, %s %s", seed, base.Name, c.Flags), text: text, service: base.On, clients: clients,
		plan: p, workload: c.Workload, options: c.Options(Options{Runs: -1, MostStates: 200_000})}
	out := mustCheck(d.t, p, s.workload, s.options)
	if out.randomOnly {
		d.numClusters++
		if out.Status() != Inconclusive {
			d.t.Errorf("seed %d: the search gave a verdict on a cluster", seed)
		}
		return
	}
	d.compareEngines(s, out)
	if out.Status() != Inconclusive {
		d.checkRestyling(s, out)
	}
}

// compareEngines checks that random runs of a specimen do not contradict out, the outcome of its search.
func (d *differentialTest) compareEngines(s specimen, out *LockVerdict) {
	d.seen[s.text] = true
	d.verdicts[out.Status()]++
	d.services[s.service]++
	if out.Status() == Inconclusive {
		d.t.Logf("%s: inconclusive: %v", s.name, out.Doubts)
		return
	}
	random := checkWithRandomRuns(d.t, s.plan, s.workload, s.options, 60)
	if f := random.Found(); f != nil && (out.Status() == Pass || out.Holds() && random.Mistake != nil) {
		d.t.Errorf("%s: the search reports %s, but a random run finds that %v\n%s\n%s", s.name, out.Status().Label(), f, s.text, transcript(f))
	} else if random.Mistake != nil {
		d.numRefuted++
	}
}

// checkRestyling applies the least used restyling that fits a specimen, and checks that the verdict is still that of out.
func (d *differentialTest) checkRestyling(s specimen, out *LockVerdict) {
	rarestFirst := func(a, b restyling) int { return d.styles[a.name] - d.styles[b.name] }
	for _, style := range slices.SortedStableFunc(slices.Values(restylings), rarestFirst) {
		styled := style.apply(s.text)
		if styled == "" || d.seen[styled] || style.onlyIfCorrect && (!out.Holds() || s.options.Budget[Restart] > 0 || s.workload.Rounds > 1) {
			continue
		}
		p, err := recipePlan(styled, s.clients)
		if err != nil {
			d.t.Fatalf("%s, %s: %v", s.name, style.name, err)
		}
		d.styles[style.name]++
		s.text, s.plan = styled, p
		s.options.MostStates *= 10
		other := mustCheck(d.t, p, s.workload, s.options)
		d.compareEngines(s, other)
		if other.Status() != out.Status() {
			d.t.Errorf("%s, %s: %s\nbut before: %s\n%s", s.name, style.name, other.Verdict(p), out.Verdict(p), styled)
		}
		return
	}
}

// A recipe that ignores a repeated release needs a new token for each round. With the client's name as its token, it
// passes one round, and the second round that a check adds by default finds the bug.
func TestSecondRoundFindsReusedToken(t *testing.T) {
	text := strings.ReplaceAll(readBase(t, "redis/token-list").Inlined(), "unique()", "my.name")
	p, err := recipePlan(text, 2)
	if err != nil {
		t.Fatal(err)
	}
	searchOnly := Options{Runs: -1}
	if out := mustCheck(t, p, Workload{Rounds: 1}, searchOnly); out.Status() != Pass {
		t.Errorf("with one round: %s, want PASS", out.Verdict(p))
	}
	if out := mustCheck(t, p, Workload{}, searchOnly); out.Status() != Fail {
		t.Errorf("by default: %s, want FAIL", out.Verdict(p))
	}
}

func transcript(f *Counterexample) string {
	var b strings.Builder
	for line := range story.Counterexample(f.Run.Trace) {
		fmt.Fprintln(&b, line.Format(8))
	}
	return b.String() + f.Explanation()
}
