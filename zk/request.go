package zk

// Op is an operation code of the wire protocol (org.apache.zookeeper.ZooDefs.OpCode).
type Op int32

const (
	OpNotify          Op = 0
	OpCreate          Op = 1
	OpDelete          Op = 2
	OpExists          Op = 3
	OpGetData         Op = 4
	OpSetData         Op = 5
	OpGetACL          Op = 6
	OpSetACL          Op = 7
	OpGetChildren     Op = 8
	OpSync            Op = 9
	OpPing            Op = 11
	OpGetChildren2    Op = 12
	OpCheck           Op = 13
	OpMulti           Op = 14
	OpCreate2         Op = 15
	OpReconfig        Op = 16
	OpCheckWatches    Op = 17
	OpRemoveWatches   Op = 18
	OpCreateContainer Op = 19
	OpDeleteContainer Op = 20
	OpCreateTTL       Op = 21
	OpMultiRead       Op = 22
	OpAuth            Op = 100
	OpSetWatches      Op = 101
	OpSASL            Op = 102 // used by clients that authenticate with Kerberos
	OpGetEphemerals   Op = 103
	OpChildrenNumber  Op = 104
	OpSetWatches2     Op = 105
	OpAddWatch        Op = 106
	OpWhoAmI          Op = 107
	OpCreateSession   Op = -10
	OpCloseSession    Op = -11
	OpError           Op = -1
)

var opNames = map[Op]string{
	OpNotify: "notify", OpCreate: "create", OpDelete: "delete", OpExists: "exists", OpGetData: "getData",
	OpSetData: "setData", OpGetACL: "getACL", OpSetACL: "setACL", OpGetChildren: "getChildren",
	OpSync: "sync", OpPing: "ping", OpGetChildren2: "getChildren2", OpCheck: "check", OpMulti: "multi",
	OpCreate2: "create2", OpReconfig: "reconfig", OpCheckWatches: "checkWatches",
	OpRemoveWatches: "removeWatches", OpCreateContainer: "createContainer",
	OpDeleteContainer: "deleteContainer", OpCreateTTL: "createTTL", OpMultiRead: "multiRead",
	OpAuth: "auth", OpSASL: "sasl", OpSetWatches: "setWatches", OpGetEphemerals: "getEphemerals",
	OpChildrenNumber: "getAllChildrenNumber", OpSetWatches2: "setWatches2", OpAddWatch: "addWatch",
	OpWhoAmI: "whoAmI", OpCreateSession: "createSession", OpCloseSession: "closeSession", OpError: "error",
}

func (o Op) String() string { return codeName(opNames, o, "op") }

// A Request is a decoded client request. [Client.Multi] takes pointers to a [CreateRequest], [DeleteRequest],
// [SetDataRequest] or [CheckRequest]. A request must not be modified once it has been sent.
type Request interface{ Op() Op }

type (
	// CreateRequest is a create, create2, createContainer or createTTL request, depending on Code. Containers require
	// createContainer, and TTL modes require createTTL. TTL is in milliseconds and is sent only with createTTL.
	CreateRequest struct {
		Code Op
		Path string
		Data []byte // nil is sent as null
		ACL  []ACL
		Mode Mode
		TTL  int64
	}
	// DeleteRequest deletes a znode that has no children. Version may be [AnyVersion].
	DeleteRequest struct {
		Path    string
		Version int32
	}
	// SetDataRequest replaces a znode's data.
	SetDataRequest struct {
		Path    string
		Data    []byte
		Version int32
	}
	// CheckRequest makes the enclosing multi fail unless the znode exists and has the given version.
	CheckRequest struct {
		Path    string
		Version int32
	}
)

// AddWatchMode selects whether a persistent watch covers one znode or a whole subtree.
type AddWatchMode int32

const (
	WatchPersistent          AddWatchMode = 0
	WatchPersistentRecursive AddWatchMode = 1
)

// WatcherType selects the watches to which removeWatches and checkWatches apply.
type WatcherType int32

const (
	WatcherChildren WatcherType = 1
	WatcherData     WatcherType = 2
	WatcherAny      WatcherType = 3

	// See [Version.HasPersistentWatcherTypes].
	WatcherPersistent          WatcherType = 4
	WatcherPersistentRecursive WatcherType = 5
)

func (r *CreateRequest) Op() Op  { return r.Code }
func (r *DeleteRequest) Op() Op  { return OpDelete }
func (r *SetDataRequest) Op() Op { return OpSetData }
func (r *CheckRequest) Op() Op   { return OpCheck }

// NewCreate returns a create request with the opcode that the mode requires: createContainer for containers, createTTL
// for TTL modes, and create otherwise. A nil acl means [OpenACL].
func NewCreate(path string, data []byte, mode Mode, acl []ACL, ttl int64) *CreateRequest {
	if acl == nil {
		acl = OpenACL
	}
	code := OpCreate
	switch {
	case mode == Container:
		code = OpCreateContainer
	case mode.IsTTL():
		code = OpCreateTTL
	}
	return &CreateRequest{Code: code, Path: path, Data: data, ACL: acl, Mode: mode, TTL: ttl}
}

// AnyVersion is an expected version that matches every version of a znode.
const AnyVersion = -1
