package conformance

import (
	"fmt"
	"testing"
	"time"

	"lockstep/zk"
)

// Both servers sweep the same znodes in the same order and send the same events. The real server sweeps four times a
// second here. One transaction makes all candidates eligible, so that one sweep deletes them all. A sweep that runs
// during that transaction splits the work and changes the order, so the test retries.
func TestSweepMatchesRealServer(t *testing.T) {
	l := newLauncher(t, "-Dzookeeper.forceSync=no -Dznode.container.checkIntervalMs=250")
	for try := 1; ; try++ {
		run := l.startRun()
		err := compareSweep(t, run)
		run.Close()
		if err == nil {
			return
		}
		t.Logf("try %d: %v", try, err)
		if try == 10 {
			t.Fatal("the sweeps differed in every attempt")
		}
	}
}

func compareSweep(t *testing.T, run *retryingRun) error {
	t.Helper()
	mustApply(t, run, openStep{})
	mustApply(t, run, sendAll(0, &zk.AddWatchRequest{Path: rootPath, Mode: zk.WatchPersistentRecursive}))

	var deletes []zk.Request
	for i := range 12 {
		path := fmt.Sprintf("%s/%d-", rootPath, i)
		for _, r := range []*zk.CreateRequest{
			zk.NewCreate(path+"container", nil, zk.Container, nil, 0),
			zk.NewCreate(path+"ttl", nil, zk.PersistentTTL, nil, 1),
			zk.NewCreate(path+"long", nil, zk.PersistentTTL, nil, 1_000_000),
			zk.NewCreate(path+"plain", nil, zk.Persistent, nil, 0),
		} {
			mustApply(t, run, sendAll(0, &zk.MultiRequest{Ops: []zk.Request{r, zk.NewCreate(r.Path+"/child", nil, zk.Persistent, nil, 0)}}))
			if i > 0 { // the first znode of each kind keeps its child
				deletes = append(deletes, &zk.DeleteRequest{Path: r.Path + "/child", Version: -1})
			}
		}
	}
	mustApply(t, run, sendAll(0, create("/unused", zk.Container))) // never has a child, so it is not swept
	time.Sleep(2 * time.Millisecond)                               // longer than the 1 ms TTL
	mustApply(t, run, sendAll(0, &zk.MultiRequest{Ops: deletes}))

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
			t.Fatal(err)
		}
		if time.Now().After(deadline) {
			t.Fatalf("the real server has not swept within %v", replyTimeout)
		}
	}
	return run.apply(sendAll(0, &zk.GetChildrenRequest{Path: rootPath, WantStat: true}))
}
