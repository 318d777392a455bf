package overview

import (
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// isCopyKnown reports whether there is evidence for what [owners] returns. A real ZooKeeper server must have listed the znodes
// that grant the lock. A report without them proves nothing, because it may be older than they are.
func (r *run) isCopyKnown(c *trace.Cursor, server trace.Node) bool {
	if !r.isPolled {
		return true
	}
	report := c.State().ServerStatuses[server]
	listed := report.Ephemerals()
	if listed == nil {
		return false
	}
	v := view.At(c)
	v.Servers().Shown = server
	for path, session := range listed {
		if c.State().Znodes[trace.ZnodeKey{Server: server, Path: path}].Owner != session {
			return false // it may still have an earlier holder's znode
		}
	}
	for _, claim := range v.Claims() {
		if claim.First && listed[claim.Name] == 0 {
			return false
		}
	}
	return true
}

// hasKnownCopy reports whether a server is known to store a client's lock.
func (r *run) hasKnownCopy(c *trace.Cursor, server, client trace.Node) bool {
	return hasCopy(c, server, client) && r.isCopyKnown(c, server)
}

// reconnectionCell returns the time from the crash until a server accepts a client again. An election closes every connection,
// so that is the first reply after it, and is timed more precisely than any report.
func (r *run) reconnectionCell() Cell {
	c := r.before(r.outage.crash)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == trace.Recv && e.Msg.Class == trace.Opened {
			return Cell{Text: tenths(e.At.Sub(r.outage.at))}
		}
	}
	return Cell{Text: "-"}
}

// reportedConclusion replaces the script's conclusion, which can rely on what only the simulator sees.
func (r *run) reportedConclusion() string {
	who := r.trace.Name(r.outage.holder)
	if r.outage.fate == kept {
		return msg.T("conclusion.reported", "who", who)
	}
	return msg.T("conclusion.unreported", "who", who)
}
