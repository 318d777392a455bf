package locktest_test

import (
	"net"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/golocks"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/lock/locktest"
	"lockstep/lock/locktest/testdata/distlock"
	repaired "lockstep/lock/locktest/testdata/distlock_repaired"
	"lockstep/realzk/ensemble"
)

func mustPass(t *testing.T, result *locktest.Result) {
	t.Helper()
	if result.Failed() || result.SkipReason != "" {
		t.Errorf("got the failure %q and the reason to skip %q, want a pass", result.Failure, result.SkipReason)
	}
}

func mustMatch(t *testing.T, got, want string) {
	t.Helper()
	if !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("got:\n%s\nwant %q", got, want)
	}
}

func TestServiceLock(t *testing.T) {
	results := locktest.ConnResults(t, locktest.Fake(), distlock.New)
	mustPass(t, results(locktest.Contention))
	const lostDelete = `Fault: drop request c\d, at delete .*service_lock.go:`
	checkFailure(t, results(locktest.LostRequest), lostDelete+`127\)(?s:.*)Fix: After a connection loss, repeat the delete`)
	checkFailure(t, results(locktest.Timeout), lostDelete+`45\)`)
}

func TestRepairedServiceLock(t *testing.T) {
	locktest.TestConn(t, locktest.Fake(), repaired.New)
}

func TestCorrectMutexesPassEveryCase(t *testing.T) {
	for _, sample := range tier.Sample(t, 1, golocks.Correct, "correct") {
		results := locktest.ConnResults(t, locktest.Fake(), sample.New)
		for _, c := range locktest.AllCases() {
			t.Run(sample.Name+"/"+string(c), func(t *testing.T) {
				if c == locktest.Delete && sample.Name == "single" {
					mustMatch(t, results(c).SkipReason, "a waiter has no znode")
				} else {
					mustPass(t, results(c))
				}
			})
		}
	}
}

func TestMistakenMutexesFail(t *testing.T) {
	tier.Slow(t)
	inGoTerms := strings.NewReplacer("an acquire", "a call of Lock", "acquire", "Lock", "release", "Unlock")
	for _, sample := range golocks.Mistaken {
		t.Run(sample.Name, func(t *testing.T) {
			want := golocks.Findings[sample.Name]
			result := locktest.ConnResults(t, locktest.Fake(), sample.New)(locktest.Case(want.Case))
			checkFailure(t, result, `(?s)`+regexp.QuoteMeta(inGoTerms.Replace(want.Words)))
			mustMatch(t, result.Failure, `golocks/\w+\.go:\d+`)
		})
	}
}

func TestLibraryLockLeavesOrphan(t *testing.T) {
	results := locktest.ConnResults(t, locktest.Fake(), newLibraryLock)
	mustPass(t, results(locktest.Contention))
	checkFailure(t, results(locktest.LostRequest), `An orphaned znode stays in the way after a connection loss in Lock`)
}

func TestDroppedSessionNeedsHolds(t *testing.T) {
	result := locktest.DialResults(t, locktest.Fake(), newSkittish)(locktest.LostConnection)
	checkFailure(t, result, `Fault: disconnect c1(?s:.*)assume(?s:.*)Holds`)
	mustPass(t, locktest.DialResults(t, locktest.Fake(), newHonest)(locktest.LostConnection))
}

func TestOnlySecondRoundRequiresReuse(t *testing.T) {
	results := locktest.ConnResults(t, locktest.Fake(), newSingleUse)
	mustPass(t, results(locktest.Contention))
	mustPass(t, results(locktest.HolderCrash))
	checkFailure(t, results(locktest.SecondRound), "Lock failed")
}

func TestConstructorErrors(t *testing.T) {
	failing := func([]string, gozk.Dialer, string) (*skittish, error) { return nil, errNoConfig }
	checkFailure(t, locktest.DialResults(t, locktest.Fake(), failing)(locktest.Contention), "The constructor failed on c1: “no configuration”")

	panicking := func(*gozk.Conn, string) *skittish { panic(errNoConfig) }
	result := locktest.ConnResults(t, locktest.Fake(), panicking)(locktest.Contention)
	checkFailure(t, result, `c1 has stopped: panic: no configuration\n  conn_test.go:\d+`)

	unconnected := func(addrs []string, _ gozk.Dialer, path string) (*skittish, error) {
		refuse := func(string, string, time.Duration) (net.Conn, error) { return nil, errNoConfig }
		return newSkittish(addrs, refuse, path)
	}
	mustMatch(t, locktest.DialResults(t, locktest.Fake(), unconnected)(locktest.Contention).Failure, "zk.WithDialer")
}

