package locktest_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/cmdline"
	"lockstep/lock/locktest"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

// TestMain keeps the traces of the intended failures out of the user's temporary directory.
func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "locktest")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(dir)
	os.Setenv("TMPDIR", dir)
	os.Setenv("TMP", dir)
	flag.Set("test.parallel", "12") // the parallel tests run in real time, and mostly wait
	m.Run()
}

var mistakes = []struct {
	mistake mistake
	failsIn locktest.Case
	want    string // a regular expression
}{
	{watchesItself, locktest.Contention, `is blocked by its own znode(?s:.*)call has not returned, and is at:\n  locks_test.go:\d+ .*awaitTurn`},
	{watchesName, locktest.Contention, `called exists with "n-\d+", which is not an absolute path`},
	{listsOnce, locktest.WaiterCrash, `without checking the queue again.\nFault: crash c2(?s:.*)Fix: `},
	{ignoresMissing, locktest.Contention, `was already deleted, so no event will come`},
	{persistent, locktest.HolderCrash, `A persistent znode outlives its session`},
	{sortsByName, locktest.Contention, `sort differently by name and by sequence number`},
	{dereferencesNil, locktest.Contention, `has stopped: panic: .* nil pointer dereference\n  locks_test.go:\d+ .*awaitTurn`},
	{neverDeletes, locktest.Contention, `Release returned without sending a request`},
	{createsAgain, locktest.LostReply, `after a lost reply to create.\nFault: drop reply c2, at create .* \(locks_test.go:\d+\)`},
	{givesUp, locktest.LostReply, `c2 left /lock/n-0+1 behind`},
	{entersOnExpiry, locktest.SessionExpiry, `session had expired, but Acquire returned nil\nFault: expire c`},
	{spinsOnExpiry, locktest.SessionExpiry, `possible infinite loop.*\n  locks_test.go:\d+`},
	{pollsOnExpiry, locktest.SessionExpiry, `A call never returns after a session expires`},
	{returnsError, locktest.Contention, `Acquire failed on c\d: “out of luck`},
	{keepsName, locktest.SecondRound, `Acquire succeeded without sending a request`},

	{deletesOnce, locktest.LostRequest, `Fault: drop request c1, at delete(?s:.*)Fix: After a connection loss, repeat the delete`},
	{staysHeld, locktest.LostReply, `An earlier call of Release had failed(?s:.*)already held`},
	{failsOnFreeLock, locktest.LostReply, `Fault: drop reply c1, at create(?s:.*)c1 left /lock/n-0+ behind`},
	{cleansUpOnce, locktest.Timeout, `Fault: drop request c2, at delete(?s:.*)c2 left /lock/n-0+1 behind`},
	{usesGoStatement, locktest.Contention, `use env.Go instead of a go statement\n  locks_test.go:\d+`},
	{addsZnodes, locktest.Contention, `orphaned znode`},
	{pollsItself, locktest.Contention, `does not return(?s:.*)locks_test.go:\d+`},
	{usesTTL, locktest.Contention, `rejected a TTL znode.* pass locktest.TTL\(\)`},
	{takesMissingForFirst, locktest.Delete, `An operator deleted n-1 while c2 waited(?s:.*)locks_test.go:\d+(?s:.*)Fix: .*own znode(?s:.*)play `},
}

func TestMistakesFail(t *testing.T) {
	for _, c := range mistakes {
		t.Run(string(c.mistake), func(t *testing.T) {
			if c.mistake == addsZnodes || c.mistake == pollsItself { // they send thousands of requests
				tier.Slow(t)
			}
			checkFailure(t, locktest.Results(t, locktest.Fake(), queueThat(c.mistake))(c.failsIn), c.want)
		})
	}
}

var playCommand = regexp.MustCompile(`(?m)^    lockstep play ['"]?(.*\.trace)['"]?$`)

