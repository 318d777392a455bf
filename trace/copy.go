package trace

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
