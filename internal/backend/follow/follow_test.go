package follow

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/zookeeper/zkchroot"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// TestRealServer shares one server among the tests of the package.
func TestRealServer(t *testing.T) {
	s := server(testserver.ZooKeeper(t, ensemble.Config{Servers: 1}).Addrs()[0])
	t.Run("Lessons", s.testLessons)
	t.Run("Operations", s.testOperations)
	t.Run("RealValues", s.testRealValues)
	t.Run("Presets", s.testPresets)
	t.Run("ServerFault", s.testServerFault)
	t.Run("Invariant", s.testInvariant)
	t.Run("Resources", s.testResources)
	t.Run("Outcomes", s.testOutcomes)
	t.Run("InnocentLocks", s.testInnocentLocks)
	t.Run("DeleteInFlight", s.testDeleteInFlight)
	t.Run("SimulatedParts", s.testSimulatedParts)
	t.Run("OwnZnode", s.testOwnZnode)
	t.Run("Stuck", s.testStuck)
	t.Run("NotStuck", s.testNotStuck)
	t.Run("ChangedFrames", s.testChangedFrames)
	t.Run("ChangedState", s.testChangedState)
	t.Run("OtherCourse", s.testOtherCourse)
	t.Run("Counterexample", s.testCounterexample)
	t.Run("LostClose", s.testLostClose)
	t.Run("ConnectionLimit", s.testConnectionLimit)
	t.Run("Interrupts", s.testInterrupts)
	if left := s.runZnodes(t); len(left) > 0 {
		t.Errorf("the runs left %v", left)
	}
}

// A server is the address of a real ZooKeeper, or of a proxy for one.
type server string

func (s server) try(ctx context.Context, rec *scenarios.Recording) (confirmed *scenarios.Recording, err error) {
	run := New(ctx, Config{Servers: []string{string(s)}, Znode: realzk.NewZnode("/"), Existing: true}, rec)
	defer func() { err = errors.Join(err, run.Close()) }()
	if err := run.Prepare(); err != nil {
		return nil, err
	}
	return rec.Confirm(ctx, run)
}

// confirm follows a run, and checks that the real one survives a trace file.
func (s server) confirm(t *testing.T, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	confirmed, err := s.try(t.Context(), rec)
	if err != nil {
		t.Fatal(err)
	}
	tracelaws.Assert(t, confirmed.Trace)
	var file bytes.Buffer
	if err := confirmed.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	if !opened.Real() || !reflect.DeepEqual(opened.Result.Verdict, confirmed.Result.Verdict) || opened.Result.OK() != confirmed.Result.OK() {
		t.Errorf("the trace file has the verdict %+v, want %+v", opened.Result.Verdict, confirmed.Result.Verdict)
	}
	return confirmed
}

// agree is like confirm for a run that must not differ.
func (s server) agree(t *testing.T, rec *scenarios.Recording) *scenarios.Recording {
	t.Helper()
	confirmed := s.confirm(t, rec)
	if !confirmed.Result.Verdict.Agrees() {
		t.Fatal(text(confirmed))
	}
	return confirmed
}

func (s server) runZnodes(t *testing.T) []string {
	reader, err := realzk.Cluster{Servers: []string{string(s)}}.NewReader(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	names, err := reader.Children("/")
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == systemZnode })
}

func text(rec *scenarios.Recording) string {
	return i18n.JoinSentences(rec.Result.Verdict.Sentences()...)
}

func expectText(t *testing.T, rec *scenarios.Recording, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text(rec), want) {
			t.Errorf("the verdict lacks %q:\n%s", want, text(rec))
		}
	}
}

func hasOutcome(rec *scenarios.Recording, kind realverdict.ObservationKind) bool {
	return slices.ContainsFunc(rec.Result.Verdict.Observations, func(o realverdict.Observation) bool { return o.Kind == kind })
}

func record(t *testing.T, s *scenarios.Scenario, err error, moves ...scenarios.Move) *scenarios.Recording {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), p, 0, moves, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func lesson(t *testing.T, name string, moves ...scenarios.Move) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Find(name)
	return record(t, s, err, moves...)
}

