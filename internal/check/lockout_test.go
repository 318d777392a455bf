package check

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"lockstep/trace"
)

// ownerLock returns a ZooKeeper recipe with the given bodies. In them, take() makes one attempt.
func ownerLock(acquire, release string) string {
	indent := func(body string) string { return strings.ReplaceAll(body, "\n", "\n    ") }
	return fmt.Sprintf("def take():\n    return create('owner', EPHEMERAL)\ndef acquire(my):\n    %s\ndef release(my):\n    %s\n",
		indent(acquire), indent(release))
}

const deletesOwner = "delete('owner')"

// Each way of giving up passes with a correct release, and fails with one that does nothing.
func TestGivingUpIsNotProgress(t *testing.T) {
	for name, acquire := range map[string]string{
		"timeout of a wait":  "while not take():\n    w = watch('owner')\n    if w and not wait(w, timeout = 9000): return False",
		"deadline":           "d = deadline(9000)\nwhile not take():\n    if d.passed: fail('late')\n    pause(100)",
		"deadline, no pause": "d = deadline(900)\nwhile not take():\n    if d.passed: fail('late')",
		"distant deadline":   "d = deadline(3600000)\nwhile not take():\n    if d.passed: fail('late')\n    pause(20)",
		"few tries":          "for _ in range(3):\n    if take(): return\n    pause(100)\nfail('busy')",
		"many tries":         "for _ in range(300):\n    if take(): return\n    pause(100)\nfail('busy')",
		"counter":            "n = 0\nwhile not take():\n    n += 1\n    if n > 20: fail('busy')\n    pause(10 * n)",
		"opening pauses":     "pause(10)\npause(20)\nfor _ in range(2):\n    if take(): return\n    pause(100)\nfail('busy')",
		"watchdog": "my.late = False\ndef watchdog():\n    pause(9000)\n    my.late = True\nbackground(watchdog)\n" +
			"while not take():\n    if my.late: fail('late')\n    pause(100)",
		"task that acquires": "def elect():\n    while not take():\n        pause(100)\n    my.leads = True\nif not my.began:\n" +
			"    my.began = True\n    background(elect)\nfor _ in range(30):\n    if my.leads: return\n    pause(1000)\nfail('late')",
	} {
		t.Run(name, func(t *testing.T) {
			p := mustPlan(t, ownerLock(acquire, "pass"), 2)
			r := mustSearch(t, p, Options{})
			if r.Mistake == nil || r.Mistake.Kind != Stuck {
				t.Fatalf("empty release: %s", r.Verdict(p))
			}
			checkSavedCounterexample(t, r.Mistake)
			if text := transcript(r.Mistake); strings.Count(text, "\n") > 60 {
				t.Errorf("the counterexample is too long to read:\n%s", text)
			}
			if name == "task that acquires" {
				return // its task outlives a timeout, and then takes the lock for nobody
			}
			p = mustPlan(t, ownerLock(acquire, deletesOwner), 2)
			if r := mustSearch(t, p, Options{Budget: oneCrash}); r.Status() != Pass {
				t.Errorf("correct release: %s", r.Verdict(p))
			}
		})
	}
}

func TestTimeThatAStateDoesNotShow(t *testing.T) {
	const startsWatchdog = "def watchdog(my):\n    pause(9000)\n    my.late = True\ndef start(my):\n    background(watchdog, my)\n"
	olderTask := startsWatchdog + ownerLock("while not take():\n    pause(100)\n    if my.late: fail('late')", deletesOwner)
	for name, c := range map[string]struct {
		recipe  string
		clients int
		want    Status
	}{
		"task of an earlier call": {olderTask, 2, Pass},
		"wall clock":              {readBase(t, "ports/redis-semaphore").Inlined(), 3, Inconclusive},
	} {
		p := mustPlan(t, c.recipe, c.clients)
		if r := mustSearch(t, p, Options{MostStates: 20_000}); r.Status() != c.want {
			t.Errorf("%s: got %s\nwant %s", name, r.Verdict(p), c.want.Label())
		}
	}
}

