package trace

import (
	"encoding/json"
	"strconv"
	"strings"
)

// This file defines the key and value types of the registers in a State. A zero value means that the register is
// absent.

// ProcPhase is the stage that a process has reached in its job.
type ProcPhase uint8

const (
	NotStarted ProcPhase = iota // the process has not been started, or does not report its phase
	Idle                        // running, but not requesting the lock
	Acquiring                   // acquire has been called
	Holding                     // acquire has returned
	Releasing                   // release has been called
	Done                        // the job has finished
	Failed                      // the job ended with an error
	Running                     // running a function that is unrelated to locking
)

var phaseNames = [...]string{"not started", "idle", "acquiring", "holding", "releasing", "done", "failed", "running"}

func (p ProcPhase) String() string { return phaseNames[p] }

// ConnState is the state of a session as its client sees it.
type ConnState uint8

const (
	NoSession ConnState = iota
	Connecting
	Connected
	Disconnected
	SessionExpired
	SessionClosed
)

var connStateNames = [...]string{"none", "connecting", "connected", "disconnected", "expired", "closed"}

func (v ConnState) String() string { return connStateNames[v] }

// Health indicates whether a node is running, paused or crashed.
type Health uint8

const (
	Alive Health = iota
	Paused
	Crashed
)

var healthNames = [...]string{"alive", "paused", "crashed"}

func (l Health) String() string { return healthNames[l] }

// Proc is the state of a process. For a server, only Health is meaningful.
type Proc struct {
	Phase     ProcPhase
	ConnState ConnState
	Health    Health
	Waiting   bool
	// Reopening is set while ConnState is SessionExpired, if the client library is opening a new session. The process's code
	// carries on meanwhile, and Session is still the expired one.
	Reopening bool

	WaitOn     string // the awaited znode, channel, database lock or Redis list (see BlockedOn), or ""
	Session    int64
	Since      Time // when the current phase began
	LatestHold Hold // the latest hold that was requested, acquired or released
	Holds      Holds

	resources heldResources // set by Trace.SetProc
}

// SourcePos is a line of a recipe.
type SourcePos struct {
	File string
	Line int32
}

// IsHolder reports whether the process believes that it holds a lock: acquire has returned, and the process has not
// started to release, crashed, or been interrupted by the end of its session. A library that opens a new session does not
// interrupt a holder.
func (p Proc) IsHolder() bool {
	stoppedByExpiry := p.ConnState == SessionExpired && !p.Reopening
	return p.Holds != "" && p.Health != Crashed && !stoppedByExpiry && p.ConnState != SessionClosed
}

// WantsLock reports whether the process is acquiring a lock and is neither paused nor crashed.
func (p Proc) WantsLock() bool { return p.Phase == Acquiring && p.Health == Alive }

// isQueued reports whether the process wants a lock, and is blocked until a server notifies or answers it.
func (p *Proc) isQueued() bool { return p.Waiting && p.WaitOn != "" && p.WantsLock() }

// polls reports whether the process wants a lock, and only a timer can end its wait.
func (p *Proc) polls() bool { return p.Waiting && p.WaitOn == "" && p.WantsLock() }

// Waits reports whether the process is blocked, waiting for a lock or for another event. It is false if the process has
// crashed or [Proc.CanWait] is false.
func (p Proc) Waits() bool { return p.CanWait() && p.Waiting && p.Health != Crashed }

// CanWait reports whether the process is in a phase in which it may have to wait: Acquiring or Running.
func (p Proc) CanWait() bool { return p.Phase == Acquiring || p.Phase == Running }

// SeeksServer reports whether the process is trying to connect to a server and is neither paused nor crashed.
func (p Proc) SeeksServer() bool {
	return p.Health == Alive && (p.ConnState == Connecting || p.ConnState == Disconnected || p.Reopening)
}

// ZnodeKey identifies a znode in one server's tree.
type ZnodeKey struct {
	Server Node
	Path   string
}

// ZnodeMode is the kind of a znode.
type ZnodeMode uint8

const (
	NoZnode ZnodeMode = iota
	PersistentZnode
	EphemeralZnode
	ContainerZnode
	TTLZnode
)

var znodeModeNames = [...]string{"", "persistent", "ephemeral", "container", "ttl"}

func (m ZnodeMode) String() string { return znodeModeNames[m] }

// CanBeSwept reports whether the server's periodic sweep may delete a znode of this mode, once it has no children.
func (m ZnodeMode) CanBeSwept() bool { return m == ContainerZnode || m == TTLZnode }

// Znode holds the metadata of a znode on one server.
type Znode struct {
	Mode     ZnodeMode
	Owner    int64 // session ID of an ephemeral znode's owner
	Creator  Node  // the process that created the znode, or NoNode
	Czxid    int64
	Mzxid    int64
	Pzxid    int64
	Version  int32
	Children int32
	Size     int32 // data length in bytes
}

// KeyID identifies a key on one Redis server, or a row or lock in a database.
type KeyID struct {
	Server Node
	Name   string
}

// KeyKind is the type of the value stored at a key.
type KeyKind uint8

const (
	NoKey KeyKind = iota
	StringKey
	HashKey
	Row     // a row of a database table
	OpenRow // a row with uncommitted changes
	ListKey
	SetKey
	SortedSetKey
	HeldLock // a database's lock on a row, a table or an advisory key; its text lists the holders
)

