package wire

import "lockstep/zk"

// The requests that only a client library sends. Package zk has those that a multi can contain.
type (
	// ExistsRequest reads a znode's metadata.
	ExistsRequest struct {
		Path  string
		Watch bool
	}
	// GetDataRequest reads a znode's data and metadata.
	GetDataRequest struct {
		Path  string
		Watch bool
	}
	// GetChildrenRequest is a getChildren request, or getChildren2 if WantStat is set.
	GetChildrenRequest struct {
		Path     string
		Watch    bool
		WantStat bool
	}
	// GetACLRequest reads a znode's ACL.
	GetACLRequest struct{ Path string }
	// SetACLRequest replaces a znode's ACL.
	SetACLRequest struct {
		Path    string
		ACL     []zk.ACL
		Version int32 // expected Stat.Aversion
	}
	// SyncRequest waits for the server to catch up with the leader.
	SyncRequest struct{ Path string }
	// MultiRequest applies all of its operations or none.
	MultiRequest struct{ Ops []zk.Request }
	// MultiReadRequest performs several reads, each of which succeeds or fails independently.
	MultiReadRequest struct{ Ops []zk.Request }
	// AddWatchRequest sets a persistent watch on a znode or a subtree.
	AddWatchRequest struct {
		Path string
		Mode zk.AddWatchMode
	}
	// RemoveWatchesRequest removes this session's watches on a path.
	RemoveWatchesRequest struct {
		Path string
		Type zk.WatcherType
	}
	// CheckWatchesRequest checks whether the session has a watch of the given type on a path.
	CheckWatchesRequest struct {
		Path string
		Type zk.WatcherType
	}
	// SetWatchesRequest restores a client's watches after a reconnect. RelativeZxid is the last zxid that the client
	// saw. Persistent and Recursed are encoded only if Code is OpSetWatches2.
	SetWatchesRequest struct {
		Code                 zk.Op // OpSetWatches or OpSetWatches2
		RelativeZxid         int64
		Data, Exist, Child   []string
		Persistent, Recursed []string // setWatches2 only
	}
	// AuthRequest adds an identity to the connection.
	AuthRequest struct {
		Type   int32 // always 0
		Scheme string
		Auth   []byte
		// Digest, if set, is the user:hash that a simulated server uses instead of hashing Auth. It replays a saved
		// session. It is never encoded or decoded, so no network client can authenticate with a hash.
		Digest string
	}
	// PingRequest is a heartbeat, which keeps the session alive.
	PingRequest struct{}
	// CloseRequest closes the session.
	CloseRequest struct{}
	// GetEphemeralsRequest lists the session's ephemeral znodes whose paths begin with Prefix.
	GetEphemeralsRequest struct{ Prefix string }
	// ChildrenNumberRequest is a getAllChildrenNumber request, which counts all descendants of a znode.
	ChildrenNumberRequest struct{ Path string }
	// WhoAmIRequest lists the identities of the connection.
	WhoAmIRequest struct{}
	// UnknownRequest holds a request that no other type can represent, such as one with an unrecognized opcode or a
	// malformed body.
	UnknownRequest struct {
		Code zk.Op
		Body []byte
	}
)

func (r *ExistsRequest) Op() zk.Op  { return zk.OpExists }
func (r *GetDataRequest) Op() zk.Op { return zk.OpGetData }
func (r *GetChildrenRequest) Op() zk.Op {
	if r.WantStat {
		return zk.OpGetChildren2
	}
	return zk.OpGetChildren
}
func (r *GetACLRequest) Op() zk.Op         { return zk.OpGetACL }
func (r *SetACLRequest) Op() zk.Op         { return zk.OpSetACL }
func (r *SyncRequest) Op() zk.Op           { return zk.OpSync }
func (r *MultiRequest) Op() zk.Op          { return zk.OpMulti }
func (r *MultiReadRequest) Op() zk.Op      { return zk.OpMultiRead }
func (r *AddWatchRequest) Op() zk.Op       { return zk.OpAddWatch }
func (r *RemoveWatchesRequest) Op() zk.Op  { return zk.OpRemoveWatches }
func (r *CheckWatchesRequest) Op() zk.Op   { return zk.OpCheckWatches }
func (r *SetWatchesRequest) Op() zk.Op     { return r.Code }
func (r *AuthRequest) Op() zk.Op           { return zk.OpAuth }
func (r *PingRequest) Op() zk.Op           { return zk.OpPing }
func (r *CloseRequest) Op() zk.Op          { return zk.OpCloseSession }
func (r *GetEphemeralsRequest) Op() zk.Op  { return zk.OpGetEphemerals }
func (r *ChildrenNumberRequest) Op() zk.Op { return zk.OpChildrenNumber }
func (r *WhoAmIRequest) Op() zk.Op         { return zk.OpWhoAmI }
func (r *UnknownRequest) Op() zk.Op        { return r.Code }

// PathOf returns a pointer to the request's Path field, or nil if it has none.
func PathOf(r zk.Request) *string {
	switch r := r.(type) {
	case *zk.CreateRequest:
		return &r.Path
	case *zk.DeleteRequest:
		return &r.Path
	case *ExistsRequest:
		return &r.Path
	case *GetDataRequest:
		return &r.Path
	case *GetChildrenRequest:
		return &r.Path
	case *zk.SetDataRequest:
		return &r.Path
	case *GetACLRequest:
		return &r.Path
	case *SetACLRequest:
		return &r.Path
	case *SyncRequest:
		return &r.Path
	case *zk.CheckRequest:
		return &r.Path
	case *AddWatchRequest:
		return &r.Path
	case *RemoveWatchesRequest:
		return &r.Path
	case *CheckWatchesRequest:
		return &r.Path
	case *ChildrenNumberRequest:
		return &r.Path
	}
	return nil
}

// VersionOf returns the data version that a setData, delete or check request requires. It returns [zk.AnyVersion] for
// other requests.
func VersionOf(r zk.Request) int32 {
	switch r := r.(type) {
	case *zk.SetDataRequest:
		return r.Version
	case *zk.DeleteRequest:
		return r.Version
	case *zk.CheckRequest:
		return r.Version
	}
	return zk.AnyVersion
}
