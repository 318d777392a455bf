package trace

import (
	"slices"
	"strings"
	"time"

	"lockstep/trace/fault"
)

// Node identifies a process, a server or the protected resource. It is an index into Trace.Nodes.
type Node int32

// NoNode is used where there is no node, such as the peer of an event that involves only one.
const NoNode Node = -1

// Role is the kind of a node.
type Role uint8

const (
	Process Role = iota
	Server
	Resource // the resource that the lock protects
)

var roleNames = [...]string{"process", "server", "resource"}

func (r Role) String() string { return roleNames[r] }

// NodeInfo describes a node.
type NodeInfo struct {
	Name string
	Role Role
}

// Serves reports whether the node handles requests from processes.
func (n NodeInfo) Serves() bool { return n.Role != Process }

// EventKind is the type of an event.
type EventKind uint8

const (
	// Send records that Node sends Msg to Peer.
	Send EventKind = iota
	// Recv records that Node receives and handles a message from Peer. Cause is the Send event.
	Recv
	// Lost records that a message will never reach Node. Cause is the Send event.
	Lost
	// Phase records that a process enters a new phase, which is found in State.Procs.
	Phase
	// Wait records that a process starts waiting. State.Procs shows what it waits for.
	Wait
	// SessionUpdate records that a client library learns the state of its session.
	SessionUpdate
	// Expired records that a session has timed out, or that the lease of a Redis key or database row has ended. Peer is
	// the owner of the session, key or row.
	Expired
	// Fault records that a fault is injected or repaired.
	Fault
	// Say records narration from the script.
	Say
	// Work records an internal action or decision of a node, which no message shows.
	Work
	numKinds
)

var kindNames = [numKinds]string{"send", "recv", "lost", "phase", "wait", "told", "expired", "fault", "say", "work"}

func (k EventKind) String() string { return kindNames[k] }

// HasMsg reports whether events of this kind carry a message.
func (k EventKind) HasMsg() bool { return k <= Lost }

// Class is the role of a message in the protocol.
type Class uint8

const (
	// Request, Reply and Notice (a watch event or a Redis pub/sub message) are the lock's own traffic. Only these
	// classes are included in Counts.Messages.
	Request Class = iota
	Reply
	Notice
	// Ping and Pong keep a session alive.
	Ping
	Pong
	// Open and Opened create or resume a session. Close and Closed close it.
	Open
	Opened
	Close
	Closed
	// Upkeep is a request that a client library sends automatically, for example to restore watches after a reconnect
	// or to authenticate. UpkeepDone is the reply. It is also the class of a database's notice that a statement is
	// waiting for a lock.
	Upkeep
	UpkeepDone
	// Hangup signals to the other side that a connection was closed.
	Hangup
	// Peer is a server-to-server message for consensus or replication. PeerPing is a heartbeat between servers.
	Peer
	PeerPing
	// Access is a request to the protected resource, and Accessed is the reply.
	Access
	Accessed
	numClasses
)

var classNames = [numClasses]string{"request", "reply", "notice", "ping", "pong", "open", "opened", "close",
	"closed", "upkeep", "upkeep done", "hangup", "peer", "peer ping", "access", "accessed"}

func (c Class) String() string { return classNames[c] }

// IsLockTraffic reports whether messages of this class are counted as the lock's own traffic.
func (c Class) IsLockTraffic() bool { return c <= Notice }

// Heartbeat reports whether messages of this class are heartbeats.
func (c Class) Heartbeat() bool { return c == Ping || c == Pong || c == PeerPing }

// ManagesConnection reports whether messages of this class only open or close a connection.
func (c Class) ManagesConnection() bool { return c == Open || c == Opened || c == Hangup }

// Op is the operation that a message requests, answers or reports. Counts and exports use the name that String returns.
type Op uint8

const (
	NoOp Op = iota
	Create
	Delete
	Exists
	Get
	Set
	GetChildren
	GetACL
	SetACL
	Sync
	Check
	Multi
	AddWatch
	RemoveWatches
	SetWatches
	Auth
	Other
	firstCommand
)

// commands lists the Redis commands that locks use, followed by the SQL statements.
var commands = [...]string{"SET", "GET", "DEL", "EXISTS", "INCR", "PEXPIRE", "PTTL", "HSET", "HGET", "HEXISTS", "HINCRBY",
	"HDEL", "HLEN", "EVAL", "PUBLISH", "SUBSCRIBE", "UNSUBSCRIBE", "WAIT", "SENTINEL",
	"SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN", "COMMIT", "ROLLBACK"}

// numRequests is one more than the last operation that a client can request. Higher values are server-to-server
// operations.
const numRequests = firstCommand + Op(len(commands))

