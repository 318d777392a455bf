package locktest_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/lock/locktest"
	"lockstep/lock/locktest/testdata/distlock"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// This file tests the faults that every lock in production meets, and the first run of a correct lock.

var (
	ignoresNoServer = queueThatRetries(func(err error, n int) bool { return isTemporary(err, n) && err != gozk.ErrNoServer })
	triesTwice      = queueThatRetries(func(err error, n int) bool { return isTemporary(err, n) && n < 2 })
	stepsDownLate   = stepsDownAt(gozk.StateExpired, 0)
	stepsDownInTime = stepsDownAt(gozk.StateDisconnected, 0)
)

const (
	orphanOfOutage = `^An orphaned znode stays in the way after an outage.(?s:.*)production_locks_test.go:\d+(?s:.*)` +
		`Fix: .*ErrNoServer(?s:.*)play leader-failover`
	falseHolds = `^A holder that is cut off still thinks(?s:.*)production_locks_test.go:\d+ .*Holds\n` +
		`Fix: Count the lock(?s:.*)play silent-partition`
)

func TestOutage(t *testing.T) {
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), newPatientQueue)(locktest.Outage))
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), ignoresNoServer)(locktest.Outage), orphanOfOutage)
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), triesTwice)(locktest.Outage), orphanOfOutage)
}

func TestProtectedCreateLeavesOrphanInOutage(t *testing.T) {
	protected := queueThatLocks(func(ctx context.Context, q *patientQueue) error {
		created, err := q.conn.CreateProtectedEphemeralSequential(q.path+"/lock-", nil, openACL)
		if err != nil {
			return err
		}
		q.id = zk.Base(created)
		return q.lockWithID(ctx)
	})
	results := locktest.ConnResults(t, locktest.Fake(), protected)
	mustPass(t, results(locktest.LostReply))
	checkFailure(t, results(locktest.Outage), `after an outage.\nFault: drop reply c2, at create`)
}

// An offlineSkipper has the mistake of taking a missing connection for the end of its session.
type offlineSkipper struct{ *patientQueue }

func (q offlineSkipper) Unlock() error {
	if q.conn.State() != gozk.StateHasSession {
		time.Sleep(time.Second)
		return nil
	}
	return q.patientQueue.Unlock()
}

func TestCallThatBeginsDuringOutageHasItsLine(t *testing.T) {
	newLock := func(conn *gozk.Conn, path string) offlineSkipper { return offlineSkipper{newPatientQueue(conn, path)} }
	result := locktest.ConnResults(t, locktest.Fake(), newLock)(locktest.Outage)
	checkFailure(t, result, `During the outage, c1's call was at:\n  production_test.go:\d+ .*Unlock`)
}

func TestScriptStagesOutage(t *testing.T) {
	script := func(r *locktest.Run, _ *locktest.Result) {
		r.Start("c1", "c2")
		r.Inject("crash zk")
		r.Release("c1")
		r.Sleep(time.Minute) // longer than the session timeout, which only a running server applies
		r.Inject("restart zk")
		r.AwaitHolder("c2")
		if got := r.Counts().Expiries; got != 0 {
			t.Errorf("%d sessions have expired", got)
		}
	}
	few := locktest.Seeds(3)
	mustPass(t, locktest.ScriptConnResult(t, locktest.Fake(), newPatientQueue, script, few))
	result := locktest.ScriptConnResult(t, locktest.Fake(), ignoresNoServer, script, few)
	checkFailure(t, result, `orphaned znode stays in the way after an outage`)
}

func TestPartition(t *testing.T) {
	checkFailure(t, locktest.DialResults(t, locktest.Fake(), stepsDownLate)(locktest.Partition), falseHolds)
	mustPass(t, locktest.DialResults(t, locktest.Fake(), stepsDownInTime)(locktest.Partition))
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), newInquiringQueue)(locktest.Partition))
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), newPatientQueue)(locktest.Partition))

	// The library notices after 4 s, the session expires after 6 s, and the holder has until 12 s.
	mustPass(t, locktest.DialResults(t, locktest.Fake(), stepsDownAt(gozk.StateDisconnected, 7*time.Second))(locktest.Partition))
	tooLate := stepsDownAt(gozk.StateDisconnected, 9*time.Second)
	checkFailure(t, locktest.DialResults(t, locktest.Fake(), tooLate)(locktest.Partition), falseHolds)
}

