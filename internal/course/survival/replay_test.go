package survival

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// faults holds, for each exercise of the course, a pattern for the fault in the log of each of its replays.
var faults = map[string][]string{
	"crash-persistent": {`c1 crashes`},
	"predecessor-died": {`c2 crashes`},
	"last-check":       {`c1's session expires`},
	"given-up":         {timesOut},
	"orphan":           {losesCreate},
	"own-lock":         {`c1 crashes`, timesOut, losesCreate},
	"harden":           {`c1 crashes`, timesOut, losesCreate, `c1's request is lost`, `operator writes (.* )?to`, `c1's session expires`},
}

const (
	timesOut    = `c2's acquire times out`
	losesCreate = `c1 creates \S+\. (c1 loses its connection\. )?The reply to c1 is lost`
)

func must(t *testing.T) func(*scenarios.Plan, error) *scenarios.Plan {
	return func(p *scenarios.Plan, err error) *scenarios.Plan {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
}

// replaysOf returns the replays of an answer, none of which may fail.
func replaysOf(t *testing.T, answer *scenarios.Plan) []Replay {
	t.Helper()
	all, failures := Of(t.Context(), answer)
	if failures != nil {
		t.Errorf("failures: %q", failures)
	}
	return all
}

func sentences(replays []Replay) (all []string) {
	for _, r := range replays {
		all = append(all, r.Sentence)
	}
	return all
}

// ownZnodes matches the own znodes of the answers in package check: those in a queue, and those of locks with one znode.
var ownZnodes = regexp.MustCompile(`^/lock/(.*\d{10}|lock-node|mutex|owner|active)$`)

// checkAnswer checks the sentences of a right answer. An exercise of the course must also show each of its faults.
func checkAnswer(t *testing.T, lesson string, answer *scenarios.Plan) {
	replays, faults := replaysOf(t, answer), faults[lesson]
	if want := max(1, len(faults)); len(replays) != want {
		t.Fatalf("%d replays, want %d: %q", len(replays), want, sentences(replays))
	}
	for i, r := range replays {
		t.Log(r.Sentence)
		if faults != nil && !regexp.MustCompile(faults[i]).MatchString(logOf(r)) {
			t.Errorf("the replay lacks the fault %q:\n%s", faults[i], logOf(r))
		}
		if r.First > r.Board.Opening {
			t.Errorf("%q plays from move %d to %d", r.Sentence, r.First, r.Board.Opening)
		}
		checkSentence(t, r, ownZnodes)
	}
}

// unexplained holds the right answers whose lesson does not show them surviving its fault, with the reason.
var unexplained = map[string]string{
	"gone-before-watch.right-timer.star":   "the run ends before the timer wakes c2",
	"multi-lock.right-all-at-once.star":    "c3 gets the lock before c2 gives up",
	"redis-stale-lock.right-long-ttl.star": "the script keeps B holding for longer than its lease",
	"redis-stale-lock.right-ttl.star":      "the script keeps B holding for longer than its lease",
}

func TestRightAnswers(t *testing.T) {
	tier.Slow(t)
	for _, name := range scenarios.Names() {
		p := fixture.LessonPlan(t, name)
		if p.Exercise.Solution == nil {
			continue
		}
		t.Run(name, func(t *testing.T) {
			checkAnswer(t, name, must(t)(p.WithScript("solution.star", p.Exercise.Solution.Inlined())))
		})
		files, _ := filepath.Glob("../../check/testdata/exercises/" + name + ".right-*.star")
		if len(files) < 2 {
			t.Errorf("%s has only %d right answers", name, len(files))
		}
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) {
				answer := must(t)(p.WithLock(file))
				if why := unexplained[filepath.Base(file)]; why == "" {
					checkAnswer(t, name, answer)
				} else if got := sentences(replaysOf(t, answer)); got != nil {
					t.Errorf("got %q, although %s", got, why)
				}
			})
		}
	}
	for _, it := range course.Items() {
		if it.IsExercise() && faults[it.Name] == nil {
			t.Errorf("faults has no entry for %s", it.ID())
		}
	}
}

