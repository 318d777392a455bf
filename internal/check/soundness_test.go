package check

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func checkText(t *testing.T, text string, w Workload, o Options) *LockVerdict {
	t.Helper()
	p, err := recipePlan(text, 3)
	if err != nil {
		t.Fatal(err)
	}
	return mustCheck(t, p, w, o)
}

// redisRecipe returns a Redis recipe with the given acquire body and a correct release. In the body, take(my) makes one
// attempt.
func redisRecipe(body string) string {
	return `load("redis.star", "UNLOCK")
service = "redis"
def take(my):
    return set(my.lock, my.token, nx = True, px = my.lease)
def release(my):
    eval(UNLOCK, [my.lock], [my.token])
def acquire(my):
    my.token = unique()
    ` + strings.ReplaceAll(body, "\n", "\n    ")
}

// tableLeaseRecipe returns a recipe whose lease is a row that stores the expression stored and can be taken over when
// condition is true.
func tableLeaseRecipe(stored, condition string) string {
	return `service = "database"
table = "jobs (id TEXT PRIMARY KEY, worker TEXT, t INTEGER)"
def acquire(my):
    while not sql("INSERT INTO jobs VALUES (?, ?, ` + stored + `) ON CONFLICT DO UPDATE SET worker = excluded.worker, t = excluded.t WHERE ` + condition + `", my.lock, my.name):
        pause(500)
def release(my):
    sql("DELETE FROM jobs WHERE worker = ?", my.name)`
}

// The search must reach these verdicts without random runs. Each recipe hides its state or timing in a different place.
func TestSearchWithoutRandomRuns(t *testing.T) {
	tier.Slow(t)
	const poll = "while not take(my):\n    pause(100)\n"
	for name, c := range map[string]struct {
		recipe   string
		want     Status
		wantText string
	}{
		"state in a closure":      {redisRecipe("n = [0]\ndef tired():\n    n[0] += 1\n    return n[0] > 12\n" + poll + "    if tired(): return"), Fail, "more clients"},
		"state on the stack":      {redisRecipe("if [get(my.lock), pause(1)][0]: return\n" + poll), Fail, "more clients"},
		"state in a list":         {redisRecipe("if len([x for x in range(3) if get(my.lock)]) == 2: return\n" + poll), Fail, "more clients"},
		"state in an argument":    {redisRecipe("if max(1 if get(my.lock) else 0, pause(1) or 0): return\n" + poll), Fail, "more clients"},
		"state in a sort key":     {redisRecipe("sorted([1, 2], key = lambda x: incr('n'))\n" + poll), Inconclusive, "mine.star:9: the exhaustive search does not model sorted()"},
		"many retries":            {redisRecipe("for _ in range(100000):\n    if take(my): return\n    pause(50)\nfail('timeout')"), Pass, ""},
		"retries outlast a lease": {redisRecipe("for _ in range(60):\n    if take(my): return\n    pause(500)"), Fail, "more clients"},
		"deadline":                {redisRecipe("d = deadline(30000)\n" + poll + "    if d.passed: fail('timeout')"), Pass, ""},
		"retry if too slow":       {redisRecipe("while True:\n    d = deadline(1000)\n    if take(my) and not d.passed: return\n    release(my)\n    pause(100)"), Pass, ""},
		"timeout hides no TTL":    {redisRecipe("for _ in range(30):\n    if set(my.lock, my.token, nx = True): return\n    pause(50)\nfail('timeout')"), Fail, "fails although no client holds the lock"},
		"seconds as milliseconds": {redisRecipe("while not set(my.lock, my.token, nx = True, px = 30):\n    pause(100)"), FencingNeeded, ""},
		"steals an old lease":     {redisRecipe(poll + `    eval("if redis.call('pttl', KEYS[1]) < 7000 then redis.call('del', KEYS[1]) end", [my.lock], [])`), Fail, "more clients"},
		"swallowed command":       {redisRecipe(`eval("redis.pcall('xadd', KEYS[1])", [my.lock], [])` + "\n" + poll), Inconclusive, "mine.star:9:9: XADD (line 1 of the Lua script) is unsupported"},
		"client clock":            {redisRecipe("now = clock\nnow()\n" + poll), Inconclusive, "mine.star:10: the exhaustive search does not model clock()"},
		"growing variable":        {redisRecipe("n = 0\nwhile not take(my):\n    n += 1\n    pause(10)\nmy.fence = n"), Inconclusive, "n (mine.star:9) keeps growing"},
		"growing key":             {redisRecipe(poll + "    incr('misses')"), Inconclusive, `key "misses" keeps growing`},
		"stored start time":       {tableLeaseRecipe("now()", "t < now() - 60000"), Pass, ""},
		"stored in seconds":       {tableLeaseRecipe("now() / 1000 + 30", "t < now() / 1000"), Pass, ""},
		"stale too early":         {tableLeaseRecipe("now()", "t < now() - 60"), Fail, "more clients"},
		"never stale":             {tableLeaseRecipe("now() + 10000", "t < now() / 1000"), Fail, "forever"},
		"container": {"def acquire(my):\n    create('d', CONTAINER)\n    while not create('d/x', EPHEMERAL):\n        pause(100)\ndef release(my):\n    delete('d/x')",
			Fail, "error"},
		"semaphore too large": {"load('queue.star', 'acquire', 'release')\nplaces = 3\ndef share(my):\n    return 1", Inconclusive, "cannot exhaust 3 permits"},
	} {
		t.Run(name, func(t *testing.T) {
			out := checkText(t, c.recipe, Workload{}, Options{Budget: oneCrash, Runs: -1})
			if got := out.Verdict(out.Plan); out.Status() != c.want || !strings.Contains(got, c.wantText) {
				t.Errorf("got %s\nwant %s with %q", got, c.want.Label(), c.wantText)
			}
			if f := out.Found(); f != nil {
				checkSavedCounterexample(t, f)
			}
		})
	}
}