// simulate runs a scenario, given without its title. lock is a built-in lock's name, or the source of a recipe.
func simulate(t *testing.T, lock, rest string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", fmt.Appendf(nil, "title: Test\nchapter: Tests\ngoal: Test.\nlock: %q\n%s\n", lock, rest))
	rec := record(t, s, err)
	if rec.Stopped != nil || !rec.Result.OK() {
		t.Fatalf("the simulated run fails: %v %v", rec.Stopped, rec.Result.Expectations)
	}
	return rec
}

func (s server) testLessons(t *testing.T) {
	followed := 0
	for _, name := range scenarios.Names() {
		rec := lesson(t, name)
		if replayable.Check(rec) != nil {
			continue
		}
		followed++
		confirmed := s.confirm(t, rec)
		got, want := confirmed.Result, rec.Result
		isSame := got.OK() && got.MaxHolders == want.MaxHolders && slices.Equal(got.Acquired, want.Acquired) && confirmed.Trace.Len() == rec.Trace.Len()
		if !isSame || got.Verdict.Expiries != want.Session.Expired || hasOutcome(confirmed, realverdict.KindOf(findings.Exclusion)) != (len(want.Violations) > 0) || hasOutcome(confirmed, realverdict.KindOf(findings.FIFO)) {
			t.Errorf("%s: %s\n%+v", name, text(confirmed), got)
		}
	}
	if followed < 30 {
		t.Errorf("only %d lessons can be followed", followed)
	}
}

const everyOperation = `
def acquire(my):
    ensure_path("/other/a/b")
    create("/other/box", CONTAINER)
    create("/other/box/keeps-it-from-sweeps", PERSISTENT)
    create("/other/box/" + my.name, EPHEMERAL, value = session_id())
    create("/other/" + my.name, ttl = 3600000)
    create("/", EPHEMERAL_SEQUENTIAL)
    children("/")
    watch("/")
    watch_children("/other")
    watch_data("/other/a")
    watch("/other/missing")
    set("/other/a", my.name)
    catch("BadVersion", set, "/other/a", "late", version = 99)
    catch("NotEmpty", delete, "/other/a")
    get("/other/a", stat = True)
    sync("/other")
    t = transaction()
    t.create("first-", EPHEMERAL_SEQUENTIAL)
    t.set_data("/other/a/b", "x")
    t.commit()
    t = transaction()
    t.create("second", EPHEMERAL)
    t.check("/other/a/b", 99)
    t.delete("/other/a/b")
    catch("BadVersion", t.commit)

def release(my):
    stop()
`

func (s server) testOperations(t *testing.T) {
	for _, servers := range []int{1, 3} {
		rec := simulate(t, everyOperation, fmt.Sprintf(`world: {servers: %d}
processes: 3
script: [start: c1, until: c1 holds, start: c2, until: c2 holds, until: settled, cut: c1, wait: 5s, start: c3, until: c3 holds, until: settled,
  release: c2, heal: c1, until: settled, expire: c3, until: settled]`, servers))
		v := s.agree(t, rec).Result.Verdict
		if v.Replies != rec.Result.Requests["total"] || v.Events < 5 || (v.SimulatedServers == 3) != (servers == 3) {
			t.Errorf("%d servers: %+v for %v", servers, v, rec.Result.Requests)
		}
	}
}

func (s server) testRealValues(t *testing.T) {
	rec := simulate(t, `
def acquire(my):
    my.node = create("%d-" % session_id(), EPHEMERAL_SEQUENTIAL)
    stat = exists(my.node)
    print(stat.ephemeralOwner, session_id(), stat.czxid, wall_clock() - stat.ctime)

def release(my):
    delete(my.node)
`, "processes: 1\nscript: [start: c1, until: c1 holds]")
	printed := func(rec *scenarios.Recording) (line string) {
		c := rec.Trace.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			if e.Kind == trace.Work && e.Work.Kind == trace.Prints {
				line = e.Work.Path
			}
		}
		return line
	}
	confirmed := s.agree(t, rec)
	state := confirmed.Trace.Head()
	session := state.Procs[0].Session
	z := state.Znodes[trace.ZnodeKey{Server: confirmed.Trace.Server(), Path: fmt.Sprintf("/lock/%d-0000000000", session)}]
	if session == rec.Trace.Head().Procs[0].Session || z.Owner != session || state.Sessions[session].State != trace.SessionOpen {
		t.Errorf("the real trace has the session %#x and the znode %+v", session, z)
	}
	simulatedAge := strings.Fields(printed(rec))[3]
	if got, want := printed(confirmed), fmt.Sprint(session, session, z.Czxid, " ", simulatedAge); got != want {
		t.Errorf("the lock saw %q, want %q", got, want)
	}
}

