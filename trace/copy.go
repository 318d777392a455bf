// Package tracecopy copies the contents of one trace to another.
package tracecopy

import "lockstep/trace"

// ApplyChange records a change of another trace as one of the latest event of t.
func ApplyChange(t *trace.Trace, change trace.Change) {
	switch c := change.(type) {
	case *trace.ProcChange:
		t.SetProc(c.Node, c.New)
	case *trace.ZnodeChange:
		t.SetZnode(c.Key.Server, c.Key.Path, c.New)
	case *trace.WatchChange:
		t.SetWatch(c.Key, c.Armed)
	case *trace.SessionChange:
		t.SetSession(c.ID, c.New)
	case *trace.SpotChange:
		t.SetSpot(c.Node, c.New)
	case *trace.LinkChange:
		t.SetLink(c.Key, c.New)
	case *trace.DutyChange:
		t.SetDuty(c.Server, c.New)
	case *trace.KeyChange:
		t.SetKey(c.Key.Server, c.Key.Name, c.New)
	case *trace.ReportChange:
		t.SetReport(c.Server, c.New)
	}
}
