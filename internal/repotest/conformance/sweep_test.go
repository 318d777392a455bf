package conformance

import (
	"fmt"
	"testing"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Both servers sweep the same znodes in the same order and send the same events. The real server sweeps four times a
// second here. One transaction makes all candidates eligible, so that one sweep deletes them all.
//
// The real server's sweep reads the tree in the middle of transactions. It may pick a znode whose child is about to be
// created, which wastes a zxid, or see only some of the deletions, which changes the order. So a mismatch at any step
// ends only that attempt.
func TestSweepMatchesRealServer(t *testing.T) {
	l := newLauncher(t, "-Dzookeeper.forceSync=no -Dznode.container.checkIntervalMs=250")
	for try := 1; ; try++ {
		run := l.startRun()
		err := compareSweep(t, run)
		run.Close()
		if err == nil {
			return
		}
		t.Logf("try %d: %v\n%s", try, err, formatLastSteps(run))
		l.stop() // the next attempt must not see this one's candidates
		if try == 10 {
			t.Fatal("the sweeps differed in every attempt")
		}
	}
}

// createSweepCandidates creates znodes of each kind with a child, and returns the requests that delete the children.
func createSweepCandidates(run *retryingRun) (deletes []zk.Request, err error) {
	steps := []testStep{
		openStep{},
		sendAll(0, &wire.AddWatchRequest{Path: rootPath, Mode: zk.WatchPersistentRecursive}),
	}
	for i := range 12 {
		path := fmt.Sprintf("%s/%d-", rootPath, i)
		for _, r := range []*zk.CreateRequest{
			zk.NewCreate(path+"container", nil, zk.Container, nil, 0),
			zk.NewCreate(path+"ttl", nil, zk.PersistentTTL, nil, 1),
			zk.NewCreate(path+"long", nil, zk.PersistentTTL, nil, 1_000_000),
			zk.NewCreate(path+"plain", nil, zk.Persistent, nil, 0),
		} {
			child := zk.NewCreate(r.Path+"/child", nil, zk.Persistent, nil, 0)
			steps = append(steps, sendAll(0, &wire.MultiRequest{Ops: []zk.Request{r, child}}))
			if i > 0 { // the first znode of each kind keeps its child
				deletes = append(deletes, &zk.DeleteRequest{Path: child.Path, Version: -1})
			}
		}
	}
	steps = append(steps, sendAll(0, create("/unused", zk.Container))) // never has a child, so it is not swept
	for _, step := range steps {
		if err := run.apply(step); err != nil {
			return nil, err
		}
	}
	return deletes, nil
}

func compareSweep(t *testing.T, run *retryingRun) error {
	t.Helper()
	deletes, err := createSweepCandidates(run)
	if err != nil {
		return err
	}
	time.Sleep(2 * time.Millisecond) // longer than the 1 ms TTL
	if err := run.apply(sendAll(0, &wire.MultiRequest{Ops: deletes})); err != nil {
		return err
	}

	real, fake := run.sides[0].server.(*realServer), run.sides[1].server.(*fakeServer)
	before := fake.core.Zxid()
	for _, txn := range fake.core.Sweep(1000) {
		fake.core.Apply(txn, fake, false)
	}
	swept := fake.core.Zxid() - before
	if swept != 22 {
		t.Fatalf("the fake sweeps %d znodes, want 11 containers and 11 with a TTL", swept)
	}
	want := real.lastZxid + swept
	for deadline := time.Now().Add(replyTimeout); real.lastZxid < want; time.Sleep(time.Millisecond) {
		if _, err := real.zxid(); err != nil {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("the real server has not swept within %v", replyTimeout)
		}
	}
	return run.apply(sendAll(0, &wire.GetChildrenRequest{Path: rootPath, WantStat: true}))
}