func TestReleaseAfterPartitionMustSpareSuccessor(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // its warm-up waits in real time
	result := locktest.ConnResults(t, locktest.Fake(), newTrustingPoller)(locktest.Partition)
	checkFailure(t, result, `c1 deleted holder while its owner, c\d, held the lock(?s:.*)Fix: (?s:.*)play after-expiry`)
}

func TestScriptsJudgeHolds(t *testing.T) {
	few := locktest.Seeds(2)
	for _, pause := range []time.Duration{0, time.Minute} {
		script := func(r *locktest.Run) {
			r.Start("c1", "c2")
			r.Inject("cut c1")
			r.AwaitHolder("c2")
			r.Sleep(pause)
		}
		checkFailure(t, locktest.ScriptDialResult(t, locktest.Fake(), stepsDownLate, script, few), falseHolds)
		mustPass(t, locktest.ScriptDialResult(t, locktest.Fake(), stepsDownInTime, script, few))

		withResult := func(r *locktest.Run, _ *locktest.Result) { script(r) }
		mustPass(t, locktest.ScriptConnResult(t, locktest.Fake(), newInquiringQueue, withResult, few))
		untilExpiry := queueThatHolds(func(s zk.State) bool { return s != zk.StateExpired })
		checkFailure(t, locktest.ScriptResult(t, locktest.Fake(), untilExpiry, withResult, few), "c1 was cut off, and its Holds still")
		whileConnected := queueThatHolds(func(s zk.State) bool { return s == zk.StateConnected })
		mustPass(t, locktest.ScriptResult(t, locktest.Fake(), whileConnected, withResult, few))
	}
}

func TestScriptAsksEachHolderOnce(t *testing.T) {
	whileConnected := queueThatHolds(func(s zk.State) bool { return s == zk.StateConnected })
	locktest.Script(t, locktest.Fake(), whileConnected, func(r *locktest.Run) {
		r.Start("c1", "c2", "c3")
		r.Inject("cut c1")
		r.AwaitHolder("c2")
		r.Inject("cut c2")
		r.AwaitHolder("c3")
	}, locktest.Seeds(2))
}

// A hopefulQueue has the mistake of answering yes if the server does not answer in time.
type hopefulQueue struct{ *patientQueue }

func (q hopefulQueue) Holds() bool {
	for start := time.Now(); time.Since(start) < 20*time.Second; time.Sleep(time.Second) {
		if _, place, err := q.list(); err == nil {
			return place == 0
		}
	}
	return true
}

func TestLateYesInPartitionCounts(t *testing.T) {
	newLock := func(conn *gozk.Conn, path string) hopefulQueue { return hopefulQueue{newPatientQueue(conn, path)} }
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), newLock)(locktest.Partition), "^A holder that is cut off")
}

func TestDeleteDoesNotDependOnPauses(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // its warm-up waits in real time
	takesMissingForFirst := queueThatLocks(func(_ context.Context, q *patientQueue) error {
		q.id = rand.Text()
		_, err := q.conn.Create(q.path+"/"+q.id+"-", nil, gozk.FlagEphemeral|gozk.FlagSequence, openACL)
		for place := 0; err == nil; time.Sleep(10 * time.Second) {
			if _, place, err = q.list(); err == nil && place <= 0 {
				break
			}
		}
		return err
	})
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), takesMissingForFirst)(locktest.Delete), "^A waiter takes the lock although")
}

func TestScriptJudgesHoldsAfterExpiry(t *testing.T) {
	script := func(r *locktest.Run) {
		r.Start("c1", "c2")
		r.Inject("expire c1")
		r.Sleep(time.Minute)
		r.Start("c1")
	}
	few := locktest.Seeds(2)
	mustPass(t, locktest.ScriptDialResult(t, locktest.Fake(), stepsDownLate, script, few))
	never := stepsDownAt(gozk.StateAuthFailed, 0)
	checkFailure(t, locktest.ScriptDialResult(t, locktest.Fake(), never, script, few), "after it has learned that its session expired")
}