const (
	// Operations of the messages between the servers of a ZooKeeper ensemble.
	Forward        Op = numRequests + iota // a write forwarded to the leader; Text is its operation
	Vote                                   // a vote for About, whose last transaction is Zxid
	AnnounceLeader                         // About is the leader in epoch Number
	JoinLeader                             // a follower connects to the leader (FOLLOWERINFO)
	NewEpoch                               // the leader proposes epoch Number (LEADERINFO)
	AckEpoch
	SendDiff // carries the transactions that a follower has missed
	SendTrunc
	SendSnap
	NewLeader // ends synchronization; Zxid contains the new epoch
	UpToDate
	Propose
	Ack
	Commit
	Synced
	PeerClose  // the sender has closed the connection
	AskSession // asks whether About's session is still open
	SessionIsOpen
	SessionIsOver
	// Operations of the messages between Redis servers and sentinels. Where they are used, About is the master
	// concerned and Number is an epoch.
	CopyAll
	CopyWrite // replicates a write; Text describes it
	AskOffset
	Promote // makes the receiver a master
	Follow  // makes the receiver a replica of About
	AskDown
	IsDown
	AskVote
	GiveVote
	NewMaster
	numOps
)

var opNames = slices.Concat([]string{"", "create", "delete", "exists", "get", "set", "get_children", "get_acl", "set_acl",
	"sync", "check", "multi", "add_watch", "remove_watches", "set_watches", "auth", "other"}, commands[:],
	[]string{"forward", "vote", "leads", "join_leader", "new_epoch", "ack_epoch", "send_diff", "send_trunc", "send_snap",
		"new_leader", "up_to_date", "propose", "ack", "commit", "synced", "part", "ask_session", "session_is_open", "session_is_over",
		"copy_all", "copy_write", "ask_offset", "promote", "follow", "ask_down", "is_down", "ask_vote", "give_vote", "new_master"})

func (o Op) String() string { return opNames[o] }

// Command returns the operation for a Redis command or SQL verb. It returns Other for one that has no Op of its own.
func Command(name string) Op {
	if i := slices.Index(commands[:], name); i >= 0 {
		return firstCommand + Op(i)
	}
	return Other
}

// IsCommand reports whether the operation is a Redis command or a SQL statement.
func (o Op) IsCommand() bool { return o >= firstCommand && o < numRequests }

// Purpose says what a Redis command or SQL statement does for a lock.
type Purpose uint8

const (
	NoPurpose       Purpose = iota
	Take                    // acquire the lock if it is free
	TakeReentrant           // acquire a reentrant lock
	SetTTL                  // set a key's TTL
	Renew                   // extend the lease if the caller owns the lock
	Free                    // release the lock if the caller owns it
	FreeAndPublish          // like Free, and notify subscribers
	ForceDelete             // delete the key regardless of its owner
	Increment               // increment a counter
	WaitForReplicas         // wait for replicas to acknowledge earlier writes
	Subscribe               // subscribe to a channel
	Unsubscribe             // unsubscribe from a channel
	FindMaster              // ask a sentinel for the current master
	Plain                   // a command without an Op of its own, whose purpose is unknown
	Block                   // wait for an element of a list
	Transact                // run commands between MULTI and EXEC
	Defer                   // a notice that the database will reply once the statement has its lock
	Cancel                  // cancel a statement that is waiting for a lock
	numPurposes
)

var purposeNames = [numPurposes]string{"", "take", "enter", "limit", "renew", "free", "leave", "wipe", "draw", "copies", "listen",
	"deafen", "find_master", "plain", "block", "transact", "defer", "cancel"}

// AboutWait reports whether p is Defer or Cancel. Messages with these purposes concern a SQL statement that is waiting
// for a lock.
func (p Purpose) AboutWait() bool { return p == Defer || p == Cancel }

func (p Purpose) String() string { return purposeNames[p] }

// Values of Msg.Err for a Redis command or SQL statement that ran without error but had no effect on the lock.
const (
	Taken    = "taken" // another client holds the lock
	NotOwned = "lost"  // the release failed because the caller does not own the lock
	TooLate  = "over"  // the renewal failed because the caller no longer owns the lock
)

// RefusalReason returns the Msg.Err that is used when a command with this purpose has no effect, or "" if there is
// none.
func (p Purpose) RefusalReason() string {
	switch p {
	case Take, TakeReentrant:
		return Taken
	case Free, FreeAndPublish:
		return NotOwned
	case Renew:
		return TooLate
	}
	return ""
}

