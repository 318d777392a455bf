package main

import (
	"math"
	"runtime"
	"runtime/debug"
	"testing"

	"lockstep/internal/repotest/tier"
)

// With the ballast, 20 MB of garbage triggers at most one collection, whether the live heap is small or large.
func TestBallastReducesCollections(t *testing.T) {
	tier.Slow(t)
	// Restore the runtime's defaults. The settings of .ci/run would make collections rare even without the ballast.
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	for _, liveBytes := range []int{0, 600 << 20} {
		if n := withBallast(func() int { return countCollections(liveBytes) }); n > 1 {
			t.Errorf("%d MB live: 20 MB of garbage caused %d collections, want at most 1", liveBytes>>20, n)
		}
	}
}

// countCollections returns the number of collections that 20 MB of garbage causes while liveBytes are in use.
func countCollections(liveBytes int) int {
	live := make([]byte, liveBytes) // never touched, so it uses no physical memory
	runtime.GC()
	var before, after runtime.MemStats
	var garbage []byte
	runtime.ReadMemStats(&before)
	for range 200 {
		garbage = make([]byte, 100_000)
	}
	runtime.ReadMemStats(&after)
	runtime.KeepAlive(garbage)
	runtime.KeepAlive(live)
	return int(after.NumGC - before.NumGC)
}
