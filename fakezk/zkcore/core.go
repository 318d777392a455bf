package zkcore

import (
	"cmp"

	"lockstep/internal/slab"
	"lockstep/zk"
)

// Options configures a Core.
type Options struct {
	// Version selects the ZooKeeper version whose rules the core follows. The zero value is 3.8.0.
	Version zk.Version

	ServerID byte  // the high byte of session IDs
	Tick     int64 // tickTime in milliseconds (default 2000)
	// TimeoutRange limits the session timeouts that the server grants.
	TimeoutRange zk.TimeoutRange
	// NoTTL makes the creation of a TTL znode fail, as on a real server without extendedTypesEnabled.
	NoTTL bool
	// Refuse makes reconfiguration and SASL requests fail with standard errors that all clients understand. By default,
	// the replies are those of a real server that has these features disabled, and they make some clients hang.
	Refuse   bool
	Epoch    int64    // Unix time of the core's time 0, in milliseconds
	Overflow Overflow // behavior when a sequence number overflows
	// Sorted makes the core list children, and delete a closing session's ephemeral znodes, in sorted order instead of
	// Java's hash order. It is for model checking, where hash order would distinguish equivalent states.
	Sorted bool
	Seed   uint64 // seed for session passwords
}

// A Core is the state machine of one server. It is not safe for concurrent use. Arguments named now are in milliseconds
// since the server started, and must not decrease.
type Core struct {
	options  Options
	tree     tree
	sessions sessionTable
	watches  watchTable
	pending  pendingChanges
	observer Observer

	nextSession     int64
	lastPrepared    int64 // last zxid allocated
	leaderStartZxid int64 // initial zxid passed to Lead; no transaction has this zxid
	lastApplied     int64 // last zxid applied

	txn      Txn     // current request's transaction, reused to avoid allocation
	scratch  []int32 // buffer for sorting positions
	stats    slab.Of[zk.StatReply]
	lastStat *zk.StatReply
	listing  *Listing // result of the last getChildren
}

// An ownerToken identifies the Core that may modify a nameSet in place. A set with a different token is shared and must
// be copied first.
type ownerToken struct{ _ byte }

// New returns a server in its initial state.
func New(o Options) *Core {
	o.Tick = cmp.Or(o.Tick, 2000)
	owner := new(ownerToken)
	return &Core{
		options: o,
		tree:    newTree(owner, o.Sorted),
		sessions: sessionTable{
			tick: o.Tick,
		},
		// Session IDs derive from the start time, as in SessionTrackerImpl.initializeNextSessionId. The id 0 is avoided
		// because it means "no session".
		nextSession: cmp.Or(int64(uint64(o.ServerID)<<56|uint64(o.Epoch)<<24>>8), 1),
	}
}

// Zxid returns the zxid of the last applied transaction.
func (c *Core) Zxid() int64 { return c.lastApplied }