// In each case, the waiter breaks the lock only after one of its own timers.
func TestLockOutsAfterATimer(t *testing.T) {
	const ignoresSuccess = "if take(): return\npause(100)\ntake()\n"
	for name, c := range map[string]struct {
		rest     string
		workload Workload
	}{
		"deadline":          {rest: "d = deadline(9000)\nwhile not take():\n    if d.passed: fail('late')\n    pause(100)"},
		"many tries":        {rest: "for _ in range(300):\n    if take(): return\n    pause(100)\nfail('busy')"},
		"timeout of a wait": {rest: "while not take():\n    w = watch('owner')\n    if w and not wait(w, timeout = 9000): return False"},
		"timeout of a job":  {rest: "while not take():\n    pause(100)", workload: Workload{Timeout: time.Minute}},
	} {
		t.Run(name, func(t *testing.T) {
			p := c.workload.Apply(mustPlan(t, ownerLock(ignoresSuccess+c.rest, deletesOwner), 2))
			wantViolation(t, p, Options{}, Stuck)
		})
	}
}

// The clients deadlock after a pause that has used none of their tries.
func TestRoutinePausesUseNoTime(t *testing.T) {
	const settles = "ensure_path('flags')\npause(100)\ncreate('flags/' + my.name, EPHEMERAL)\nfor _ in range(3):\n" +
		"    if len(children('flags')) == 1: return\n    %s\n    pause(1000)\n    %s\ndelete('flags/' + my.name)\nfail('busy')"
	const lowersFlag, raisesFlag = "delete('flags/' + my.name)", "create('flags/' + my.name, EPHEMERAL)"
	wantViolation(t, mustPlan(t, ownerLock(fmt.Sprintf(settles, "pass", "pass"), lowersFlag), 2), Options{}, Stuck)

	p := mustPlan(t, ownerLock(fmt.Sprintf(settles, lowersFlag, raisesFlag), lowersFlag), 2)
	if r := mustSearch(t, p, Options{}); r.Status() != Pass {
		t.Errorf("clients that yield: %s", r.Verdict(p))
	}
}

// An error is judged alike with and without a pause before it.
func TestPauseBeforeAnErrorIsNoTimeout(t *testing.T) {
	const noticesDeletion = `def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while by_number(children(), "lock-")[:1] != [my.place]:
        pause(100)
        if not exists(my.place):
            fail("its znode was deleted")
def release(my):
    delete(my.place)`
	p := mustPlan(t, noticesDeletion, 2)
	if r := mustSearch(t, p, Options{Budget: Budget{Deletion: 1}}); r.Status() != FencingNeeded {
		t.Errorf("an error that a fault explains: %s", r.Verdict(p))
	}
	tryLock := ownerLock("pause(100)\nif not take(): fail('busy')", deletesOwner)
	wantViolation(t, mustPlan(t, tryLock, 2), Options{}, UnexpectedError)
}

func TestPassListsErrorsThatFollowAPause(t *testing.T) {
	const want = "A failure at mine.star:7 follows a pause"
	for acquire, listed := range map[string]bool{
		"for _ in range(3):\n    if take(): return\n    pause(100)\nfail('busy')":             true,
		"d = deadline(900)\nwhile not take():\n    pause(100)\n    if d.passed: fail('late')": false,
	} {
		out := checkText(t, ownerLock(acquire, deletesOwner), Workload{Rounds: 1}, Options{Runs: -1})
		if got := strings.Join(out.assumptions(), "\n"); strings.Contains(got, want) != listed {
			t.Errorf("%s\ngot the assumptions:\n%s", acquire, got)
		}
	}
}

// A fault excuses an error, but not a wait that can only time out.
func TestFaultDoesNotExcuseALockOut(t *testing.T) {
	waitsForItself := ownerLock("d = deadline(9000)\nwhile not retry(take):\n    if d.passed:\n        fail('late')\n    pause(100)", deletesOwner)
	wantViolation(t, mustPlan(t, waitsForItself, 1), Options{Budget: oneLostReply}, Stuck)
}