// copyOf returns the plan of the files that "lockstep new" writes for a lesson, with the given code in the recipe.
func copyOf(t *testing.T, lesson, code string) *scenarios.Plan {
	t.Helper()
	_, text, err := scenarios.Scaffold(lesson, "my-lock.star")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, content := range map[string]string{"my-lock.star": code, "my-lock.yaml": string(text)} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenarios.Find(filepath.Join(dir, "my-lock.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return must(t)(s.Bind(nil))
}

func TestCopiedLessonsKeepTheirSentences(t *testing.T) {
	for _, name := range scenarios.Names() {
		p := fixture.LessonPlan(t, name)
		if p.Exercise.Solution == nil {
			continue
		}
		code := p.Exercise.Solution.Inlined()
		want := sentences(replaysOf(t, must(t)(p.WithScript("solution.star", code))))
		if got := sentences(replaysOf(t, copyOf(t, name, code))); got == nil || !slices.Equal(got, want) {
			t.Errorf("the copy of %s says %q, want %q", name, got, want)
		}
	}
}

// styles holds the sentences of each answer in testdata. They are model-written, and named LESSON--STYLE.
var styles = map[string][]string{
	"crash-persistent--numbered-presence":       {"ZooKeeper deletes owner,"},
	"crash-persistent--numbered-presence-polls": {"ZooKeeper deletes owner,"},
	"crash-persistent--outside":                 {"ZooKeeper deletes /owner,"},
	"crash-persistent--presence":                {"ZooKeeper deletes owner,"},
	"given-up--marker-first":                    {"c2 deletes lock-1 when it gives up"},
	"given-up--numbered-marker":                 {"c2 deletes lock-3 when it gives up"},
	"given-up--single-znode":                    {"c2 gives up without having created owner"},
	"given-up--skips-tombstones":                {"c2 leaves lock-1 behind when it gives up, but c3 gets the lock while"},
	"given-up--tombstone":                       {"c2 leaves lock-1 behind when it gives up, but c3 deletes it"},
	"given-up--transaction":                     {"c2 deletes lock-3 when it gives up"},
	"harden--markers": {"deletes lock-c1#1-1,", "c2 deletes lock-c2#", "recognizes lock-c1#1-1,", "c1's delete is lost, but c1 sends it again",
		"The operator's write wakes c2", "rejects c1's late write"},
	"orphan--numbered-marker":       nil,
	"orphan--parent-first":          {"recognizes queue/lock-c1#1-0"},
	"orphan--presence":              {"c1 loses the reply to create, but recognizes lock-c1#1-0"},
	"orphan--single-znode":          {"recognizes owner"},
	"orphan--transaction":           {"c1 loses the reply to multi, but recognizes lock-c1#1-0"},
	"predecessor-died--child-watch": {"c2's crash wakes c3, but"},
	"predecessor-died--copy":        {"c2's crash wakes c3, but"},
	"predecessor-died--polls":       {"When c2 crashes, c3 keeps waiting until c1"},
}

func TestUnusualStyles(t *testing.T) {
	own := regexp.MustCompile(`/(lock-.*\d{10}|owner)$`)
	if files, _ := filepath.Glob("testdata/*.star"); len(files) != len(styles) {
		t.Errorf("styles has %d entries for %d answers", len(styles), len(files))
	}
	for name, want := range styles {
		t.Run(name, func(t *testing.T) {
			lesson, _, _ := strings.Cut(name, "--")
			answer := must(t)(fixture.LessonPlan(t, lesson).WithLock("testdata/" + name + ".star"))
			for _, p := range []*scenarios.Plan{answer, copyOf(t, lesson, answer.Recipe.Inlined())} {
				replays := replaysOf(t, p)
				if got := sentences(replays); !slices.EqualFunc(got, want, strings.Contains) {
					t.Fatalf("got %q, want %q", got, want)
				}
				for _, r := range replays {
					checkSentence(t, r, own)
				}
			}
		})
	}
}

// A user's own exercise may have faults, servers and locks that no lesson has.
func TestOtherScenarios(t *testing.T) {
	const (
		handover = ", release: c1, until: c2 holds"
		idle     = "processes: {c1: [wait, acquire, hold, release, wait], c2: null}\n"
		waits    = "start: c1, until: settled, "
	)
	for _, c := range []struct{ settings, script, want string }{
		{"lock: queue-short-marked.star", waits + "drop reply: {node: c1, operation: get_children}, go on: c1, until: c1 holds",
			"c1 loses the reply to getChildren, and still gets the lock."},
		{"lock: queue-complete.star", waits + "go on: c1, until: c1 holds, start: c2, until: c2 waits, drop reply: c1" + handover,
			"c1 loses the reply to delete, and c2 still gets the lock."},
		{"lock: queue-complete.star\nworld: {servers: 3}", waits + "drop reply: c1, go on: c1, until: c1 holds",
			"c1 loses the reply to create, but recognizes"},
		{"lock: queue\nworld: {servers: 3}", waits + "go on: c1, until: c1 holds, start: c2, until: c2 waits, crash: c1, until: c2 holds",
			"so ZooKeeper deletes lock-0, and c2 gets the lock."},
		{"lock: redis", waits + "drop request: c1, go on: c1, until: c1 holds", "c1's SET is lost, and c1 still gets the lock."},
		{"lock: redis", waits + "go on: c1, until: c1 holds, start: c2, until: c2 waits, drop request: c1" + handover,
			"c1's EVAL is lost, and c2 still gets the lock."},
	} {
		text := "title: T\nchapter: C\ngoal: G\n" + idle + c.settings + "\nscript: [" + c.script + "]\n"
		s, err := scenarios.Parse("mine.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if got := sentences(replaysOf(t, must(t)(s.Bind(nil)))); len(got) != 1 || !strings.Contains(got[0], c.want) {
			t.Errorf("%s\n got %q\nwant %q", text, got, c.want)
		}
	}
	if got := sentences(replaysOf(t, fixture.LessonPlan(t, "barrier"))); !slices.Equal(got, []string{"In this run, no client fails."}) {
		t.Errorf("a recipe that is not a lock gets %q", got)
	}
}

// The starters do not survive their lessons, so no sentence may say that they do.
func TestNoSentenceForABrokenLock(t *testing.T) {
	for name := range faults {
		p := fixture.LessonPlan(t, name)
		if p.Exercise.Stages != nil {
			continue
		}
		if got := sentences(replaysOf(t, must(t)(p.WithScript("starter.star", p.Starter())))); got != nil {
			t.Errorf("%s: %q", name, got)
		}
	}
	unfenced := replaysOf(t, must(t)(fixture.LessonPlan(t, "harden").WithScript("own.star", fixture.LessonPlan(t, "own-lock").Exercise.Solution.Inlined())))
	if slices.ContainsFunc(unfenced, func(r Replay) bool { return r.Stage == "A fencing token" }) {
		t.Error("a lock without a token has a replay for the last stage")
	}
}

func TestFailuresAreReportedOnce(t *testing.T) {
	for body, want := range map[string]string{
		`"a".nope()`:              "A replay with your lock stopped: mine.star:3:",
		`while True: exists("a")`: "more than 50000 events",
	} {
		answer := must(t)(fixture.LessonPlan(t, "own-lock").WithScript("mine.star", "def release(my): pass\ndef acquire(my):\n    "+body+"\n"))
		replays, failures := Of(t.Context(), answer)
		if replays != nil || len(failures) != 1 || !strings.Contains(failures[0], want) {
			t.Errorf("%s: got %q and the failures %q, want only %q", body, sentences(replays), failures, want)
		}
	}
}
