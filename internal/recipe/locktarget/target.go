// Package locktarget defines [Target], which connects a recipe to the servers of its lock. It is separate from package recipe, so that a
// backend can supply a Target without linking Starlark, Lua or SQLite.
package locktarget

import (
	"time"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/redis"
	"lockstep/zk"
)

// Target identifies a lock and holds the clients of the servers that store it. Only the client of the recipe's service
// is needed.
//
// On ZooKeeper, Name is the parent of the lock's znodes, and must exist unless the recipe creates it. A scenario sets it up,
// but a recipe's New method does not, so a Go program creates it before the first acquire.
type Target struct {
	Name     string // the lock's ZooKeeper directory, Redis key or database row name
	ZK       zk.Client
	Redis    []redis.Client // one client for each master
	Database sqlclient.Client
	Lease    time.Duration // time to live of an unrenewed lock in Redis or a database
}
