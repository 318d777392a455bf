package conformance

import (
	"net"
	"testing"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/zk"
)

// TestTCPServerMatchesRealServer compares package zkserver, over TCP and in real time, with the bare core. It needs no ZooKeeper
// installation. Together with TestConformance, it shows that clients cannot distinguish zkserver from a real server.
func TestTCPServerMatchesRealServer(t *testing.T) {
	requests := 0
	for seed, version := range sampleSeeds(t, 2, 8) {
		run, err := startZKServer(t, version).newRun() // a new server for each run, so that no sweep occurs
		if err != nil {
			t.Fatal(err)
		}
		for r := newSeededSource(seed); len(run.appliedSteps()) < 300; {
			if err := run.apply(randomStep(r, version)); err != nil {
				t.Fatalf("ZooKeeper %v, seed %d: %v\n%s", version, seed, err, run.formatTable())
			}
		}
		requests += run.requestCount()
		if err := run.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d requests, no difference", requests)
}

// startZKServer starts an in-memory zkserver.
func startZKServer(t *testing.T, version zk.Version) *target {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := zkserver.New(zkcore.Options{Version: version, ServerID: 1, Tick: tick}, func(string) {})
	t.Cleanup(s.Close)
	s.Serve(l)
	return newTarget(l.Addr().String(), version)
}
