package status

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// The state of a run does not show why a client with a granted claim is still inside acquire. This file finds that in the
// events of its current call.

// maxLookBack is the number of events in which that evidence is sought.
const maxLookBack = 5000

var waitCommand = trace.Command("WAIT")

// callEvents iterates over the events since client n called acquire, the latest first.
func (m moment) callEvents(n trace.Node) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		for i := m.cursor.N() - 1; i >= max(0, m.cursor.N()-maxLookBack); i-- {
			e := m.cursor.At(i)
			beginsCall := e.Kind == trace.Phase && e.Node == n
			if beginsCall || !yield(&e) {
				return
			}
		}
	}
}

// lacksAcknowledgement reports whether client n's latest WAIT command is unanswered, or has found too few replicas.
func (m moment) lacksAcknowledgement(n trace.Node) bool {
	if m.state.Counts.Requests[waitCommand] == 0 {
		return false
	}
	isOthersTurn := func(c view.Claim) bool { return c.First && c.Owner != n }
	if !m.view.HasLock(n) && slices.ContainsFunc(m.view.Claims(), isOthersTurn) {
		return false
	}
	acknowledged := int64(-1)
	for e := range m.callEvents(n) {
		switch {
		case e.Node != n || e.Msg.Purpose != trace.WaitForReplicas:
		case e.Kind == trace.Recv:
			acknowledged = e.Msg.Number
		case e.Kind == trace.Send:
			return acknowledged < replicasWanted(e.Msg.Text)
		}
	}
	return false
}

// replicasWanted returns the first argument of a WAIT command, or 0 if that is no number.
func replicasWanted(command string) int64 {
	words := strings.Fields(command)
	if len(words) < 2 {
		return 0
	}
	count, _ := strconv.ParseInt(words[1], 10, 64)
	return count
}

// pollsForOwnZnode reports whether client n retries for a mutex that its own znode has taken. It either holds the lock already,
// or has failed to create that znode again, as it may after a lost reply.
func (m moment) pollsForOwnZnode(n trace.Node) bool {
	p := m.state.Procs[n]
	own := m.view.ClaimOf(n)
	polls := p.Waits() && p.WaitOn == ""
	isMutex := m.cursor.Trace().Permits[p.LatestHold.Lock] == 1
	if !polls || !isMutex || !m.view.HasLock(n) || !view.IsZnode(own.Name) {
		return false
	}
	isForWantedLock := m.cursor.Trace().LockOf(own.Lock) == p.LatestHold.Lock
	isNested := p.Holds.Contains(p.LatestHold.Lock)
	awaitsTurn := !isNested && lockname.IsSequential(own.Name) // its next try will find it at the front
	if !isForWantedLock || awaitsTurn {
		return false
	}
	changesOwnZnode := func(change trace.Change) bool {
		c, ok := change.(*trace.ZnodeChange)
		return ok && c.Key.Path == own.Name
	}
	for e := range m.callEvents(n) {
		isTry := e.Kind == trace.Recv && e.Peer == n && e.Msg.Class == trace.Request
		isRefusal := e.Kind == trace.Send && e.Peer == n && e.Msg.Path == own.Name && e.Msg.Err == nodeExists
		switch {
		case slices.ContainsFunc(e.Changes, changesOwnZnode): // earlier tries have met another znode
			return false
		case isRefusal, isNested && isTry:
			return true
		}
	}
	return false
}

// nodeExists is the error of a create whose path is taken, as a trace stores it.
const nodeExists = "NodeExists"
