package ensemble_test

import (
	"flag"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

var (
	expirySessions = flag.Int("expiry.sessions", 10, "number of sessions to expire on each server")
	expiryTick     = flag.Duration("expiry.tick", 2*time.Second, "the servers' tickTime")
)

// TestSessionExpiryTiming checks that a session expires more than its timeout after the last packet that its server received, and no
// later than zk.Timing predicts. The bound is later on a follower than on the leader or a standalone server. This
// command prints the measurements:
//
//	go test ./realzk/ensemble -run '^TestSessionExpiryTiming$' -v -count 12
func TestSessionExpiryTiming(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: *expiryTick})
	leader, err := e.Leader(tier.WaitContext(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, addr := range e.Addrs() { // warm up: the first session close is slow while Java loads classes
		dial(t, addr).call(&wire.CloseRequest{})
	}
	timeout := 2 * *expiryTick
	lifetimes := map[bool][]time.Duration{} // keyed by whether the server is a follower
	var mu sync.Mutex
	var wg sync.WaitGroup
	for i, addr := range e.Addrs() {
		for range *expirySessions {
			wg.Go(func() {
				time.Sleep(rand.N(timeout))
				d := timeToExpiry(t, addr, timeout)
				mu.Lock()
				defer mu.Unlock()
				lifetimes[i != leader] = append(lifetimes[i != leader], d)
			})
		}
	}
	latency := maxWriteLatency(t, e.Addrs()[leader], &wg)
	slack := latency + 250*time.Millisecond
	for follower, all := range lifetimes {
		longest := zk.Timing{Tick: *expiryTick, Timeout: timeout, Ensemble: follower}.LatestExpiry()
		first, last := slices.Min(all), slices.Max(all)
		t.Logf("follower: %v, %d sessions ended %.2f to %.2f s after their last packet; the rule: more than %v, at most %v; write latency up to %v",
			follower, len(all), first.Seconds(), last.Seconds(), timeout, longest, latency.Round(time.Millisecond))
		if first <= timeout-slack || last > longest+slack {
			t.Error("the expiry times are out of bounds")
		}
	}
}

// timeToExpiry opens a session, sends one request, and returns the time until the server closes the connection.
func timeToExpiry(t *testing.T, addr string, timeout time.Duration) time.Duration {
	c := dialWithTimeout(t, addr, timeout)
	// Wait until a follower has reported the new session to the leader, because that report also renews the session.
	time.Sleep(*expiryTick*3/4 + rand.N(*expiryTick))
	last := time.Now()
	c.call(&wire.ExistsRequest{Path: "/"})
	if _, err := wire.ReadFrame(c.net, wire.MaxFrame); err != io.EOF {
		t.Errorf("a silent session got %v, want EOF", err)
	}
	return time.Since(last)
}

// maxWriteLatency writes repeatedly until the other goroutines are done, and returns the longest time that a write
// took. It estimates how much a busy machine has shifted all other measurements.
func maxWriteLatency(t *testing.T, addr string, others *sync.WaitGroup) time.Duration {
	ended := make(chan struct{})
	go func() { others.Wait(); close(ended) }()
	longest, c := time.Duration(0), dialWithTimeout(t, addr, 20**expiryTick)
	for {
		start := time.Now()
		select {
		case <-ended:
			return longest
		case <-time.After(10 * time.Millisecond):
		}
		c.call(&zk.SetDataRequest{Path: "/", Version: -1})
		longest = max(longest, time.Since(start))
	}
}
