package recipe

import (
	"time"

	"lockstep/internal/database"
	"lockstep/internal/redis"
	"lockstep/zk"
)

// Service identifies the kind of servers that store a lock.
type Service uint8

// The supported services.
const (
	ZooKeeper    Service = iota // a ZooKeeper server or ensemble
	Redis                       // a Redis master, which may have replicas
	RedisMasters                // several independent Redis masters
	Database                    // a SQL database
)

var serviceNames = [...]string{"ZooKeeper", "Redis", "independent Redis masters", "a database"}

// String returns the name of the service for use in a sentence.
func (s Service) String() string { return serviceNames[s] }

// serviceKeywords lists the values of a recipe's "service" constant, indexed by Service.
var serviceKeywords = []string{"zookeeper", "redis", "redis masters", "database"}

// Target identifies a lock and holds the clients of the servers that store it. Only the client of the recipe's service
// is needed.
//
// On ZooKeeper, Name is the parent of the lock's znodes, and must exist unless the recipe creates it. A scenario sets it up,
// but [Recipe.New] does not, so a Go program creates it before the first [Lock.Acquire].
type Target struct {
	Name     string // the lock's ZooKeeper directory, Redis key or database row name
	ZK       zk.Client
	Redis    []redis.Client // one client for each master
	Database database.Client
	Lease    time.Duration // time to live of an unrenewed lock in Redis or a database
}
