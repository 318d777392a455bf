package agreement_test

import (
	"flag"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend"
	"lockstep/internal/backend/agreement"
	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

var allLessons = flag.Bool("agreement.all", false, "compare every lesson, with its default parameters")

// simulatedOnly lists the lessons that cannot run on real servers, with the reason that users see.
// All other lessons must run and agree.
var simulatedOnly = map[string]string{
	"redlock-clock":    "clock",
	"table":            "uses a database",
	"table-connection": "uses a database",
}

// sampleLessons has a lesson for each topology and kind of fault. Each group runs on its own servers.
var sampleLessons = map[string][]string{
	"zookeeper": {"queue", "session-expiry", "crash-ephemeral", "gc-pause", "second-try", "silent-partition", "read-write", "harden", "leader-failover"},
	"redis":     {"redis-failover", "redis-lock", "redisson-twice", "redlock-restart"},
}

func newTarget(t *testing.T, on string) *backend.Target {
	target, err := backend.Parse(on)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(target.Close)
	return target
}

func TestSimulatedOnlyLessons(t *testing.T) {
	target := newTarget(t, "real")
	for _, name := range slices.AppendSeq(scenarios.Names(), maps.Keys(simulatedOnly)) {
		err, reason := target.CheckPlan(bindLesson(t, name, nil)), simulatedOnly[name]
		if (err == nil) != (reason == "") || err != nil && !strings.Contains(err.Error(), reason) {
			t.Errorf("%s: got %v, but simulatedOnly has %q; list there only the lessons that cannot run, each with a part of its error",
				name, err, reason)
		}
	}
}

func TestLessonsMatchRealServers(t *testing.T) {
	requireKnownZooKeeper(t)
	serverversion.RequireKnownRedis(t)
	t.Parallel()
	groups := sampleLessons
	if *allLessons {
		groups = map[string][]string{"all": scenarios.Names()}
	}
	for group, names := range groups {
		t.Run(group, func(t *testing.T) {
			t.Parallel()
			var plans []*scenarios.Plan
			for _, name := range names {
				p := bindLesson(t, name, nil)
				if !*allLessons {
					p = bindLesson(t, name, shortTimeouts(p))
				}
				plans = append(plans, p)
			}
			checkAllAgree(t, "real", plans)
		})
	}
}

// shortTimeouts returns parameter values for the shortest timeouts that a lesson allows and a busy machine can meet.
func shortTimeouts(p *scenarios.Plan) map[string]string {
	shorter := map[string]time.Duration{"timeout": 2 * time.Second, "tick": 500 * time.Millisecond, "down_after": 3 * time.Second}
	if p.BreaksServers() {
		delete(shorter, "timeout") // finding another server can take 2 s
	}
	values := map[string]string{}
	for _, param := range p.Scenario.Params {
		if short, ok := shorter[param.Name]; ok {
			minimum, _ := param.Min.(time.Duration)
			values[param.Name] = max(short, minimum).String()
		}
	}
	return values
}

// Message counts agree for many clients, and for a fixed recipe.
func TestMessageCountsMatchRealServers(t *testing.T) {
	requireKnownZooKeeper(t)
	t.Parallel()
	plans := []*scenarios.Plan{bindLesson(t, "predecessor-died", map[string]string{"fixed": "true"}), bindLesson(t, "children", map[string]string{"n": "20"})}
	for _, n := range []string{"2", "10", "50"} {
		plans = append(plans, bindLesson(t, "herd", map[string]string{"n": n}), bindLesson(t, "queue", map[string]string{"n": n}))
	}
	checkAllAgree(t, "ensemble:1", plans)
}

func TestNewSessionsMatchRealServers(t *testing.T) {
	requireKnownZooKeeper(t)
	t.Parallel()
	files, err := filepath.Glob("../../../scenarios/testdata/new-session/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d scenarios: %v", len(files), err)
	}
	plans := []*scenarios.Plan{bindLesson(t, "after-expiry", nil), bindLesson(t, "after-expiry", map[string]string{"fixed": "true"})}
	for _, file := range files {
		s, err := scenarios.Find(file)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		plans = append(plans, p)
	}
	checkAllAgree(t, "ensemble:1", plans)
}

// checkAllAgree requires every plan to agree. An inconclusive comparison proves nothing, so it is repeated until the
// machine is quiet enough for a verdict.
func checkAllAgree(t *testing.T, on string, plans []*scenarios.Plan) {
	var pending []agreement.Case
	for _, p := range plans {
		pending = append(pending, agreement.Case{Plan: p, Seed: 1})
	}
	target, agreed := newTarget(t, on), 0
	compare := func() bool {
		results, err := agreement.VerifyAll(t.Context(), target, pending, func(r *agreement.CaseResult) {
			switch {
			case r.Agrees:
				agreed++
			case r.Inconclusive != "":
				t.Logf("%s is inconclusive: %s", r.Scenario, r.Inconclusive)
			case r.Report != nil:
				t.Errorf("%s %v:\n%s", r.Scenario, r.Plan.Params, formatReport(r.Report, true))
			case r.Scenario == "last-check" && strings.Contains(r.Skipped, "protected resource"): // it delays a write to the account
			case simulatedOnly[r.Scenario] == "":
				t.Errorf("%s did not run: %s%s", r.Scenario, r.Skipped, r.Failed)
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		var inconclusive []agreement.Case
		for i, r := range results {
			if r.Inconclusive != "" {
				inconclusive = append(inconclusive, pending[i])
			}
		}
		pending = inconclusive
		return len(pending) == 0
	}
	if !compare() { // the first round may take longer than the wait allows
		tier.Eventually(t, "a verdict on the inconclusive lessons", compare)
	}
	t.Logf("%d of %d agree", agreed, len(plans))
}