func TestLockOutEndsWithItsTimeout(t *testing.T) {
	p := mustPlan(t, readBase(t, "cases/spin-empty-release").Inlined(), 2)
	r := mustSearch(t, p, Options{})
	if r.Mistake == nil {
		t.Fatal(r.Verdict(p))
	}
	run := r.Mistake.Run.Trace
	if waiter := run.Head().Procs[1]; waiter.Phase != trace.Failed || run.Len() > 200 {
		t.Errorf("after %d events, the waiter is in the phase %v:\n%s", run.Len(), waiter.Phase, transcript(r.Mistake))
	}
	if hint := Hint(p, run); hint != "" {
		t.Errorf("a lock that retries gets the hint %q", hint)
	}
}

// The leftover task keeps waking the waiter, whose timeout therefore never passes.
func TestLockOutWithoutATimeout(t *testing.T) {
	const acquire = "while not take():\n    w = watch('owner')\n    if w and not wait(w, timeout = 9000): return False\n" +
		"def touch():\n    while True:\n        pause(3000)\n        set('owner', '')\nbackground(touch)"
	p := mustPlan(t, ownerLock(acquire, "pass"), 2)
	if r := mustSearch(t, p, Options{}); r.Mistake == nil || r.Mistake.symptom != cannotFinish {
		t.Errorf("got %s\nwant a client that cannot finish", r.Verdict(p))
	}
}

func TestLockOutWhoseStatesNeverRepeat(t *testing.T) {
	const drawsTokens = "d = deadline(3000)\nwhile not d.passed:\n    my.fence = incr('fence')\n" +
		"    if set(my.lock, my.token, nx = True): return\n    pause(100)\nfail('late')"
	const requeues = "d = deadline(3000)\nwhile not d.passed:\n    my.node = create('n-', EPHEMERAL_SEQUENTIAL)\n" +
		"    if min(children()) == my.node: return\n    pause(100)\nfail('late')"
	for name, recipe := range map[string]string{
		"counter without a TTL": redisRecipe(drawsTokens),
		"znode for each try":    ownerLock(requeues, "pass"),
	} {
		t.Run(name, func(t *testing.T) { wantViolation(t, mustPlan(t, recipe, 2), Options{Budget: oneCrash}, Stuck) })
	}
}

func TestLockOutSearchObeysLimits(t *testing.T) {
	p := mustPlan(t, ownerLock("n = 0\nwhile not take():\n    n += 1\n    if n > 200: fail('busy')\n    pause(10)", "pass"), 2)
	p = withIdleEnd(p)
	if r := mustSearch(t, p, Options{MostStates: 1000}); r.Mistake == nil || r.States > 100 {
		t.Errorf("the lock-out is not found early, but after %d states: %s", r.States, r.Verdict(p))
	}
	for name, o := range map[string]Options{"states": {MostStates: 100}, "memory": {MostBytes: 300 << 10}} {
		if r := mustSearch(t, p, o); r.Status() != Inconclusive || r.limit == "" {
			t.Errorf("limit on %s: %s", name, r.Verdict(p))
		}
	}

	ctx, cancel := context.WithCancel(t.Context())
	s := &searcher{model: mustModel(t, p, Options{}), options: &Options{}, result: &Result{}}
	s.ctx = ctx
	s.graph = s.newGraph()
	solutions := s.newReachability((*world).isOrdinary, avoidGivingUp)
	cancel()
	if got := solutions.from(s.initialState(Budget{}), unlimitedSteps); got != undecided {
		t.Errorf("after cancellation, got the answer %d", got)
	}
}

