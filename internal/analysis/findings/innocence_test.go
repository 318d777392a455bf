package findings_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
)

// A trial is a lock with a case under which the checker has proved it correct.
type trial struct {
	recipe *recipe.Recipe
	writes bool
	name   string // of the case, as in internal/course/locklimits/limits.yaml
}

// faultSteps gives the steps that inject the fault of each case into a client.
var faultSteps = map[string][]string{
	"no-faults":       nil,
	"timeout":         nil,
	"second-round":    nil,
	"crash":           {"crash: CLIENT"},
	"restart":         {"crash: CLIENT", "wait: 20ms", "restart: CLIENT"},
	"lost-request":    {"drop request: CLIENT"},
	"lost-reply":      {"drop reply: CLIENT"},
	"lost-connection": {"disconnect: CLIENT"},
	"expiry":          {"expire: CLIENT"},
}

func provedTrials() (all []trial) {
	for _, name := range recipe.Names() {
		lockRecipe, _ := recipe.Find(name)
		results := locklimits.OfRecipe(lockRecipe)
		if results == nil {
			continue
		}
		// A permit that stays unused is only a warning, so the judge must find no violation in those cases either.
		correct := slices.Concat(results.Cases["proved"], results.Cases["unused-permit"])
		for _, c := range slices.Sorted(maps.Keys(faultSteps)) {
			hasSessions := lockRecipe.On == recipe.ZooKeeper
			if slices.Contains(correct, c) && (c != "expiry" || hasSessions) {
				all = append(all, trial{lockRecipe, results.Writes, c})
			}
		}
	}
	return all
}

// scenario returns a random run of the trial. One in three stops at a random moment, as a branch or a counterexample does.
func (tr trial) scenario(seed uint64) string {
	rng := rand.New(rand.NewPCG(seed, 0))
	pause := func() string { return fmt.Sprintf("%dms", 1+rng.IntN(randomrun.Pick(rng, []int{3, 12, 300}))) }
	var b strings.Builder
	fmt.Fprintf(&b, "lock: %s\nseed: %d\nworld: {jitter: %dms}\nprocesses:\n", tr.recipe.Name, seed+1, rng.IntN(3))
	clients := []string{"c1", "c2", "c3", "c4"}[:3+rng.IntN(2)]
	for _, client := range clients {
		fmt.Fprintf(&b, "  %s: [%s]\n", client, tr.job(rng, pause))
	}
	var steps []string
	struck := rng.IntN(len(clients))
	for i, client := range clients {
		steps = append(steps, "start: "+client, "wait: "+pause())
		for _, step := range faultSteps[tr.name] {
			if i == struck {
				steps = append(steps, strings.ReplaceAll(step, "CLIENT", randomrun.Pick(rand.New(rand.NewPCG(seed, 1)), clients[:i+1])))
			}
		}
	}
	if rng.IntN(3) == 0 {
		steps = append(steps, "wait: "+pause(), "stop: The end.")
	}
	return b.String() + "script:\n  - " + strings.Join(steps, "\n  - ") + "\n"
}

func (tr trial) job(rng *rand.Rand, pause func() string) string {
	var options []string
	release := "release"
	if modes := tr.recipe.Modes(); modes != nil {
		mode := randomrun.Pick(rng, modes)
		options = append(options, "mode: "+mode)
		release += ": " + mode
	}
	if tr.name == "timeout" {
		options = append(options, "within: "+pause())
	}
	acquire, hold := "acquire", "hold: "+pause()
	if options != nil {
		acquire += ": {" + strings.Join(options, ", ") + "}"
	}
	if tr.writes {
		hold = "read, " + hold + ", write"
	}
	tasks := acquire + ", " + hold + ", " + release
	if tr.name == "second-round" {
		tasks += ", " + tasks
	}
	return tasks + ", wait: 1s" // a client that closes its session at once would hide what it left behind
}

func TestCorrectLocksAreNotAccused(t *testing.T) {
	tier.Slow(t)
	seeds := tier.Sample(t, 250, tier.Range(0, 1999), "runs")
	trials := provedTrials()
	seen := map[findings.Status]int{}
	judged := 0
	for _, seed := range seeds {
		source := trials[seed%len(trials)].scenario(uint64(seed))
		rec := record(t, source)
		if rec.Stopped != nil { // the client had no session yet, or had finished
			continue
		}
		judged++
		for _, f := range rec.Findings().Findings {
			seen[f.Status]++
			if f.Status == findings.Violation {
				t.Errorf("the judge finds %+v in\n%s", f, source)
			}
		}
	}
	if judged < len(seeds)/2 {
		t.Errorf("only %d of %d runs could inject their faults", judged, len(seeds))
	}
	t.Logf("%d runs of %d pairs of a lock and a case have these findings: %v", judged, len(trials), seen)
	if seen[findings.Excused] == 0 || seen[findings.Undecided] == 0 {
		t.Errorf("the runs are too tame: %v", seen)
	}
}
