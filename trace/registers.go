package trace

import (
	"strconv"
	"strings"
)

// The registers of a State: the key that names one, and the value it holds. The zero
// value of each means "not there".

// ProcPhase is how far a process has come with its job.
type ProcPhase uint8

const (
	Unborn    ProcPhase = iota // it has not been started
	Idle                       // it runs and does not want the lock
	Acquiring                  // its acquire has been called
	Holding                    // its acquire has returned
	Releasing                  // its release has been called
	Done                       // its job is finished
	Failed                     // an error ended its job
	Running                    // it runs a function that has nothing to do with a lock
)

var phaseNames = [...]string{"not started", "idle", "acquiring", "holding", "releasing", "done", "failed", "running"}

func (p ProcPhase) String() string { return phaseNames[p] }

// View is a session's state as its client has been told.
type View uint8

const (
	NoSession View = iota
	Connecting
	Connected
	Disconnected
	SessionExpired
	SessionClosed
)

var viewNames = [...]string{"none", "connecting", "connected", "disconnected", "expired", "closed"}

func (v View) String() string { return viewNames[v] }

// Life says whether a node runs.
type Life uint8

const (
	Alive Life = iota
	Paused
	Crashed
)

var lifeNames = [...]string{"alive", "paused", "crashed"}

func (l Life) String() string { return lifeNames[l] }

// Proc is a process, or what is known of a server as a running program.
type Proc struct {
	Phase   ProcPhase
	View    View
	Life    Life
	Waiting bool
	WaitOn  string // the path whose watch it waits for; "" for other waits
	Session int64
	Since   Time // when it entered the phase
	Part    Hold // in a lock: what it acquires, holds or releases, of several the newest
	Holds   Holds
}

// Spot is a line of a recipe.
type Spot struct {
	File string
	Line int32
}

// Believes reports whether the process thinks that it holds a lock: an acquire has returned,
// it has not begun to release, it runs, and it has not been told that its session is over.
func (p Proc) Believes() bool {
	return p.Holds != "" && p.Life != Crashed && p.View != SessionExpired && p.View != SessionClosed
}

// Wants reports whether the process runs and has asked for the lock.
func (p Proc) Wants() bool { return p.Phase == Acquiring && p.Life == Alive }

// Waits reports whether the process has nothing to do but wait, for the lock or for something else.
func (p Proc) Waits() bool { return p.CanWait() && p.Waiting && p.Life != Crashed }

// CanWait reports whether the process is at something in which it may have to wait.
func (p Proc) CanWait() bool { return p.Phase == Acquiring || p.Phase == Running }

// Seeks reports whether the process runs and its client library looks for a server.
func (p Proc) Seeks() bool {
	return p.Life == Alive && (p.View == Connecting || p.View == Disconnected)
}

// ZnodeKey names a znode in the tree of one server.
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

var modeNames = [...]string{"", "persistent", "ephemeral", "container", "ttl"}

func (m ZnodeMode) String() string { return modeNames[m] }

// Znode is what a server has at a path.
type Znode struct {
	Mode     ZnodeMode
	Owner    int64 // session of an ephemeral
	Maker    Node  // whose request made it; NoNode if that is no process's
	Czxid    int64
	Mzxid    int64
	Pzxid    int64
	Version  int32
	Children int32
	Size     int32 // bytes of data
}

// KeyKey names a key of one Redis server, or a row of a database.
type KeyKey struct {
	Server Node
	Name   string
}

// KeyKind is what sort of value there is at a key.
type KeyKind uint8

const (
	NoKey KeyKind = iota
	StringKey
	HashKey
	Row     // of a database's table
	OpenRow // that a transaction has made or changed, and may still undo
	ListKey
	SetKey
	SortedSetKey
	HeldLock // a database's lock on a row, a table or an advisory key; its text lists the holders
)

var keyNames = [...]string{"", "string", "hash", "row", "open row", "list", "set", "sorted set", "held lock"}

// Transient reports whether the key ends with its owner's connection.
func (k KeyKind) Transient() bool { return k == OpenRow || k == HeldLock }