func TestVerdictDoesNotDependOnPauses(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // its warm-up waits in real time
	pauses := []struct{ poll, retryGap time.Duration }{
		{5 * time.Second, 0},
		{time.Second, 0},
		{10 * time.Millisecond, 0},
		{20 * time.Second, 0},
		{time.Second, 8 * time.Second},
	}
	for _, p := range tier.FirstAndSample(t, 1, pauses, "pauses") {
		t.Run(fmt.Sprint(p), func(t *testing.T) {
			results := locktest.ConnResults(t, locktest.Fake(), pollerThatPauses(p.poll, p.retryGap))
			for _, c := range []locktest.Case{locktest.LostReply, locktest.SessionExpiry, locktest.Outage} {
				checkFailure(t, results(c), "^A client deletes another client's znode")
			}
		})
	}
}

// A hastyQueue gives each listing of its release a second. It is correct, unless the server is slow.
type hastyQueue struct{ *patientQueue }

func (q hastyQueue) Lock(ctx context.Context) error {
	time.Sleep(1500 * time.Millisecond) // Lockstep waits for this before it serves the retry of another client
	return q.patientQueue.Lock(ctx)
}

func (q hastyQueue) Unlock() error {
	return q.retry(func() error {
		start := time.Now()
		names, place, err := q.list()
		switch {
		case time.Since(start) > time.Second:
			return context.DeadlineExceeded
		case err != nil, place < 0:
			return err
		}
		return ignoreMissing(q.conn.Delete(q.path+"/"+names[place], -1))
	})
}

func TestHeldBackRetryExcusesTimeout(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // its warm-up waits in real time
	newLock := func(conn *gozk.Conn, path string) hastyQueue { return hastyQueue{newPatientQueue(conn, path)} }
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), newLock)(locktest.LostRequest))
}

func TestConstructorsStartTogether(t *testing.T) {
	checksFirst := func(addrs []string, dial gozk.Dialer, path string) (*watchfulQueue, error) {
		q, err := stepsDownInTime(addrs, dial, path)
		if err != nil {
			return nil, err
		}
		exists, _, err := q.conn.Exists(path)
		if err == nil && !exists {
			_, err = q.conn.Create(path, nil, 0, openACL)
		}
		return q, err
	}
	checkFailure(t, locktest.DialResults(t, locktest.Fake(), checksFirst)(locktest.Contention),
		`The constructor failed on c\d(?s:.*)had created it first(?s:.*)production_test.go:\d+(?s:.*)Fix: (?s:.*)play `)

	clearsQueue := func(conn *gozk.Conn, path string) *patientQueue {
		q := newPatientQueue(conn, path)
		names, _, _ := q.list()
		for _, name := range names {
			conn.Delete(path+"/"+name, -1)
		}
		return q
	}
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), clearsQueue)(locktest.Contention), "deletes another client's znode")
}

func TestPathIsCreatedForLockThatNeedsIt(t *testing.T) {
	errMissing := errors.New("the path must exist")
	checksInLock := queueThatLocks(func(ctx context.Context, q *patientQueue) error {
		if exists, _, err := q.conn.Exists(q.path); err != nil || !exists {
			return errors.Join(err, errMissing)
		}
		return q.Lock(ctx)
	})
	panicsInConstructor := func(conn *gozk.Conn, path string) *patientQueue {
		if _, _, err := conn.Get(path); err != nil {
			panic(errMissing)
		}
		return newPatientQueue(conn, path)
	}
	few := locktest.Seeds(8)
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), checksInLock, few)(locktest.Contention))
	mustPass(t, locktest.ConnResults(t, locktest.Fake(), panicsInConstructor, few)(locktest.Contention))

	failsAnyway := queueThatLocks(func(_ context.Context, q *patientQueue) error {
		exists, _, _ := q.conn.Exists(q.path + "/holder")
		return fmt.Errorf("holder exists: %t", exists)
	})
	checkFailure(t, locktest.ConnResults(t, locktest.Fake(), failsAnyway)(locktest.Contention), "holder exists: false")
}

func TestClientsMayShareChannel(t *testing.T) {
	slots := sync.OnceValue(func() chan struct{} { return make(chan struct{}, 1000) })
	limited := queueThatLocks(func(ctx context.Context, q *patientQueue) error {
		slots() <- struct{}{}
		defer func() { <-slots() }()
		return q.Lock(ctx)
	})
	for range 2 {
		result := locktest.ConnResults(t, locktest.Fake(), limited, locktest.Seeds(3))(locktest.Contention)
		if mustPass(t, result); strings.Contains(result.Logged, "real time") {
			t.Errorf("the test has left virtual time: %s", result.Logged)
		}
	}
}

