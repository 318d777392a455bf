package zk

// A Source is something that a process can wait for, such as a watch, the end of a session or an interrupt. Sources can
// be compared with ==. String describes the awaited event, for example by naming the watched path.
type Source interface{ String() string }

// A Watch is a request to be notified when a znode changes. Unless it is persistent (see [PersistentWatcher]), it fires
// at most once: on the next change, or when the session ends. To follow later changes, set a new watch.
//
// To block until it fires, pass it to the Wait method of the client's [lockstep/lock.Env]:
//
//	_, exists, watch, err := client.ExistsW(path)
//	if err == nil && exists {
//		env.Wait(watch)
//	}
type Watch interface {
	Source
	// Event returns the event that fired the watch. It is valid once a wait has returned this watch.
	Event() Event
}

// A Client is a session with a ZooKeeper ensemble. Lock recipes use the same interface for simulated and real servers.
//
// Requests block until the reply arrives, and their errors are of type [Error]. After [ErrConnectionLoss], the caller
// cannot know whether a write was applied. The client reconnects automatically until its session expires or is closed.
// From then on, every request fails with [ErrSessionExpired] or [ErrSessionClosing].
//
// Methods whose names end in W also set a [Watch]. Methods that take a version fail with [ErrBadVersion] unless it
// matches the znode's version or is [AnyVersion].
//
// Paths are absolute. Create returns a path, but Children returns names; convert between them with [Base] and [Join].
type Client interface {
	// Create creates a znode and returns its path. In a sequential mode, the server appends a sequence number to the
	// requested path.
	Create(path string, data []byte, mode Mode, opts ...CreateOption) (string, error)
	// Delete deletes a znode, which must have no children.
	Delete(path string, version int32) error

	// Exists returns a znode's metadata and reports whether it exists. A missing znode is not an error.
	Exists(path string) (Stat, bool, error)
	// ExistsW is like Exists, and watches for the znode to be created, changed or deleted. It sets the watch even
	// if the znode does not exist.
	ExistsW(path string) (Stat, bool, Watch, error)
	// Get returns a znode's data and metadata.
	Get(path string) ([]byte, Stat, error)
	// GetW is like Get, and watches for the znode to be changed or deleted. It sets no watch if the znode does
	// not exist.
	GetW(path string) ([]byte, Stat, Watch, error)
	// Set replaces a znode's data and returns its new metadata.
	Set(path string, data []byte, version int32) (Stat, error)
	// Children returns the names of a znode's children, in no particular order.
	Children(path string) ([]string, error)
	// ChildrenW is like Children, and watches for a child to be created or deleted, or for the znode itself to be
	// deleted. It sets no watch if the znode does not exist.
	ChildrenW(path string) ([]string, Watch, error)

	// GetACL returns a znode's access control list and metadata.
	GetACL(path string) ([]ACL, Stat, error)
	// SetACL replaces a znode's access control list. The version is compared with Stat.Aversion.
	SetACL(path string, acl []ACL, version int32) (Stat, error)
	// AddAuth adds credentials to the session, for example "user:password" with the scheme "digest".
	AddAuth(scheme string, auth []byte) error

	// Multi applies the operations atomically: either all succeed or none does. If one fails, Multi returns its error,
	// and the results show which operation it was.
	Multi(ops ...Request) ([]Result, error)
	// Sync waits until the client's server has caught up with the writes that its leader has committed. Without it, a
	// read may return stale data.
	Sync(path string) error

	// Session returns the session ID. The client owns an ephemeral znode if Stat.EphemeralOwner equals this ID.
	Session() int64
	// State returns the session's state as the client last observed it.
	State() State
	// Lost returns a source that fires when the client learns that the session has expired or been closed. It stays
	// fired.
	Lost() Source
	// Disconnected returns a source that fires when the client loses its connection. It stays fired until the client
	// reconnects or the session ends.
	Disconnected() Source
	// Close closes the session. If the request reaches a server, the session's ephemeral znodes are deleted without
	// waiting for the session timeout.
	Close() error
}

// A PersistentWatcher is a [Client] that supports persistent watches, which remain set after they fire. Not every
// client library does.
type PersistentWatcher interface {
	Client
	// AddWatch sets a persistent watch on a znode or, in recursive mode, on a subtree.
	AddWatch(path string, mode AddWatchMode) (Watch, error)
	// RemoveWatches removes the session's watches of the given kind from a path. Each fires a last time, with
	// [EventDataWatchRemoved], [EventChildWatchRemoved] or [EventPersistentWatchRemoved].
	RemoveWatches(path string, kind WatcherType) error
}

// A CreateOption sets an optional parameter of [Client.Create].
type CreateOption func(*CreateRequest)

// WithACL sets the new znode's ACL. The default is [OpenACL].
func WithACL(acl ...ACL) CreateOption { return func(r *CreateRequest) { r.ACL = acl } }

// WithTTL sets the time to live of a znode in a TTL mode, from 1 to [MaxTTL] milliseconds.
func WithTTL(ms int64) CreateOption { return func(r *CreateRequest) { r.TTL = ms } }