// RowLock returns the name of the [HeldLock] on a row.
func RowLock(row string) string { return "row(" + row + ")" }

func (k KeyKind) String() string { return keyNames[k] }

// HasMembers reports whether the value is a list, set or sorted set.
func (k KeyKind) HasMembers() bool { return k == ListKey || k == SetKey || k == SortedSetKey }

// Key is what a Redis server has at a key, or a database in a row.
type Key struct {
	Kind    KeyKind
	Text    string // the string; of a hash its fields, "c1#1=2"; of a row its columns
	Owner   Node   // whose token it is; NoNode if it is no process's
	Expires Time   // when the server will take it for gone if nothing moves its clock; Forever
}

// DutyKind is what a server does among others.
type DutyKind uint8

const (
	NoDuty DutyKind = iota
	Looking
	Following
	Leading
	Master
	Replica
	Sentinel
	Database
)

var dutyNames = [...]string{"", "looking", "following", "leading", "master", "replica", "sentinel", "database"}

func (k DutyKind) String() string { return dutyNames[k] }

// Duty is what a server does among others, as it sees that itself.
type Duty struct {
	Kind DutyKind
	Of   Node // whom it follows, copies or watches; NoNode
}

// WatchKind is what a watch looks at.
type WatchKind uint8

const (
	DataWatch  WatchKind = iota // set by get, or by exists on a znode that is there
	ExistWatch                  // set by exists on a znode that is not there
	ChildWatch
	PersistentWatch
	RecursiveWatch
)

var watchNames = [...]string{"data", "exist", "child", "persistent", "recursive"}

func (k WatchKind) String() string { return watchNames[k] }

// WatchKey names a watch that a server has armed.
type WatchKey struct {
	Server  Node
	Session int64
	Path    string
	Kind    WatchKind
}

// SessionState is a session as the servers have it.
type SessionState uint8

const (
	Unknown SessionState = iota
	SessionOpen
	SessionEnded   // closed by its client
	SessionTimeout // expired by the server
)

var sessionNames = [...]string{"", "open", "closed", "expired"}

func (s SessionState) String() string { return sessionNames[s] }

// Session is a session as the servers have it.
type Session struct {
	State    SessionState
	Client   Node
	Timeout  int32 // negotiated, milliseconds
	Deadline Time  // the tick at which it ends if nothing more is heard
}

// LinkKey names the link between two nodes, the smaller first.
type LinkKey struct{ A, B Node }

// NewLinkKey names the link between two nodes.
func NewLinkKey(a, b Node) LinkKey {
	if a > b {
		a, b = b, a
	}
	return LinkKey{a, b}
}

// Link is what is wrong with a link.
type Link struct {
	Cut   bool
	Delay Time // added to its latency, each way
}

// ServerMode is what a real server says that it is.
type ServerMode uint8

const (
	NoMode ServerMode = iota
	LeaderMode
	FollowerMode
	StandaloneMode
	ObserverMode
	Silent  // it does not answer
	Refuses // it answers, and serves nobody
)

var serverModeNames = [...]string{"", "leader", "follower", "standalone", "observer", "silent", "refuses"}

func (m ServerMode) String() string { return serverModeNames[m] }

// Report is what a real server said of itself when it was last asked.
type Report struct {
	Mode     ServerMode
	Why      string // it serves nobody, in its own words
	Clients  string // the processes whose connections it has: see Connected
	Watches  int32
	Sessions int32 // that it knows of, of the run's processes
	Owners   int32 // how many of them own ephemeral znodes
	At       Time
}

// Connect notes the processes whose connections the server has.
func (r *Report) Connect(clients []Node) {
	for i, n := range clients {
		if i > 0 {
			r.Clients += " "
		}
		r.Clients += strconv.Itoa(int(n))
	}
}

// Connected are the processes whose connections the server has.
func (r *Report) Connected() []Node {
	var clients []Node
	for word := range strings.FieldsSeq(r.Clients) {
		n, _ := strconv.Atoi(word)
		clients = append(clients, Node(n))
	}
	return clients
}
