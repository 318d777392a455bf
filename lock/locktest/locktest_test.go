package locktest_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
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
	m.Run()
}

var mistakes = []struct {
	mistake     mistake
	failsIn     locktest.Case
	want        string // a regular expression
	isViolation bool   // the judge of the saved trace blames the lock too
}{
	{watchesItself, locktest.Contention, `c2 waits for its own znode(?s:.*)c3 is in Acquire, and waits for /lock/n-0+2 \(locks_test.go:\d+\)`, true},
	{watchesName, locktest.Contention, `c2 called exists with "n-0+", which is not an absolute path`, false},
	{listsOnce, locktest.WaiterCrash, `c3 assumed that it was its turn when the znode it watched was deleted`, true},
	{ignoresMissing, locktest.Contention, `had already been deleted, but waited for it anyway`, true},
	{persistent, locktest.HolderCrash, `n-0 is persistent`, true},
	{sortsByName, locktest.SecondRound, `c1 entered although its last listing showed c2's \S+ ahead of its own`, true},
	{dereferencesNil, locktest.Contention, `c2, at .* nil pointer dereference\n.*locks_test.go:\d+: .*awaitTurn`, true},
	{neverDeletes, locktest.Contention, `c1's release returned without deleting n-0`, true},
	{createsAgain, locktest.LostReply, `c2 lost the reply to the create of n-1`, true},
	{givesUp, locktest.LostReply, `c2 lost the reply to the create of n-1`, true},
	{entersOnExpiry, locktest.SessionExpiry, `c2, at .* session had expired, but Acquire returned nil`, false},
	{spinsOnExpiry, locktest.SessionExpiry, `c2 is in Acquire, but not in Env.Wait; its session has expired`, false},
	{pollsOnExpiry, locktest.SessionExpiry, `c2 is in Acquire, and waits for 1s to pass .*; its session has expired`, false},
	{returnsError, locktest.Contention, `c1 failed: out of luck`, true},
	{keepsName, locktest.SecondRound, `c1 entered without a request`, true},
}

func TestMistakesFail(t *testing.T) {
	for _, c := range mistakes {
		t.Run(string(c.mistake), func(t *testing.T) {
			rec := checkFailure(t, locktest.Results(t, locktest.Fake(), queueThat(c.mistake))(c.failsIn), c.want)
			if c.isViolation && len(rec.Findings().Violations()) == 0 {
				t.Errorf("the saved trace has no violation: %+v", rec.Findings().Findings)
			}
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
	t.Run("queue without a prefix", func(t *testing.T) { locktest.Test(t, locktest.Fake(), queueThat(noMistake)) })
	t.Run("herd", func(t *testing.T) { locktest.Test(t, locktest.Fake(), newHerd) })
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
	for _, m := range []mistake{blocksOnChannel, sleepsInRealTime} {
		t.Run(string(m), func(t *testing.T) {
			results := locktest.Results(t, locktest.FakeWithLimit(time.Second), queueThat(m))
			checkFailure(t, results(locktest.Contention), "cannot tell whether it is correct")
			if next := results(locktest.HolderCrash); next.SkipReason == "" {
				t.Errorf("the next case was not skipped: %s", next.Failure)
			}
		})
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

func TestOnEnsemble(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	locktest.Test(t, locktest.Ensemble(3), NewQueue)
}

func TestMistakesFailOnServers(t *testing.T) {
	addrs := testserver.ZooKeeper(t, ensemble.Config{TickTime: 500 * time.Millisecond}).Addrs()
	for _, c := range mistakes {
		if c.mistake != watchesItself && c.mistake != sortsByName && c.mistake != dereferencesNil && c.mistake != createsAgain {
			continue // each takes seconds, and real servers may not produce a race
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
	addrs := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()
	result := locktest.ScriptResult(t, locktest.Servers(addrs...), queueThat(persistent), func(r *locktest.Run, _ *locktest.Result) {
		r.Start("c1", "c2")
		r.Inject("melt c1") // ends the run while its persistent znodes exist
	})
	checkFailure(t, result, "c2 is in Acquire")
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
	tests := regexp.MustCompile(`(?ms)^func TestQueue.*?^}`).FindAllString(string(example), -1)
	if len(tests) == 0 {
		t.Fatal("the example has no test")
	}
	for _, test := range tests {
		if !strings.Contains(strings.ReplaceAll(string(page), "\r", ""), strings.ReplaceAll(test, "\r", "")) {
			t.Errorf("docs/testing.md lacks:\n%s", test)
		}
	}
}
