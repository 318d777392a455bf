package sweep

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// correctLocks lists the mutexes that are swapped into lessons: built-in ones, and files in testdata/locks.
var correctLocks = []string{"herd", "children", "queue", "queue-marked", "fenced", "reentrant", "poll.star", "backoff.star", "spin.star",
	"redis", "redis-fenced", "redisson", "redis-slow-poll.star", "redlock", "table-lease", "table-fenced", "table-connection"}

// needsMore lists the lessons in which a correct mutex may leave a client waiting or failed, with the reason.
var needsMore = map[string]string{
	"all-standby":      "the lock must survive a lost reply",
	"finale":           "the lock must survive a lost reply",
	"orphan":           "the lock must survive a lost reply",
	"second-try":       "the lock must survive a lost reply",
	"controller-epoch": "the operator deletes a znode of the original lock",
	"reentrant":        "a client acquires the lock twice",
	"redisson-twice":   "a client acquires the lock twice",
	"downgrade":        "a client acquires the lock twice",
	"redis-read-write": "the script keeps a reader until a second one joins it",
	"two-locks":        "the jobs deadlock",
	"redlock-slow":     "the client's link is slower than its timeout",
}

// swapsOf returns the lesson's plan with each of the correct locks that can run its jobs, by lock name.
func swapsOf(t *testing.T, base *scenarios.Plan) map[string]*scenarios.Plan {
	t.Helper()
	plans := map[string]*scenarios.Plan{}
	for _, name := range correctLocks {
		var code string
		if builtin, ok := recipe.Find(name); ok {
			code = builtin.Inlined()
		} else {
			text, err := os.ReadFile("testdata/locks/" + name)
			if err != nil {
				t.Fatal(err)
			}
			code = string(text)
		}
		// This fails if the lock uses another service, or if a job calls a function of the original lock.
		if p, err := base.WithScript("mine.star", code); err == nil && base.UsesLock() {
			plans[name] = p
		}
	}
	return plans
}

// TestSweepSwappedLocks plays lessons with other correct locks, as a learner does by editing the lock.
func TestSweepSwappedLocks(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range lessonsToTry(t, "herd", "table") {
		base := recordLesson(t, lesson)
		plans := swapsOf(t, base.Plan)
		names := slices.Sorted(maps.Keys(plans))
		if len(names) == 0 {
			if base.Plan.UsesLock() && len(base.Plan.Recipe.RunnableFuncs()) == 0 {
				t.Errorf("no lock can be swapped into %s", lesson)
			}
			continue
		}
		if !*all && lesson != "herd" {
			names = slices.DeleteFunc(names, func(name string) bool { return name == "spin.star" }) // its runs are long
			names = []string{randomrun.Pick(randomFor(lesson), names)}
		}
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			for _, name := range names {
				t.Run(name, func(t *testing.T) {
					checkSwap(t, base, plans[name])
					if name != "spin.star" { // it takes a million calls to find that the script must adapt
						checkWithoutMoves(t, base, plans[name])
					}
				})
			}
		})
	}
}

func checkSwap(t *testing.T, base *scenarios.Recording, p *scenarios.Plan) {
	rec, at, err := base.WithPlan(t.Context(), p, nil)
	if err != nil {
		t.Fatal(err)
	}
	if rec.Stopped != nil {
		t.Fatalf("the run was stopped: %v", rec.Stopped)
	}
	if n := len(rec.Steps()); n < 3 {
		t.Errorf("the run has only %d steps", n)
	}
	if at >= 0 {
		checkNotBlamed(t, base, rec)
		checkTextWithdrawn(t, rec)
	}
	link, err := rec.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	opened, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	if n, differ := trace.Difference(rec.Trace, opened.Trace); differ {
		t.Errorf("the link opens a run that differs at event %d", n)
	}
	for _, f := range auditDisplay(show(rec, ""), nil).findings {
		t.Errorf("false statement in %s at step %d: %q", f.class, f.step, f.text)
	}
}

// checkWithoutMoves checks the run of a link that only replaces the lock.
func checkWithoutMoves(t *testing.T, base *scenarios.Recording, p *scenarios.Plan) {
	rec := record(t, p)
	if rec.Stopped != nil {
		t.Fatalf("the run without moves was stopped: %v", rec.Stopped)
	}
	if _, differ := trace.Difference(base.Trace, rec.Trace); differ {
		checkTextWithdrawn(t, rec)
	}
	isBlocked := slices.ContainsFunc(rec.Result.Parts, func(p scenarios.PartResult) bool { return p.Outcome == "blocked" })
	for _, e := range rec.Result.Expectations {
		if got, _ := e.Got.(string); strings.HasPrefix(got, "the run ended first") && len(rec.Moves) == 0 && !isBlocked {
			t.Errorf("the script stopped at %q", e.Text)
		}
	}
}

// checkNotBlamed checks that every client gets its turn, and that the summary reports no failure of the lock. Holders may
// overlap only if they do so with the lesson's own lock, because no lock can stop a holder whose session or lease has ended.
func checkNotBlamed(t *testing.T, base, rec *scenarios.Recording) {
	if needsMore[base.Plan.Scenario.Lesson()] != "" {
		return
	}
	if len(rec.Result.Waiting) > 0 {
		t.Errorf("%v never acquired the lock", rec.Result.Waiting)
	}
	end := walkthrough.End{Recording: rec, Look: &look.Look{Signs: look.Unicode}}
	excused := len(base.Result.Violations) > 0 && len(rec.Result.Violations) > 0
	if outcome := end.Outcome("end.other"); outcome.Role == look.Bad && !excused {
		t.Errorf("the lock is blamed: %s", outcome.Text)
	}
}

// checkTextWithdrawn checks that nothing is shown that was written about the lesson's own lock.
func checkTextWithdrawn(t *testing.T, rec *scenarios.Recording) {
	if rec.Result.Parts != nil { // a script with parts is written for any lock
		return
	}
	for _, e := range rawEvents(rec.Trace)[:rec.Trace.Len()-1] { // the last event may say that clients poll forever
		if e.Kind == trace.Say && !rec.Trace.Withdrawn(e.N) {
			t.Errorf("event %d still says %q", e.N, e.Text)
		}
	}
	asked := slices.ContainsFunc(rec.Questions, func(q scenarios.AskedQuestion) bool { return !q.Withdrawn })
	if asked || rec.Plan.Card.Describes(rec.Result) {
		t.Error("a question or the card is still shown")
	}
}
