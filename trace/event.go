package trace

import (
	"slices"
	"strings"
	"time"

	"lockstep/trace/fault"
)

// Node is a place where things happen: a process or a server. It indexes Trace.Nodes.
type Node int32

// NoNode stands where an event has no place or no other end.
const NoNode Node = -1

// Role says what a node is.
type Role uint8

const (
	Process Role = iota
	Server
	Resource // what the lock protects
)

var roleNames = [...]string{"process", "server", "resource"}

func (r Role) String() string { return roleNames[r] }

// NodeInfo describes a node.
type NodeInfo struct {
	Name string
	Role Role
}

// Serves reports whether processes ask it for something.
func (n NodeInfo) Serves() bool { return n.Role != Process }

// Kind says what sort of thing happened.
type Kind uint8

const (
	// Send: Node puts Msg on its way to Peer.
	Send Kind = iota
	// Recv: the message of the Send that is event Cause arrives at Node from Peer, and is handled.
	Recv
	// Lost: the message of the Send that is event Cause will never arrive at Node.
	Lost
	// Phase: a process enters a phase of its job (State.Procs tells which).
	Phase
	// Wait: a process begins to wait; State.Procs tells for what.
	Wait
	// Told: a client library learns the state of its session.
	Told
	// Expired: a server ends a session of which it has heard nothing for too long, or deletes a key whose
	// time is over. Peer is whose it was.
	Expired
	// Fault: something is broken or mended on purpose.
	Fault
	// Say: the script's narrator speaks.
	Say
	// Work: a node does or concludes something that no message shows.
	Work
	numKinds
)

var kindNames = [numKinds]string{"send", "recv", "lost", "phase", "wait", "told", "expired", "fault", "say", "work"}

func (k Kind) String() string { return kindNames[k] }

// HasMsg reports whether events of this kind are about a message.
func (k Kind) HasMsg() bool { return k <= Lost }

// Class says what part a message plays.
type Class uint8

const (
	// Request, Reply and Notice (a watch event) are the lock's own traffic, and all that
	// counts as messages.
	Request Class = iota
	Reply
	Notice
	// Ping and Pong keep a session alive.
	Ping
	Pong
	// Open and Opened begin a session or resume it; Close and Closed end it.
	Open
	Opened
	Close
	Closed
	// Upkeep and UpkeepDone are what a client library sends on its own account: watches set
	// anew after a reconnect, credentials.
	Upkeep
	UpkeepDone
	// Hangup is the end of a connection, as the other side notices it.
	Hangup
	// Peer is what servers tell each other, to agree or to copy; PeerPing only says that one is there.
	Peer
	PeerPing
	// Access and Accessed are a process's use of the resource that the lock protects, and the answer.
	Access
	Accessed
	numClasses
)

var classNames = [numClasses]string{"request", "reply", "notice", "ping", "pong", "open", "opened", "close",
	"closed", "upkeep", "upkeep done", "hangup", "peer", "peer ping", "access", "accessed"}

func (c Class) String() string { return classNames[c] }

// Own reports whether a message of this class is the lock's own traffic, and counts.
func (c Class) Own() bool { return c <= Notice }

// Heartbeat reports whether a message of this class only says that somebody is there.
func (c Class) Heartbeat() bool { return c == Ping || c == Pong || c == PeerPing }

// Connects reports whether a message of this class is about a connection alone.
func (c Class) Connects() bool { return c == Open || c == Opened || c == Hangup }

// Op is what a message asks for, answers or tells, in the words of counts and exports.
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

// commands are those of Redis that locks use, by their own names, and then the statements of databases.
var commands = [...]string{"SET", "GET", "DEL", "EXISTS", "INCR", "PEXPIRE", "PTTL", "HSET", "HGET", "HEXISTS", "HINCRBY",
	"HDEL", "HLEN", "EVAL", "PUBLISH", "SUBSCRIBE", "UNSUBSCRIBE", "WAIT", "SENTINEL",
	"SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN", "COMMIT", "ROLLBACK"}

// numRequests is how many operations processes ask for. What follows is what servers tell each other.
const numRequests = firstCommand + Op(len(commands))

