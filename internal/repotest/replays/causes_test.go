package replays

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/fact"
	"lockstep/internal/check"
	"lockstep/internal/recipe"
	"lockstep/internal/record/label"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// correctRecipe matches the files in the testdata that hold a lock without a known bug.
var correctRecipe = regexp.MustCompile(`\.right-|\.solution\.|/ok-[^/]*$|-ok\.star$|^internal/check/testdata/(laws|ports)/`)

// A namedPlan is a lock under its default workload.
type namedPlan struct {
	name string
	plan *scenarios.Plan
}

func correctLocks(t *testing.T) (all []namedPlan) {
	add := func(name string, s *scenarios.Scenario) {
		plan, err := s.Bind(nil)
		if err == nil && onZooKeeper(plan.Recipe.On) && plan.Recipe.IsLock() && !plan.Recipe.Faulty {
			all = append(all, namedPlan{name, plan})
		}
	}
	for _, name := range recipe.Names() {
		if s, err := scenarios.ForLock(name); err == nil {
			add(name, s)
		}
	}
	for _, file := range testdataRecipes(t) {
		if !correctRecipe.MatchString(file) {
			continue
		}
		if s, err := scenarios.Find(filepath.Join(root, file)); err == nil { // some answers need their exercise
			add(caseName(file), s)
		}
	}
	return all
}

// unsurvivableCases returns the faults that take the lock from its holder, each with and without writes to the account.
func unsurvivableCases(t *testing.T, plan *scenarios.Plan) (cases []check.Case) {
	for _, name := range []string{check.Expiry.String(), "delete"} {
		c := caseNamed(t, plan, name)
		for _, writes := range []bool{false, true} {
			c.Workload.Writes = writes
			cases = append(cases, c)
		}
	}
	return cases
}

func caseNamed(t *testing.T, plan *scenarios.Plan, name string) check.Case {
	survey := check.Survey(plan)
	i := slices.IndexFunc(survey, func(c check.Case) bool { return c.Name == name })
	if i < 0 {
		t.Fatalf("the survey has no case %s", name)
	}
	return survey[i]
}

// TestCorrectLocksAreNotBlamed requires that an expiry or an operator's deletion gives a correct lock no cause, other than a
// missing fencing token or a listing that it has ignored. "make long SUITE=causes" tries every lock.
func TestCorrectLocksAreNotBlamed(t *testing.T) {
	tier.Slow(t)
	all := correctLocks(t)
	if len(all) < 100 {
		t.Fatalf("found only %d correct locks", len(all))
	}
	for _, l := range tier.Sample(t, 4, all, "causes") {
		t.Run(l.name, func(t *testing.T) {
			t.Parallel()
			if found, _ := checkCase(l.plan, caseNamed(t, l.plan, check.Crash.String())); found != nil {
				t.Logf("the lock is not correct: %s", found) // such as one with a persistent znode
				return
			}
			for _, c := range unsurvivableCases(t, l.plan) {
				found, err := checkCase(l.plan, c)
				if err != nil {
					t.Fatal(err)
				}
				if found == nil {
					continue
				}
				if d := found.Diagnosis(); d != nil && d.Kind != cause.NoToken && !ignoresListing(found, d) {
					t.Errorf("%s, writes: %t: %s\n%s", strings.TrimSpace(c.Flags), c.Workload.Writes, d.English(), d.Source.Quote())
				}
			}
		})
	}
}

// ignoresListing reports whether the trace confirms that the blamed client has entered after a listing without its znode.
// Some of the locks do, because they were not written to survive an operator.
func ignoresListing(found *check.Counterexample, d *cause.Diagnosis) bool {
	if found.Kind != check.TooManyHolders || d.Kind != cause.NoZnode || d.Znode == "" {
		return false
	}
	client, _ := found.Run.Trace.NodeNamed(d.Client)
	isMissing := false
	c := found.Run.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch {
		case e.Node != client:
		case e.Kind == trace.Recv && e.Msg.Class == trace.Reply && e.Msg.Op == trace.GetChildren:
			isMissing = !slices.Contains(e.Msg.Children(), label.ZnodeName(d.Znode))
		case fact.IsAcquisition(e) && isMissing:
			return true
		}
	}
	return false
}
