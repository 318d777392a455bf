package follow

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// The znodes and watches in the trace are those of the simulated server. This file confirms them on the real one, so that a verdict
// can cite them as the server's state.

// compareState ends the run with a difference unless the real server is in the state that the trace shows.
func (r *Run) compareState() {
	state := r.world.Trace().Head()
	for _, id := range slices.Sorted(maps.Keys(r.sessions)) {
		if s := r.sessions[id]; s.isConnected && !s.ended && !r.isOver() {
			r.awaitEvents(s)
			r.rejectExtraEvent(id)
		}
	}
	for _, w := range distinctWatches(state) {
		if r.hasComparableWatches(w.session) {
			r.compareWatch(w, true)
		}
	}
	for _, p := range state.Procs {
		if r.hasComparableWatches(p.Session) && p.Waits() && p.WaitOn != "" && !hasWatch(state, p.Session, p.WaitOn) {
			r.compareWatch(watch{p.Session, p.WaitOn, zk.WatcherAny}, false)
		}
	}
	if !r.isOver() {
		r.compareTree(leaderZnodes(r.world.Trace(), state))
	}
}

// hasComparableWatches reports whether a session must have the same watches on both servers. The real server keeps those of a lost
// connection, and fires others before a lagging follower does.
func (r *Run) hasComparableWatches(id int64) bool {
	s := r.sessions[id]
	return s != nil && s.isConnected && !s.ended && !r.lags(s)
}

// A watch is a session's watch as the real server stores it.
type watch struct {
	session int64 // simulated ID
	path    string
	kind    zk.WatcherType
}

// distinctWatches returns each watch of a state once. The trace can list one twice, because it tells the servers of an ensemble
// apart, and a data watch from a watch on a missing znode.
func distinctWatches(state *trace.State) (all []watch) {
	for _, key := range sortedWatches(state) {
		all = append(all, watch{key.Session, key.Path, watcherType(key.Kind)})
	}
	return slices.Compact(all)
}

func sortedWatches(state *trace.State) []trace.WatchKey {
	return slices.SortedFunc(maps.Keys(state.Watches), func(a, b trace.WatchKey) int {
		return cmp.Or(cmp.Compare(a.Session, b.Session), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind))
	})
}

// watcherType returns the type of a one-time watch. Only the shell sets other watches, and its sessions are not followed.
func watcherType(kind trace.WatchKind) zk.WatcherType {
	if kind == trace.ChildWatch {
		return zk.WatcherChildren
	}
	return zk.WatcherData
}

func hasWatch(state *trace.State, session int64, path string) bool {
	for key := range state.Watches {
		if key.Session == session && key.Path == path {
			return true
		}
	}
	return false
}

// compareWatch finds out whether the server has a watch by removing it, so it can be called only once for each, at the end of the
// run. The request checkWatches cannot tell, because before ZooKeeper 3.9 any session's watch on the path satisfies it.
func (r *Run) compareWatch(w watch, isExpected bool) {
	if r.isOver() {
		return
	}
	describe := func(isSet bool) string {
		if isSet {
			return "watched by " + r.clientOf(w.session)
		}
		return "not watched by " + r.clientOf(w.session)
	}
	code := r.do(r.sessions[w.session], &wire.RemoveWatchesRequest{Path: w.path, Type: w.kind}).hdr.Err
	switch {
	case code != zk.OK && code != zk.ErrNoWatcher:
		r.fail(fmt.Errorf("checking the watch on %s: %w", w.path, code))
	case (code == zk.OK) != isExpected:
		r.differ(realverdict.Difference{Kind: realverdict.State, Subject: w.path, Real: describe(!isExpected), Simulated: describe(isExpected)})
	}
}

// leaderZnodes returns the znodes of the leader or the only server, by path, without the root.
func leaderZnodes(t *trace.Trace, state *trace.State) map[string]trace.Znode {
	server := t.Server()
	for n, role := range state.ServerRoles {
		if role.Kind == trace.Leading {
			server = n
		}
	}
	znodes := state.ZnodesOn(server)
	delete(znodes, "/")
	return znodes
}

// compareTree compares each znode with its real counterpart. Their numbers of children reveal a znode that only the real server has.
func (r *Run) compareTree(znodes map[string]trace.Znode) {
	const format = "version=%d numChildren=%d ephemeralOwner=%#x"
	for _, path := range slices.Sorted(maps.Keys(znodes)) {
		z := znodes[path]
		d := realverdict.Difference{Kind: realverdict.State, Subject: path, Simulated: fmt.Sprintf(format, z.Version, z.Children, r.realSession(z.Owner))}
		stat, err := r.stat(path)
		switch {
		case errors.Is(err, zk.ErrNoAuth): // since 3.8.4, a stat needs the permission to read
			continue
		case err == nil:
			d.Real = fmt.Sprintf(format, stat.Version, stat.NumChildren, stat.EphemeralOwner)
		case !errors.Is(err, zk.ErrNoNode):
			r.fail(err)
		}
		if d.Real != d.Simulated {
			r.differ(d)
			return
		}
	}
}

func (r *Run) stat(path string) (zk.Stat, error) {
	_, reply, err := r.admin.Do(&wire.ExistsRequest{Path: r.root.Resolve(path)})
	if err != nil {
		return zk.Stat{}, err
	}
	return reply.(*zk.StatReply).Stat, nil
}

// blameSweep replaces a difference with its cause, if the real server has deleted a container or TTL znode by its own clock.
func (r *Run) blameSweep() {
	if r.difference == nil || r.err != nil || r.ctx.Err() != nil {
		return
	}
	t := r.world.Trace()
	c := t.Cursor()
	c.Seek(r.boundary)
	before, after := leaderZnodes(t, c.State()), leaderZnodes(t, t.Head())
	for _, path := range slices.Sorted(maps.Keys(before)) {
		if _, isKept := after[path]; !isKept || !before[path].Mode.CanBeSwept() {
			continue
		}
		if _, err := r.stat(path); errors.Is(err, zk.ErrNoNode) {
			r.difference = &realverdict.Difference{Kind: realverdict.Sweep, Event: r.boundary, Subject: path}
			return
		}
	}
}