func TestScriptMayRunInBubble(t *testing.T) {
	runs := 0
	synctest.Test(t, func(t *testing.T) {
		locktest.ScriptConn(t, locktest.Fake(), newPatientQueue, func(r *locktest.Run) {
			r.Start("c1", "c2")
			r.Inject("crash c1")
			r.AwaitHolder("c2")
			runs++
		}, locktest.Seeds(2))
		failed := locktest.ScriptConnResult(t, locktest.Fake(), newPatientQueue, func(r *locktest.Run, _ *locktest.Result) { r.Start("c9") })
		mustMatch(t, failed.Failure, `no client "c9"`)
	})
	if runs != 2 {
		t.Errorf("the script has run %d times, want 2", runs)
	}
}

func TestTimeoutIsSkippedIfNothingTimesOut(t *testing.T) {
	deaf := queueThatLocks(func(_ context.Context, q *patientQueue) error { return q.Lock(context.Background()) })
	result := locktest.ConnResults(t, locktest.Fake(), deaf)(locktest.Timeout)
	mustMatch(t, result.Failure+result.SkipReason, "^Lock has not given up")
}

func TestHolderThatDeletesItsZnodeIsNamed(t *testing.T) {
	result := locktest.ConnResults(t, locktest.Fake(), queueThatLocks(lockAndTidy))(locktest.SessionExpiry)
	checkFailure(t, result, `^A holder deletes its own znode(?s:.*)That delete came from production_locks_test.go:\d+(?s:.*)Fix: Delete`)
}

func TestDetailsArePrintedOnce(t *testing.T) {
	results := locktest.ConnResults(t, locktest.Fake(), queueThatLocks(func(ctx context.Context, q *patientQueue) error {
		if _, err := q.conn.Sync(q.path); err != nil {
			go func() { <-ctx.Done() }()
			<-ctx.Done()
		}
		return q.Lock(ctx)
	}))
	first := results(locktest.LostRequest)
	checkFailure(t, first, `Lock does not return(?s:.*)Another goroutine of c2`)
	for _, word := range []string{"acquire", "release", "thread"} {
		if strings.Contains(first.Failure, word) {
			t.Errorf("the failure speaks of %q:\n%s", word, first.Failure)
		}
	}
	const brief = `^.*\n(Fault: .*\n)+The details are as in TestDetailsArePrintedOnce.\nSeed: `
	checkFailure(t, results(locktest.LostReply), brief)

	oneBug := locktest.ConnResults(t, locktest.Fake(), newLibraryLock)
	checkFailure(t, oneBug(locktest.LostRequest), "Fix: ")
	checkFailure(t, oneBug(locktest.LostReply), brief)
	checkFailure(t, oneBug(locktest.Burst), brief)

	twoBugs := locktest.ConnResults(t, locktest.Fake(), distlock.New)
	checkFailure(t, twoBugs(locktest.LostRequest), "Fix: After a connection loss")
	checkFailure(t, twoBugs(locktest.Timeout), "Fix: Before Lock fails")
}

func TestProductionFaultsOnEnsemble(t *testing.T) {
	t.Parallel()
	on := locktest.Servers(testserver.ZooKeeper(t, ensemble.Config{Servers: 3}).Addrs()...)
	t.Run("correct", func(t *testing.T) {
		t.Parallel()
		results := locktest.DialResults(t, on, stepsDownInTime, sampleOfSeeds(t))
		for _, c := range []locktest.Case{locktest.Outage, locktest.Partition, locktest.Delete} {
			mustPass(t, results(c))
		}
	})
	t.Run("late holds", func(t *testing.T) {
		t.Parallel()
		checkFailure(t, locktest.DialResults(t, on, stepsDownLate, locktest.Seed(1))(locktest.Partition), falseHolds)
	})
	t.Run("missing znode", func(t *testing.T) {
		t.Parallel()
		result := locktest.Results(t, on, queueThat(takesMissingForFirst), locktest.Seed(1))(locktest.Delete)
		checkFailure(t, result, "An operator deleted")
	})
}