// checkSavedCounterexample saves a counterexample and checks that running the file reproduces it.
func checkSavedCounterexample(t *testing.T, f *Counterexample) {
	t.Helper()
	if steps := f.Run.Steps(); len(steps) < 3 || f.Run.Trace.Cursor().At(steps[0].End-1).At != 0 {
		t.Errorf("the player cannot step through the counterexample from its start: %v", steps)
	}
	var file bytes.Buffer
	if err := f.Run.Save(&file); err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse("saved.yaml", file.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	run, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatalf("the saved counterexample does not run: %v\n%s", err, &file)
	}
	endsAlike := run.Stopped == nil && run.Result.OK()
	if f.Kind == RuntimeError {
		endsAlike = run.Stopped != nil
	}
	if !endsAlike || run.Trace.Len() != f.Run.Trace.Len() {
		t.Errorf("the saved counterexample produces a different run: %v\n%s", run.Stopped, &file)
	}
}

func builtInPlan(t testing.TB, name string, clients int) *scenarios.Plan {
	t.Helper()
	r, _ := recipe.Find(name)
	p, err := recipePlan(r.Inlined(), clients)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestOneStallOutlastsSeveralLeases(t *testing.T) {
	text, err := os.ReadFile("testdata/ports/bsm-redislock.star")
	if err != nil {
		t.Fatal(err)
	}
	p, err := recipePlan(string(text), 2)
	if err != nil {
		t.Fatal(err)
	}
	if out := mustCheck(t, p, Workload{}, Options{Budget: Budget{Expiry: 1}, Runs: -1}); out.Status() != FencingNeeded {
		t.Error(out.Verdict(p))
	}
}

func TestMultiIsCheckedForExclusion(t *testing.T) {
	multi, _ := recipe.Find("multi")
	for from, c := range map[string]struct {
		to   string
		want ViolationKind
	}{"        wait_for_turn(name, place)": {"", TooManyHolders}, "sorted(": {"list(", Stuck}} {
		if out := checkText(t, strings.Replace(multi.Inlined(), from, c.to, 1), Workload{}, Options{Runs: -1}); out.Mistake == nil || out.Mistake.Kind != c.want {
			t.Errorf("without %s: %s", from, out.Verdict(out.Plan))
		}
	}
}

func TestWatchdogRenewalPeriod(t *testing.T) {
	redisson, _ := recipe.Find("redisson")
	for period, want := range map[string]Status{"my.lease / 3": Pass, "my.lease * 2": FencingNeeded} {
		p, err := recipePlan(strings.Replace(redisson.Inlined(), "my.lease / 3", period, 1), 2)
		if err != nil {
			t.Fatal(err)
		}
		if out := mustCheck(t, p, Workload{Hold: time.Minute}, Options{Runs: -1}); out.Status() != want {
			t.Errorf("renewing every %s: %s", period, out.Verdict(p))
		}
	}
}

// Random runs refute what the search cannot model, and shrinking leaves only the clients that matter.
func TestRandomRunsFindAndShrinkViolations(t *testing.T) {
	redlock, _ := recipe.Find("redlock")
	for name, recipe := range map[string]string{
		"no quorum": strings.Replace(redlock.Inlined(), "votes > len(masters()) / 2", "votes > 0", 1),
		"clock":     redisRecipe("began = clock()\nwhile not take(my) and clock() - began < 2000:\n    pause(100)"),
	} {
		out := checkText(t, recipe, Workload{}, Options{Budget: oneCrash})
		if out.Mistake == nil || out.Mistake.Kind != TooManyHolders || out.Mistake.Run.Result.MaxHolders != 2 {
			t.Fatalf("%s: %s", name, out.Verdict(out.Plan))
		}
		checkSavedCounterexample(t, out.Mistake)
		if second := checkText(t, recipe, Workload{}, Options{Budget: oneCrash}); transcript(second.Mistake) != transcript(out.Mistake) {
			t.Errorf("%s: the counterexample is not deterministic", name)
		}
		if text := transcript(out.Mistake); name == "clock" && (strings.Contains(text, "crash") || strings.Contains(text, "c1") && strings.Contains(text, "c2") && strings.Contains(text, "c3")) {
			t.Errorf("not shrunk:\n%s", text)
		}
	}
}

func TestLongSleepIsNotReportedAsStuck(t *testing.T) {
	p, err := recipePlan(redisRecipe("while not take(my):\n    pause(3600000)"), 2)
	if err != nil {
		t.Fatal(err)
	}
	if r := checkWithRandomRuns(t, p, Workload{}, Options{Budget: oneCrash}, 30); r.Found() != nil || r.Runs != 30 {
		t.Errorf("%d runs found: %v", r.Runs, r.Found())
	}
}

// Every faulty built-in recipe must fail a case of --all-faults in which its fixed version has no violation.
func TestFaultyRecipesFail(t *testing.T) {
	twins := map[string]struct{ fixed, row string }{
		"queue-unchecked": {"queue", "crash"}, "queue-reclaimed": {"queue", "restart"}, "queue-asking": {"queue-syncing", "partition"},
		"go-zookeeper": {"queue-marked", "lost-request"}, "queue-unseen": {"queue", "no-faults"}, "queue-by-name": {"queue", "no-faults"},
		"queue-staying": {"queue", "timeout"}, "article": {"queue", "no-faults"}, "readwrite-any": {"readwrite", "no-faults"},
		"readwrite-hasty": {"readwrite", "no-faults"}, "multi-greedy": {"multi", "timeout"}, "redis-naive": {"redis", "crash"},
		"redis-tickets": {"redis-tickets-atomic", "no-faults"}, "redis-takeover": {"redis-takeover-atomic", "crash"},
		"redisson-late": {"redisson", "no-faults"},
	}
	onlyDelay := map[string]string{
		"redlock-abandoned": "abandoned keys delay the next client until they expire",
		"redlock-unchecked": "it differs only if a delay uses up the lease, after which redlock needs fencing too",
	}
	for _, r := range recipe.Recipes() {
		if !r.Faulty {
			continue
		}
		if onlyDelay[r.Name] != "" {
			if out := mustCheck(t, builtInPlan(t, r.Name, 2), Workload{}, Options{Budget: oneLostReply, Runs: 30}); out.Found() != nil {
				t.Errorf("%s has a fault other than delay: %v", r.Name, out.Found())
			}
			continue
		}
		twin, clients := twins[r.Name], 2
		if r.Name == "queue-unchecked" || twin.row == "timeout" || r.Name == "redis-tickets" || r.Name == "redis-takeover" {
			clients = 3
		}
		p := builtInPlan(t, r.Name, clients)
		row := slices.IndexFunc(Survey(p), func(c Case) bool { return c.Name == twin.row })
		if row < 0 {
			t.Fatalf("%s has no row %q", r.Name, twin.row)
		}
		c := Survey(p)[row]
		if out := mustCheck(t, p, c.Workload, c.Options(Options{})); out.Mistake == nil {
			t.Errorf("%s %s: %s", r.Name, c.Flags, out.Verdict(p))
		} else {
			checkSavedCounterexample(t, out.Mistake)
		}
		if out := mustCheck(t, builtInPlan(t, twin.fixed, clients), c.Workload, c.Options(Options{})); out.Found() != nil || !out.Holds() && !out.randomOnly {
			t.Errorf("%s %s: %s", twin.fixed, c.Flags, out.Verdict(p))
		}
	}
}

func TestSearchLimitsAndCancellation(t *testing.T) {
	p := lockPlan(t, "queue", MaxClients, 0)
	for _, o := range []Options{{MostStates: 2000}, {MostBytes: 1 << 20}} {
		if r := mustSearch(t, p, o); r.Status() != Inconclusive || r.States > 10_000 {
			t.Errorf("%+v: %s after %d states", o, r.Verdict(p), r.States)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := Search(ctx, p, Options{Progress: func(Size) { cancel() }}); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancellation: %v", err)
	}
	expired, stop := context.WithTimeout(t.Context(), 0)
	defer stop()
	if out, err := Run(expired, [][]*scenarios.Plan{{p}}, Options{}); err != nil || out.Status() != Inconclusive {
		t.Errorf("after the deadline: %v, %v", out, err)
	}
}

func TestUnmodelledOperationsNameAnAlternative(t *testing.T) {
	for use, want := range map[string]string{
		"clock()":                            "deadline()",
		"wall_clock()":                       "deadline()",
		"exists(my.lock).ctime":              ".czxid",
		"exists(my.lock) == exists(my.lock)": ".czxid",
	} {
		recipe := "def acquire(my):\n    " + use + "\n    while not create('m', EPHEMERAL):\n        pause(10)\ndef release(my):\n    delete('m')\n"
		out := checkText(t, recipe, Workload{}, Options{Runs: -1})
		if verdict := out.Verdict(out.Plan); out.Status() != Inconclusive || !strings.Contains(verdict, want) {
			t.Errorf("%s: got %s\nwant advice to use %s", use, verdict, want)
		}
	}
}