func TestWaitForMutexMovesTestToRealTime(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	results := locktest.ConnResults(t, locktest.Fake(), newPeeking, locktest.Seeds(3))
	result := results(locktest.Contention)
	mustPass(t, result)
	mustMatch(t, result.Logged, `cannot run in virtual time.* sync.Mutex.Lock:\n.*service_lock.go:\d+ .*Lost(?s:.*)channel of capacity 1`)
	mustPass(t, results(locktest.WaiterCrash))
}

func TestKeptMutexIsTheLocksBug(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	result := locktest.ConnResults(t, locktest.Fake(), newForgetful, locktest.Seed(1))(locktest.LostRequest)
	checkFailure(t, result, `A call never returns(?s:.*)conn_locks_test.go:\d+ .*newForgetful`)
}

func TestSharedMutexIsNotTheLocksBug(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	results := locktest.ConnResults(t, locktest.Fake(), sharing(new(sync.Mutex)))
	mustMatch(t, results(locktest.Contention).Failure, `^The test cannot tell(?s:.*)conn_locks_test.go:\d+(?s:.*)check --isolate`)
	mustMatch(t, results(locktest.HolderCrash).SkipReason, "not run")
}

func TestEndlessLoopEndsTest(t *testing.T) {
	tier.Slow(t)
	var stop atomic.Bool
	defer stop.Store(true)
	result := locktest.ConnResults(t, locktest.FakeWithLimit(time.Second), spinning(&stop))(locktest.Contention)
	mustMatch(t, result.Failure, `cannot tell whether it is correct(?s:.*)conn_locks_test.go:\d+`)
}

// randomName matches the parts of a failure that differ between two runs of one schedule.
var randomName = regexp.MustCompile(`_c_[0-9a-f…]+|(?m)^    lockstep play .*trace$`)

func TestSeedRepeatsRunOfMutex(t *testing.T) {
	for _, c := range []locktest.Case{locktest.LostRequest, locktest.Burst, locktest.Timeout} {
		first := locktest.ConnResults(t, locktest.Fake(), distlock.New)(c)
		rec := checkFailure(t, first, "")
		second := locktest.ConnResults(t, locktest.Fake(), distlock.New, locktest.Seed(rec.Seed))(c)
		again := checkFailure(t, second, "")
		if again.Trace.Len() != rec.Trace.Len() || again.Trace.End() != rec.Trace.End() {
			t.Errorf("%s: got %d events until %v, want %d until %v", c, again.Trace.Len(), again.Trace.End(), rec.Trace.Len(), rec.Trace.End())
		}
		if got, want := randomName.ReplaceAllString(second.Failure, ""), randomName.ReplaceAllString(first.Failure, ""); got != want {
			t.Errorf("%s: got:\n%s\nwant:\n%s", c, got, want)
		}
	}
}

func TestEveryRunRepeats(t *testing.T) {
	first, second := locktest.Outlines(t, repaired.New), locktest.Outlines(t, repaired.New)
	if len(first) < 50 {
		t.Fatalf("got only %d runs", len(first))
	}
	for name, want := range first {
		if got := second[name]; got != want {
			t.Errorf("%s: got the events:\n%s\nwant:\n%s", name, got, want)
		}
	}
}

func TestPassSaysWhatWasNotTried(t *testing.T) {
	got := locktest.NotTried(t, newLibraryLock, locktest.Skip(locktest.Burst), locktest.Seeds(1))
	mustMatch(t, got, `^Not tried: Burst; Timeout; .*an outage longer than the session timeout.*\.$`)
}

func TestMutexPassesOnAfterPartition(t *testing.T) {
	locktest.ScriptConn(t, locktest.Fake(), repaired.New, func(r *locktest.Run) {
		r.Start("c1", "c2", "c3")
		r.Inject("cut c1")
		r.AwaitHolder("c2")
		if got := r.Counts(); got.Expiries != 1 {
			t.Errorf("got %+v, want 1 expiry", got)
		}
	})
}

