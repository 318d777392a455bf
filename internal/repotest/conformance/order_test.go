package conformance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// mustApply applies a step and stops the test unless the servers agree.
func mustApply(t *testing.T, run *retryingRun, step testStep) {
	t.Helper()
	if err := run.apply(step); err != nil {
		t.Fatalf("%v\n%s", err, formatLastSteps(run))
	}
}

func formatLastSteps(run *retryingRun) string {
	last := run.history[max(0, len(run.history)-8):]
	return (&sequence{history: last}).formatTable()
}

// Both servers list children in the same order while a znode grows to hundreds of children and shrinks again.
func TestOrderOfChildren(t *testing.T) {
	tier.Slow(t)
	l := newLauncher(t, fastJVMOptions)
	run := l.startRun()
	defer run.Close()
	r := rand.New(rand.NewPCG(3, 0))
	name := func() string {
		switch r.IntN(3) {
		case 0:
			return fmt.Sprintf("lock-%010d", r.IntN(2000))
		case 1:
			return fmt.Sprintf("_c_%08x-%04x-lock-%010d", r.Uint32(), r.IntN(1<<16), r.IntN(100))
		}
		return strings.Repeat([]string{"a", "é", "世", "Z"}[r.IntN(4)], r.IntN(6)) + fmt.Sprint(r.IntN(500))
	}
	var paths []string
	mustApply(t, run, openStep{})
	for step := range 1500 {
		if n := len(paths); n > 0 && (r.IntN(3) == 0 || step > 1000 && r.IntN(3) > 0) {
			k := r.IntN(n)
			mustApply(t, run, sendAll(0, &zk.DeleteRequest{Path: paths[k], Version: -1}))
			paths = slices.Delete(paths, k, k+1)
		} else if path := rootPath + "/" + name(); !slices.Contains(paths, path) {
			mustApply(t, run, sendAll(0, zk.NewCreate(path, nil, zk.Persistent, nil, 0)))
			paths = append(paths, path)
		}
		if step < 200 || step%25 == 0 {
			mustApply(t, run, sendAll(0, &wire.GetChildrenRequest{Path: rootPath}))
		}
	}
}

// Both servers list ephemeral znodes in getEphemerals, and delete them on close or expiry, in the same order.
func TestOrderOfEphemerals(t *testing.T) {
	tier.Slow(t)
	l := newLauncher(t, fastJVMOptions)
	run := l.startRun()
	defer run.Close()
	mustApply(t, run, openStep{}) // client 0 watches the deletions
	mustApply(t, run, sendAll(0, &wire.AddWatchRequest{Path: rootPath, Mode: zk.WatchPersistentRecursive}))
	for _, n := range []int{1, 2, 3, 5, 6, 7, 11, 12, 13, 23, 24, 25, 96, 97, 300} {
		mustApply(t, run, openStep{})
		for i := range n {
			mustApply(t, run, sendAll(1, create(fmt.Sprintf("/%d-%d-", n, i), zk.EphemeralSequential)))
		}
		mustApply(t, run, sendAll(1, &wire.GetEphemeralsRequest{Prefix: rootPath}))
		if n%2 == 0 {
			mustApply(t, run, expireStep{Client: 1})
		} else {
			mustApply(t, run, sendAll(1, &wire.CloseRequest{}))
		}
	}
}

// Both servers list a connection's identities in the same order.
func TestOrderOfIdentities(t *testing.T) {
	l := newLauncher(t, fastJVMOptions)
	run := l.startRun()
	defer run.Close()
	mustApply(t, run, openStep{})
	for i := range 20 {
		mustApply(t, run, sendAll(0, &wire.AuthRequest{Scheme: "digest", Auth: fmt.Appendf(nil, "user%d:x", i)}))
		mustApply(t, run, sendAll(0, &wire.WhoAmIRequest{}))
	}
}