func (s server) testPresets(t *testing.T) {
	for _, next := range []int{1, 9, zkchroot.MaxSequence} {
		rec := simulate(t, "queue", fmt.Sprintf("world: {tree: {/lock: {next: %d}, /lock/note: x}}\nprocesses: 1\nscript: [start: c1, until: c1 holds]", next))
		state := s.agree(t, rec).Trace.Head()
		if _, exists := state.Znodes[trace.ZnodeKey{Server: rec.Trace.Server(), Path: fmt.Sprintf("/lock/lock-%010d", next)}]; !exists {
			t.Errorf("next: %d gives %v", next, state.Znodes)
		}
	}
}

func (s server) testServerFault(t *testing.T) {
	rec := simulate(t, "queue", `processes: 2
script: [start: c1, until: c1 holds, start: c2, until: c2 waits, crash: zk, wait: 1s, restart: zk, wait: 3s, release: c1, until: c2 holds]`)
	expectText(t, s.agree(t, rec), "c1 and c2 acquired the lock", "The real server kept running")
	rec = lesson(t, "queue", scenarios.FaultAt(40, scenarios.DrivingFaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}))
	confirmed := s.agree(t, rec)
	expectText(t, confirmed, "Lockstep chose the order", "forced the session expiry")
	if strings.Contains(text(confirmed), "kept running") {
		t.Error(text(confirmed))
	}
}

func (s server) testInvariant(t *testing.T) {
	scenario, err := scenarios.Parse("test.yaml", []byte(`{title: T, chapter: T, goal: T, lock: queue, processes: 2, always: [not c2.waits],
script: [start: c1, until: c1 holds, start: c2, until: c2 waits, stop: End.]}`))
	confirmed := s.agree(t, record(t, scenario, err))
	expectText(t, confirmed, "the invariant not c2.waits became false")
	if confirmed.Result.OK() {
		t.Error("the result is OK")
	}
}

func (s server) testOutcomes(t *testing.T) {
	const polls = "def acquire(my):\n    while not create('owner', %s):\n        pause(1000)\ndef release(my):\n    delete('owner')\n"
	const cutsIn = "processes: 3\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, release: c1, wait: 50ms, start: c3, until: c3 holds, " +
		"release: c3, until: c2 holds, wait: 1s, stop: End.]"
	expectText(t, s.agree(t, simulate(t, "in_order = True\n"+fmt.Sprintf(polls, "EPHEMERAL"), cutsIn)), "and c3 acquired the lock ahead of c2, which had asked first.")
	if unfair := s.agree(t, simulate(t, fmt.Sprintf(polls, "EPHEMERAL"), cutsIn)); hasOutcome(unfair, realverdict.KindOf(findings.FIFO)) || hasOutcome(unfair, realverdict.KindOf(findings.Leak)) {
		t.Error(text(unfair))
	}

	const crashes = "script: [start: c1, until: c1 holds, crash: c1, start: [c2, c3], wait: %s, stop: End.]"
	livelock := simulate(t, fmt.Sprintf(polls, "PERSISTENT"), "processes: 3\n"+fmt.Sprintf(crashes, "20s"))
	expectText(t, s.agree(t, livelock), "c2 and c3 were still waiting", "the server still has /lock/owner, which c1 created")
	timeouts := simulate(t, fmt.Sprintf(polls, "EPHEMERAL"), "processes: 3\njob: [acquire: {within: 1s}, hold, release]\n"+fmt.Sprintf(crashes, "2s"))
	confirmed := s.agree(t, timeouts)
	expectText(t, confirmed, "c2 and c3 failed (gave up waiting)")
	if hasOutcome(confirmed, realverdict.KindOf(findings.Leak)) { // its session is about to expire
		t.Error(text(confirmed))
	}
}