func TestScriptOfMutexMayEndDuringFault(t *testing.T) {
	faults := []string{"cut c1", "cut c2", "crash c1", "expire c1", "expire c2", "disconnect c1", "delay c2 by 50ms", "drop reply c1", "crash zk"}
	for _, fault := range faults {
		for _, duration := range []time.Duration{0, 3 * time.Second, 10 * time.Second} {
			t.Run(fault+" for "+duration.String(), func(t *testing.T) {
				mustPass(t, locktest.ScriptConnResult(t, locktest.Fake(), golocks.Correct[0].New, func(r *locktest.Run, _ *locktest.Result) {
					r.Start("c1", "c2", "c3")
					r.Inject(fault)
					r.Sleep(duration)
				}, locktest.Seeds(2)))
			})
		}
	}
}

func TestScriptFailuresOfMutex(t *testing.T) {
	for want, script := range map[string]func(*locktest.Run, *locktest.Result){
		`no client "c9"`:            func(r *locktest.Run, _ *locktest.Result) { r.Start("c9") },
		"Cannot start c1: it holds": func(r *locktest.Run, _ *locktest.Result) { r.Start("c1", "c1") },
		`no client "c7"`:            func(r *locktest.Run, _ *locktest.Result) { r.Inject("crash c7") },
		"The script has failed":     func(_ *locktest.Run, result *locktest.Result) { result.Error("wrong count") },
		"waited 1m for c2": func(r *locktest.Run, _ *locktest.Result) {
			r.Start("c1", "c2")
			r.AwaitHolder("c2")
		},
		`orphaned znode(?s:.*)service_lock.go:127`: func(r *locktest.Run, _ *locktest.Result) {
			r.Start("c1", "c2")
			r.Inject("drop request c1")
			r.Release("c1")
		},
	} {
		checkFailure(t, locktest.ScriptConnResult(t, locktest.Fake(), distlock.New, script), want)
	}
}

func TestScriptOfMutexFailsIfItCannotBeStaged(t *testing.T) {
	for _, fault := range []string{"pause c1", "restart c1", "crash zk1", "pause zk"} {
		result := locktest.ScriptConnResult(t, locktest.Fake(), repaired.New, func(r *locktest.Run, _ *locktest.Result) {
			r.Start("c1")
			r.Inject(fault)
		}, locktest.Seeds(1))
		checkFailure(t, result, "^"+fault+": a script cannot ")
	}
}

func TestScriptOfMutexMaySkipTest(t *testing.T) {
	var inner *testing.T
	calls := 0
	t.Run("skipped", func(t *testing.T) {
		inner = t
		locktest.ScriptConn(t, locktest.Fake(), repaired.New, func(r *locktest.Run) {
			r.Start("c1")
			calls++
			t.SkipNow()
		})
		t.Error("the test has gone on")
	})
	if !inner.Skipped() || calls != 1 {
		t.Errorf("got %d calls, and skipped is %t; want 1 and true", calls, inner.Skipped())
	}
}

func TestMutexOnEnsemble(t *testing.T) {
	t.Parallel()
	addrs := testserver.ZooKeeper(t, ensemble.Config{Servers: 3}).Addrs()
	on := locktest.Servers(addrs...)
	t.Run("correct", func(t *testing.T) {
		t.Parallel()
		for _, sample := range tier.Sample(t, 1, golocks.Correct, "real") {
			t.Run(sample.Name, func(t *testing.T) { locktest.TestConn(t, on, sample.New, sampleOfSeeds(t)) })
		}
	})
	t.Run("mistaken", func(t *testing.T) {
		t.Parallel()
		checkFailure(t, locktest.ConnResults(t, on, distlock.New)(locktest.LostRequest), `drop request c1, at delete .*service_lock.go:127`)
	})
	t.Run("script", func(t *testing.T) {
		t.Parallel()
		locktest.ScriptConn(t, on, repaired.New, func(r *locktest.Run) {
			r.Start("c1", "c2")
			r.Inject("cut c1")
			r.AwaitHolder("c2")
		})
	})
}
