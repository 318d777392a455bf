package fromtrace

import (
	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/zk"
)

// NamingOf returns the naming of the znode that a cause concerns.
func NamingOf(t *trace.Trace, c cause.Cause) cause.Naming {
	if c.Znode == "" {
		return cause.UniqueName
	}
	r := read(t, nil)
	if z := r.znodeAt(c.Znode, r.last); z != nil {
		return r.namingOf(z)
	}
	for _, call := range r.calls { // a create that never arrived has left no znode
		create := latest(call.steps, func(s *step) bool { return s.Op == trace.Create && s.Path == c.Znode })
		if create != nil && !create.Sequential {
			return sharedNaming(r.Event(create.start).Msg.Mode)
		}
	}
	return cause.UniqueName
}

// CountQueues returns the number of parents in which the clients of a run have tried to create sequential znodes.
func CountQueues(t *trace.Trace) int {
	r := read(t, nil)
	parents := map[string]bool{}
	for _, c := range r.calls {
		for _, s := range c.steps {
			if s.Op == trace.Create && s.Sequential {
				parents[zk.Parent(s.Path+"0")] = true // the name may be only a number
			}
		}
	}
	for _, z := range r.claims { // those of a multi
		if z.isSequential() {
			parents[zk.Parent(z.Path)] = true
		}
	}
	return len(parents)
}

func (r *run) namingOf(z *znode) cause.Naming {
	switch {
	case z.IsParent: // the cause concerns the queue in it
		return cause.UniqueName
	case !z.isSequential():
		return sharedNaming(z.State.Mode)
	case z.State.Mode == trace.EphemeralZnode && r.mayLoseParent(z):
		return cause.RecycledName
	}
	return cause.UniqueName
}

func sharedNaming(mode trace.ZnodeMode) cause.Naming {
	if mode == trace.EphemeralZnode {
		return cause.SharedName
	}
	return cause.SharedPersistent
}

// mayLoseParent reports whether the parent of a znode may be deleted once it is empty. A lock that creates a parent may also
// delete it, in code that a failing run does not reach.
func (r *run) mayLoseParent(z *znode) bool {
	parent := r.znodeAt(zk.Parent(z.Path), z.Created)
	if parent == nil {
		return false
	}
	isFromClient := r.acquireOf(parent.creator(), r.last) != nil
	return isFromClient || parent.State.Mode == trace.ContainerZnode
}

// OwnZnodes returns the paths of the znodes with which a client has claimed the lock before an event.
func OwnZnodes(t *trace.Trace, client trace.Node, event int) (paths []string) {
	for _, a := range traceindex.Of(t).Attempts {
		if a.Client != client || a.Start > event {
			continue
		}
		for _, z := range a.Own {
			paths = append(paths, z.Path)
		}
	}
	return paths
}
