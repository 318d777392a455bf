package zab

import (
	"cmp"
	"fmt"
	"slices"
)

// Config identifies a peer and its ensemble. A limit of 0 selects ZooKeeper's default.
type Config struct {
	ID    ID
	Peers []ID // all voting servers, including this one

	// TickTime is the number of calls to [Peer.Tick] that make up one server tick (ZooKeeper's tickTime). With the
	// default of 10 and the usual server tick of two seconds, each call represents 200 ms. That interval is also the
	// longest time that an election waits for better votes once a quorum agrees, and the initial delay before a vote is
	// resent.
	TickTime  int
	InitLimit int // time limit for discovery, and again for synchronization, in server ticks; default 10
	SyncLimit int // longest silence allowed between leader and follower, in server ticks; default 5
	MaxNotify int // longest delay before a vote is resent, in calls to Tick; default 300
	CommitLog int // number of delivered proposals kept for lagging followers; default 500

	// CommitQuorum is the number of servers that must log a proposal before it is committed; 0 means a majority. Tests
	// set it to 1 to confirm that they detect lost writes.
	CommitQuorum int
}

// normalize checks the configuration and fills in the defaults.
func (c *Config) normalize() error {
	c.Peers = slices.Sorted(slices.Values(c.Peers))
	if len(slices.Compact(slices.Clone(c.Peers))) != len(c.Peers) {
		return fmt.Errorf("zab: duplicate server ID in the ensemble %v", c.Peers)
	}
	if !slices.Contains(c.Peers, c.ID) {
		return fmt.Errorf("zab: server %d is not a member of the ensemble %v", c.ID, c.Peers)
	}
	for _, limit := range []struct {
		name  string
		value *int
		def   int
	}{
		{"TickTime", &c.TickTime, 10},
		{"InitLimit", &c.InitLimit, 10},
		{"SyncLimit", &c.SyncLimit, 5},
		{"MaxNotify", &c.MaxNotify, 300},
		{"CommitLog", &c.CommitLog, 500},
		{"CommitQuorum", &c.CommitQuorum, len(c.Peers)/2 + 1},
	} {
		if *limit.value < 0 {
			return fmt.Errorf("zab: %s is %d, expected a positive value, or 0 for the default of %d", limit.name, *limit.value, limit.def)
		}
		*limit.value = cmp.Or(*limit.value, limit.def)
	}
	return nil
}
