package check

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// allOpen is what "lockstep check" leaves open for a recipe without flags.
var allOpen = Open{Jobs: true, Clients: true, Crashes: true}

// checkUses checks a recipe of testdata/uses with enough clients to exhaust it. edits are pairs of old and new text.
func checkUses(t *testing.T, name string, w Workload, o Options, edits ...string) *LockVerdict {
	t.Helper()
	original := readTestFile(t, "testdata/uses/"+name+".star")
	text := strings.NewReplacer(edits...).Replace(original)
	if edits != nil && text == original {
		t.Fatalf("%q does not change %s", edits, name)
	}
	o.Runs = cmp.Or(o.Runs, -1)
	return mustCheck(t, mustPlan(t, text, max(2, ContendingClients(mustPlan(t, text, 1)))), w, o)
}

func TestUsesFindBugs(t *testing.T) {
	for _, c := range []struct {
		name, recipe string
		edits        []string
		workload     Workload
		budget       Budget
		use          string
		want         ViolationKind
		bounds       string
	}{
		{name: "two waiters", recipe: "sem-no-recheck", budget: oneCrash,
			use: "two-waiters", want: TooManyHolders, bounds: "4 clients, 1 round, no faults"},
		{name: "two waiters and set rounds", recipe: "sem-no-recheck", workload: Workload{Rounds: 1},
			use: "two-waiters", want: TooManyHolders, bounds: "4 clients, 1 round, no faults"},
		{name: "return", recipe: "sem-stale-slot", use: "return", want: TooManyHolders, bounds: "3 clients, 2 rounds, no faults"},
		{name: "leak", recipe: "sem-persistent-queue", budget: oneCrash,
			use: leakUse, want: Stuck, bounds: "3 clients, 1 round, at most 2 crashes"},
		{name: "leak with a timeout", recipe: "sem-persistent-queue", budget: oneCrash, workload: Workload{Timeout: time.Minute},
			edits: []string{"def release(my):", "def give_up(my):\n    delete(my.node)\n\ndef release(my):"},
			use:   leakUse, want: Stuck, bounds: "3 clients, 1 round, at most 2 crashes"},
		{name: "leak with shares of two", recipe: "sem-persistent-queue", budget: oneCrash,
			edits: []string{"places = 2", "places = 4", "return 1", "return 2", ":places]", ":2]"},
			use:   leakUse, want: Stuck, bounds: "3 clients, 1 round, at most 2 crashes"},
		{name: "downgrade", recipe: "downgrade-declared", use: "downgrade", want: TooManyHolders, bounds: "2 clients, 1 round, no faults"},
		{name: "mode switch", recipe: "rw-mode-switch", use: "mode-switch", want: TooManyHolders, bounds: "2 clients, 2 rounds, no faults"},
		{name: "beside an overlap that needs fencing", recipe: "fencing-hides-round-two", budget: Budget{Expiry: 1},
			use: secondRoundUse, want: TooManyHolders, bounds: "2 clients, 2 rounds, no faults"},
	} {
		t.Run(c.name, func(t *testing.T) {
			out := checkUses(t, c.recipe, c.workload, Options{Budget: c.budget, Open: allOpen}, c.edits...)
			if out.Mistake == nil || out.Mistake.Kind != c.want {
				t.Fatalf("got %s, want %v", out.Verdict(out.Plan), c.want)
			}
			if use, bounds := NewReport(out, 0).Use, out.describeBounds(0); use != c.use || bounds != c.bounds {
				t.Errorf("got the use %q with %s, want %q with %s", use, bounds, c.use, c.bounds)
			}
			checkSavedCounterexample(t, out.Mistake)
		})
	}
}

func TestUsesOfLargeSemaphores(t *testing.T) {
	tier.Slow(t)
	five := []string{"places = 2", "places = 5"}
	for _, c := range []struct {
		recipe string
		edits  []string
		want   Status
	}{{"sem-five-persistent", nil, Fail}, {"sem-former-slot", nil, Fail}, {"sem-no-recheck", five, Fail}, {"ok-sem-five", nil, Pass}} {
		out := checkUses(t, c.recipe, Workload{}, Options{Budget: oneCrash, Open: allOpen, Runs: crossCheckRuns}, c.edits...)
		if out.Status() != c.want || out.warnings() != nil {
			t.Errorf("%s: got %s %q, want %s", c.recipe, out.Verdict(out.Plan), out.warnings(), c.want)
		}
		if out.Mistake != nil {
			checkSavedCounterexample(t, out.Mistake)
		}
	}
}

func TestAdvisedStatesCompleteTheUses(t *testing.T) {
	tier.Slow(t)
	correct := []string{"my.slot and exists(my.slot)", "False", "places = 4", "places = 3", `, "d"`, ""}
	o := Options{Budget: oneCrash, Open: allOpen}
	limited := checkUses(t, "sem-former-slot", Workload{}, o, correct...)
	advice := regexp.MustCompile(`--states (\d+)`).FindStringSubmatch(fmt.Sprint(limited.Details(0, true)))
	if advice == nil {
		t.Fatalf("no advice follows %q", limited.triedUses())
	}
	if _, err := fmt.Sscan(advice[1], &o.MostStates); err != nil {
		t.Fatal(err)
	}
	out := checkUses(t, "sem-former-slot", Workload{}, o, correct...)
	if out.Status() != Pass || out.useLimits() != nil || !out.trialOf("two-waiters").isComplete {
		t.Errorf("with %s: got %s after %q", advice[0], out.Verdict(out.Plan), out.triedUses())
	}
}

