package scenarios

import (
	"testing"
	"time"

	"lockstep/trace"
)

func TestRealShellTimePassesWithoutEvents(t *testing.T) {
	var clock realClock
	for _, r := range []struct{ now, lastEvent, want time.Duration }{ // in seconds
		{100, 0, 0},
		{101, 3, 3}, // the trace is older than it seemed
		{108, 3, 10},
		{109, 10, 11},
	} {
		got := clock.read(time.Unix(0, 0).Add(r.now*time.Second), trace.Time(r.lastEvent*time.Second))
		if got.Sub(0) != r.want*time.Second {
			t.Errorf("at %d s: got %v, want %d s", r.now, got, r.want)
		}
	}
}
