package trace

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/trace/fault"
	"lockstep/zk"
)

// State is the state of a run at one moment. It is a set of registers, and each [Change] sets one of them, so events
// can be applied and undone. A State obtained from a cursor is valid only until the cursor moves.
type State struct {
	At              Time        // time of the last event applied
	Procs           []Proc      // indexed by node; for a server, only Health is meaningful
	SourcePositions []SourcePos // each node's recipe position at its latest request or wait; cleared by a phase change
	Counts          Counts
	Znodes          map[ZnodeKey]Znode
	Watches         map[WatchKey]bool
	Sessions        map[int64]Session
	Links           map[LinkKey]Link
	Keys            map[KeyID]Key
	ServerRoles     map[Node]ServerRole
	ServerStatuses  map[Node]ServerStatus
	InFlight        map[int]bool // indexes of the Send events whose messages are in flight
}

func newState() *State {
	return &State{
		Znodes:         map[ZnodeKey]Znode{},
		Watches:        map[WatchKey]bool{},
		Sessions:       map[int64]Session{},
		Links:          map[LinkKey]Link{},
		Keys:           map[KeyID]Key{},
		ServerRoles:    map[Node]ServerRole{},
		ServerStatuses: map[Node]ServerStatus{},
		InFlight:       map[int]bool{},
	}
}

// Clone returns a deep copy of s.
func (s *State) Clone() *State {
	c := *s
	c.Procs = slices.Clone(s.Procs)
	c.SourcePositions = slices.Clone(s.SourcePositions)
	c.Znodes = maps.Clone(s.Znodes)
	c.Watches = maps.Clone(s.Watches)
	c.Sessions = maps.Clone(s.Sessions)
	c.Links = maps.Clone(s.Links)
	c.Keys = maps.Clone(s.Keys)
	c.ServerRoles = maps.Clone(s.ServerRoles)
	c.ServerStatuses = maps.Clone(s.ServerStatuses)
	c.InFlight = maps.Clone(s.InFlight)
	return &c
}

// Holders returns the processes that believe they hold a lock, in node order.
func (s *State) Holders() []Node {
	var nodes []Node
	for n, p := range s.Procs {
		if p.IsHolder() {
			nodes = append(nodes, Node(n))
		}
	}
	return nodes
}

// ExceedsPermits reports whether procs has any [Trace.Conflicting] holders.
func (t *Trace) ExceedsPermits(procs []Proc) bool { return len(t.Conflicting(procs)) > 0 }

// Conflicting returns the holders among procs that violate mutual exclusion, in node order. They hold a lock whose permits
// are exceeded, or the same resource of a multi-lock as another.
func (t *Trace) Conflicting(procs []Proc) []Node {
	holders := (&State{Procs: procs}).Holders()
	all := t.overPermits(procs, holders)
	for _, c := range contests(procs, holders) {
		all = append(all, c.holders...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// overPermits returns those of the holders that hold a lock whose permits they exceed.
func (t *Trace) overPermits(procs []Proc, holders []Node) (all []Node) {
	for lock, permits := range t.Permits {
		taken := 0
		for _, n := range holders {
			taken += procs[n].Holds.Permits(lock, permits)
		}
		if taken > permits {
			all = append(all, slices.DeleteFunc(slices.Clone(holders), func(n Node) bool { return !procs[n].Holds.Contains(lock) })...)
		}
	}
	return all
}

// EnclosingLock returns name if it is one of the run's locks, or else the nearest ancestor of name that is a lock. It
// returns "" if there is none.
func (t *Trace) EnclosingLock(name string) string {
	for path := name; path != ""; path = zk.Parent(path) {
		if _, ok := t.Permits[path]; ok {
			return path
		}
		if path == "/" {
			break
		}
	}
	return ""
}

// LockOf returns the lock that a znode or key belongs to: its enclosing lock, or else the run's only lock. It returns
// "" if the lock is unknown.
func (t *Trace) LockOf(name string) string {
	if lock := t.EnclosingLock(name); lock != "" {
		return lock
	}
	for only := range t.Permits {
		if len(t.Permits) == 1 {
			return only
		}
	}
	return ""
}

// FaultOf returns the fault that e records, in the form that a script uses. The peer is included only if the run has
// several servers.
func (t *Trace) FaultOf(e *Event) fault.Fault {
	f := fault.Fault{Kind: e.Fault, Node: t.Name(e.Node), By: e.By, Operation: e.Text}
	servers := 0
	for _, info := range t.Nodes {
		if info.Role == Server {
			servers++
		}
	}
	if servers > 1 || e.Peer != NoNode && t.Nodes[e.Peer].Role == Resource {
		f.Peer = t.Name(e.Peer)
	}
	return f
}

// Root returns the deepest path that contains every lock. That is the lock's own path if there is one lock, and "/" if
// there are none.
func (t *Trace) Root() string {
	root := ""
	for lock := range t.Permits {
		if root == "" {
			root = lock
		}
		for root != lock && root != "/" && !strings.HasPrefix(lock, root+"/") {
			root = zk.Parent(root)
		}
	}
	return cmp.Or(root, "/")
}

// Children returns the sorted paths of a znode's children on the given server.
func (s *State) Children(server Node, path string) []string {
	var children []string
	for k := range s.Znodes {
		if k.Server == server && k.Path != path && zk.Parent(k.Path) == path {
			children = append(children, k.Path)
		}
	}
	slices.Sort(children)
	return children
}

// footprint estimates the size of a copy of s in bytes. The estimate determines how often snapshots are taken.
func (s *State) footprint() int {
	return 72*len(s.Procs) + 120*len(s.Znodes) + 64*len(s.Watches) + 80*len(s.Sessions) +
		40*len(s.Links) + 80*len(s.Keys) + 24*len(s.ServerRoles) + 24*len(s.InFlight)
}

// Client returns the process that owns a session, or NoNode if the session is unknown.
func (s *State) Client(session int64) Node {
	if record, ok := s.Sessions[session]; ok && session != 0 {
		return record.Client
	}
	return NoNode
}

// ZnodesOn returns a new map with the znodes of one server, by path.
func (s *State) ZnodesOn(server Node) map[string]Znode {
	znodes := map[string]Znode{}
	for key, z := range s.Znodes {
		if key.Server == server {
			znodes[key.Path] = z
		}
	}
	return znodes
}

// HasReplica reports whether any server replicates a master, even if it is down.
func (s *State) HasReplica() bool {
	for _, role := range s.ServerRoles {
		if role.Kind == Replica {
			return true
		}
	}
	return false
}
