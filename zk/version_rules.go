package zk

// KeepsWatchModes reports whether a session's one-time, persistent and recursive watches on one path are independent
// (ZOOKEEPER-4466). Otherwise they share an entry, and the latest request sets its mode.
func (v Version) KeepsWatchModes() bool { return v >= V39 }

// RecursiveWatchIsDataOnly reports whether a recursive watch is stored only among the data watches (ZOOKEEPER-4466).
// Otherwise it is also a child watch, as a persistent watch always is.
func (v Version) RecursiveWatchIsDataOnly() bool { return v >= V39 }

// ChecksOwnWatches reports whether checkWatches looks only at the requesting session (ZOOKEEPER-4466). Otherwise any
// session's watch on the path satisfies it.
func (v Version) ChecksOwnWatches() bool { return v >= V39 }

// WatcherTypesSelectOneTime reports whether the watcher types Data and Children select only one-time watches
// (ZOOKEEPER-4471). Otherwise removing them also removes that half of a persistent watch.
func (v Version) WatcherTypesSelectOneTime() bool { return v >= V39 }

// HasPersistentWatcherTypes reports whether removeWatches and checkWatches accept [WatcherPersistent] and
// [WatcherPersistentRecursive] (ZOOKEEPER-4472).
func (v Version) HasPersistentWatcherTypes() bool { return v >= V39 }

// EventsHaveZxid reports whether a watch event carries the zxid of the transaction that fired it (ZOOKEEPER-4655). The
// events with which setWatches reports missed changes never do.
func (v Version) EventsHaveZxid() bool { return v >= V39 }

// ExistsNeedsRead reports whether exists requires READ permission on a znode that exists (ZOOKEEPER-2590).
func (v Version) ExistsNeedsRead() bool { return v >= V39 }

// MultiKeepsCreateOpcode reports whether a create in a multi keeps its opcode, so that create2 returns a Stat
// (ZOOKEEPER-4026). Otherwise the mode alone decides the opcode.
func (v Version) MultiKeepsCreateOpcode() bool { return v >= V39 }

// MultiValidatesCreateMode reports whether a multi is malformed if a create without a TTL has an unknown mode or a TTL
// mode (ZOOKEEPER-4026). Otherwise the mode is examined only once the earlier operations have succeeded.
func (v Version) MultiValidatesCreateMode() bool { return v >= V39 }

// ForbidsStandaloneCheck reports whether check is an unknown opcode outside a multi (ZOOKEEPER-2623).
func (v Version) ForbidsStandaloneCheck() bool { return v >= V39 }

// DecodesBeforeZxid reports whether a single write is decoded before it gets a zxid, so that one that cannot be
// decoded consumes none (ZOOKEEPER-4575).
func (v Version) DecodesBeforeZxid() bool { return v >= V39 }

// FailedMultiIsTransaction reports whether a multi with a null path is an error transaction (ZOOKEEPER-4575).
// Otherwise it consumes a zxid that no reply reports.
func (v Version) FailedMultiIsTransaction() bool { return v >= V39 }

// DecodesDeleteContainer reports whether the path of a deleteContainer request is an ordinary field (ZOOKEEPER-4575).
// Otherwise the server takes the whole frame for the path, so that a client's request always fails.
func (v Version) DecodesDeleteContainer() bool { return v >= V39 }

// MultiRequiresACL reports whether a multi fails while it is decoded, and so consumes no zxid, if a create without a
// TTL has a null ACL (ZOOKEEPER-4026). Otherwise that create fails with InvalidACL.
func (v Version) MultiRequiresACL() bool { return v >= V39 }

// ClonesSetsTightly reports whether the clone of a hash set gets the smallest table that holds its elements, which can
// change the order of a session's ephemeral znodes. This is a change in Java (JDK-8281631), not in ZooKeeper. The model
// pairs 3.8.0 with Java 17 and 3.9 with Java 21, as Debian does.
func (v Version) ClonesSetsTightly() bool { return v >= V39 }
