package findings

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// changedUnrelated finds a request that writes to or deletes a znode that is not part of the lock.
func (j *judge) changedUnrelated() []Finding {
	if j.Unrelated == nil {
		return nil
	}
	c := j.Trace.Cursor()
	c.Seek(j.From)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
			if !isWriteOrDeletion(z) || !slices.Contains(j.Unrelated, z.Key.Path) {
				continue
			}
			if client := j.history().Requester(e); client != trace.NoNode && !j.isOperatorDeletion(e) {
				f := j.violation(UnrelatedZnode, e.N, client)
				f.Path = z.Key.Path
				return []Finding{f}
			}
		}
	}
	return nil
}

func isWriteOrDeletion(c *trace.ZnodeChange) bool {
	return c.Old.Mode != trace.NoZnode && (c.New.Mode == trace.NoZnode || c.New.Version != c.Old.Version)
}

// missingZnode detects a client that acquires the lock without having created the promised znode. After a fault, it may have
// lost that znode.
func (j *judge) missingZnode() []Finding {
	if j.Znode == "" {
		return nil
	}
	for _, a := range j.history().Acquisitions {
		if a.End < j.From || j.disturbance(a.Client, a.End) != "" {
			continue
		}
		if z, exists := newestZnodes(j.history().After(a.End))[j.Znode]; !exists || z.Creator != a.Client {
			f := j.violation(MissingZnode, a.End, a.Client)
			f.Path = j.Znode
			return []Finding{f}
		}
	}
	return nil
}

// newestZnodes returns the znodes of the most up-to-date running server, by path.
func newestZnodes(c *trace.Cursor) map[string]trace.Znode {
	return c.State().ZnodesOn(view.ServersAt(c).Shown)
}

// A Leftover is a znode that remains at the end of a run, although the client that created it has finished with the lock.
type Leftover struct {
	Path   string
	Client trace.Node
}

// leftover returns the first such znode that nothing is about to delete, or nil.
func (j *judge) leftover() *Leftover {
	end := j.end()
	znodes := newestZnodes(end)
	for _, path := range slices.Sorted(maps.Keys(znodes)) {
		z := znodes[path]
		isClaim := z.Creator != trace.NoNode && z.Children == 0 && j.Trace.EnclosingLock(path) != ""
		if isClaim && !willBeRemoved(end.State(), z) && j.hasFinishedWithLock(end, z.Creator) {
			return &Leftover{path, z.Creator}
		}
	}
	return nil
}

// hasFinishedWithLock reports whether a client has crashed, or does nothing more about the lock. A job that
// fails still releases its holds afterwards.
func (j *judge) hasFinishedWithLock(end *trace.Cursor, n trace.Node) bool {
	p := end.State().Procs[n]
	if p.Health == trace.Crashed {
		return true
	}
	isBusy := p.IsHolder() || slices.Contains([]trace.ProcPhase{trace.Acquiring, trace.Releasing, trace.Running}, p.Phase)
	isPreparing := status.All(end, view.At(end))[n].IsPreparing
	involvesClient := func(e trace.Event) bool { return e.Node == n || e.Peer == n }
	return !isBusy && !isPreparing && !slices.ContainsFunc(messagesInFlight(end), involvesClient)
}

// willBeRemoved reports whether the server will delete a znode by itself: in a sweep, or with a session that no client
// keeps alive.
func willBeRemoved(state *trace.State, z trace.Znode) bool {
	switch {
	case z.Mode.CanBeSwept():
		return z.Children == 0
	case z.Mode == trace.EphemeralZnode:
		return !slices.ContainsFunc(state.Procs, func(p trace.Proc) bool { return p.Session == z.Owner && isConnected(p) })
	}
	return false
}

func isConnected(p trace.Proc) bool { return p.Health == trace.Alive && p.ConnState == trace.Connected }
