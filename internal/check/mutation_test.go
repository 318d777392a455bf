package check

import (
	"flag"
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
)

var mutantSample = flag.Uint64("check.mutants", 0, "TestMutants checks one in this many mutants, chosen by -check.seed, or a sample if 0")

const survivorsFile = "testdata/surviving-mutants.txt"

// TestMutants checks that the checker rejects every mutant of every correct built-in lock, except for the harmless ones
// in survivorsFile. It also checks the board of each counterexample against its trace.
func TestMutants(t *testing.T) {
	tier.Slow(t)
	listed := readSurvivors(t)
	for _, r := range correctRecipes(t) {
		name, text := strings.TrimSuffix(r.Name, ".star"), r.Inlined()
		mutants, survivors := statementMutants(text), map[string]bool{}
		for _, m := range mutants {
			survivors[m.key] = listed[name+" | "+m.key]
			delete(listed, name+" | "+m.key)
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var judge *mutantJudge // slow to make, so only for a lock that has a mutant in the sample
			counts := map[mutantFate]int{}
			for _, m := range mutants {
				key := name + " | " + m.key
				if !isSampled(t, key) {
					continue
				}
				if judge == nil {
					judge = newMutantJudge(t, text)
				}
				fate, why := judge.fateOf(m.text)
				counts[fate]++
				if fate == survived && !survivors[m.key] {
					t.Errorf("unexplained survivor%s\n%s", why, key)
				} else if fate != survived && survivors[m.key] {
					t.Errorf("%s lists a mutant that is %s: %s\n%s", survivorsFile, fate, why, key)
				}
			}
			t.Log(counts)
		})
	}
	for key := range listed {
		t.Errorf("%s lists a mutant that does not exist:\n%s", survivorsFile, key)
	}
}

// isSampled reports whether the mutant with the given key is in the sample. Editing one recipe does not change which of
// the other mutants are.
func isSampled(t *testing.T, key string) bool {
	h := fnv.New64a()
	fmt.Fprint(h, *firstSeed, key)
	hash := h.Sum64() >> 32
	if *mutantSample > 0 {
		return hash%*mutantSample == 0
	}
	// The sample is one bucket. LOCKSTEP_SAMPLE=all tries four, and the long suites try every mutant.
	const buckets = 120
	return slices.Contains(tier.FirstAndSample(t, 0, []uint64{0, 30, 60, 90}, "mutants"), hash%buckets)
}

// correctRecipes returns every lock in the recipe directory that does not declare itself faulty.
func correctRecipes(t *testing.T) (all []*recipe.Recipe) {
	files, _ := filepath.Glob("../../lock/recipes/*.star")
	if len(files) < len(recipe.Names()) {
		t.Fatalf("found only %d recipe files", len(files))
	}
	for _, file := range files {
		r, err := recipe.Read(filepath.Base(file), recipe.Library)
		if err != nil {
			t.Fatal(err)
		}
		if r.IsLock() && !r.Faulty {
			all = append(all, r)
		}
	}
	return all
}

// readSurvivors returns the set of mutants in survivorsFile, as "RECIPE | FUNCTION | OPERATOR | STATEMENT".
func readSurvivors(t *testing.T) map[string]bool {
	text, err := os.ReadFile(survivorsFile)
	if err != nil {
		t.Fatal(err)
	}
	all, hasReason := map[string]bool{}, false
	for i, line := range strings.Split(string(text), "\n") {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			hasReason = line != ""
			continue
		}
		recipes, key, ok := strings.Cut(line, " | ")
		if !ok || !hasReason {
			t.Fatalf("%s:%d: want a comment with the reason, followed by lines of RECIPES | FUNCTION | OPERATOR | STATEMENT", survivorsFile, i+1)
		}
		for name := range strings.FieldsSeq(recipes) {
			all[name+" | "+key] = true
		}
	}
	return all
}

type mutantFate string

const (
	invalid  mutantFate = "invalid" // the mutant does not load
	killed   mutantFate = "killed"
	survived mutantFate = "survived"
)

// mutantJudge compares the mutants of one recipe with the original.
type mutantJudge struct {
	t        *testing.T
	original string
	trials   []mutantTrial
	outcomes []*LockVerdict // the original's outcome in each trial, or nil until it is needed
}

func newMutantJudge(t *testing.T, original string) *mutantJudge {
	p, err := mutantPlan(original, 2)
	if err != nil {
		t.Fatal(err)
	}
	j := &mutantJudge{t: t, original: original, trials: mutantTrials(p)}
	j.outcomes = make([]*LockVerdict, len(j.trials))
	if !j.withstands(0) {
		t.Fatalf("the recipe fails its simplest trial: %s", j.outcomes[0].Verdict(p))
	}
	return j
}

// withstands reports whether the original has no bug in trial i, as far as the checker can tell.
func (j *mutantJudge) withstands(i int) bool {
	if j.outcomes[i] == nil {
		j.outcomes[i] = j.trials[i].run(j.t, j.original)
	}
	out := j.outcomes[i]
	return out.Holds() || out.randomOnly && out.Mistake == nil
}

// fateOf checks a mutant in the trials that the original withstands, until one of them kills it. That takes a FAIL, or
// NEEDS FENCING where the original has a PASS. An inconclusive check kills nothing.
func (j *mutantJudge) fateOf(mutant string) (fate mutantFate, why string) {
	if _, err := mutantPlan(mutant, 2); err != nil {
		return invalid, err.Error()
	}
	for i, tr := range j.trials {
		if !j.withstands(i) {
			continue
		}
		out, was := tr.run(j.t, mutant), j.outcomes[i].Status()
		verdict := fmt.Sprintf("%d clients, %s: %s", tr.clients, tr.Flags, out.Verdict(out.Plan))
		switch status := out.Status(); {
		case status == Fail, status == FencingNeeded && was == Pass:
			checkBoard(j.t, out.Found())
			return killed, verdict
		case out.slowHandover > 0 && why == "":
			why = " (the verdict warns of slow progress)"
		case status == Inconclusive && !out.randomOnly && why == "":
			why = " (" + verdict + ")"
		}
	}
	return survived, why
}