func (s server) testStuck(t *testing.T) {
	for name, want := range map[string]string{
		"two-locks":         "c1 watches /lock/right/lock-0000000000, which lasts as long as c2 keeps its session",
		"crash-persistent":  "c2 watches /lock/lock-node, which is not ephemeral",
		"gone-before-watch": "c2 watches /lock/lock-0000000000, which does not exist",
		"foreign-child":     "nothing will wake c1 while c2 stays idle",
	} {
		expectText(t, s.agree(t, lesson(t, name)), "left waiting", want, "nothing will wake")
	}
	rec := simulate(t, "def acquire(my):\n    wait(watch_state(LOST))\ndef release(my):\n    pass\n", "processes: 1\nscript: [start: c1]")
	expectText(t, s.agree(t, rec), "The server has no watch for c1")

	const hang = "(my):\n    wait(watch(\"/lock\"))\n"
	for _, recipe := range []string{
		"def acquire(my):\n    pass\ndef release" + hang,
		"def acquire(my):\n    pass\ndef release(my):\n    pass\ndef start" + hang,
	} {
		rec = simulate(t, recipe, "processes: 1\njob: [acquire, release]\nscript: [start: c1, wait: 1s, stop: End.]")
		expectText(t, s.agree(t, rec), "c1 is left waiting", "c1 watches /lock, which is not ephemeral")
	}
	rec = simulate(t, "queue", "processes: {c1: [acquire, acquire], c2: [wait]}\n"+
		"script: [start: c1, until: c1 waits, start: c2, wait: 1s, release: c2, stop: c2 is closing its session.]")
	expectText(t, s.agree(t, rec), "c1 is left waiting")
}

// testResources has two holders of a multi-lock, which may share the lock but no resource.
func (s server) testResources(t *testing.T) {
	const recipe = "places = 9\ndef share(my):\n    return my.mode.split(\"+\")\ndef acquire(my):\n    exists(\"a\")\ndef release(my):\n    pass\n"
	for first, overlaps := range map[string]bool{
		"acquire: a+b":                       true,
		"acquire: a+c":                       false,
		"acquire: b, release: b":             false,
		"acquire: a, acquire: b, release: b": false,
		"acquire: a, acquire: b, release: a": true,
	} {
		rec := simulate(t, recipe, "processes: {c1: ["+first+", wait], c2: [acquire: b+d, wait]}\nscript: [start: c1, wait: 1s, start: c2, wait: 1s]")
		if confirmed := s.agree(t, rec); hasOutcome(confirmed, realverdict.KindOf(findings.Exclusion)) != overlaps {
			t.Errorf("after %s: %s", first, text(confirmed))
		}
	}
}

// testNotStuck stops runs in which something could still wake the waiter.
func (s server) testNotStuck(t *testing.T) {
	const queued = "start: c1, until: c1 holds, start: c2, until: c2 waits, until: settled"
	for name, rest := range map[string]string{
		"the holder can release":    "processes: 2\nscript: [" + queued + ", stop: End.]",
		"its session will expire":   "processes: 2\nscript: [" + queued + ", crash: c1, until: settled, stop: End.]",
		"and after a restart":       "processes: 2\nscript: [" + queued + ", crash: c1, restart: c1, until: settled, stop: End.]",
		"the holder will resume":    "processes: 2\nscript: [" + queued + ", pause: c1, stop: End.]",
		"the delete is in flight":   "processes: 2\nscript: [" + queued + ", release: c1, stop: End.]",
		"the close is in flight":    "processes: 2\njob: [acquire, wait]\nscript: [" + queued + ", release: c1, stop: End.]",
		"the event is in flight":    "processes: 2\nscript: [" + queued + ", expire: c1, crash: c1, stop: End.]",
		"the hold has a timer":      "processes: 2\njob: [acquire, hold: 1h, release]\nscript: [" + queued + ", stop: End.]",
		"the waiter has a timer":    "processes: {c1: [acquire, acquire], c2: [acquire: {within: 1h}]}\nscript: [start: c1, until: c1 waits, start: c2, until: c2 waits, stop: End.]",
		"a partition ends sessions": "processes: {c1: [acquire, acquire]}\nscript: [start: c1, until: c1 waits, until: settled, cut: c1, stop: End.]",
		"the server is down":        "processes: {c1: [acquire, acquire]}\nscript: [start: c1, until: c1 waits, until: settled, pause: zk, stop: End.]",
	} {
		t.Run(name, func(t *testing.T) {
			if confirmed := s.agree(t, simulate(t, "queue", rest)); hasOutcome(confirmed, realverdict.Stuck) || !hasOutcome(confirmed, realverdict.Waiting) {
				t.Error(text(confirmed))
			}
		})
	}
}