const (
	// Between servers of an ensemble.
	Forward    Op = numRequests + iota // a write for the leader to propose; Text is its operation
	Vote                               // for About, whose history reaches to Zxid
	Leads                              // About does, in the epoch Number
	JoinLeader                         // a follower introduces itself
	NewEpoch                           // Number is the one that begins
	AckEpoch
	SendDiff // what a follower has missed
	SendTrunc
	SendSnap
	NewLeader // of the epoch in Zxid: the end of what was missed
	UpToDate
	Propose
	Ack
	Commit
	Synced
	Part       // the sender has closed the connection
	AskSession // whether About's session is open
	SessionIsOpen
	SessionIsOver
	// Between servers of Redis, and sentinels. About is the master that it is about, Number an epoch.
	CopyAll
	CopyWrite // Text is what the master has done
	AskOffset
	Promote // the receiver is to be a master
	Follow  // the receiver is to copy About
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

// Command is the operation that is a command of Redis or a database; Other if it is none that locks use.
func Command(name string) Op {
	if i := slices.Index(commands[:], name); i >= 0 {
		return firstCommand + Op(i)
	}
	return Other
}

// IsCommand reports whether the operation is a command of Redis or a database.
func (o Op) IsCommand() bool { return o >= firstCommand && o < numRequests }

// Aim is what a command does for a lock, on Redis or in a database.
type Aim uint8

const (
	NoAim      Aim = iota
	Take           // set the key if it is not there
	Enter          // take a lock that counts how often one has it
	Limit          // give a key a time to live
	Renew          // give it a new one, if it is one's own
	Free           // delete it if it is one's own
	Leave          // the same, and tell who listens
	Wipe           // delete it, whosever it is
	Draw           // the next number of a counter
	Copies         // wait until replicas have what was written
	Listen         // hear from now on what is published
	Deafen         // and no more
	FindMaster     // ask a sentinel
	Plain          // a command without an Op of its own, whose purpose is unknown
	Block          // wait for an element of a list
	Transact       // run commands between MULTI and EXEC
	Defer          // the database will reply once the statement has its lock
	Cancel         // stop waiting for that lock
	numAims
)

var aimNames = [numAims]string{"", "take", "enter", "limit", "renew", "free", "leave", "wipe", "draw", "copies", "listen",
	"deafen", "find_master", "plain", "block", "transact", "defer", "cancel"}

// AboutWait reports whether a message only concerns a statement that waits for a lock.
func (a Aim) AboutWait() bool { return a == Defer || a == Cancel }

func (a Aim) String() string { return aimNames[a] }

// Why a command has done nothing for a lock although its answer is no error: the Err of that Msg.
const (
	Taken    = "taken" // somebody else has the lock
	NotOwned = "lost"  // the lock is not the caller's, and stays as it is
	TooLate  = "over"  // the lease cannot be renewed: the lock is not the caller's any more
)

// Refused is why a command for an aim has done nothing.
func (a Aim) Refused() string {
	switch a {
	case Take, Enter:
		return Taken
	case Free, Leave:
		return NotOwned
	case Renew:
		return TooLate
	}
	return ""
}

// Msg is a message as people talk about it: not its bytes, but what it asks or answers.
type Msg struct {
	Class  Class
	Op     Op
	Aim    Aim
	Mode   ZnodeMode // of the znode that a request creates
	Append bool      // and the server appends a number to its name
	Watch  bool      // the request leaves a watch
	Again  bool      // it only repeats an earlier one, after a pause: a retry, or a renewal
	New    bool      // of Open and Opened: the session begins
	About  Node      // of what servers tell each other: whom it is about
	Path   string    // what it is about: a znode, a key, a channel
	Err    string    // a reply's error, "" for success
	Text   string    // the data that it carries: the name that was made, a value, a command. See also Names
	Zxid   int64     // the transaction that it reports, 0 if none
	Number int64     // a number that it carries: a time to live in ms, an answer, an epoch, how many children there are
}

// IsCommand reports whether the message is a command of Redis or a database, or the reply to one.
func (m *Msg) IsCommand() bool { return m.Op.IsCommand() || m.Aim != NoAim }

// A list of children is long, and is sent again and again: of more than mostNames names a trace has the first few.
const mostNames, fewNames = 6, 3

// SetNames puts a list of children into a reply. No name has a slash.
func (m *Msg) SetNames(names []string) {
	m.Number = int64(len(names))
	if len(names) > mostNames {
		names = names[:fewNames]
	}
	m.Text = strings.Join(names, "/")
}

// Names are the children that a reply lists: all of them if there are as many as its Number.
func (m *Msg) Names() []string {
	if m.Text == "" {
		return nil
	}
	return strings.Split(m.Text, "/")
}

// What is a sort of work: what a node does or concludes without a message.
type What uint8

const (
	NoWork     What = iota
	Starts          // the node runs
	SetUp           // the lock's directory is there
	Commits         // the leader carries out the transaction Number
	Reports         // a real server has said something new of itself: see Report
	Vanishes        // nobody knows who deleted the znode Path
	KeyExpires      // the key Path, which was no process's
	// What a sentinel concludes about a master, About.
	Suspects  // it is down
	Agrees    // Count of Of think so, which is enough
	Answers   // it does, again
	Campaigns // the sentinel wants to replace it
	Chooses   // the replica About, once the sentinel has been elected
	Despairs  // no replica could replace it
	Abandons  // the replica About that was chosen has not become the master
	Replaces  // About says that it is the master now, instead of Before
	Clears    // the znode Path, a container or one with a time to live: nobody needs it any more
	Resumes   // a database continues the statement of About
	numWorks
)

var workNames = [numWorks]string{"", "starts", "set_up", "commits", "reports", "vanishes", "key_expires", "suspects", "agrees",
	"answers", "campaigns", "chooses", "despairs", "abandons", "replaces", "clears", "resumes"}

func (w What) String() string { return workNames[w] }

// Deed is what a node does or concludes without a message.
type Deed struct {
	What          What
	About, Before Node
	Count, Of     int32
	Number        int64
	Path          string
}

// Event is one thing that happened. What it says are values. Its Text is for people alone: nothing in the program
// reads it.
type Event struct {
	N        int // its number, which is its place in the trace
	At       Time
	Kind     Kind
	Node     Node
	Peer     Node          // the other end of a message or a link; NoNode
	Cause    int           // the event that made this one happen; −1
	Msg      Msg           // of Send, Recv and Lost
	Fault    fault.Kind    // of Fault: what is done to Node, or to its link with Peer
	By       time.Duration // and how much of it
	Work     Deed          // of Work
	Key      string        // of Expired: the key that is deleted; "" if a session ends
	Text     string        // what the narrator says; of a Phase, the reason that the process gives
	Inferred bool          // no frame showed this; it follows from what a watching connection saw
	Changes  []Change
}
