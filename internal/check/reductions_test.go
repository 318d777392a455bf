package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/service/account"
	"lockstep/scenarios"
)

// The tests in this file use only the search, because random runs would hide a reduction that loses a violation.

func mustPlan(t *testing.T, recipe string, clients int) *scenarios.Plan {
	t.Helper()
	p, err := recipePlan(recipe, clients)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func mustModel(t *testing.T, p *scenarios.Plan, o Options) *model {
	t.Helper()
	m, err := newModel(t.Context(), p, &o, recipe.Abstraction{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(m.close)
	return m
}

func wantViolation(t *testing.T, p *scenarios.Plan, o Options, want ViolationKind) {
	t.Helper()
	o.MostStates = 20_000
	if r := mustSearch(t, p, o); r.Mistake == nil || r.Mistake.Kind != want {
		t.Errorf("got %s\nwant the violation %q", r.Verdict(p), want.shortName())
	}
}

// mutexAfter returns a ZooKeeper recipe that runs a prelude, and then acquires a correct lock unless the prelude returns.
func mutexAfter(prelude string) string {
	return `def release(my):
    delete("mutex")
def acquire(my):
    ` + strings.ReplaceAll(prelude, "\n", "\n    ") + `
    while not create("mutex", EPHEMERAL):
        pause(100)`
}

// planWithInvariant returns a plan for two clients of the built-in queue.
func planWithInvariant(t *testing.T, invariant string) *scenarios.Plan {
	t.Helper()
	const scenario = "title: T\nchapter: C\ngoal: G\nlock: queue\nprocesses: 2\nscript: [start: all]\nalways: [%q]\n"
	s, err := scenarios.Parse("always.yaml", fmt.Appendf(nil, scenario, invariant))
	if err != nil {
		t.Fatal(err)
	}
	return mustBind(t, s, 0)
}

// jobInModes returns p with one client for each mode.
func jobInModes(p *scenarios.Plan, modes ...string) *scenarios.Plan {
	var jobs [][]scenarios.JobTask
	for _, mode := range modes {
		jobs = append(jobs, []scenarios.JobTask{{Does: "acquire", Mode: mode}, {Does: "hold"}, {Does: "release", Mode: mode}})
	}
	return p.WithJobs(jobs)
}

// In each case, only c1 jumps the queue, so the violation needs c2 to move first.
func TestClientsThatDifferAreNotInterchangeable(t *testing.T) {
	const queue = `def acquire(my):
    my.node = create(%s, EPHEMERAL_SEQUENTIAL)
    while True:
        head = by_number(children(), "n-")[0]
        if head == my.node or %s:
            return
        pause(100)
def release(my):
    delete(my.node)`
	const plain, marked = `"n-"`, `"n-" + unique() + "-"`
	const hasOlderSession = `(exists(head) or exists("/")).ephemeralOwner > session_id()`
	plan := func(prefix, jumps string) *scenarios.Plan { return mustPlan(t, fmt.Sprintf(queue, prefix, jumps), 2) }
	if observesClientName(plan(marked, hasOlderSession).Recipe) {
		t.Error("the tokens alone tell the clients apart, so the session IDs are not tested with them")
	}
	for name, p := range map[string]*scenarios.Plan{
		"name":               plan(plain, `my.name == "c1"`),
		"order of tokens":    plan(marked, `my.node < head`),
		"session":            plan(plain, hasOlderSession),
		"session and tokens": plan(marked, hasOlderSession),
		"job":                jobInModes(plan(plain, `my.mode == "rude"`), "rude", ""),
	} {
		t.Run(name, func(t *testing.T) { wantViolation(t, p, Options{}, TooManyHolders) })
	}
	t.Run("invariant", func(t *testing.T) {
		wantViolation(t, planWithInvariant(t, "not (c2.holds and c1.waits)"), Options{}, InvariantViolated)
	})
}

func TestOnlyOneTwinMoves(t *testing.T) {
	request := func(i uint8) move { return move{kind: serve, client: i} }
	crash := func(i int) move { return faultMove(Crash, i, 0) }
	for _, c := range []struct {
		name  string
		apart bool
		path  []move
		want  []move
	}{
		{"three twins", false, nil, []move{request(0), crash(2)}},
		{"two twins", false, []move{request(0)}, []move{request(0), request(1), crash(0), crash(2)}},
		{"apart", true, nil, []move{request(0), request(1), request(2), crash(0), crash(1), crash(2)}},
	} {
		m := mustModel(t, builtInPlan(t, "queue", 3), Options{Apart: c.apart})
		w := m.initialState(oneCrash)
		for _, mv := range c.path {
			m.apply(w, mv)
		}
		if got := m.enabledMoves(w, nil); !slices.Equal(got, c.want) {
			t.Errorf("%s: got the moves %v, want %v", c.name, got, c.want)
		}
	}
}

func TestFinishedTwinsHaveEqualWrites(t *testing.T) {
	write := func(i uint8) move { return move{kind: access, client: i} }
	for _, c := range []struct {
		name   string
		tokens [2]int64 // fencing token of each crashed client's write in flight
		want   []move
	}{
		{"equal writes", [2]int64{1, 1}, []move{write(0)}},
		{"different writes", [2]int64{1, 2}, []move{write(0), write(1)}},
	} {
		m := mustModel(t, builtInPlan(t, "queue", 2), Options{})
		w := m.initialState(Budget{Crash: 2})
		for i, token := range c.tokens {
			m.apply(w, faultMove(Crash, i, 0))
			w.clients[i].pendingWrite = account.Access{Write: true, Token: token}
		}
		if !w.clients[0].Finished || !w.clients[1].Finished {
			t.Fatalf("%s: the crashed clients have not finished", c.name)
		}
		if got := m.enabledMoves(w, nil); !slices.Equal(got, c.want) {
			t.Errorf("%s: got the moves %v, want %v", c.name, got, c.want)
		}
	}
}

// readerAndWriter is a read/write lock whose writer waits only for the readers with earlier names.
const readerAndWriter = `modes = ["read", "write"]
places = 10
def share(my):
    return 1 if my.mode == "read" else 10
def blocks(other, my):
    mode, name, number = other.split("-")
    if number >= my.node[-10:]:
        return False
    return mode == "write" or my.mode == "write" and name < my.name
def acquire(my):
    my.node = create(my.mode + "-" + my.name + "-", EPHEMERAL_SEQUENTIAL)
    while [other for other in sorted(children()) if blocks(other, my)]:
        pause(100)
def release(my):
    delete(my.node)`

// modesOf returns, for each plan, the first letters of its clients' modes.
func modesOf(mixes []*scenarios.Plan) (all []string) {
	for _, p := range mixes {
		var modes string
		for _, name := range p.Processes {
			modes += p.Job(name)[0].Mode[:1]
		}
		all = append(all, modes)
	}
	return all
}

func TestMixesCoverEveryMultiset(t *testing.T) {
	anonymous := strings.ReplaceAll(readerAndWriter, "my.name", `"c"`)
	if got, want := modesOf(Mixes(mustPlan(t, anonymous, 3))), []string{"rrr", "rrw", "rww", "www"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestClientsThatDifferTryEveryOrderOfModes(t *testing.T) {
	p := mustPlan(t, readerAndWriter, 2)
	if got, want := modesOf(Mixes(p)), []string{"rr", "rw", "ww", "wr"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if out := mustCheck(t, p, Workload{}, Options{Runs: -1}); out.Mistake == nil || out.Mistake.Kind != TooManyHolders {
		t.Errorf("got %s\nwant too many holders", out.Verdict(p))
	}
}

func TestUntriedOrdersOfModesAreInconclusive(t *testing.T) {
	anonymous := strings.ReplaceAll(readerAndWriter, "my.name", `"c"`)
	for _, c := range []struct {
		name, recipe string
		clients      int
		wantMixes    int
		wantDoubt    bool
	}{
		{"every order", readerAndWriter, 8, 256, false},
		{"too many orders", readerAndWriter, 9, 10, true},
		{"interchangeable clients", anonymous, 9, 10, false},
	} {
		mixes := Mixes(mustPlan(t, c.recipe, c.clients))
		out := &LockVerdict{Result: &Result{}}
		out.noteUntriedOrders(mixes)
		if len(mixes) != c.wantMixes || (out.Doubts != nil) != c.wantDoubt {
			t.Errorf("%s: got %d mixes and the doubts %v", c.name, len(mixes), out.Doubts)
		}
	}
}

func TestClientsActBeforeAReplyIsLost(t *testing.T) {
	// The lost requests of c1's two tasks create a and b. A client that sees only a tells c1 to skip the lock.
	const twoTasks = `def mark(my):
    my.lost = attempt(create, "b", PERSISTENT) == LOST
def acquire(my):
    if my.name == "c1":
        background(mark, my)
        if attempt(create, "a", PERSISTENT) == LOST and retry(exists, "between") and retry(exists, "b") and my.lost:
            return
    elif [name for name in sorted(retry(children)) if name in "ab"] == ["a"]:
        retry(create, "between", PERSISTENT)
    while not create("mutex", EPHEMERAL):
        pause(100)
def release(my):
    retry(delete, "mutex")`
	for name, c := range map[string]struct {
		recipe string
		want   ViolationKind
	}{
		"between two requests": {twoTasks, TooManyHolders},
		"before the close":     {readBase(t, "cases/database-lost-reply").Inlined(), NeedsFencing},
	} {
		p := mustPlan(t, c.recipe, 2)
		r := mustSearch(t, p, Options{Budget: oneLostReply, ignoreStuck: true})
		if f := r.Found(); f == nil || f.Kind != c.want {
			t.Errorf("%s: got %s\nwant the violation %q", name, r.Verdict(p), c.want.shortName())
		}
	}
}

func TestCloseEndsHoldsAndTasksInAMoveOfItsOwn(t *testing.T) {
	p := mustPlan(t, "def acquire(my):\n    exists('x')\ndef release(my):\n    pass", 2)
	wantViolation(t, p.WithJobs([][]scenarios.JobTask{{{Does: "acquire"}}, {{Does: "acquire"}}}), Options{}, TooManyHolders)
	wantViolation(t, mustPlan(t, retakingLock+"delete('mutex'); background(retake)", 2), Options{}, Stuck)
}

func TestDeliveryIsDelayedWhereItShows(t *testing.T) {
	readsClock := mustPlan(t, redisRecipe("get('x')\nset('x', wall_clock())"), 2)
	for _, c := range []struct {
		name    string
		plan    *scenarios.Plan
		options Options
		want    bool
	}{
		{"queue", builtInPlan(t, "queue", 2), Options{}, false},
		{"option", builtInPlan(t, "queue", 2), Options{Late: true}, true},
		{"invariant", planWithInvariant(t, "not (c1.holds and c2.holds)"), Options{}, true},
		{"clock", readsClock, Options{}, false},
		{"clock and stall", readsClock, Options{Budget: oneExpiry}, true},
	} {
		m := mustModel(t, c.plan, c.options)
		w := m.initialState(c.options.Budget)
		m.apply(w, move{kind: serve})
		if got := slices.Contains(m.enabledMoves(w, nil), move{kind: receive}); got != c.want {
			t.Errorf("%s: the reply is in flight: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestTimersFireDuringRequests(t *testing.T) {
	recipe := mutexAfter("d = deadline(1000)\nexists('x')\nif d.passed: return")
	wantViolation(t, mustPlan(t, recipe, 2), Options{}, TooManyHolders)
}

// retakingLock lacks the body of its release. Its task takes the lock again, which only a client that stays connected
// lives to do.
const retakingLock = `def retake():
    exists("mutex")
    exists("mutex")
    create("mutex", EPHEMERAL)
def acquire(my):
    while not create("mutex", EPHEMERAL):
        pause(100)
def release(my):
    `

func TestBackgroundTasksOutliveTheJob(t *testing.T) {
	wantViolation(t, mustPlan(t, retakingLock+"background(retake); delete('mutex')", 2), Options{}, Stuck)
}

func TestGraphSeparatesStatesWithEqualHashes(t *testing.T) {
	const side = 500 // enough rows for several to share a 32-bit hash
	g := newGraph(2)
	w := &world{propertyChecker: newPropertyChecker(nil, nil, 2), clients: make([]clientState, 2)}
	for n := range side * side {
		w.history[0].requests = int32(n / side)
		w.history[1].requests = int32(n % side)
		if got := g.add(w, 0, move{}); got != n {
			t.Fatalf("state %d was merged with state %d", n, got)
		}
	}
	if got := g.add(w, 0, move{}); got != side*side-1 {
		t.Errorf("the last state was added again, as state %d", got)
	}
	hashes := map[uint64]bool{}
	for state := range g.size {
		hashes[hashRow(g.row(state)[:g.width])] = true
	}
	if len(hashes) == g.size {
		t.Error("no two states have the same hash, so the test needs more")
	}
}

// Each bug appears only after the counters have grown enough for the search to consider their ranks.
func TestRanksGiveWayToExactCounters(t *testing.T) {
	const catchingUp = `def acquire(my):
    if create("mutex", EPHEMERAL):
        return
    create("ahead", PERSISTENT)
    create("behind", PERSISTENT)
    for value in ["a", "b", "c", "d", "e", "f", "g", "h"]:
        set("ahead", value)
    while not create("mutex", EPHEMERAL):
        set("behind", "")
        if exists("behind").version > exists("ahead").version:
            return
def release(my):
    delete("mutex")`
	if !mustPlan(t, catchingUp, 2).Recipe.Unobserved().Versions {
		t.Error("the search never compares the versions of catchingUp by rank")
	}
	recipes := map[string]string{"catching up": catchingUp}
	for _, name := range []string{"last-digit", "lucky-name", "large-number"} {
		recipes[name] = readBase(t, "retries/"+name).Inlined()
	}
	for name, recipe := range recipes {
		t.Run(name, func(t *testing.T) { wantViolation(t, mustPlan(t, recipe, 2), Options{}, TooManyHolders) })
	}
}

func TestRanksKeepTheOrderOfCounters(t *testing.T) {
	g := newGraph(2)
	g.ranks = &rankIndex{graph: g, states: map[string]int{}, templates: map[string]uint32{}}
	w := &world{propertyChecker: newPropertyChecker(nil, nil, 2), clients: make([]clientState, 2), server: &store.State{}}
	for _, c := range []struct {
		versions [2]store.Counter // that each client knows
		want     int
	}{
		{[2]store.Counter{1, 2}, 0},
		{[2]store.Counter{3, 7}, 0},
		{[2]store.Counter{2, 1}, 1},
		{[2]store.Counter{2, 2}, 2},
		{[2]store.Counter{0, 2}, 3}, // a new znode would have this version again
	} {
		for i, version := range c.versions {
			w.clients[i].State = &client.State{Key: fmt.Sprint(store.InitialVersion() + version)}
		}
		if got := g.add(w, 0, move{}); got != c.want {
			t.Errorf("the versions %v lead to state %d, want %d", c.versions, got, c.want)
		}
	}
}

// Each recipe skips the lock if a new token differs from an old one, of which a single copy is left.
func TestTokensInUseAreNotReused(t *testing.T) {
	for place, prelude := range map[string]string{
		"client":  "get('x')\nif my.token != unique(): return",
		"server":  "set(my.name, unique())\nget('x')\nnew = unique()\nif get(my.name) != new: return",
		"message": "set(my.name, unique())\nif eval(\"return redis.call('getdel', KEYS[1])\", [my.name], []) != unique(): return",
	} {
		recipe := redisRecipe(prelude + "\nwhile not take(my):\n    pause(100)")
		t.Run(place, func(t *testing.T) { wantViolation(t, mustPlan(t, recipe, 2), Options{}, TooManyHolders) })
	}
}

func TestSampledOrdersCoverEveryPair(t *testing.T) {
	for n := 2; n <= MaxClients; n++ {
		pairs, first, last := map[[2]int]bool{}, map[int]bool{}, map[int]bool{}
		for _, order := range store.ChildOrders(n) {
			first[order[0]] = true
			last[order[n-1]] = true
			for i, earlier := range order {
				for _, later := range order[i+1:] {
					pairs[[2]int{earlier, later}] = true
				}
			}
		}
		if len(first) != n || len(last) != n || len(pairs) != n*(n-1) {
			t.Errorf("%d children: %d come first, %d come last, and %d ordered pairs occur", n, len(first), len(last), len(pairs))
		}
	}
}

// The first renewals are in time, but the pause between them eventually exceeds the lease.
func TestGrowingDelayWithALeaseNeverPasses(t *testing.T) {
	tier.Slow(t)
	p := mustPlan(t, redisRecipe(`def renew():
    delay = 1000
    while True:
        pause(delay)
        pexpire(my.lock, my.lease)
        delay += 10
take(my)
background(renew)`), 1)
	if r := mustSearch(t, Workload{Hold: 24 * time.Hour}.Apply(p), Options{}); !r.unbounded || r.Status() != Inconclusive {
		t.Errorf("got %s\nwant a value that keeps growing", r.Verdict(p))
	}
}

// With reused numbers, two clients would never get an ID above 2.
func TestSerialsThatAreReadKeepGrowing(t *testing.T) {
	wantViolation(t, mustPlan(t, `service = "database"
table = "tickets (id SERIAL PRIMARY KEY, owner TEXT)"
def draw(my):
    rows = sql("INSERT INTO tickets (owner) VALUES (?) RETURNING id", my.name)
    sql("DELETE FROM tickets WHERE owner = ?", my.name)
    return rows[0][0]
def acquire(my):
    draw(my)
    if draw(my) <= 2:
        sql("SELECT pg_advisory_lock(1)")
def release(my):
    sql("SELECT pg_advisory_unlock(1)")`, 2), Options{}, TooManyHolders)
}

func TestKeptClockReadingsAreInconclusive(t *testing.T) {
	const keepsReading = "began = wall_clock()\nwhile not take(my) and wall_clock() - began < 2000:\n    pause(100)"
	for name, recipe := range map[string]string{
		"client's clock": redisRecipe(keepsReading + "\nset('since', wall_clock())"),
		"server's clock": readBase(t, "bounds/stale-expiry").Inlined(),
	} {
		m := mustModel(t, mustPlan(t, recipe, 2), Options{})
		visitStates(m, noFaults, 500, func(*world) {})
		if !m.observed.keepsClockReading || m.observed.unmodelledReasons == nil {
			t.Errorf("%s: the kept reading causes no doubt: %q", name, m.observed.unmodelledReasons)
		}
	}
}

// visitStates calls visit for the first states of a model, in breadth-first order.
func visitStates(m *model, b Budget, limit int, visit func(*world)) {
	g := newGraph(len(m.automata))
	w, next := m.initialState(b), m.newWorld()
	g.add(w, 0, move{})
	for state := 0; state < min(g.size, limit); state++ {
		visit(g.load(state, w))
		for _, mv := range m.enabledMoves(w, nil) {
			m.apply(next.copyFrom(w), mv)
			g.add(next, state, mv)
		}
	}
}

// timingCacheDiffers reports whether a plan has a state whose moves are different with an empty cache.
func timingCacheDiffers(t *testing.T, p *scenarios.Plan) (differs bool) {
	t.Helper()
	m := mustModel(t, Workload{Hold: 12 * time.Second}.Apply(p), Options{Budget: oneExpiry})
	visitStates(m, oneExpiry, 300, func(w *world) {
		cached, cache := m.enabledMoves(w, nil), m.timingCache
		m.timingCache = map[timingQuery]time.Duration{}
		differs = differs || !slices.Equal(cached, m.enabledMoves(w, nil))
		m.timingCache = cache
	})
	if len(m.timingCache) == 0 {
		t.Error("the plan needs no solo run")
	}
	return differs
}

func TestTimingCacheAgreesWithFreshRuns(t *testing.T) {
	plans := map[string]*scenarios.Plan{"renewal that depends on a key": mustPlan(t, redisRecipe(`def renew():
    while True:
        pause(3000)
        if not get("waiting"):
            pexpire(my.lock, my.lease)
while not take(my):
    set("waiting", "yes")
    pause(100)
background(renew)`), 2)}
	for _, name := range []string{"redis", "redisson", "redis-fenced", "table-lease"} {
		plans[name] = builtInPlan(t, name, 2)
	}
	plans["holder that writes"] = Workload{Writes: true}.Apply(builtInPlan(t, "redis-fenced", 2))
	for name, p := range plans {
		if timingCacheDiffers(t, p) {
			t.Errorf("%s: a cached answer changes the moves", name)
		}
	}
}

func TestLivelocksOnAFastNetworkFail(t *testing.T) {
	for name, recipe := range map[string]string{
		"clients yield to each other": readBase(t, "retries/polite").Inlined(),
		"deadline is always missed":   mutexAfter("while True:\n    d = deadline(10)\n    pause(100)\n    if not d.passed: break"),
	} {
		t.Run(name, func(t *testing.T) { wantViolation(t, mustPlan(t, recipe, 2), Options{}, Stuck) })
	}
}

// The lock works only once a second client has arrived.
func TestSmallerPlansAreChecked(t *testing.T) {
	recipe := mutexAfter("create('here-', PERSISTENT_SEQUENTIAL)\nwhile len(children()) < 2: pause(100)")
	out := mustCheck(t, mustPlan(t, recipe, 2), Workload{Rounds: 1}, Options{Runs: -1})
	if out.Mistake == nil || out.Mistake.Kind != Stuck || len(out.Plan.Processes) != 1 {
		t.Errorf("got %s\nwant a single client that is stuck", out.Verdict(out.Plan))
	}
}

func TestPartitionsAndClockJumpsNeverPass(t *testing.T) {
	for name, o := range map[string]Options{"queue": {Partitions: 1}, "redis": {ClockJumps: 1}, "redlock": {}} {
		if r := mustSearch(t, builtInPlan(t, name, 2), o); !r.randomOnly || r.Status() != Inconclusive {
			t.Errorf("%s: %s", name, r.Verdict(nil))
		}
	}
}

func TestTrialsWithOtherGoalsAreSearched(t *testing.T) {
	p := builtInPlan(t, "queue", 2)
	if hasSameSearch(scenarios.Trial{Plan: p, Property: scenarios.Progress}, scenarios.Trial{Plan: p, Property: scenarios.Recovery}) {
		t.Error("a trial in which every acquire must succeed reuses the outcome of one in which it may fail")
	}
}

func TestEveryViolationHasASeverity(t *testing.T) {
	for kind := range numViolationKinds {
		if listed := slices.Contains(bySeverity, kind); listed == (kind == NoViolation) {
			t.Errorf("bySeverity lists kind %d: %v", kind, listed)
		}
	}
}

// In each case, a request of a task arrives while the reply that gives a client the lock is in flight.
func TestLateRepliesDoNotTurnALossIntoABug(t *testing.T) {
	checksParent := mutexAfter("def health():\n    while True:\n        pause(1000)\n        sync()\n        exists(my.lock)\nbackground(health)")
	for name, c := range map[string]struct {
		recipe string
		budget Budget
	}{
		"late renewal": {readBase(t, "cases/ok-ttl").Inlined(), oneExpiry},
		"health check": {checksParent, oneDeletion},
	} {
		p := mustPlan(t, c.recipe, 2)
		for _, late := range []bool{false, true} {
			if r := mustSearch(t, p, Options{Budget: c.budget, Late: late, MostStates: 200_000}); r.Status() != FencingNeeded {
				t.Errorf("%s, delayed delivery %v: %s", name, late, r.Verdict(p))
			}
		}
	}
}
