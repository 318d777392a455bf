// Package tracefile reads and writes .trace files. It reads every earlier version of the format.
//
// A file has four parts:
//
//	lockstep trace 3               the format version, on one line
//	{"events":37,"nodes":[…],…}    a JSON header, on one line
//	…                              the gzip-compressed events
//	end sha256 0f3a…               a checksum of all preceding bytes
//
// The header lists the nodes and the names of all enumerated values, such as event kinds and operations.
// Events refer to these lists by index, so renumbering a Go constant does not invalidate a file. The
// header's "about" field holds the caller's metadata.
//
// Each event is a length-prefixed record; record.go describes the layout. Numbers are varints, as in
// encoding/binary. A string or session ID is written in full once and referred to by index afterwards.
// Records hold only new values: reading replays them to rebuild the state and the summary.
//
// [Read] treats its input as untrusted. It bounds memory use, rejects control characters, and reports
// invalid data as an [Error] with its position.
package tracefile

// Version is the version of the file format. It must be incremented for any change that an older reader would
// misinterpret. [Read] accepts every version up to this one.
const Version = 3

// MaxEvents is the maximum number of events in a file. It matches the largest run that the player can hold.
const MaxEvents = 12_000_000

// These limits leave ample room for large runs, but bound the memory that a malicious file can consume.
const (
	maxHeaderSize = 16 << 20 // maximum length of the header line, in bytes
	maxNodes      = 1 << 16
	maxRecordSize = 4 << 20 // maximum size of an event, in bytes
)

// limits bounds the total size of a file's events and of the state that they build up.
type limits struct {
	bytes     int
	texts     int // number of distinct strings
	sessions  int
	registers int // number of registers that are set at the same time
}

var defaultLimits = limits{bytes: 1 << 30, texts: 4_000_000, sessions: 1_000_000, registers: 2_000_000}