// testOtherCourse has locks that depend on what a real server may choose differently.
func (s server) testOtherCourse(t *testing.T) {
	const firstListed = `
def acquire(my):
    my.node = create("lock-", EPHEMERAL_SEQUENTIAL)
    first = children()[0]
    if first != my.node:
        wait(watch(first))

def release(my):
    delete(my.node)
`
	differences := 0
	for _, order := range []string{"[1, 2]", "[2, 1]"} {
		rec := simulate(t, firstListed, "processes: 2\nscript: [say: A claim., order children: "+order+", start: c1, until: c1 holds, start: c2, until: settled]")
		confirmed := s.confirm(t, rec)
		if confirmed.Result.Verdict.Agrees() {
			continue
		}
		differences++
		expectText(t, confirmed, "did not confirm", "listed the children of /lock in another order", "The next action of c2")
		expectNoClaim(t, confirmed)
	}
	if differences != 1 {
		t.Errorf("%d orders differ, but the server has exactly one", differences)
	}

	const countsRoot = "def acquire(my):\n    if len(children('/')) < %d:\n        fail('few')\ndef release(my):\n    pass\n"
	const holds = "processes: 1\nscript: [start: c1, until: c1 holds]"
	expectText(t, s.agree(t, simulate(t, fmt.Sprintf(countsRoot, 1), holds)), "/ lacks the child zookeeper")
	expectText(t, s.confirm(t, simulate(t, fmt.Sprintf(countsRoot, 2), holds)), "c1 read /, and its next action was then failed", "/ lacks the child zookeeper")

	// The simulator's zxids are small, and this server has a history.
	rec := simulate(t, "def acquire(my):\n    if exists(create('n', EPHEMERAL)).czxid > 10:\n        fail('large')\ndef release(my):\n    pass\n",
		"processes: 1\nscript: [start: c1, until: c1 holds]")
	confirmed := s.confirm(t, rec)
	expectText(t, confirmed, "With real session IDs and zxids, the next action of c1 was failed, instead of holding")
	if len(confirmed.Result.Acquired) > 0 {
		t.Errorf("%v acquired the lock", confirmed.Result.Acquired)
	}
}

// testCounterexample follows the checker's own recording, whose plan has another script than its scenario, and its trace file.
func (s server) testCounterexample(t *testing.T) {
	scenario, err := scenarios.ForLock("queue-unchecked")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenario.Bind(map[string]string{"n": "3"})
	if err != nil {
		t.Fatal(err)
	}
	sizes, err := check.PlansBySize(plan, check.Workload{}, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	out, err := check.Run(t.Context(), sizes, check.Options{Budget: check.Budget{check.Crash: 1}})
	if err != nil {
		t.Fatal(err)
	}
	rec := out.Mistake.Run
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range []*scenarios.Recording{rec, opened} {
		expectText(t, s.agree(t, run), "thought they held the lock at the same time")
	}
}

func (s server) testLostClose(t *testing.T) {
	const queued = "processes: 2\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, until: settled, "
	twoHolders := simulate(t, "queue", queued+"cut: c1, close: c1, until: c2 holds]\nexpect: [max_holders == 2]")
	keptZnode := simulate(t, "queue", queued+"close: c2, disconnect: c2]\nexpect: [c2.waits]")
	for _, rec := range []*scenarios.Recording{twoHolders, keptZnode} {
		confirmed := s.confirm(t, rec)
		expectText(t, confirmed, "did not confirm", "A real client library then stops")
		expectNoClaim(t, confirmed)
		if confirmed.Result.MaxHolders > 1 {
			t.Error(text(confirmed))
		}
	}
	// This session has nothing left that concerns the lock.
	s.agree(t, simulate(t, "queue", queued+"release: c1, wait: 2500us, disconnect: c1, until: c2 holds]\nexpect: [session.close == 0]"))
}

// expectNoClaim checks that a run that ends at a difference says nothing that its trace does not show.
func expectNoClaim(t *testing.T, rec *scenarios.Recording) {
	t.Helper()
	r := rec.Result
	if r.OK() || r.Saw != "" || len(r.Expectations) > 0 || hasOutcome(rec, realverdict.Stuck) || hasOutcome(rec, realverdict.KindOf(findings.Exclusion)) != (len(r.Violations) > 0) {
		t.Errorf("%s\n%+v", text(rec), r)
	}
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == trace.Say && !rec.Trace.Withdrawn(e.N) {
			t.Errorf("the run says %q", e.Text)
		}
	}
}
