package check

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// slips are mistakes in one line that a learner might make, besides those of [statementMutants].
var slips = rewrites(
	`while True:`, "for _ in range(2):", `while True:`, "for _ in range(3):", `while True:`, "for _ in range(8):",
	`while (not create.*):`, "for _ in range(3):\n        if not ($1):\n            return",
	`while (attempt.*) == LOST:`, "if $1 == LOST:",
	`== 0`, "<= 1", `\) - 1\]`, ")]", `at - 1`, "at", `at - 1`, "at + 1", `at - 1`, "0", `queue\[0\]`, "queue[-1]",
	`if (departure|place|my\.place):`, "if True:",
	`EPHEMERAL_SEQUENTIAL`, "PERSISTENT_SEQUENTIAL", `EPHEMERAL_SEQUENTIAL`, "EPHEMERAL", `EPHEMERAL\b`, "PERSISTENT",
	`by_number\(children\(\), "lock-"\)`, "sorted(children())", `by_number\(children\(\), "lock-"\)`, "children()",
	`unique\(\) \+ "-"`, "my.name", `unique\(\) \+ `, "", `name.startswith\(mark\)`, `name.startswith("lock-")`,
	`find\(my.mark\) or `, "", ` or create\(.*`, "", `or create\(my.mark`, `or create("lock-"`,
	`or create\((.*)\)`, "or retry(create, $1)", `attempt\(create, `, "create(", `attempt\(create, `, "retry(create, ",
	`place = find\(my.mark\)$`, "place = my.place",
	`retry\((\w+)\)`, "$1()", `surely\(delete, `, "delete(", `surely\(delete, `, "attempt(delete, ",
	`\bdelete\(`, "exists(", `surely\(delete, `, "exists(", `watch\(`, "exists(",
	`wait\(departure\)`, "wait(departure); return", `wait\(departure\)`, "wait(departure); break",
	`znode.czxid`, "znode.version", `znode.czxid`, "1", `znode.czxid`, "-znode.czxid", `def give_up`, "def cleanup",
)

// solutionMutants returns the mutants of a solution, by a name that says what has changed.
func solutionMutants(solution string) map[string]string {
	all := map[string]string{}
	for _, m := range statementMutants(solution) {
		all[m.key] = m.text
	}
	lines := strings.Split(commentPattern.ReplaceAllString(solution, ""), "\n")
	for i, line := range lines {
		for _, slip := range slips {
			if changed := slip.from.ReplaceAllString(strings.TrimRight(line, " "), slip.to); changed != strings.TrimRight(line, " ") {
				name := fmt.Sprintf("line %d | %s", i+1, strings.Join(strings.Fields(changed), " "))
				all[name] = strings.Join(slices.Concat(lines[:i], []string{changed}, lines[i+1:]), "\n")
			}
		}
	}
	return all
}

// A deepCheck is a check that goes well beyond the grader's, with up to twenty times its states for each case.
type deepCheck struct {
	clients, rounds int
	faults          faultMix
}

const deepStates = 20 * pairStates

// deepChecks returns the checks for an exercise, cheapest first. They combine all of its faults, including those that the
// grader leaves out to save time, and also try two of a kind, more clients and a second round.
func deepChecks(p *scenarios.Plan) []deepCheck {
	all, apart := allFaults(p), mixOfKinds(p.Exercise.Combined.Apart...)
	checks := []deepCheck{{clients: 3}, {clients: 2, rounds: 2}}
	mixes := all.splitLostConnection()
	if len(p.Exercise.Combined.Apart) > 0 {
		mixes = combinedMixes(p)
	}
	for _, mix := range mixes {
		withoutExpiry := mix
		withoutExpiry.Budget[Expiry] = 0
		checks = append(checks, deepCheck{clients: 2, faults: withoutExpiry}, deepCheck{clients: 2, faults: mix},
			deepCheck{clients: 3, faults: mix}, deepCheck{clients: 2, rounds: 2, faults: mix})
	}
	for f, n := range all.without(apart).Budget {
		if n > 0 && Fault(f) != Crash {
			twice := faultMix{timeout: all.timeout}
			twice.Budget[f] = 2
			checks = append(checks, deepCheck{clients: 2, faults: twice})
		}
	}
	checks = append(checks, deepCheck{clients: 5, faults: faultMix{Budget: Budget{Crash: 3}}})
	return slices.Compact(checks)
}

// run returns the bug that the check finds in an answer, or nil.
func (d deepCheck) run(t *testing.T, answer *scenarios.Plan) *Counterexample {
	p, err := answerPlan(answer)
	if err != nil {
		t.Fatal(err)
	}
	acquire, release := firstRound(p)
	w := Workload{Writes: hasTrial(p, scenarios.Fencing)}
	job := []scenarios.JobTask{acquire, {Does: "hold"}, release}
	if d.faults.timeout { // any client may time out, and then waits patiently
		impatient := acquire
		impatient.For = time.Second
		job[0] = scenarios.JobTask{Does: "try", Do: []scenarios.JobTask{impatient}, Else: []scenarios.JobTask{acquire}}
	}
	p = mapJobs(withNestedNames(p, slices.Repeat([][]scenarios.JobTask{job}, d.clients)...), w.applyTimes)
	if w.Writes {
		p = withWrites(p)
	}
	p = withIdleEnd(Workload{Rounds: d.rounds}.Apply(p))
	out, err := findViolation(t.Context(), [][]*scenarios.Plan{{p}}, Options{Budget: d.faults.Budget, MostStates: deepStates, Runs: 20})
	if err != nil {
		t.Fatal(err)
	}
	return out.Mistake
}