// Msg describes the content of a message, independently of its wire encoding.
type Msg struct {
	Class   Class
	Op      Op
	Purpose Purpose
	Mode    ZnodeMode // mode of the znode that the request creates
	Append  bool      // the created znode is sequential
	Watch   bool      // the request sets a watch
	Again   bool      // the message is a retry or renewal, or the reply to one
	New     bool      // for Open and Opened, the session is new rather than resumed; for Access, see HasToken
	About   Node      // the node that a server-to-server message refers to
	Path    string    // the znode, key, channel, row or database lock
	Err     string    // a reply's error or refusal reason (such as Taken), or "" on success
	Text    string    // payload: a created name, a value or a command; see also Children
	Zxid    int64     // transaction ID, or 0 if there is none
	Number  int64     // numeric payload, such as a TTL in ms, a result, an epoch or a child count
}

// IsCommand reports whether the message is a Redis command, a SQL statement, or the reply to one.
func (m *Msg) IsCommand() bool { return m.Op.IsCommand() || m.Purpose != NoPurpose }

// HasToken reports whether the message is an access that carries a fencing token. The token is m.Number, and m.New
// distinguishes the token 0 from none.
func (m *Msg) HasToken() bool { return m.Class == Access && (m.Number != 0 || m.New) }

// A list of more than maxNames children is truncated to its first truncatedNames names, because such lists can be long
// and are sent often.
const maxNames, truncatedNames = 6, 3

// SetChildren stores the names of a znode's children in a reply, truncating a long list. It sets m.Number to the full
// count. The names must not contain slashes.
func (m *Msg) SetChildren(names []string) {
	m.Number = int64(len(names))
	if len(names) > maxNames {
		names = names[:truncatedNames]
	}
	m.Text = strings.Join(names, "/")
}

// Children returns the children stored in a reply. The list is complete if its length equals m.Number.
func (m *Msg) Children() []string {
	if m.Text == "" {
		return nil
	}
	return strings.Split(m.Text, "/")
}

// WorkKind identifies the internal action or decision that a [Work] event records.
type WorkKind uint8

const (
	NoWork       WorkKind = iota
	Starts                // the node starts
	SetUp                 // the server is initialized with the lock's parent znode
	Commits               // the leader commits transaction Number
	Reports               // a real server's status has changed; see ServerStatus
	ZnodeDeleted          // the znode Path was deleted by an unknown client
	KeyExpires            // the key Path, which no process owns, expires
	// Decisions of a sentinel. Unless noted otherwise, About is the master.
	Suspects       // the sentinel considers the master down
	Agrees         // a quorum considers the master down: Count sentinels out of Of
	Answers        // the master is responding again
	Campaigns      // the sentinel requests votes to lead a failover
	Chooses        // the elected sentinel selects the replica About for promotion
	FindsNoReplica // no replica is eligible for promotion
	Abandons       // the selected replica About failed to become the master
	Replaces       // About has replaced Before as the master
	ZnodeReaped    // the server deletes the unused container or TTL znode Path
	Resumes        // a database resumes the blocked statement of client About
	Prints         // a recipe prints the text in Path
	numWorkKinds
)

var workNames = [numWorkKinds]string{"", "starts", "set_up", "commits", "reports", "vanishes", "key_expires", "suspects", "agrees",
	"answers", "campaigns", "chooses", "despairs", "abandons", "replaces", "clears", "resumes", "prints"}

func (w WorkKind) String() string { return workNames[w] }

// WorkInfo holds the details of a [Work] event. The meaning of the other fields depends on Kind; see the [WorkKind]
// constants.
type WorkInfo struct {
	Kind          WorkKind
	About, Before Node
	Count, Of     int32
	Number        int64
	Path          string
}

// An Event is one thing that happened in a run. Its details are stored in typed fields. Text is for display only, and program logic
// must not depend on it. The exceptions are the operation of a fault, which [Trace.FaultOf] returns, and the resources of a
// multi-lock, which [Trace.Conflicting] takes into account.
type Event struct {
	N        int // index in the trace
	At       Time
	Kind     EventKind
	Node     Node
	Peer     Node          // the other end of a message or link, or NoNode
	Cause    int           // index of the event that caused this one, or -1
	Msg      Msg           // set for Send, Recv and Lost events
	Fault    fault.Kind    // the fault applied to Node, or to its link with Peer
	By       time.Duration // the amount of a timed fault, such as a delay
	Work     WorkInfo      // set for Work events
	Key      string        // for Expired events, the expired key or row; "" for a session
	Text     string        // narration, a process's reason for a phase change, or the resources that it requests or releases
	Inferred bool          // deduced from other observations, not seen on the wire
	Changes  []Change
}

// SetVersion records the znode version that a request requires. -1 stands for any version.
func (m *Msg) SetVersion(version int32) { m.Number = int64(version) + 1 }

// Version returns the znode version that a request requires, and false if the request is unconditional.
func (m *Msg) Version() (int64, bool) {
	return m.Number - 1, m.Class == Request && (m.Op == Set || m.Op == Delete) && m.Number != 0
}
