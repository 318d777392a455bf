package course_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A fix is the edit that solves an exercise, in a form that also applies to the starters of later exercises.
type fix struct {
	answer   string   // a regular expression that matches code that has the fix
	replaces []string // pairs of old and new text
	appends  string
}

const (
	joinQueue = "    my.place = create(\"lock-\", EPHEMERAL_SEQUENTIAL)\n"
	setToken  = `    znode = exists(my.place)
    if not znode:
        fail("its znode was deleted")
    my.fence = znode.czxid
`
)

var fixes = map[string]fix{
	"crash-persistent": {answer: `EPHEMERAL`, replaces: []string{"PERSISTENT", "EPHEMERAL"}},
	"predecessor-died": {answer: `while True:\s+queue =`, replaces: []string{
		"    queue = by", "    while True:\n        queue = by",
		"    at = ", "        at = ",
		"    if at > 0:\n", "        if at == 0:\n            return\n"}},
	"last-check": {answer: `fence`, replaces: []string{"    while True:\n", setToken + "    while True:\n"}},
	"given-up":   {answer: `give_up`, appends: "\ndef give_up(my):\n    if my.place:\n        delete(my.place)\n"},
	"orphan": {answer: `unique\(\)`, replaces: []string{
		"    while attempt", "    my.mark = \"lock-\" + unique() + \"-\"\n    while attempt",
		joinQueue, "    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)\n"}},
	"own-lock": {answer: `(?s)unique\(\).*def give_up`, appends: `
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

` + findOwnZnode + `def release(my):
    surely(delete, my.place)

def give_up(my):
    surely(delete, my.place)
`},
	"harden": {answer: `(?s)fence.*surely\(delete, my.place\).*def give_up`, replaces: []string{
		"    while True:\n", setToken + "    while True:\n",
		"    delete(my.place)", "    surely(delete, my.place)"}},
}

const findOwnZnode = `def find(mark):
    sync()
    for name in children():
        if name.startswith(mark):
            return name

`

func (f fix) isIn(code string) bool { return regexp.MustCompile(f.answer).MatchString(code) }

// apply returns code with the fix, which it may have already.
func (f fix) apply(t *testing.T, code string) string {
	t.Helper()
	if !f.isIn(code) {
		code = strings.NewReplacer(f.replaces...).Replace(code) + f.appends
	}
	if !f.isIn(code) {
		t.Fatalf("the fix for %s does not apply to\n%s", f.answer, code)
	}
	return code
}

type courseExercise struct {
	name string
	plan *scenarios.Plan
	fix  fix
}

func courseExercises(t *testing.T) (all []courseExercise) {
	t.Helper()
	for _, it := range course.Items() {
		if !it.IsExercise() {
			continue
		}
		f, ok := fixes[it.Name]
		if !ok {
			t.Fatalf("fixes has no entry for %s", it.ID())
		}
		s, err := scenarios.Lesson(it.Name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, courseExercise{it.Name, p, f})
	}
	return all
}

func (e courseExercise) requireGrade(t *testing.T, what, code string, want check.Status) {
	t.Helper()
	p, err := e.plan.WithScript("answer.star", code)
	if err != nil {
		t.Fatalf("%s: %v\n%s", what, err, code)
	}
	out, err := check.Exercise(t.Context(), p, check.Options{})
	if err != nil {
		t.Fatalf("%s: %v\n%s", what, err, code)
	}
	if out.Status() != want {
		t.Errorf("%s: got %s, want %s for\n%s", what, out.Verdict(out.Plan), want.Label(), code)
	}
}

func TestEachExerciseNeedsItsOwnFix(t *testing.T) {
	tier.Slow(t)
	all := courseExercises(t)
	for i, e := range all {
		t.Run(e.name, func(t *testing.T) {
			t.Parallel()
			starter := e.plan.Starter()
			e.requireGrade(t, "its own fix", e.fix.apply(t, starter), check.Pass)
			for _, earlier := range all[:i] {
				if e.name == "given-up" && earlier.name == "crash-persistent" {
					continue // a lock in one znode has no queue to leave
				}
				e.requireGrade(t, "the whole answer to "+earlier.name, earlier.fix.apply(t, earlier.plan.Starter()), check.Fail)
			}
			if !strings.Contains(starter, "def ") {
				if _, err := e.plan.WithScript("answer.star", starter); err == nil {
					t.Error("the empty starter is accepted as a lock")
				}
				return
			}
			e.requireGrade(t, "the starter", starter, check.Fail)
			withAll := starter
			for _, earlier := range all[:i] {
				e.requireGrade(t, "the fix of "+earlier.name, earlier.fix.apply(t, starter), check.Fail)
				withAll = earlier.fix.apply(t, withAll)
			}
			e.requireGrade(t, "all earlier fixes", withAll, check.Fail)
		})
	}
}

