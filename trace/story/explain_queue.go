package story

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"lockstep/trace"
	"lockstep/trace/view"
)

// This file explains the order of a lock's queue and which client waits for which.

// explainChildren explains what a client learns from a getChildren reply, usually its position in the queue.
func (x *explainer) explainChildren(e *trace.Event) {
	n, who := e.Node, x.name(e.Node)
	dir := origin(x.cursor, *e).Msg.Path
	claim := x.claimIn(dir, n)
	switch {
	case !x.listsQueue(e, dir, claim), claim == nil && slices.Contains(e.Msg.Names(), x.createdZnode(e)): // deleted since the reply
		names := slices.Sorted(slices.Values(e.Msg.Names()))
		for i, name := range names {
			names[i] = ShortName(name)
		}
		if total := int(e.Msg.Number); len(names) < total || total == 0 { // the trace truncates long lists
			names = []string{x.format(x.plural("listed.count", total), "n", fmt.Sprint(total))}
		}
		x.addToGroup(n, "listed.reads", "names", List(names))
		return
	case claim == nil:
		key := "listed.new"
		if x.createdZnode(e) != "" {
			key = "listed.without"
		}
		x.add(2, x.actionKey(key, n, e.N), "who", who)
		return
	case claim.Former && x.nextAction(n, e.N) == ".create":
		return
	case claim.Former:
		x.add(7, x.actionKey("listed.former", n, e.N), "who", who, "mine", ShortName(claim.Name))
		return
	}
	ahead := x.predecessors(e, claim)
	args := []string{"who", who, "mine", ShortName(claim.Name), "number", shortSequenceNumber(claim.Name), "count", fmt.Sprint(len(ahead))}
	switch {
	case len(ahead) == 0 && isSequential(claim.Name):
		x.holdExplained[n] = true
		x.add(6, "listed.lowest", args...)
		return
	case len(ahead) == 0:
		x.add(minorWeight, "listed.alone", args...)
		return
	case origin(x.cursor, *e).Msg.Watch: // the client watches all the children, not its predecessor
		x.addToGroup(n, "listed")
		return
	}
	last := ahead[len(ahead)-1]
	x.add(4, x.plural(x.actionKey("listed.behind", n, e.N), len(ahead)), append(args, "base", ShortName(last), "owner", x.creatorName(last))...)
}

// claimIn returns process n's claim among the children of dir, or nil if it has none.
func (x *explainer) claimIn(dir string, n trace.Node) *view.Claim {
	if main := x.view.ClaimOf(n); main == nil || trace.Parent(main.Name) == dir {
		return main
	}
	var found *view.Claim
	claims := x.view.Claims()
	for i := range claims {
		if c := &claims[i]; c.Owner == n && trace.Parent(c.Name) == dir && (found == nil || found.Former) {
			found = c
		}
	}
	return found
}

// listsQueue reports whether a getChildren reply for dir tells the client its position in a lock's queue. Otherwise the
// client is listing something else, such as the members of a group or a barrier.
func (x *explainer) listsQueue(list *trace.Event, dir string, claim *view.Claim) bool {
	numbered := claim != nil && isSequential(claim.Name)
	switch x.state.Procs[list.Node].Phase {
	case trace.Running:
		return numbered
	case trace.NotStarted: // a recorded client, which may use many locks from several threads
		names := list.Msg.Names()
		return numbered && (len(names) < int(list.Msg.Number) || slices.Contains(names, path.Base(claim.Name)))
	}
	return claim != nil || x.view.ClaimOf(list.Node) == nil || x.cursor.Trace().Places[dir] > 0
}

// predecessors returns the znodes that precede claim in a getChildren reply, in queue order. It uses the names in the
// reply, because some of the znodes may have been deleted since. If the trace truncated that list, it uses the current
// claims instead.
func (x *explainer) predecessors(list *trace.Event, claim *view.Claim) []string {
	var ahead []string
	if names := list.Msg.Names(); len(names) == int(list.Msg.Number) {
		for _, name := range names {
			if isSequential(name) && isSequential(claim.Name) && sequenceNumber(name) < sequenceNumber(claim.Name) {
				ahead = append(ahead, claim.Lock+"/"+name)
			}
		}
		slices.SortFunc(ahead, func(a, b string) int { return strings.Compare(sequenceNumber(a), sequenceNumber(b)) })
		return ahead
	}
	for _, c := range x.view.Claims() {
		if c.Name == claim.Name {
			break
		}
		if trace.Parent(c.Name) == trace.Parent(claim.Name) {
			ahead = append(ahead, c.Name)
		}
	}
	return ahead
}

