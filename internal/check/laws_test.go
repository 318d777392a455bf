package check

import (
	"cmp"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
)

const (
	lawSample = 40        // number of locks with features that plain "go test" tries
	lawStates = 1_000_000 // limit on the states of one check, which no lock of the corpus should reach
	lawRuns   = 5         // number of random runs for a lock that must pass
)

// A lawTrial is a case of the corpus with some features added.
type lawTrial struct {
	corpusCase
	features []string
	workload Workload
}

// TestHarmlessFeaturesChangeNoVerdict checks each case of the corpus as it is, and with features that real locks have.
// The verdict must always be the stated one. "make long SUITE=laws" tries every combination.
func TestHarmlessFeaturesChangeNoVerdict(t *testing.T) {
	tier.Slow(t)
	var all []lawTrial
	for _, c := range readCorpus(t) {
		all = append(all, lawTrials(t, c)...)
	}
	tried := 0
	verdicts := map[Status]int{}
	for _, trial := range tier.Sample(t, lawSample, all, "laws") {
		features := cmp.Or(strings.Join(trial.features, "+"), "plain")
		t.Run(trial.name()+"/"+features, func(t *testing.T) {
			tried++
			verdicts[trial.check(t)]++
		})
	}
	t.Logf("tried %d of %d locks: %v", tried, len(all), verdicts)
}

// lawTrials returns a case without features, and with each set of features that is harmless in it.
func lawTrials(t *testing.T, c corpusCase) []lawTrial {
	t.Helper()
	trials := []lawTrial{{corpusCase: c}}
	service := mustPlan(t, c.text, c.Clients).Recipe.On
	for _, set := range featureSets() {
		if trial, ok := withFeatures(c, service, set); ok {
			trials = append(trials, trial)
		}
	}
	return trials
}

// withFeatures adds features to a case. It reports whether all of them fit the lock and are harmless.
func withFeatures(c corpusCase, service recipe.Service, features []feature) (lawTrial, bool) {
	trial := lawTrial{corpusCase: c}
	for _, f := range features {
		trial.text = f.addTo(trial.text)
		if trial.text == "" || !f.isHarmlessIn(&c, service) {
			return trial, false
		}
		trial.features = append(trial.features, f.name)
		trial.workload.Timeout = max(trial.workload.Timeout, f.timeout)
	}
	return trial, true
}

// check compares the verdict with the stated one, and returns it. The search must find each violation without random
// runs, and random runs must not overrule a right pass.
func (trial *lawTrial) check(t *testing.T) Status {
	o := Options{Budget: trial.budget, Runs: -1, MostStates: lawStates}
	trial.workload.Rounds = trial.Rounds
	if trial.Uses {
		o.Open = allOpen
	}
	if trial.Want == Pass {
		o.Runs = lawRuns
	}
	out := mustCheck(t, mustPlan(t, trial.text, trial.Clients), trial.workload, o)
	if out.Status() != trial.Want {
		command := commandLine(trial.Clients, trial.budget, trial.workload)
		t.Errorf("want %s, got %s\n%s\n%s", trial.Want.Label(), out.Verdict(out.Plan), command, trial.text)
	}
	if f := out.Found(); f != nil {
		checkSavedCounterexample(t, f)
	}
	return out.Status()
}