// checkFailure checks that a case has failed with a message that matches, and returns the run that it has saved.
func checkFailure(t *testing.T, result *locktest.Result, want string) *scenarios.Recording {
	t.Helper()
	command := playCommand.FindStringSubmatch(result.Failure)
	if !regexp.MustCompile(want).MatchString(result.Failure) || !strings.Contains(result.Failure, "Seed: ") || command == nil {
		t.Fatalf("got the failure:\n%s\nwant %q, a seed and a command; skipped: %q", result.Failure, want, result.SkipReason)
	}
	file, err := os.Open(command[1])
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rec, err := scenarios.OpenTrace(file)
	if err != nil {
		t.Fatal(err)
	}
	if !rec.IsGoTest() || rec.Plan.Scenario.Title != t.Name() {
		t.Errorf("the trace opens as %q on %s", rec.Plan.Scenario.Title, rec.Result.Backend)
	}
	return rec
}

func TestPlayCommandProtectsItsPath(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "$traces")
	if err := os.Mkdir(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir)
	defer cmdline.Use(cmdline.POSIX)()
	failure := locktest.Results(t, locktest.Fake(), queueThat(neverDeletes))(locktest.Contention).Failure
	if want := "lockstep play '" + dir; !strings.Contains(failure, want) {
		t.Errorf("got the failure:\n%s\nwant %q", failure, want)
	}
}

func TestCorrectLocksPass(t *testing.T) {
	tier.Slow(t)
	t.Run("queue without a prefix", func(t *testing.T) { locktest.Test(t, locktest.Fake(), queueThat(noMistake)) })
	t.Run("deadline", func(t *testing.T) { locktest.Test(t, locktest.Fake(), queueThat(hasDeadline)) })
	t.Run("TTL", func(t *testing.T) {
		locktest.Test(t, locktest.Fake(), queueThat(usesTTL), locktest.TTL(), locktest.Seeds(2))
	})
	t.Run("herd", func(t *testing.T) { locktest.Test(t, locktest.Fake(), newHerd) })
	t.Run("polling every millisecond", func(t *testing.T) { locktest.Test(t, locktest.Fake(), herdThatPolls(time.Millisecond)) })
	t.Run("polling", func(t *testing.T) { locktest.Test(t, locktest.Fake(), herdThatPolls(700*time.Millisecond)) })
}

func TestReportShowsHerd(t *testing.T) {
	options := []locktest.Option{locktest.Clients(6), locktest.Seeds(1)}
	queue := locktest.Results(t, locktest.Fake(), NewQueue, options...)(locktest.Contention).Logged
	if want := "One release with 5 waiting: requests: 2, notifications: 1.\n"; queue != want {
		t.Errorf("queue: got %q, want %q", queue, want)
	}
	herd := locktest.Results(t, locktest.Fake(), newHerd, options...)(locktest.Contention).Logged
	if !strings.Contains(herd, "notifications: 5.") || !strings.Contains(herd, "herd effect") {
		t.Errorf("herd: got %q, want 5 notifications and a remark", herd)
	}
}

func TestStartWaitsForFirstRequest(t *testing.T) {
	got := locktest.Results(t, locktest.Fake(), queueThat(startsLate), locktest.Seeds(1))(locktest.Contention).Logged
	if want := "One release with 3 waiting: requests: 2, notifications: 1.\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSkipLeavesOutCase(t *testing.T) {
	locktest.Test(t, locktest.Fake(), queueThat(createsAgain), locktest.Skip(locktest.LostReply), locktest.Seeds(2))
}

func TestSeedRepeatsRun(t *testing.T) {
	first := locktest.Results(t, locktest.Fake(), queueThat(ignoresMissing))(locktest.Contention)
	rec := checkFailure(t, first, "")
	second := locktest.Results(t, locktest.Fake(), queueThat(ignoresMissing), locktest.Seed(rec.Seed))(locktest.Contention)
	again := checkFailure(t, second, "")
	if again.Trace.Len() != rec.Trace.Len() || again.Trace.End() != rec.Trace.End() {
		t.Errorf("got %d events until %v, want %d until %v", again.Trace.Len(), again.Trace.End(), rec.Trace.Len(), rec.Trace.End())
	}
	if playCommand.ReplaceAllString(first.Failure, "") != playCommand.ReplaceAllString(second.Failure, "") {
		t.Errorf("got:\n%s\nwant:\n%s", second.Failure, first.Failure)
	}
}