// createdZnode returns the name of the znode that the receiver of a getChildren reply has created since it requested the
// lock, or "" if there is none.
func (x *explainer) createdZnode(list *trace.Event) string {
	for at := list.N - 1; at >= max(0, list.N-maxEvents); at-- {
		e := x.cursor.At(at)
		if e.Node != list.Node {
			continue
		}
		if e.Kind == trace.Recv && e.Msg.Op == trace.Create && e.Msg.Err == "" {
			return path.Base(e.Msg.Text)
		}
		if e.Kind == trace.Phase && slices.ContainsFunc(e.Changes, isLockRequest) {
			break
		}
	}
	return ""
}

// isLockRequest reports whether change records that a process starts requesting a lock.
func isLockRequest(change trace.Change) bool {
	p, ok := change.(*trace.ProcChange)
	return ok && p.New.WantsLock() && !p.Old.WantsLock()
}

// explainWait explains what process n waits for, and which other clients wait for the same znode.
func (x *explainer) explainWait(n trace.Node) {
	wait := x.view.Wait(n)
	watchers := x.view.Watchers(wait.On, false)
	args := []string{"base", ShortName(wait.On), "owner", x.creatorName(wait.On), "all", fmt.Sprint(len(watchers))}
	switch wait.Way {
	case view.WatchesData:
		x.add(7, "waits.change", append(args, "who", x.name(n))...)
	case view.WatchesChildren:
		switch all := len(x.view.Watchers(wait.On, true)); all {
		case 0: // the watch has already fired
		case 1:
			x.addToGroup(n, "waits.list.only", "path", wait.On)
		default:
			x.addToGroup(n, "waits.list", "path", wait.On, "all", fmt.Sprint(all))
		}
	case view.AwaitsCreation:
		if !x.state.Procs[n].WantsLock() { // the client is not acquiring a lock, so this is not a bug in the lock
			x.addToGroup(n, "waits.comes", args...)
			return
		}
		x.add(9, "waits.nobody", append(args, "who", x.name(n))...)
	case view.WatchFired:
		x.add(3, "waits.gone", append(args, "who", x.name(n))...)
	case view.Watches:
		c, cycle := &wait.Claim, x.view.Deadlock(n)
		switch {
		case len(cycle) == 1:
			x.add(9, "waits.itself", append(args, "who", x.name(n))...)
		case len(cycle) > 1 && !x.deadlockReported: // report the deadlock only once
			x.deadlockReported = true
			x.add(9, "waits.ring", append(args, "who", x.name(n), "names", List(nodeNames(x.cursor, cycle)))...)
		case len(watchers) == 1 && x.isPredecessor(c, n):
			x.add(7, "waits.before", append(args, "who", x.name(n))...)
		case len(watchers) == 1 && x.view.ClaimOf(n) != nil:
			x.add(7, "waits.only", append(args, "who", x.name(n))...)
		case c.Ends == trace.Forever:
			x.addToGroup(n, "waits.persistent", args...)
		case len(watchers) > 1:
			x.addToGroup(n, "waits.all", args...)
		default:
			x.addToGroup(n, "waits.first", args...)
		}
	}
}

// isPredecessor reports whether c immediately precedes a claim of process n in the queue.
func (x *explainer) isPredecessor(c *view.Claim, n trace.Node) bool {
	claims := x.view.Claims()
	at := slices.IndexFunc(claims, func(other view.Claim) bool { return other.Name == c.Name })
	return at >= 0 && at+1 < len(claims) && claims[at+1].Lock == c.Lock && claims[at+1].Owner == n
}

// creatorName returns the name of the client that created a znode, or a generic term if it is unknown.
func (x *explainer) creatorName(path string) string {
	for _, server := range append([]trace.Node{x.server}, x.servers.Nodes...) {
		if z := x.state.Znodes[trace.ZnodeKey{Server: server, Path: path}]; z.Mode != trace.NoZnode && z.Maker != trace.NoNode {
			return x.name(z.Maker)
		}
	}
	return x.format("somebody")
}
