package follow

import "lockstep/trace"

// realTrace returns the first events of a mirrored run, with real session IDs and zxids in place of those that the simulated
// servers recorded.
func (r *Run) realTrace(mirrored *trace.Trace, events int) *trace.Trace {
	t := trace.New(true)
	t.Permits = mirrored.Permits
	for _, n := range mirrored.Nodes {
		t.AddNode(n.Name, n.Role)
	}
	for _, a := range mirrored.Asides {
		if a.Before <= events {
			t.Asides = append(t.Asides, a)
		}
	}
	c := mirrored.Cursor()
	for n := range events {
		e := c.At(n)
		changes := e.Changes
		e.Changes = nil
		e.Msg.Zxid = r.zxids.real(e.Msg.Zxid)
		if e.Kind == trace.Work && e.Work.Kind == trace.Commits {
			e.Work.Number = r.zxids.real(e.Work.Number)
		}
		t.Add(&e)
		for _, change := range changes {
			r.applyChange(t, change)
		}
	}
	return t
}

func (r *Run) applyChange(t *trace.Trace, change trace.Change) {
	switch c := change.(type) {
	case *trace.ProcChange:
		p := c.New
		p.Session = r.realSession(p.Session)
		t.SetProc(c.Node, p)
	case *trace.ZnodeChange:
		z := c.New
		z.Owner = r.realSession(z.Owner)
		z.Czxid, z.Mzxid, z.Pzxid = r.zxids.real(z.Czxid), r.zxids.real(z.Mzxid), r.zxids.real(z.Pzxid)
		t.SetZnode(c.Key.Server, c.Key.Path, z)
	case *trace.WatchChange:
		key := c.Key
		key.Session = r.realSession(key.Session)
		t.SetWatch(key, c.Armed)
	case *trace.SessionChange:
		t.SetSession(r.realSession(c.ID), c.New)
	default:
		t.Apply(change)
	}
}