// TestExerciseMutants compares the grade of each mutant of the course's solutions with the deep checks that the solution
// itself passes. Of the mutants that fail those checks, at most 2% may be graded right without a note on their bug.
func TestExerciseMutants(t *testing.T) {
	tier.Slow(t)
	var mu sync.Mutex
	counts := map[string]int{}
	t.Run("exercise", func(t *testing.T) {
		for _, name := range courseExercises() {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				j := newGradeJudge(t, name)
				mutants := solutionMutants(j.lesson.Exercise.Solution.Inlined())
				for _, key := range slices.Sorted(maps.Keys(mutants)) {
					if isSampled(t, name+" | "+key) {
						class := j.classify(key, mutants[key])
						mu.Lock()
						counts[class]++
						mu.Unlock()
					}
				}
			})
		}
	})
	t.Log(counts)
	broken := counts[brokenRejected] + counts[brokenNoted] + counts[brokenPassed]
	wanted := 200
	if *mutantSample != 1 {
		wanted = 1 // the size of a sample varies with its seed
	}
	if broken < wanted {
		t.Errorf("only %d mutants are broken, want at least %d", broken, wanted)
	}
	if 100*counts[brokenPassed] > 2*broken {
		t.Errorf("%d of %d broken mutants are graded right, want at most 2%%", counts[brokenPassed], broken)
	}
}

// The classes of mutants, by the verdicts of the deep checks and of the grader.
const (
	notLoaded      = "does not load"
	brokenRejected = "broken, not right"
	brokenNoted    = "broken, right with a note"
	brokenPassed   = "broken, right"
	soundRejected  = "passes deep checks, not right"
	soundPassed    = "passes deep checks, right"
)

// A gradeJudge classifies the mutants of one exercise's solution.
type gradeJudge struct {
	t      *testing.T
	lesson *scenarios.Plan
	checks []deepCheck
	isFair map[deepCheck]bool // the solution passes the check; filled in when first needed
}

func newGradeJudge(t *testing.T, name string) *gradeJudge {
	p := fixture.LessonPlan(t, name)
	return &gradeJudge{t: t, lesson: p, checks: deepChecks(p), isFair: map[deepCheck]bool{}}
}

// deepBug returns the first bug that a deep check finds in an answer but not in the solution.
func (j *gradeJudge) deepBug(answer *scenarios.Plan) (*Counterexample, deepCheck) {
	for _, d := range j.checks {
		bug := d.run(j.t, answer)
		if bug == nil {
			continue
		}
		if _, known := j.isFair[d]; !known {
			solution := *j.lesson
			solution.Recipe = j.lesson.Exercise.Solution
			if j.isFair[d] = d.run(j.t, &solution) == nil; !j.isFair[d] {
				j.t.Logf("the solution fails %+v, which therefore does not count", d)
			}
		}
		if j.isFair[d] {
			return bug, d
		}
	}
	return nil, deepCheck{}
}

func (j *gradeJudge) classify(key, code string) string {
	answer, err := j.lesson.WithScript("answer.star", code)
	if err != nil {
		return notLoaded
	}
	grade, err := Exercise(j.t.Context(), answer, Options{})
	if err != nil {
		return notLoaded // it reaches code that can never run
	}
	if grade.Mistake != nil && !replays(j.t, grade.Mistake) {
		j.t.Errorf("%s: the run of its grade does not replay", key)
	}
	switch bug, d := j.deepBug(answer); {
	case bug == nil && grade.Holds():
		return soundPassed
	case bug == nil:
		j.t.Logf("%s: only the grader objects: %s", key, grade.Property)
		return soundRejected
	case !grade.Holds():
		return brokenRejected
	case grade.excusedBlock != nil && grade.excusedBlock.Kind == bug.Kind:
		return brokenNoted
	default:
		j.t.Logf("FALSE PASS %s: %+v: %s", key, d, bug.Board().Headline)
		return brokenPassed
	}
}

// replays reports whether a finding's link leads to the same run. A run that halts has no link, so its plan is run again.
func replays(t *testing.T, f *Counterexample) bool {
	again, err := scenarios.Record(t.Context(), f.Run.Plan, f.Run.Seed, f.Run.Moves, nil)
	if link, linkErr := f.Run.Link(0); linkErr == nil {
		again, _, err = scenarios.OpenLink(t.Context(), link, nil)
	}
	if err != nil {
		t.Log(err)
		return false
	}
	_, differs := trace.BehaviorDifference(f.Run.Trace, again.Trace)
	return !differs
}