var keyKindNames = [...]string{"", "string", "hash", "row", "open row", "list", "set", "sorted set", "held lock"}

// Transient reports whether a key of this kind lasts only as long as its owner's connection.
func (k KeyKind) Transient() bool { return k == OpenRow || k == HeldLock }

func (k KeyKind) String() string { return keyKindNames[k] }

// HasMembers reports whether the value is a list, set or sorted set.
func (k KeyKind) HasMembers() bool { return k == ListKey || k == SetKey || k == SortedSetKey }

// Key holds the value of a Redis key, a database row or a database lock.
type Key struct {
	Kind    KeyKind
	Text    string // a string's value, or the fields, members, columns or holders as text
	Owner   Node   // a process that owns the key, or NoNode; see Trace.Owners
	Expires Time   // expiry time if the server's clock does not jump, or Forever
}

// ServerRoleKind distinguishes the roles in a ZooKeeper ensemble, those in a Redis cluster, and a database.
type ServerRoleKind uint8

const (
	NoServerRole ServerRoleKind = iota
	Looking
	Following
	Leading
	Master
	Replica
	Sentinel
	Database
)

var serverRoleNames = [...]string{"", "looking", "following", "leading", "master", "replica", "sentinel", "database"}

func (k ServerRoleKind) String() string { return serverRoleNames[k] }

// ServerRole is the part that a server plays in its cluster, as that server sees it.
type ServerRole struct {
	Kind ServerRoleKind
	Of   Node // the server that it follows, replicates or monitors, or NoNode
}

// WatchKind is the type of a watch.
type WatchKind uint8

const (
	DataWatch  WatchKind = iota // set by "getData", or by "exists" on an existing znode
	ExistWatch                  // set by "exists" on a missing znode
	ChildWatch
	PersistentWatch
	RecursiveWatch
)

var watchKindNames = [...]string{"data", "exist", "child", "persistent", "recursive"}

func (k WatchKind) String() string { return watchKindNames[k] }

// WatchKey identifies a watch that is registered on a server.
type WatchKey struct {
	Server  Node
	Session int64
	Path    string
	Kind    WatchKind
}

// SessionState is the state of a session as the servers see it.
type SessionState uint8

const (
	UnknownSession SessionState = iota
	SessionOpen
	SessionEnded   // closed by its client
	SessionTimeout // expired by the server
)

var sessionStateNames = [...]string{"", "open", "closed", "expired"}

func (s SessionState) String() string { return sessionStateNames[s] }

// Session holds the server-side record of a session.
type Session struct {
	State    SessionState
	Client   Node
	Timeout  int32 // negotiated timeout in milliseconds
	Deadline Time  // the time at which the session expires unless the client makes contact
}

// LinkKey identifies the link between two nodes. A is the lower-numbered node.
type LinkKey struct{ A, B Node }

// NewLinkKey returns the key of the link between a and b, in either order.
func NewLinkKey(a, b Node) LinkKey {
	if a > b {
		a, b = b, a
	}
	return LinkKey{a, b}
}

// Link describes the faults on a network link. The zero value is a healthy link.
type Link struct {
	Partitioned bool
	Delay       Time // extra latency in each direction
}

// ServerMode is the mode that a real server reports.
type ServerMode uint8

const (
	NoMode ServerMode = iota
	LeaderMode
	FollowerMode
	StandaloneMode
	ObserverMode
	Silent  // the server does not respond
	Refuses // the server responds but is not serving clients
)

var serverModeNames = [...]string{"", "leader", "follower", "standalone", "observer", "silent", "refuses"}

func (m ServerMode) String() string { return serverModeNames[m] }

// ServerStatus is the status that a real server returned when it was last polled.
type ServerStatus struct {
	Mode     ServerMode
	Reason   string // the server's own explanation of why it is not serving
	Clients  string // the connected processes in encoded form; see ServerStatus.Connected
	Watches  int32
	Sessions int32 // number of the run's sessions that the server knows of
	Owners   int32 // number of those sessions that own ephemeral znodes
	At       Time
	Listing  string // the ephemeral znodes in encoded form, or "" if the server did not list them; see ServerStatus.Ephemerals
}

// SetConnected records the processes that are connected to the server. Call it once per report.
func (r *ServerStatus) SetConnected(clients []Node) {
	for i, n := range clients {
		if i > 0 {
			r.Clients += " "
		}
		r.Clients += strconv.Itoa(int(n))
	}
}

// Connected returns the processes that are connected to the server.
func (r *ServerStatus) Connected() []Node {
	var clients []Node
	for field := range strings.FieldsSeq(r.Clients) {
		n, _ := strconv.Atoi(field)
		clients = append(clients, Node(n))
	}
	return clients
}

// SetEphemerals records the ephemeral znodes that the server has listed: the owning session of each, by path.
func (r *ServerStatus) SetEphemerals(owners map[string]int64) {
	r.Listing = "{}"
	if len(owners) > 0 {
		text, _ := json.Marshal(owners) // cannot fail for this type; the keys are sorted, so equal listings compare equal
		r.Listing = string(text)
	}
}

// Ephemerals returns the owning session of each ephemeral znode on the server, by path. It returns nil if the server did not
// list them, and an empty map if it has none.
func (r *ServerStatus) Ephemerals() map[string]int64 {
	var owners map[string]int64
	if json.Unmarshal([]byte(r.Listing), &owners) != nil {
		return nil
	}
	return owners
}
