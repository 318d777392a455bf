package trace

import "iter"

// A Change records the old and new value of one register of a [State]. The implementations are [ProcChange] and the
// other Change types in this package.
type Change interface {
	apply(*State)
	revert(*State)
	encode(*encoder)
	json(*Trace) any
}

type (
	// ProcChange records a change to the state of a process or server.
	ProcChange struct {
		Node     Node
		Old, New Proc
	}
	// SourcePosChange records that a process moved to another line of its recipe.
	SourcePosChange struct {
		Node     Node
		Old, New SourcePos
	}
	// ZnodeChange records the creation, update or deletion of a znode.
	ZnodeChange struct {
		Key      ZnodeKey
		Old, New Znode
	}
	// WatchChange records that a watch was set or removed. The old value is !Armed.
	WatchChange struct {
		Key   WatchKey
		Armed bool
	}
	// SessionChange records a change to the server-side state of a session.
	SessionChange struct {
		ID       int64
		Old, New Session
	}
	// LinkChange records a change to the faults on a network link.
	LinkChange struct {
		Key      LinkKey
		Old, New Link
	}
	// KeyChange records a change to a Redis key or a database row.
	KeyChange struct {
		Key      KeyID
		Old, New Key
	}
	// ServerRoleChange records a change to a server's role in its cluster.
	ServerRoleChange struct {
		Server   Node
		Old, New ServerRole
	}
	// ServerStatusChange records a new status report from a real server.
	ServerStatusChange struct {
		Server   Node
		Old, New ServerStatus
	}
)

// put sets a register to value. The zero value means that the register is absent, so put deletes the map entry in that
// case.
func put[K, V comparable](registers map[K]V, key K, value V) {
	var zero V
	if value == zero {
		delete(registers, key)
	} else {
		registers[key] = value
	}
}

func (c *ProcChange) apply(s *State)          { s.Procs[c.Node] = c.New }
func (c *ProcChange) revert(s *State)         { s.Procs[c.Node] = c.Old }
func (c *SourcePosChange) apply(s *State)     { s.SourcePositions[c.Node] = c.New }
func (c *SourcePosChange) revert(s *State)    { s.SourcePositions[c.Node] = c.Old }
func (c *ZnodeChange) apply(s *State)         { put(s.Znodes, c.Key, c.New) }
func (c *ZnodeChange) revert(s *State)        { put(s.Znodes, c.Key, c.Old) }
func (c *WatchChange) apply(s *State)         { put(s.Watches, c.Key, c.Armed) }
func (c *WatchChange) revert(s *State)        { put(s.Watches, c.Key, !c.Armed) }
func (c *SessionChange) apply(s *State)       { put(s.Sessions, c.ID, c.New) }
func (c *SessionChange) revert(s *State)      { put(s.Sessions, c.ID, c.Old) }
func (c *LinkChange) apply(s *State)          { put(s.Links, c.Key, c.New) }
func (c *LinkChange) revert(s *State)         { put(s.Links, c.Key, c.Old) }
func (c *KeyChange) apply(s *State)           { put(s.Keys, c.Key, c.New) }
func (c *KeyChange) revert(s *State)          { put(s.Keys, c.Key, c.Old) }
func (c *ServerRoleChange) apply(s *State)    { put(s.ServerRoles, c.Server, c.New) }
func (c *ServerRoleChange) revert(s *State)   { put(s.ServerRoles, c.Server, c.Old) }
func (c *ServerStatusChange) apply(s *State)  { put(s.ServerStatuses, c.Server, c.New) }
func (c *ServerStatusChange) revert(s *State) { put(s.ServerStatuses, c.Server, c.Old) }

// applyEvent updates the counts and the set of in-flight messages for e. It does not apply e.Changes. delta is 1 when
// moving forwards and -1 when moving backwards.
func (s *State) applyEvent(e *Event, delta int) {
	s.Counts.addEvent(e, delta)
	switch e.Kind {
	case Send:
		put(s.InFlight, e.N, delta > 0)
	case Recv, Lost:
		put(s.InFlight, e.Cause, delta < 0)
	}
}

// ChangesOf iterates over the changes of type C.
func ChangesOf[C Change](changes []Change) iter.Seq[C] {
	return func(yield func(C) bool) {
		for _, change := range changes {
			if c, ok := change.(C); ok && !yield(c) {
				return
			}
		}
	}
}

// Apply records a change of another trace as one of the latest event of t.
func (t *Trace) Apply(change Change) {
	switch c := change.(type) {
	case *ProcChange:
		t.SetProc(c.Node, c.New)
	case *ZnodeChange:
		t.SetZnode(c.Key.Server, c.Key.Path, c.New)
	case *WatchChange:
		t.SetWatch(c.Key, c.Armed)
	case *SessionChange:
		t.SetSession(c.ID, c.New)
	case *SourcePosChange:
		t.SetSourcePos(c.Node, c.New)
	case *LinkChange:
		t.SetLink(c.Key, c.New)
	case *ServerRoleChange:
		t.SetServerRole(c.Server, c.New)
	case *KeyChange:
		t.SetKey(c.Key.Server, c.Key.Name, c.New)
	case *ServerStatusChange:
		t.SetServerStatus(c.Server, c.New)
	}
}