func TestLinesThatAWarningRunsAreReached(t *testing.T) {
	out := checkUses(t, "ok-idempotent", Workload{}, Options{Open: allOpen}, "    while not", "    if my.leader:\n        return\n    while not")
	if out.Warned() == nil || len(out.Unreached) > 0 {
		t.Errorf("got the warnings %q, and the unreached lines %v", out.warnings(), out.Unreached)
	}
}

func TestUsesThatOnlyWarn(t *testing.T) {
	for _, c := range []struct {
		recipe string
		budget Budget
		want   string
	}{
		{"ok-idempotent", noFaults, "the nested acquire fails"},
		{"reentrant-inner-release", noFaults, "the nested acquire fails"},
		{"sem-orphan", Budget{LostReply: 1}, "(3 clients, 1 lost reply)"},
		{"sem-watches-one", oneCrash, "(3 clients, no faults)"},
		{"sem-persistent-queue", oneCrash, "use --crash 2"},
	} {
		t.Run(c.recipe, func(t *testing.T) {
			out := checkUses(t, c.recipe, Workload{}, Options{Budget: c.budget, Open: Open{Jobs: true, Clients: true}})
			warnings := out.warnings()
			if out.Status() != Pass || len(warnings) != 1 || !strings.Contains(warnings[0], c.want) {
				t.Fatalf("got %s %q, want a pass with one warning that has %q", out.Verdict(out.Plan), warnings, c.want)
			}
			checkSavedCounterexample(t, out.Warned())
		})
	}
}

func TestRecognizingOwnZnodeIsNotReentry(t *testing.T) {
	for _, name := range []string{"ok-knows-own-znode", "ok-rw-finds-own-ticket"} {
		out := checkUses(t, name, Workload{}, Options{Open: allOpen})
		isAssumed := strings.Contains(strings.Join(out.assumptions(), "\n"), "A holder does not acquire the lock again. In one run")
		if out.Status() != Pass || out.warnings() != nil || !isAssumed {
			t.Errorf("%s: got %s %q %q", name, out.Verdict(out.Plan), out.warnings(), out.assumptions())
		}
	}
}

func TestUsesStayWithinTheCallersBounds(t *testing.T) {
	for _, c := range []struct {
		recipe   string
		workload Workload
		options  Options
		want     Status
	}{
		{"sem-no-recheck", Workload{}, Options{Open: Open{Jobs: true}}, Pass},
		{"sem-stale-slot", Workload{Rounds: 1}, Options{Open: allOpen}, Pass},
		{"rw-mode-switch", Workload{Rounds: 1}, Options{Open: allOpen}, Pass},
		{"rw-mode-switch", Workload{}, Options{}, Pass},
		{"sem-persistent-queue", Workload{}, Options{Open: allOpen}, Pass},
		{"sem-persistent-queue", Workload{}, Options{Open: allOpen, Budget: oneCrash, MostStates: 100}, Inconclusive},
	} {
		if out := checkUses(t, c.recipe, c.workload, c.options); out.Status() != c.want || out.trialOf(leakUse).name != "" {
			t.Errorf("%+v: got %s after %q", c, out.Verdict(out.Plan), out.triedUses())
		}
	}
}

func TestReadersDoNotWrite(t *testing.T) {
	o := Options{Budget: Budget{Expiry: 1}, Open: allOpen}
	for _, order := range [][]string{nil, {`["read", "write"]`, `["write", "read"]`}} {
		out := checkUses(t, "ok-rw-token", Workload{Writes: true}, o, order...)
		if out.Status() != Pass || !out.ChecksWrites() || !slices.Contains(out.assumptions(), envMsg.T("assume.readers")) {
			t.Errorf("with a token: got %s %q", out.Verdict(out.Plan), out.assumptions())
		}
	}
	if out := checkUses(t, "rw-no-token", Workload{Writes: true}, o); out.Mistake == nil || out.Mistake.Kind != LostUpdate {
		t.Errorf("without a token: got %s", out.Verdict(out.Plan))
	}
	bundled := mustPlan(t, editedRecipe(t, "readwrite", "", ""), 2)
	if out := mustCheck(t, bundled, Workload{Writes: true}, Options{Runs: -1}); out.Status() != Pass {
		t.Errorf("readwrite: got %s", out.Verdict(out.Plan))
	}
}

func TestErrorOfAnUnknownClientNamesTheFlag(t *testing.T) {
	p := mustPlan(t, readTestFile(t, "testdata/uses/philosophers-table.star"), 6)
	for _, isChosen := range []bool{true, false} {
		out, err := Run(t.Context(), [][]*scenarios.Plan{{p}}, Options{Open: Open{Clients: isChosen}})
		if err != nil {
			t.Fatal(err)
		}
		details := fmt.Sprint(out.Details(0, false))
		if out.Status() != Fail || strings.Contains(details, "--clients 5") != isChosen {
			t.Errorf("the check chose the clients: %t; got %s\n%s", isChosen, out.Verdict(nil), details)
		}
	}
}
