package traceindex

import (
	"strings"

	"lockstep/trace"
)

// A Znode is one creation of a path. Moments are event numbers, or [Never]. Of several servers, the first to make a change counts.
type Znode struct {
	Path     string
	State    trace.Znode // as of its creation or its latest write
	IsParent bool        // it has had a child

	Created, Deleted int
	Writes           []int // the changes to its data

	// These are known only if an attempt has created the znode.
	Request trace.Msg // the create or multi
	Sent    int       // the client sent Request
	Lost    int       // the reply to Request was lost
}

// ExistsAfter reports whether the znode exists once the given event has occurred.
func (z *Znode) ExistsAfter(event int) bool {
	return z.Created <= event && (z.Deleted == Never || z.Deleted > event)
}

// A znodeID identifies a znode on every server, even if its path is used again.
type znodeID struct {
	path  string
	czxid int64
}

func (r *reader) readZnode(e *trace.Event, c *trace.ZnodeChange) {
	isReload := e.Kind == trace.Fault && e.Node == c.Key.Server // a crash or restart neither deletes nor writes
	if c.New.Mode == trace.NoZnode {
		if z := r.byID[znodeID{c.Key.Path, c.Old.Czxid}]; z != nil && z.Deleted == Never && !isReload {
			z.Deleted = e.N
		}
		return
	}
	id := znodeID{c.Key.Path, c.New.Czxid}
	z := r.byID[id]
	if z == nil {
		z = r.create(e.N, c)
		r.byID[id] = z
		r.Znodes = append(r.Znodes, z)
	}
	z.IsParent = z.IsParent || c.New.Children > 0
	if c.New.Version > z.State.Version {
		z.State = c.New
		if z.Deleted == Never && !isReload {
			z.Writes = append(z.Writes, e.N)
		}
	}
}

// create returns a new znode, and adds it to the attempt that requested it, if there is one.
func (r *reader) create(event int, c *trace.ZnodeChange) *Znode {
	z := &Znode{Path: c.Key.Path, State: c.New, Created: event, Deleted: Never, Sent: Never, Lost: Never}
	if req := r.latest[c.New.Creator]; req != nil && strings.HasPrefix(z.Path, req.msg.Path) { // a multi has no path
		z.Request = req.msg
		z.Sent = req.sent
		z.Lost = req.lost
		req.created = append(req.created, z)
		req.attempt.created = append(req.attempt.created, z)
	}
	return z
}
