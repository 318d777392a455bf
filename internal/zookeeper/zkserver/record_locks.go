package zkserver

import (
	"maps"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// Recorded clients do not declare their locks, so the recorder infers them from requests.
// An ephemeral sequential znode makes its parent a lock. Any other ephemeral znode is itself a
// lock if it is named like one or if two sessions compete for it.

// clientPath is a map key that pairs a client with the path of a znode.
type clientPath struct {
	client trace.Node
	path   string
}

// detectContention checks whether the request m competes for a lock that consists of a single znode. If so, it records
// the client as a contender. A request competes if it tries to create an ephemeral znode that another session owns. It
// also competes if another session owned that znode when the client accessed it earlier.
func (r *recorder) detectContention(c *tracedClient, m trace.Msg) {
	if m.Class != trace.Request {
		return
	}
	use := clientPath{c.node, printable(m.Path)}
	z := r.trace.Head().Znodes[trace.ZnodeKey{Server: r.node, Path: use.path}]
	ownedByOther := z.Mode == trace.EphemeralZnode && z.Owner != c.session
	switch {
	case m.Op == trace.Create && m.Mode == trace.EphemeralZnode && !m.Append:
		if lockname.IsSequential(use.path) {
			r.nonSequential[use.path] = true
		}
		if ownedByOther || r.sawOwned[use] {
			r.addContender(c.node, trace.Hold{Lock: use.path}, 1)
		}
	case ownedByOther && !lockname.IsSequential(use.path), ownedByOther && r.nonSequential[use.path]:
		r.sawOwned[use] = true
	}
}

// inferLock determines which lock, if any, a client's ephemeral znode belongs to, and records the client as a contender
// for that lock.
func (r *recorder) inferLock(client trace.Node, path string) {
	if !lockname.IsSequential(path) || r.nonSequential[path] {
		if r.trace.Permits[path] > 0 || lockname.IsLockPath(path) {
			r.addContender(client, trace.Hold{Lock: path}, 1)
		}
		return
	}
	hold, permits := trace.Hold{Lock: zk.Parent(path)}, 1
	if _, shared := lockname.Classify(zk.Base(path)); shared {
		hold.Share, permits = 1, trace.Unlimited
	}
	r.addContender(client, hold, permits)
}

func (r *recorder) addContender(client trace.Node, hold trace.Hold, permits int) {
	known := r.trace.Permits[hold.Lock]
	// Enforce the limit here too, because one multi request can add many locks before flush checks it.
	if known == 0 && len(r.trace.Permits) >= r.limits.Locks {
		return
	}
	if known < permits {
		r.trace.Permits = maps.Clone(r.trace.Permits) // snapshots share the map
		r.trace.Permits[hold.Lock] = permits
	}
	p := r.trace.Head().Procs[client]
	p.LatestHold = hold
	r.trace.SetProc(client, p)
}
