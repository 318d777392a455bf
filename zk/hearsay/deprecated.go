// Package hearsay infers a ZooKeeper server's znodes and watches from observed traffic.
//
// Deprecated: Only Lockstep needs this package. It forwards to an internal one and gains no features.
package hearsay

import (
	"lockstep/internal/realio/zkinfer"
	"lockstep/trace"
	"lockstep/zk"
)

type (
	// Ask is a request that the server has not answered yet.
	//
	// Deprecated: Only Lockstep needs this package.
	Ask = zkinfer.Request
	// Client identifies the sender of a request.
	//
	// Deprecated: Only Lockstep needs this package.
	Client = zkinfer.Client
	// Tree holds the known znodes.
	//
	// Deprecated: Only Lockstep needs this package.
	Tree = zkinfer.Tree
	// WatchKey identifies a watch within a connection.
	//
	// Deprecated: Only Lockstep needs this package.
	WatchKey = zkinfer.WatchKey
	// Watches holds the watches that a server has registered for one connection.
	//
	// Deprecated: Only Lockstep needs this package.
	Watches = zkinfer.Watches
)

// NewTree returns an empty tree that calls the function show for each changed or deleted znode.
//
// Deprecated: Only Lockstep needs this package.
func NewTree(show func(path string, z trace.Znode)) *Tree { return zkinfer.NewTree(show) }

// NewWatches returns an empty set that calls the function show for each added or removed watch.
//
// Deprecated: Only Lockstep needs this package.
func NewWatches(show func(key WatchKey, armed bool)) *Watches { return zkinfer.NewWatches(show) }

// Fires reports whether an event of type t triggers a watch of kind k on the same path.
//
// Deprecated: Only Lockstep needs this package.
func Fires(k trace.WatchKind, t zk.EventType) bool { return zkinfer.Fires(k, t) }

// Restores reports whether r registers watches again after a reconnect.
//
// Deprecated: Only Lockstep needs this package.
func Restores(r zk.Request) bool { return zkinfer.IsSetWatches(r) }
