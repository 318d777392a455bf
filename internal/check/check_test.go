package check

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// lockPlan returns a plan in which the given number of clients each acquire the named built-in lock.
func lockPlan(t *testing.T, name string, clients, retries int) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.ForLock(name)
	if err != nil {
		t.Fatal(err)
	}
	if !s.HasClientCount() {
		return mustBind(t, s, retries)
	}
	return mustBind(t, s, retries, "n", fmt.Sprint(clients))
}

func mustBind(t *testing.T, s *scenarios.Scenario, retries int, pairs ...string) *scenarios.Plan {
	t.Helper()
	values := map[string]string{}
	for i := 0; i < len(pairs); i += 2 {
		values[pairs[i]] = pairs[i+1]
	}
	p, err := s.Bind(values)
	if err == nil {
		p, err = Plan(p, retries)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func mustSearch(t *testing.T, p *scenarios.Plan, o Options) *Result {
	t.Helper()
	r, err := Search(context.Background(), p, o)
	if err != nil {
		t.Fatalf("%s with %v: %v", p.Lock, o.Budget, err)
	}
	return r
}

// shortVerdict returns a short label for the result of a search.
func shortVerdict(r *Result) string {
	switch {
	case r.Mistake != nil:
		return r.Mistake.Kind.shortName()
	case !r.Complete || len(r.Doubts) > 0:
		return "unknown"
	case r.Fencing != nil:
		return r.Fencing.Kind.shortName()
	}
	return "holds"
}

func (k ViolationKind) shortName() string {
	return [...]string{"", "too many", "stuck", "refused", "overwritten", "exceeds", "overtaken", "untrue", "halted", "fencing"}[k]
}

var (
	noFaults          = Budget{}
	oneCrash          = Budget{Crash: 1}
	oneLostRequest    = Budget{LostRequest: 1}
	oneLostReply      = Budget{LostReply: 1}
	oneLostConnection = Budget{LostConnection: 1}
	oneExpiry         = Budget{Expiry: 1}
	oneRestart        = Budget{Restart: 1}
	oneDeletion       = Budget{Deletion: 1}
	oneTakeover       = Budget{Takeover: 1}
)

// Correct recipes must pass within the same bounds in which faulty ones fail.
func TestBuiltInRecipeVerdicts(t *testing.T) {
	tier.Slow(t)
	for _, test := range []struct {
		lock    string
		clients int
		Budget
		retries int
		want    string
		steps   int // length of the counterexample
	}{
		{"queue", 3, noFaults, 0, "holds", 0},
		{"queue", 4, oneCrash, 0, "holds", 0},
		{"queue", 3, oneLostRequest, 0, "holds", 0},
		{"queue", 2, oneLostReply, 0, "stuck", 5},
		{"queue", 2, oneLostReply, 1, "stuck", 8},
		{"queue", 3, oneExpiry, 0, "fencing", 5},
		{"queue-marked", 3, oneCrash, 0, "holds", 0},
		{"queue-marked", 3, oneLostReply, 0, "holds", 0},
		{"queue-marked", 3, oneLostReply, 1, "holds", 0},
		{"queue-marked", 2, oneLostConnection, 1, "holds", 0},
		{"queue-unchecked", 3, noFaults, 0, "holds", 0},
		{"queue-unchecked", 3, oneCrash, 0, "too many", 7},
		{"herd", 4, oneCrash, 0, "holds", 0},
		{"herd", 2, oneLostRequest, 0, "stuck", 6},
		{"children", 4, oneCrash, 0, "holds", 0},
		{"persistent", 3, noFaults, 0, "holds", 0},
		{"persistent", 2, oneCrash, 0, "stuck", 4},
		{"article", 2, noFaults, 0, "too many", 4},
		{"go-zookeeper", 3, oneCrash, 0, "holds", 0},
		{"go-zookeeper", 2, oneLostReply, 0, "stuck", 6},
		{"reentrant", 3, oneCrash, 0, "holds", 0},
		{"fenced", 3, oneCrash, 0, "holds", 0},
		{"semaphore", 4, oneCrash, 0, "holds", 0},
		{"semaphore", 3, oneLostConnection, 0, "holds", 0},
		{"queue-reclaimed", 3, oneCrash, 0, "holds", 0},
		{"queue-reclaimed", 2, oneRestart, 0, "too many", 8},
		{"queue", 3, oneRestart, 0, "holds", 0},
		{"queue", 3, oneDeletion, 0, "fencing", 5},
		{"children", 3, oneDeletion, 0, "fencing", 5},
		{"queue-marked", 3, oneDeletion, 0, "fencing", 5},
		{"persistent", 2, oneDeletion, 0, "fencing", 3},
		{"herd", 3, oneDeletion, 0, "too many", 6}, // a client that lost its znode deletes another client's
		{"queue-unchecked", 3, oneDeletion, 0, "too many", 7},
		{"redis", 3, oneCrash, 0, "holds", 0},
		{"redis", 3, oneLostReply, 0, "holds", 0},
		{"redis", 3, oneExpiry, 0, "fencing", 3},
		{"redis", 3, oneTakeover, 0, "fencing", 3},
		{"redis-naive", 3, noFaults, 0, "holds", 0},
		{"redis-naive", 2, oneCrash, 0, "stuck", 6},     // the crashed client's key is never deleted
		{"redis-naive", 3, oneExpiry, 0, "too many", 9}, // a client that lost its key deletes another client's
		{"redis-naive", 3, oneTakeover, 0, "too many", 9},
		{"redis-fenced", 3, oneCrash, 0, "holds", 0},
		{"redisson", 3, oneCrash, 0, "holds", 0},
		{"redisson", 2, Budget{Crash: 1, LostReply: 1}, 0, "holds", 0},
		{"redisson", 2, oneExpiry, 0, "fencing", 3},
		{"redisson", 2, oneTakeover, 0, "fencing", 3},
		{"redis-readwrite", 2, oneCrash, 0, "holds", 0},
		{"table", 2, oneCrash, 0, "stuck", 6}, // the crashed client's row is already committed
		{"table", 2, oneTakeover, 0, "holds", 0},
		{"table-lease", 3, oneCrash, 0, "holds", 0},
		{"table-lease", 3, oneExpiry, 0, "fencing", 3},
		{"table-connection", 3, oneCrash, 0, "holds", 0},
		{"table-connection", 3, oneLostReply, 0, "holds", 0},
		{"table-connection", 3, oneTakeover, 0, "fencing", 5}, // a database restart rolls back the holder's transaction
	} {
		r := mustSearch(t, lockPlan(t, test.lock, test.clients, test.retries), Options{Budget: test.Budget})
		got := shortVerdict(r)
		steps := 0
		if f := r.Found(); f != nil {
			steps = f.Steps()
		}
		if got != test.want || steps != test.steps {
			t.Errorf("%s, %d clients, %v: %s after %d steps, want %s after %d; %v", test.lock, test.clients, test.Budget, got, steps, test.want, test.steps, r.Doubts)
		}
	}
}

// A read-write lock is checked with every mix of readers, writers and writers that downgrade.
func TestReadWriteModeMixes(t *testing.T) {
	for name, wantViolation := range map[string]bool{"readwrite": false, "readwrite-any": true, "readwrite-hasty": true} {
		s, err := scenarios.ForLock(name)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := s.Bind(map[string]string{"n": "2"})
		if err != nil {
			t.Fatal(err)
		}
		found := false
		for _, p := range Mixes(plan) {
			if p, err = Plan(p, 0); err != nil {
				t.Fatal(err)
			}
			found = found || mustSearch(t, p, Options{Budget: oneCrash}).Mistake != nil
		}
		if found != wantViolation {
			t.Errorf("%s: violation found = %v", name, found)
		}
	}
}

// Tokens from unique() have no meaningful order. A recipe that sorts by them is incorrect, and the search must detect
// that.
func TestSortingByTokenViolatesExclusion(t *testing.T) {
	s, err := scenarios.Parse("sorted.yaml", []byte(`title: Sorted
chapter: Marks
goal: See it.
processes: 2
script: [start: all]
lock: |
  """The first by its mark holds."""
  load("queue.star", "give_up", "release")
  def acquire(my):
      my.place = create(unique() + "-", EPHEMERAL_SEQUENTIAL)
      while True:
          names, change = watch_children()
          if sorted(names)[0] == my.place:
              return "its mark is the lowest"
          wait(change)
`))
	if err != nil {
		t.Fatal(err)
	}
	if got := shortVerdict(mustSearch(t, mustBind(t, s, 0), Options{})); got != "too many" {
		t.Errorf("got %s, want too many", got)
	}
}

// A Redis lock is unsafe after an expiry if its release does not check the owner atomically, or if its key does not
// identify the owner.
func TestRedisReleaseWithoutOwnerCheck(t *testing.T) {
	for _, test := range []struct {
		token, release string
		Budget
		want string
	}{
		{"unique()", "delete(my.lock)", oneCrash, "holds"},
		{"unique()", "delete(my.lock)", oneExpiry, "too many"},
		{"unique()", "get(my.lock) == my.token and delete(my.lock)", oneExpiry, "too many"}, // the owner may change between get and delete
		{"'taken'", "delete(my.lock)", oneCrash, "holds"},
		{"'taken'", "delete(my.lock)", oneExpiry, "too many"},
		{"'taken'", "pass", noFaults, "holds"}, // the key is never deleted, but its lease expires
	} {
		s, err := scenarios.Parse("release.yaml", fmt.Appendf(nil, `title: Release
chapter: Leases
goal: See it.
processes: 3
script: [start: all]
lock: |
  """A key that expires."""
  service = "redis"
  def acquire(my):
      my.token = %s
      while not attempt(set, my.lock, my.token, nx = True, px = my.lease):
          pause(200)
  def release(my):
      %s
`, test.token, test.release))
		if err != nil {
			t.Fatal(err)
		}
		p := mustBind(t, s, 0)
		for _, late := range []bool{false, true} {
			if r := mustSearch(t, p, Options{Budget: test.Budget, Late: late}); shortVerdict(r) != test.want {
				t.Errorf("%s, %s with %v, late: %v: %s, want %s; %v", test.token, test.release, test.Budget, late, shortVerdict(r), test.want, r.Doubts)
			}
		}
	}
}

// The search tracks the number of failed attempts, so it catches a recipe that steals the lock after several of them.
func TestStealAfterRetriesIsDetected(t *testing.T) {
	s, err := scenarios.Parse("tries.yaml", []byte(`title: Tries
chapter: Leases
goal: See it.
processes: 2
script: [start: all]
lock: |
  """Who has tried four times takes it by force."""
  load("redis.star", "release")
  service = "redis"
  def acquire(my):
      my.token, my.over = unique(), deadline(my.lease)
      for again in range(4):
          if attempt(set, my.lock, my.token, nx = True, px = my.lease):
              return "it set the key"
          pause(200)
      set(my.lock, my.token, px = my.lease)
`))
	if err != nil {
		t.Fatal(err)
	}
	if r := mustSearch(t, mustBind(t, s, 0), Options{}); shortVerdict(r) != "too many" {
		t.Errorf("got %s, want too many; %v", shortVerdict(r), r.Doubts)
	}
}

// A client that times out must delete its znode, or its successor waits for it forever (zk-ruby#49).
func TestTimeoutRequiresCleanup(t *testing.T) {
	for giveUp, want := range map[string]string{"": "stuck", `"give_up", `: "holds"} {
		s, err := scenarios.Parse("timed.yaml", []byte(`title: Timed
chapter: Limits
goal: See it.
processes: {c1: , c2: {give_up: 2s}, c3: }
script: [start: all]
lock: |
  """A queue in which one may give up."""
  load("queue.star", `+giveUp+`"acquire", "release")
`))
		if err != nil {
			t.Fatal(err)
		}
		r := mustSearch(t, mustBind(t, s, 0), Options{})
		if got := shortVerdict(r); got != want {
			t.Errorf("with %q: %s, want %s", giveUp, got, want)
		}
		if r.Mistake != nil && r.Mistake.Explanation() != "c3 waits for lock-1, which c2 left behind." {
			t.Error(r.Mistake.Explanation())
		}
	}
}

// Only an account that rejects old fencing tokens is safe from a stale holder. Checking the lock before each write is
// not enough.
func TestFencingPreventsLostUpdates(t *testing.T) {
	for _, test := range []struct {
		lesson, param, value string
		Budget
		want string
	}{
		{"gc-pause", "fenced", "false", noFaults, "holds"},
		{"gc-pause", "fenced", "false", oneCrash, "overwritten"},
		{"gc-pause", "fenced", "false", oneExpiry, "overwritten"},
		{"gc-pause", "fenced", "false", oneDeletion, "overwritten"},
		{"gc-pause", "fenced", "false", oneRestart, "overwritten"},
		{"gc-pause", "fenced", "true", oneCrash, "holds"},
		{"gc-pause", "fenced", "true", oneExpiry, "holds"},
		{"gc-pause", "fenced", "true", oneDeletion, "holds"},
		{"gc-pause", "fenced", "true", oneRestart, "holds"},
		{"stale-read", "fixed", "true", noFaults, "holds"},
		{"stale-read", "fixed", "true", oneExpiry, "overwritten"},
	} {
		s, err := scenarios.Lesson(test.lesson)
		if err != nil {
			t.Fatal(err)
		}
		p := mustBind(t, s, 0, test.param, test.value)
		for variant, o := range map[string]Options{"": {}, "late": {Late: true}, "apart": {Apart: true}, "zxids": {Zxids: true}} {
			o.Budget = test.Budget
			r := mustSearch(t, p, o)
			if got := shortVerdict(r); got != test.want {
				t.Errorf("%s with %s=%s and %v, %s: %s; want %s", test.lesson, test.param, test.value, test.Budget, variant, got, test.want)
			}
		}
	}
}

// A scenario's invariants are checked in every state, with or without the reductions.
func TestScenarioInvariants(t *testing.T) {
	tier.Slow(t)
	for _, test := range []struct {
		lock    string
		clients int
		text    string
		Budget
		want  string
		steps int
	}{
		{"queue", 2, "not (c1.holds and c2.holds)", oneCrash, "holds", 0},
		{"queue", 3, "not (c1.holds and c2.waits)", noFaults, "untrue", 10},
		{"queue", 2, "c1.phase != 'holding' or c2.phase != 'releasing'", noFaults, "untrue", 10}, // c2 has released the lock but not yet received the reply
		{"queue", 2, "any([c1, c2], #.phase != 'done')", noFaults, "untrue", 18},
		{"queue", 2, "not (c1.crashed and c2.holds)", oneCrash, "untrue", 5},
		{"queue", 2, "not c1.crashed or c1.phase != 'releasing'", oneCrash, "untrue", 6},
		{"queue", 2, "not (c1.view == 'disconnected' and c1.holds)", oneLostConnection, "untrue", 5},
		{"queue", 2, "not (c1.view == 'expired' and c1.holds)", oneExpiry, "fencing", 0},
		{"queue", 2, "not c1.crashed", oneRestart, "holds", 0}, // the client crashes and restarts in one step
		{"persistent", 3, "not (c1.waits and c2.waits)", noFaults, "untrue", 9},
		{"redis", 3, "not (c1.holds and c3.holds)", oneCrash, "holds", 0},
		{"redis", 3, "not (c1.holds and c2.waits)", noFaults, "untrue", 4},
		{"redis", 2, "not (c1.crashed and c2.holds)", oneTakeover, "fencing", 0},
	} {
		s, err := scenarios.Parse("always.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\nlock: %s\nprocesses: %d\nscript: [start: all]\nalways: ['%s']\n",
			test.lock, test.clients, strings.ReplaceAll(test.text, "'", "''")))
		if err != nil {
			t.Fatal(err)
		}
		p := mustBind(t, s, 0)
		for variant, o := range map[string]Options{"": {}, "late": {Late: true}, "apart": {Apart: true}, "zxids": {Zxids: true}} {
			o.Budget = test.Budget
			r := mustSearch(t, p, o)
			steps := 0
			if r.Mistake != nil {
				steps = r.Mistake.Steps()
			}
			if got := shortVerdict(r); got != test.want || variant == "" && steps != test.steps {
				t.Errorf("%s with %q and %v, %s: %s after %d steps, want %s after %d", test.lock, test.text, test.Budget, variant, got, steps, test.want, test.steps)
			}
		}
	}
}

// The operator is an additional process whose name must not collide with a client's, even with a budget of several
// deletions.
func TestOperatorNameIsUnique(t *testing.T) {
	s, err := scenarios.Parse("operator.yaml", []byte("title: T\nchapter: C\ngoal: G\nlock: herd\nprocesses: [operator, c2, c3]\nscript: [start: all]\n"))
	if err != nil {
		t.Fatal(err)
	}
	r := mustSearch(t, mustBind(t, s, 0), Options{Budget: Budget{Deletion: 2}})
	if shortVerdict(r) != "too many" || r.Mistake.Run.Plan.Processes[3] != "operator_too" {
		t.Errorf("%s, %v", shortVerdict(r), r.Doubts)
	}
}

// The request limit comes from the options or from the scenario. With the herd lock, the third client is woken twice.
func TestRequestLimit(t *testing.T) {
	for _, test := range []struct {
		lock        string
		maxRequests int
		Budget
		want string
	}{
		{"queue", 4, noFaults, "holds"}, {"queue", 3, noFaults, "exceeds"}, {"queue", 4, oneCrash, "exceeds"}, {"queue", 6, oneCrash, "holds"},
		{"herd", 5, noFaults, "holds"}, {"herd", 4, noFaults, "exceeds"}, {"children", 4, noFaults, "holds"}, {"children", 3, noFaults, "exceeds"},
	} {
		p := lockPlan(t, test.lock, 3, 0)
		withLimit := *p
		withLimit.Exercise.Requests = test.maxRequests
		for variant, r := range map[string]*Result{
			"option":   mustSearch(t, p, Options{Budget: test.Budget, Requests: test.maxRequests}),
			"scenario": mustSearch(t, &withLimit, Options{Budget: test.Budget}),
			"late":     mustSearch(t, &withLimit, Options{Budget: test.Budget, Late: true}),
			"apart":    mustSearch(t, &withLimit, Options{Budget: test.Budget, Apart: true}),
			"by zxid":  mustSearch(t, &withLimit, Options{Budget: test.Budget, Zxids: true}),
		} {
			if got := shortVerdict(r); got != test.want {
				t.Errorf("%s with %d requests and %v, %s: %s, want %s", test.lock, test.maxRequests, test.Budget, variant, got, test.want)
			}
		}
	}
}

// Disabling a state-space reduction must not change the verdict.
func TestReductionsPreserveVerdicts(t *testing.T) {
	tier.Slow(t)
	unreduced := map[string]Options{"late": {Late: true}, "apart": {Apart: true}, "zxids": {Zxids: true}}
	for _, name := range []string{"persistent", "herd", "children", "queue", "queue-unchecked", "queue-marked", "queue-reclaimed", "fenced",
		"go-zookeeper", "article", "readwrite-any", "semaphore"} {
		p := lockPlan(t, name, 2, 0)
		budgets := []Budget{noFaults, oneCrash, oneLostRequest, oneLostReply, oneLostConnection, oneExpiry, oneDeletion}
		if name == "queue" || name == "queue-reclaimed" { // restarts have many more states
			budgets = append(budgets, oneRestart)
		}
		for _, b := range tier.Sample(t, 2, budgets, name) {
			want := shortVerdict(mustSearch(t, p, Options{Budget: b}))
			for variant, o := range unreduced {
				o.Budget = b
				if got := shortVerdict(mustSearch(t, p, o)); got != want {
					t.Errorf("%s with %v: %s, but %s: %s", name, b, want, variant, got)
				}
			}
		}
	}
	for _, name := range []string{"redis", "redis-naive", "redis-fenced", "redisson", "redisson-late", "table", "table-lease", "table-connection"} {
		p := lockPlan(t, name, 2, 0)
		for _, b := range tier.Sample(t, 2, []Budget{noFaults, oneCrash, oneLostRequest, oneLostReply, oneExpiry, oneTakeover}, name) {
			want := shortVerdict(mustSearch(t, p, Options{Budget: b}))
			if got := shortVerdict(mustSearch(t, p, Options{Budget: b, Late: true})); got != want {
				t.Errorf("%s with %v: %s, but late: %s", name, b, want, got)
			}
		}
	}
	for _, name := range tier.FirstAndSample(t, 1, []string{"queue-unchecked", "herd", "children", "queue", "semaphore"}, "three clients") {
		p := lockPlan(t, name, 3, 0)
		for _, b := range []Budget{oneCrash, oneDeletion} {
			want := shortVerdict(mustSearch(t, p, Options{Budget: b}))
			for variant, o := range unreduced {
				o.Budget = b
				if got := shortVerdict(mustSearch(t, p, o)); got != want {
					t.Errorf("3 clients of %s with %v: %s, but %s: %s", name, b, want, variant, got)
				}
			}
		}
	}
}

func TestLargeCheckSettlesForFewerClients(t *testing.T) {
	for _, test := range []struct {
		lock                    string
		clients, ample, settled int
	}{
		{"queue", 4, 1, 2},
		{"queue", 4, 200, 3},
		{"queue", 4, 100_000, 0},
		{"semaphore", 4, 1, 3}, // it has two permits
	} {
		out := mustCheck(t, builtInPlan(t, test.lock, test.clients), Workload{}, Options{Budget: oneCrash, AmpleStates: test.ample, Runs: 1})
		if !out.Holds() || out.Settled != test.settled || len(out.Plan.Processes) != cmp.Or(test.settled, test.clients) {
			t.Errorf("%+v: got %s with %d of %d clients", test, out.Status(), out.Settled, len(out.Plan.Processes))
		}
	}
}
