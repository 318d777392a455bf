package wire

import "lockstep/zk"

// The replies that only a client library reads. Package zk has those that a multi can return.
type (
	// DataReply answers a getData request.
	DataReply struct {
		Data []byte
		Stat zk.Stat
	}
	// ChildrenReply answers a getChildren request, or a getChildren2 request if HasStat is set. The names are in no
	// particular order.
	ChildrenReply struct {
		Children []string
		Stat     zk.Stat
		HasStat  bool
	}
	// ACLReply answers a getACL request.
	ACLReply struct {
		ACL  []zk.ACL
		Stat zk.Stat
	}
	// SyncReply answers a sync request.
	SyncReply struct{ Path string }
	// MultiReply answers a multi or multiRead request, with one result per operation.
	MultiReply struct{ Results []zk.Result }
	// EphemeralsReply answers a getEphemerals request.
	EphemeralsReply struct{ Paths []string }
	// ChildrenNumberReply answers a getAllChildrenNumber request.
	ChildrenNumberReply struct{ Number int32 }
	// WhoAmIReply answers a whoAmI request.
	WhoAmIReply struct{ IDs []zk.ACL } // the Perms fields are unused
	// AddWatchReply answers an addWatch request. Its body is an error code, which is 0 whenever the header reports
	// success.
	AddWatchReply struct{ Err zk.Error }
	// UnknownReply answers an UnknownRequest.
	UnknownReply struct{ Body []byte }
)

func (*DataReply) IsReply()           {}
func (*ChildrenReply) IsReply()       {}
func (*ACLReply) IsReply()            {}
func (*SyncReply) IsReply()           {}
func (*MultiReply) IsReply()          {}
func (*EphemeralsReply) IsReply()     {}
func (*ChildrenNumberReply) IsReply() {}
func (*WhoAmIReply) IsReply()         {}
func (*AddWatchReply) IsReply()       {}
func (*UnknownReply) IsReply()        {}

// A Header precedes every reply on an established connection.
type Header struct {
	Xid  int32 // the request's xid, or a reserved value such as XidEvent
	Zxid int64 // last zxid that the server had seen; -1 in watch events before ZooKeeper 3.9
	Err  zk.Error
}

// Reserved xids. Other requests are numbered sequentially.
const (
	XidEvent      int32 = -1
	XidPing       int32 = -2
	XidAuth       int32 = -4
	XidSetWatches int32 = -8
)

// A ConnectRequest is the first frame on a connection. A Session of 0 requests a new session.
type ConnectRequest struct {
	Protocol int32 // protocol version; always 0
	LastZxid int64 // last zxid that the client saw; a server that is behind it closes the connection
	Timeout  int32 // requested session timeout, in milliseconds
	Session  int64
	Password [16]byte
	ReadOnly bool
	// NoReadOnly is set if the read-only byte is absent, as it is for clients older than 3.4. The reply then omits it
	// too.
	NoReadOnly bool
}

// A ConnectReply answers a [ConnectRequest]. Session and Timeout are 0 if the session cannot be resumed.
type ConnectReply struct {
	Protocol int32
	Timeout  int32 // negotiated session timeout, in milliseconds
	Session  int64
	Password [16]byte
	ReadOnly bool
	// NoReadOnly mirrors ConnectRequest.NoReadOnly.
	NoReadOnly bool
}