func TestBlockedSimulatorEndsTest(t *testing.T) {
	tier.Slow(t)
	for _, m := range []mistake{blocksOnChannel, sleepsInRealTime} {
		t.Run(string(m), func(t *testing.T) {
			results := locktest.Results(t, locktest.FakeWithLimit(time.Second), queueThat(m))
			want := regexp.MustCompile(`locks_test.go:\d+ .*awaitTurn`)
			if got := results(locktest.Contention).Failure; !want.MatchString(got) {
				t.Errorf("got the failure:\n%s\nwant %q", got, want)
			}
			if next := results(locktest.HolderCrash); next.SkipReason == "" {
				t.Errorf("the next case was not skipped: %s", next.Failure)
			}
			script := func(r *locktest.Run, _ *locktest.Result) { r.Start("c1", "c2") }
			checkFailure(t, locktest.ScriptResult(t, locktest.FakeWithLimit(time.Second), queueThat(m), script), "cannot tell whether it is correct")
		})
	}
}

func TestScriptExplainsMisuse(t *testing.T) {
	for m, want := range map[mistake]string{
		usesGoStatement: `locks_test.go:\d+: .* use env.Go instead of a go statement`,
		usesTTL:         `pass locktest.TTL\(\)`,
		watchesItself:   `c2 waits for its own znode(?s:.*)c2 is in Acquire, and waits for /lock/n-0+1 \(locks_test.go:\d+\)`,
	} {
		script := func(r *locktest.Run, _ *locktest.Result) { r.Start("c1", "c2") }
		checkFailure(t, locktest.ScriptResult(t, locktest.Fake(), queueThat(m), script), want)
	}
}

func TestScriptFailures(t *testing.T) {
	for want, script := range map[string]func(*locktest.Run, *locktest.Result){
		`no client "c9"`:              func(r *locktest.Run, _ *locktest.Result) { r.Start("c9") },
		`no client "zk"`:              func(r *locktest.Run, _ *locktest.Result) { r.AwaitHolder("zk") },
		"Cannot start c1: it holds":   func(r *locktest.Run, _ *locktest.Result) { r.Start("c1", "c1") },
		"c1 release the lock: it has": func(r *locktest.Run, _ *locktest.Result) { r.Release("c1") },
		"available faults":            func(r *locktest.Run, _ *locktest.Result) { r.Inject("melt c1") },
		"c7":                          func(r *locktest.Run, _ *locktest.Result) { r.Inject("crash c7") },
		"The script has failed":       func(_ *locktest.Run, result *locktest.Result) { result.Error("wrong count") },
		"waited 1m for c2": func(r *locktest.Run, _ *locktest.Result) {
			r.Start("c1", "c2")
			r.AwaitHolder("c2")
		},
	} {
		checkFailure(t, locktest.ScriptResult(t, locktest.Fake(), NewQueue, script), want)
	}
}

func TestScriptFindsZnodeThatBlocksNobodyYet(t *testing.T) {
	result := locktest.ScriptResult(t, locktest.Fake(), queueThat(givesUp), func(r *locktest.Run, _ *locktest.Result) {
		r.Start("c1")
		r.Release("c1")
		r.Inject("drop reply c1 for create")
		r.Start("c1")
	})
	checkFailure(t, result, "c1 left its znode /lock/n-0000000001 behind")
}

func TestScriptMayEndDuringFault(t *testing.T) {
	for _, fault := range []string{"pause c1", "cut c1", "cut c2", "crash c1", "crash zk", "expire c1", "delay c2 by 50ms"} {
		for _, duration := range []time.Duration{0, 10 * time.Second} {
			t.Run(fault+" for "+duration.String(), func(t *testing.T) {
				locktest.Script(t, locktest.Fake(), NewQueue, func(r *locktest.Run) {
					r.Start("c1", "c2", "c3")
					r.Inject(fault)
					r.Sleep(duration)
				}, locktest.Seeds(4))
			})
		}
	}
}