func TestStartersContainNoLaterAnswer(t *testing.T) {
	all, introducesSurely := courseExercises(t), false
	for i, e := range all {
		starter := e.plan.Starter()
		for _, later := range all[i:] {
			if later.fix.isIn(starter) {
				t.Errorf("the starter of %s contains the answer to %s:\n%s", e.name, later.name, starter)
			}
		}
		introducesSurely = introducesSurely || e.name == "orphan" || e.name == "own-lock"
		if strings.Contains(starter, "surely") && !introducesSurely {
			t.Errorf("the starter of %s uses surely before it is introduced", e.name)
		}
	}
}

var anyComment, spoiler = regexp.MustCompile(` *#.*`), regexp.MustCompile(` *# bug:.*|in_order = True\n+`)

func TestFixesContinueTheirChallenges(t *testing.T) {
	var challenge string // the last one since the previous exercise
	all := courseExercises(t)
	for _, it := range course.Items() {
		if it.Kind == course.Break {
			challenge = it.Name
		}
		if it.Kind != course.Fix {
			continue
		}
		e := all[0]
		all = all[1:]
		starter := e.plan.Starter()
		if solution := e.plan.Exercise.Solution.Sources[0].Text; anyComment.ReplaceAllString(solution, "") != anyComment.ReplaceAllString(e.fix.apply(t, starter), "") {
			t.Errorf("the solution of %s is not its starter with the fix:\n%s", e.name, solution)
		}
		if challenge == "" {
			continue
		}
		code, err := os.ReadFile("../../internal/course/catalog/challenges/" + challenge + ".star")
		want := spoiler.ReplaceAllString(string(code), "")
		helpers, continues := strings.CutPrefix(starter, want)
		addsOnlyHelpers := helpers == "" || strings.HasPrefix(helpers, "\ndef ")
		if err != nil || !continues || !addsOnlyHelpers {
			t.Errorf("%s starts from\n%s\nwant the code of the challenge %s:\n%s%v", e.name, starter, challenge, want, err)
		}
		challenge = ""
	}
}

var (
	call       = regexp.MustCompile(`\b(\w+)\(`)
	statField  = regexp.MustCompile(`\bznode\.(\w+)`)
	codeSpan   = regexp.MustCompile("`[^`]+`")
	definition = regexp.MustCompile(`def (\w+)`)
)

// namesIn returns the first group of each match of the patterns.
func namesIn(code string, patterns ...*regexp.Regexp) (names []string) {
	for _, pattern := range patterns {
		for _, match := range pattern.FindAllStringSubmatch(code, -1) {
			names = append(names, match[1])
		}
	}
	return names
}

// A learner should need neither hints nor the function reference, so an exercise's introduction names each function and
// field that its fix adds to the starter.
func TestIntroductionsNameWhatFixesNeed(t *testing.T) {
	for _, e := range courseExercises(t) {
		it := course.Find("fix." + e.name)
		if it == nil {
			continue // a lock that is written from scratch uses only what the fixes have taught
		}
		starter := e.plan.Starter()
		answer := strings.ReplaceAll(e.fix.apply(t, starter), "    sync()\n", "") // needed only with several servers
		e.requireGrade(t, "the fix of "+e.name, answer, check.Pass)
		known := starter + strings.Join(codeSpan.FindAllString(it.Introduction(), -1), " ")
		for _, name := range namesIn(answer, call, statField) {
			if !strings.Contains(known, name) && !slices.Contains(namesIn(answer, definition), name) {
				t.Errorf("the introduction of %s does not mention %s", it.ID(), name)
			}
		}
	}
}