// politeLock is a lock whose clients both yield when they meet, and then run the given statements.
func politeLock(backOff string) string {
	return `def health():
    while True:
        pause(5000)
        exists("/")
def acquire(my):
    if HEALTH and not my.checks:
        my.checks = True
        background(health)
    while True:
        create(my.name, EPHEMERAL)
        others = sorted([n for n in children() if n != my.name])
        if not others:
            return
        delete(my.name)
        ` + strings.ReplaceAll(backOff, "\n", "\n        ") + `
def release(my):
    delete(my.name)
`
}

func TestLivelocksFollowTheLengthsOfPauses(t *testing.T) {
	for name, c := range map[string]struct {
		backOff string
		clients int
		want    Status
	}{
		"equal pauses":           {"pause(100)", 2, Fail},
		"nearly equal pauses":    {"pause(1000 + int(my.name[1:]))", 2, Fail},
		"pauses that converge":   {"pause(my.delay or 100 * int(my.name[1:]))\nmy.delay = 400", 2, Fail},
		"equal sums":             {"pause(100 * int(my.name[1:]))\npause(300 - 100 * int(my.name[1:]))", 2, Fail},
		"wait with a timeout":    {"w = watch(others[0])\nif w: wait(w, timeout = 1000)", 2, Fail},
		"different pauses":       {"pause(100 * int(my.name[1:]))", 2, Pass},
		"three different pauses": {"pause([100, 400, 1600][int(my.name[1:]) - 1])", 3, Pass},
	} {
		for _, health := range []string{"False", "True"} {
			if c.clients > 2 && health == "True" {
				continue // too many states for a quick test
			}
			t.Run(name+", health check "+health, func(t *testing.T) {
				p := mustPlan(t, "HEALTH = "+health+"\n"+politeLock(c.backOff), c.clients)
				r := mustSearch(t, p, Options{})
				if r.Status() != c.want {
					t.Errorf("got %s\nwant %s", r.Verdict(p), c.want.Label())
				}
				if c.want == Pass && !r.slowLivelock {
					t.Error("the pass does not assume a fast network")
				}
			})
		}
	}
}

// Each client spins for as long as the other sleeps. Time must pass meanwhile.
func TestSpinningDoesNotStopTheClocks(t *testing.T) {
	const neverKeepsLock = "while True:\n    while not take():\n        pass\n    pause(100)\n    delete('owner')"
	wantViolation(t, mustPlan(t, ownerLock(neverKeepsLock, deletesOwner), 2), Options{}, Stuck)
}

func TestRandomRunsOverruleTheSearch(t *testing.T) {
	const waitsLong = "d = deadline(%d)\nwhile not d.passed:\n    pause(1000)\nwhile not take():\n    pause(100)"
	for name, c := range map[string]struct {
		recipe string
		want   Status
	}{
		"deadlock":           {readBase(t, "environment/empty-release").Inlined(), Fail},
		"lock-out":           {readBase(t, "environment/timeout-poll").Inlined(), Fail},
		"stall that ends":    {ownerLock(fmt.Sprintf(waitsLong, time.Hour.Milliseconds()), deletesOwner), Pass},
		"stall that remains": {ownerLock(fmt.Sprintf(waitsLong, 1000*time.Hour.Milliseconds()), deletesOwner), Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			p := mustPlan(t, c.recipe, 2)
			passed := &LockVerdict{Result: &Result{Complete: true}}
			passed.everAcquired = true
			if err := passed.crossCheck(t.Context(), Mixes(p), &Options{Runs: 60}); err != nil {
				t.Fatal(err)
			}
			if passed.Status() != c.want {
				t.Errorf("got %s\nwant %s", passed.Result.Verdict(p), c.want.Label())
			}
		})
	}
}

func TestRuntimeErrorCanBeSaved(t *testing.T) {
	p := mustPlan(t, readBase(t, "cases/error-in-print").Inlined(), 2)
	r := mustSearch(t, p, Options{})
	if r.Mistake == nil || r.Mistake.Kind != RuntimeError {
		t.Fatal(r.Verdict(p))
	}
	checkSavedCounterexample(t, r.Mistake)
}
