// Package servicetraits holds the part of each service's descriptor that views need. It depends only on the trace, so it also
// describes saved runs and recordings of real clients, which may have no recipe.
package servicetraits

import "lockstep/trace"

// Traits describes a service's data and guarantees.
type Traits struct {
	Messages string // suffix that selects the service's message variants; see package i18n

	Tree         bool // the data is a tree of znodes; otherwise the trace shows it as keys
	Rows         bool // the data is a table
	Statements   bool // requests are SQL statements
	Channels     bool // a client can subscribe to a channel
	Sessions     bool // a client has a session, which survives reconnection and ends by expiry
	Leases       bool // a lock expires unless its lease is renewed
	Transactions bool // the server rolls back a connection's work when the connection closes
	Durable      bool // acknowledged writes always survive a crash
}

// The traits of each service.
var (
	ZooKeeper = &Traits{Messages: "zookeeper", Tree: true, Sessions: true}
	Redis     = &Traits{Messages: "redis", Channels: true, Leases: true}
	Database  = &Traits{Messages: "database", Rows: true, Statements: true, Leases: true, Transactions: true, Durable: true}

	All = []*Traits{ZooKeeper, Redis, Database}
)

// Of returns the traits of a trace's service, which it identifies by the roles of the servers. It returns ZooKeeper if
// no server has a Redis or database role.
func Of(t *trace.Trace) *Traits {
	for _, d := range t.Head().ServerRoles {
		switch d.Kind {
		case trace.Master, trace.Replica:
			return Redis
		case trace.Database:
			return Database
		}
	}
	return ZooKeeper
}

// BoundsDeadlines reports whether the session deadlines in t are only upper bounds, because they depend on the clocks of real
// ZooKeeper servers. The trace of such a run begins with an inferred set-up.
func BoundsDeadlines(t *trace.Trace) bool {
	if !t.Kept() || t.Len() == 0 {
		return false
	}
	first := t.Cursor().At(0)
	return first.Inferred && first.Work.Kind == trace.SetUp
}

// ExpiredKey returns the key or row that expires in e, whether or not it has an owner. It reports false for any other event.
func ExpiredKey(e *trace.Event) (key string, ok bool) {
	if e.Kind == trace.Work && e.Work.Kind == trace.KeyExpires { // the key names no owner
		return e.Work.Path, true
	}
	return e.Key, ExpiresOwnedKey(e)
}

// ExpiresOwnedKey reports whether e is the expiry of a key or row that has an owner, which is e.Peer.
func ExpiresOwnedKey(e *trace.Event) bool { return e.Kind == trace.Expired && e.Key != "" }
