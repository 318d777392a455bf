package scene

import (
	"cmp"

	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/view"
)

// pathUsage summarizes how a run uses one path.
type pathUsage struct {
	path        string
	first, last int // event numbers that delimit the path's lifetime
	creator     trace.Node
	contested   bool // more than one client creates the path
	directory   bool
	watched     bool
}

// scan returns the usage of each path in the first maxLayoutEvents events, in order of appearance. It also records in l
// what those events reveal about the whole run.
func (l *Layout) scan() []*pathUsage {
	var order []*pathUsage
	byPath := map[string]*pathUsage{}
	sessions := map[trace.Node]int64{} // the current session of each client
	roles := trace.State{Duties: map[trace.Node]trace.Duty{}}
	c := l.trace.Cursor()
	for n := range min(l.trace.Len(), maxLayoutEvents) {
		use := func(path string) *pathUsage {
			if byPath[path] == nil {
				byPath[path] = &pathUsage{path: path, first: n, creator: trace.NoNode}
				order = append(order, byPath[path])
			}
			return byPath[path]
		}
		e, _ := c.Next()
		l.noteContact(e)
		l.clocks.note(c, e)
		if e.Kind == trace.Fault && e.Fault == fault.Crash && l.trace.Nodes[e.Node].Serves() {
			l.crashesServer = true
		}
		l.values.note(c, e)
		l.tokens.note(e)
		l.history.note(e)
		l.calls.note(c, e)
		l.exchanges.note(c, e)
		l.hasQueue = l.hasQueue || e.Msg.Append
		if e.Kind == trace.Fault && e.Fault == fault.Expire {
			l.forced[sessions[e.Node]] = n
		}
		for _, change := range e.Changes {
			switch change := change.(type) {
			case *trace.ZnodeChange:
				l.noteZnode(use(change.Key.Path), change.New, n)
				l.noteTTL(c, e, change)
			case *trace.ProcChange:
				sessions[change.Node] = change.New.Session
				l.lockRequests.note(e, change)
				l.notePhase(change.New.Phase)
				l.mixesHolds = l.mixesHolds || areMixed(change.New.Holds)
			case *trace.WatchChange:
				use(change.Key.Path).watched = true
			case *trace.KeyChange:
				l.noteRestartLoss(e, change)
				l.noteKey(use, change, e.At, len(view.Masters(&roles)) > 1)
			case *trace.DutyChange:
				roles.Duties[change.Server] = change.New
			}
		}
	}
	return order
}

// noteKey records a change to a key, if a client owns it or it is a lock or a counter. use returns the usage of a path.
func (l *Layout) noteKey(use func(path string) *pathUsage, change *trace.KeyChange, at trace.Time, hasIndependentMasters bool) {
	name, key := change.Key.Name, change.New
	owners := l.trace.Owners(key)
	if len(owners) == 0 && !l.isTokenlessLock(name, key) {
		if l.values.isCounter(name) && !hasIndependentMasters {
			use(name)
		}
		return
	}
	if key.Expires != trace.Forever {
		l.leases[name] = max(l.leases[name], key.Expires.Sub(at))
	}
	if !hasIndependentMasters {
		use(name)
		return
	}
	for _, owner := range owners {
		u := use(l.copiesPath(name, owner))
		u.creator = owner
		u.last = maxLayoutEvents
	}
}

// noteZnode records that event n leaves z at the path of u.
func (l *Layout) noteZnode(u *pathUsage, z trace.Znode, n int) {
	if z.Mode == trace.NoZnode {
		u.last = n
		l.deleted[u.path] = cmp.Or(l.deleted[u.path], n)
		return
	}
	hasNewCreator := u.creator != trace.NoNode && u.creator != z.Maker
	u.contested = u.contested || hasNewCreator
	u.directory = u.directory || !isLeaf(z)
	u.creator = z.Maker
	u.last = maxLayoutEvents // until a deletion is seen
}

// notePhase records what the phase of one client proves about the run.
func (l *Layout) notePhase(phase trace.ProcPhase) {
	runsRecipe := phase != trace.NotStarted && phase != trace.Idle
	l.hasRecipe = l.hasRecipe || runsRecipe
	l.hasLock = l.hasLock || phase == trace.Acquiring
}

// noteContact records the event if it shows that a client has turned to another server.
func (l *Layout) noteContact(e *trace.Event) {
	sendsRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
	isAccepted := e.Kind == trace.Recv && e.Msg.Class == trace.Opened && e.Msg.Err == "" // a mere attempt is no connection
	if !sendsRequest && !isAccepted {
		return
	}
	if earlier := l.contacts[e.Node]; len(earlier) == 0 || earlier[len(earlier)-1].server != e.Peer {
		l.contacts[e.Node] = append(earlier, contact{e.N, e.Peer})
	}
}

// isLeaf reports whether a znode has never had children, and either a client created it or it has data from the start.
func isLeaf(z trace.Znode) bool {
	isChildless := z.Children == 0 && z.Pzxid <= z.Czxid
	return isChildless && (z.Maker != trace.NoNode || isPreset(z))
}