// sampleOfSeeds limits each case to its first seeds, unless every sample is to be complete.
func sampleOfSeeds(t *testing.T) locktest.Option {
	const first, byDefault = 2, 0
	limits := tier.FirstAndSample(t, 0, []int{first, byDefault}, "seeds")
	return locktest.Seeds(limits[len(limits)-1])
}

func TestOnEnsemble(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	locktest.Test(t, locktest.Ensemble(3), NewQueue, sampleOfSeeds(t))
}

func TestBackendsAgreeOnTTL(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	stock := testserver.ZooKeeper(t, ensemble.Config{NoTTL: true}).Addrs()
	once := locktest.Seeds(1)
	for _, on := range []locktest.Backend{locktest.Ensemble(1), locktest.Servers(stock...)} {
		checkFailure(t, locktest.Results(t, on, queueThat(usesTTL), once)(locktest.Contention), `pass locktest.TTL\(\)`)
	}
	rejected := locktest.Results(t, locktest.Servers(stock...), queueThat(usesTTL), once, locktest.TTL())(locktest.Contention)
	checkFailure(t, rejected, "Set extendedTypesEnabled=true")
	if got := locktest.Results(t, locktest.Ensemble(1), queueThat(usesTTL), once, locktest.TTL())(locktest.Contention); got.Failed() {
		t.Error(got.Failure)
	}
}

func TestMistakesFailOnServers(t *testing.T) {
	t.Parallel()
	addrs := testserver.ZooKeeper(t, ensemble.Config{TickTime: 500 * time.Millisecond}).Addrs()
	for _, c := range mistakes {
		if c.mistake != sortsByName && c.mistake != dereferencesNil {
			continue // a stall takes half a minute in real time
		}
		t.Run(string(c.mistake), func(t *testing.T) {
			t.Parallel()
			result := locktest.Results(t, locktest.Servers(addrs...), queueThat(c.mistake))(c.failsIn)
			if result.SkipReason != "" {
				t.Skip(result.SkipReason)
			}
			checkFailure(t, result, c.want)
		})
	}
}

func TestServersAreLeftClean(t *testing.T) {
	t.Parallel()
	addrs := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()
	result := locktest.ScriptResult(t, locktest.Servers(addrs...), queueThat(persistent), func(r *locktest.Run, _ *locktest.Result) {
		r.Start("c1", "c2")
		r.Inject("melt c1") // ends the run while its persistent znodes exist
	})
	checkFailure(t, result, "c2 is in Acquire")
	if got := locktest.Results(t, locktest.Servers(addrs...), queueThat(persistent), locktest.Seeds(2))(locktest.Contention); got.Failed() {
		t.Error(got.Failure)
	}
	conn, _, err := gozk.Connect(addrs, 10*time.Second, gozk.WithLogInfo(false))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if names, _, err := conn.Children("/"); err != nil || len(names) != 1 {
		t.Errorf("the root has the children %q, %v; want only zookeeper", names, err)
	}
}

func TestManualQuotesExample(t *testing.T) {
	page, err := os.ReadFile("../../docs/testing.md")
	if err != nil {
		t.Fatal(err)
	}
	example, err := os.ReadFile("example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	locks, err := os.ReadFile("conn_locks_test.go")
	if err != nil {
		t.Fatal(err)
	}
	tests := regexp.MustCompile(`(?ms)^(func TestQueue|type libraryLock .*?^func newLibraryLock).*?^}`).FindAllString(string(example)+string(locks), -1)
	if len(tests) != 3 {
		t.Fatalf("found %d examples, want two tests and an adapter", len(tests))
	}
	for _, test := range tests {
		if !strings.Contains(strings.ReplaceAll(string(page), "\r", ""), strings.ReplaceAll(test, "\r", "")) {
			t.Errorf("docs/testing.md lacks:\n%s", test)
		}
	}
}
