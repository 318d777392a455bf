package ensemble

import (
	"fmt"

	"lockstep/internal/realio/supervise"
)

// ports holds the ports on which one server listens.
type ports struct {
	client   int
	quorum   int // port on which a leader accepts connections from followers
	election int
}

// reserveServerPorts reserves loopback ports for n servers. The returned function releases them, and should be called
// only after the servers have stopped permanently.
func reserveServerPorts(n int) ([]ports, func(), error) {
	free, release, err := supervise.ReservePorts(3 * n)
	if err != nil {
		return nil, nil, fmt.Errorf("no free loopback port: %w", err)
	}
	all := make([]ports, n)
	for i := range all {
		all[i] = ports{free[3*i], free[3*i+1], free[3*i+2]}
	}
	return all, release, nil
}
