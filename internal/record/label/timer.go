package label

// This file names the timers that the checker and the scenario runner look up in a simulated world.
//
// A node returns a label from its TimerLabel method; see sim.TimerLabeler. A label is also the end of the key of a "timer."
// message. Saved scenarios contain every label here except Wake, so the values must not change.

// Timers of a client.
const (
	WakeTimer  = "wake"  // set by the client's program, as for a sleep or the timeout of a wait
	RetryTimer = "retry" // the ZooKeeper library tries to reconnect
)

// Timers of a server.
const (
	SweepTimer    = "sweep"    // ZooKeeper deletes unused container and TTL znodes
	BlockTimer    = "block"    // a blocked request times out
	ResumeTimer   = "resume"   // the database continues a statement
	DeadlockTimer = "deadlock" // the database checks a waiting statement for a deadlock

	OrphanTimer        = "orphan" // the database continues a statement that has outlived its connection
	OrphanTimeoutTimer = "abort"  // such a statement times out
)

// StatementOperation is the operation of a disconnect fault that a client's waiting SQL statement outlives.
const StatementOperation = "statement"
