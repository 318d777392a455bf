package locktest_test

import (
	"testing"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/tier"
	"lockstep/lock/locktest"
	"lockstep/lock/locktest/testdata/blind"
)

// This file tests locks whose verdicts were written without Lockstep; see testdata/blind/VERDICTS.md.

// A tester returns the results of one lock.
type tester func(*testing.T, locktest.Backend) func(locktest.Case) *locktest.Result

func onConn[L locktest.Mutex](newLock func(*gozk.Conn, string) L) tester {
	return func(t *testing.T, on locktest.Backend) func(locktest.Case) *locktest.Result {
		return locktest.ConnResults(t, on, newLock)
	}
}

func onDialer[L locktest.Mutex](newLock func([]string, gozk.Dialer, string) (L, error)) tester {
	return func(t *testing.T, on locktest.Backend) func(locktest.Case) *locktest.Result {
		return locktest.DialResults(t, on, newLock)
	}
}

func TestBlindCorrectLocksPass(t *testing.T) {
	tier.Slow(t)
	type sample struct {
		name     string
		test     tester
		hasQueue bool
	}
	samples := []sample{
		{"Cedar", onDialer(blind.DialCedar), false},
		{"Alder", onConn(blind.NewAlder), true},
		{"Birch", onConn(blind.NewBirch), false},
	}
	for _, s := range tier.FirstAndSample(t, 0, samples, "blind") {
		results := s.test(t, locktest.Fake())
		for _, c := range locktest.AllCases() {
			if c != locktest.Delete || s.hasQueue {
				t.Run(s.name+"/"+string(c), func(t *testing.T) { mustPass(t, results(c)) })
			}
		}
	}
}

func TestBlindMistakesFail(t *testing.T) {
	tier.Slow(t)
	for _, s := range []struct {
		name    string
		test    tester
		failsIn locktest.Case
		want    string
	}{
		{"Dogwood", onConn(blind.NewDogwood), locktest.Contention, "sort differently by name"},
		{"Elm", onConn(blind.NewElm), locktest.Contention, "deleted before its watch is set"},
		{"Fir", onConn(blind.NewFir), locktest.WaiterCrash, "without checking the queue again"},
		{"Ginkgo", onConn(blind.NewGinkgo), locktest.Delete, "although its znode has been deleted"},
		{"Hazel", onConn(blind.NewHazel), locktest.Timeout, "after a call of Lock with a timeout"},
		{"Ironwood", onConn(blind.NewIronwood), locktest.Outage, "blocked by its own znode(?s:.*)Fix: Put a unique prefix"},
		{"Juniper", onConn(blind.NewJuniper), locktest.Outage, "orphaned znode stays in the way after an outage"},
		{"Katsura", onConn(blind.NewKatsura), locktest.LostReply, "no reply to its delete and repeated it"},
		{"Larch", onConn(blind.NewLarch), locktest.SessionExpiry, "The watch ended with the session"},
		{"Maple", onDialer(blind.DialMaple), locktest.Contention, "had created it first"},
		{"Nutmeg", onDialer(blind.DialNutmeg), locktest.SecondRound, "close of closed channel"},
		{"Oak", onDialer(blind.DialOak), locktest.Partition, "cut off still thinks"},
	} {
		t.Run(s.name, func(t *testing.T) { checkFailure(t, s.test(t, locktest.Fake())(s.failsIn), s.want) })
	}
}
