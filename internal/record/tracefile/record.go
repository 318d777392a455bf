package tracefile

// A record consists of its length, followed by:
//
//	kind      index in the header's list of names
//	fields    bitmask of the optional fields that follow
//	time      nanoseconds since the previous event
//	node      node index + 1, or 0 for none
//	peer      if hasPeer: node index
//	cause     if hasCause: distance back to the causing event
//	class     messages only, like every field up to and including about
//	op        if hasOp
//	path      if hasPath
//	text      if hasMsgText: the message's text
//	error     if hasErr
//	zxid      if hasZxid: signed delta from the previous zxid in the file
//	number    if hasNumber
//	purpose   if hasPurpose
//	mode      if hasMode
//	about     if hasAbout: node index + 1
//	key       Expired events only
//	fault     Fault events only: kind and duration
//	work      Work events only: what, about + 1, before + 1, count, of, number, path
//	text      if hasText: the event's text
//	changes   until the end of the record: register type, key and new value
//
// Boolean fields are stored only in the bitmask. An empty record follows the last event.
const (
	hasPeer = 1 << iota
	hasCause
	hasText
	isInferred
	hasOp
	hasPath
	hasMsgText
	hasErr
	hasZxid
	isWatch
	isRepeat
	hasNumber
	hasPurpose
	hasMode
	isSequential
	isNew
	hasAbout
	endOfFields

	messageFields = hasOp | hasPath | hasMsgText | hasErr | hasZxid | isWatch | isRepeat | hasNumber | hasPurpose | hasMode |
		isSequential | isNew | hasAbout
)

// A change starts with one of these register types, followed by the register's key and its new value. Times are signed
// offsets from the time of the event. An optional node is stored as its index plus 1, or 0 for none.
const (
	// procRegister holds the state of a process. The key is the node. The value is the phase, session view, life,
	// flags, awaited path, session, start time of the phase, latest lock and share, and the list of holds.
	procRegister = 1 + iota

	// znodeRegister holds a znode. The key is the server and path. The value is the mode and, if the znode exists, its
	// owner, optional creator, czxid, mzxid and pzxid (as deltas), version, number of children and size.
	znodeRegister

	// watchRegister holds a watch. The key is the server, session, path and kind of watch. The value is a flag that is
	// true if the watch is set.
	watchRegister

	// sessionRegister holds a session. The key is the session ID. The value is the state, optional client, timeout and
	// deadline.
	sessionRegister

	// linkRegister holds the faults on a network link. The key is the two nodes. The value is a flag that is true if
	// the link is partitioned, followed by the added latency.
	linkRegister

	// keyRegister holds a Redis key, or a database row or lock. The key is the server and name. The value is the kind
	// and, if the entry exists, its text, optional owner and a flag that is true if an expiry time follows.
	keyRegister

	// serverRoleRegister holds a server's role in its cluster. The key is the server. The value is the role and, as an
	// optional node, the server that it follows, replicates or monitors.
	serverRoleRegister

	// reportRegister holds the status of a real server. The key is the server. The value is the mode and, if there is
	// one, the reason for not serving, the connected clients, the numbers of watches, sessions and owners, and the
	// time.
	reportRegister

	// positionRegister holds a process's position in its recipe. The key is the node. The value is the file and line.
	positionRegister

	// listingRegister is a reportRegister whose value ends with the server's ephemeral znodes.
	listingRegister
)

// The flags of a process. A reader that predates a flag rejects a file in which it is set.
const (
	procWaiting = 1 << iota
	procReopening
	procFlagsLimit
)
