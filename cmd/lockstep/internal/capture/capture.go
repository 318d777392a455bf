// Package capture serves real ZooKeeper clients, records their activity and saves the recording as it grows.
package capture

import (
	"fmt"
	"time"

	"lockstep/internal/zookeeper/zkserver"
	"lockstep/scenarios"
)

// limits bounds a recording to about 100 MB.
var limits = zkserver.RecordLimits{Events: 2_000_000, Clients: 20_000, Locks: 1000}

// A Source builds recordings from a server's trace.
type Source struct {
	*zkserver.Server
	Tick time.Duration
	last *scenarios.Recording
}

// Look returns the recording so far. Once the recording reaches one of its limits, done is true and err lists the
// limits.
func (s *Source) Look() (rec *scenarios.Recording, done bool, err error) {
	t, full := s.Recorded()
	if full {
		err = fmt.Errorf("recording stopped at %v s because it reached its limit (%d events, %d sessions or %d locks)",
			t.End(), limits.Events, limits.Clients, limits.Locks)
	}
	if s.last == nil || s.last.Trace.Len() < t.Len() || full && s.last.Stopped == nil {
		s.last = scenarios.FromCapture(t, s.Tick, err)
	}
	return s.last, full, err
}
