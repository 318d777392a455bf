package parttable

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file checks the finale's ticks against the raw events. It knows the finale's script, and shares no code with the judge.

// A moment is an event with the state just before it.
type moment struct {
	trace.Event
	before *trace.State
}

// A stretch is a range of a run's moments.
type stretch struct {
	trace   *trace.Trace
	moments []moment
}

func stretchOf(t *trace.Trace, from, to int) stretch {
	s, c := stretch{trace: t}, t.Cursor()
	for c.Seek(from); c.N() < to; {
		before := c.State().Clone()
		e, _ := c.Next()
		s.moments = append(s.moments, moment{*e, before})
	}
	return s
}

func (s stretch) node(name string) trace.Node {
	n, _ := s.trace.NodeNamed(name)
	return n
}

// after returns the first moment that matches, and the stretch after it. The moment is nil if there is none.
func (s stretch) after(matches func(moment) bool) (*moment, stretch) {
	i := slices.IndexFunc(s.moments, matches)
	if i < 0 {
		return nil, stretch{trace: s.trace}
	}
	return &s.moments[i], stretch{s.trace, s.moments[i+1:]}
}

func (s stretch) has(matches func(moment) bool) bool { return slices.ContainsFunc(s.moments, matches) }

// enters matches the moment at which a client goes from one phase to another.
func enters(client trace.Node, from, to trace.ProcPhase) func(moment) bool {
	return func(m moment) bool {
		return slices.ContainsFunc(m.Changes, func(change trace.Change) bool {
			c, ok := change.(*trace.ProcChange)
			return ok && c.Node == client && c.Old.Phase == from && c.New.Phase == to
		})
	}
}

func (s stretch) acquires(client string) func(moment) bool {
	return enters(s.node(client), trace.Acquiring, trace.Holding)
}

func injects(kind fault.Kind) func(moment) bool {
	return func(m moment) bool { return m.Kind == trace.Fault && m.Fault == kind }
}

// znodesOf returns the paths below the lock that belong to a client's session on the leader.
func znodesOf(state *trace.State, client trace.Node) (paths []string) {
	for key, z := range state.Znodes {
		isOwn := z.Owner != 0 && z.Owner == state.Procs[client].Session && strings.HasPrefix(key.Path, scenarios.Root+"/")
		if isOwn && state.ServerRoles[key.Server].Kind == trace.Leading && state.Procs[key.Server].Health == trace.Alive {
			paths = append(paths, key.Path)
		}
	}
	return paths
}

// evidence holds a test for each part of the finale.
var evidence = []func(s stretch) bool{
	func(s stretch) bool { // A holder crashes.
		crash, rest := s.after(injects(fault.Crash))
		return crash != nil && crash.before.Procs[crash.Node].IsHolder() && rest.has(s.acquires("c2"))
	},
	func(s stretch) bool { // The reply to create is lost.
		lost, rest := s.after(func(m moment) bool { return m.Kind == trace.Lost && m.Msg.Class == trace.Reply })
		if lost == nil || lost.Node != s.node("c2") || lost.Msg.Err != "" {
			return false
		}
		own := znodesOf(lost.before, lost.Node)
		isForOwn := slices.Contains(own, lost.Msg.Text) || lost.Msg.Op == trace.Multi && len(own) > 0
		held, _ := rest.after(s.acquires("c2"))
		if held == nil {
			return false
		}
		isLastCreated := len(znodesOf(held.before, lost.Node)) == len(own) // so the reply was not for an earlier marker
		return isForOwn && isLastCreated && rest.has(s.acquires("c3"))
	},
	func(s stretch) bool { // A waiter gives up.
		c1, c2 := s.node("c1"), s.node("c2")
		start, waiting := s.after(enters(c2, trace.Idle, trace.Acquiring))
		if start == nil {
			return false
		}
		timeout, rest := waiting.after(func(m moment) bool { return m.At.Sub(start.At).Seconds() >= 3 })
		if timeout == nil || !timeout.before.Procs[c1].IsHolder() {
			return false
		}
		isQueue := slices.ContainsFunc(znodesOf(timeout.before, c1), func(path string) bool { return strings.Contains(path, "00000") })
		isQueued := len(znodesOf(timeout.before, c2)) > 0 || !isQueue
		givesUp := enters(c2, trace.Acquiring, trace.Idle)
		return isQueued && s.has(givesUp) && !s.has(s.acquires("c2")) && rest.has(s.acquires("c3"))
	},
	func(s stretch) bool { // A partitioned holder writes late.
		c1 := s.node("c1")
		cut, rest := s.after(injects(fault.Cut))
		successor, rest := rest.after(s.acquires("c2"))
		if cut == nil || successor == nil || !cut.before.Procs[c1].IsHolder() {
			return false
		}
		hasExpired := successor.before.Sessions[cut.before.Procs[c1].Session].State == trace.SessionTimeout
		isRejected := rest.has(func(m moment) bool {
			return m.Kind == trace.Send && m.Msg.Class == trace.Accessed && m.Peer == c1 && m.Msg.Op == trace.Set && m.Msg.Err != ""
		})
		hasToken := s.has(func(m moment) bool { return m.Node == c1 && m.Msg.HasToken() })
		isWithheld := rest.has(func(m moment) bool { return m.Node == c1 && strings.HasSuffix(m.Text, "does not write") })
		return hasExpired && (isRejected || hasToken && isWithheld)
	},
	func(s stretch) bool { // The leader is killed.
		c2 := s.node("c2")
		crash, rest := s.after(injects(fault.Crash))
		released, rest := rest.after(enters(c2, trace.Releasing, trace.Idle))
		if crash == nil || released == nil {
			return false
		}
		isLeader := crash.before.ServerRoles[crash.Node].Kind == trace.Leading
		hasLeader := slices.ContainsFunc(s.trace.Nodes, func(n trace.NodeInfo) bool {
			return s.node(n.Name) != crash.Node && released.before.ServerRoles[s.node(n.Name)].Kind == trace.Leading
		})
		older := len(znodesOf(s.moments[0].before, c2)) // such as a marker
		isClean := hasLeader && len(znodesOf(released.before, c2)) == older
		keepsNoZnode := len(znodesOf(crash.before, c2)) == older
		isHandedOver := rest.has(s.acquires("c3")) || released.before.Procs[s.node("c3")].Phase != trace.Acquiring
		return isLeader && crash.before.Procs[c2].IsHolder() && (isClean || keepsNoZnode) && isHandedOver
	},
}

// hasNoFailure reports whether no job fails, no deposit is overwritten, and no two clients with open sessions hold the lock.
func (s stretch) hasNoFailure() bool {
	read := map[trace.Node]int64{}
	balance := int64(0)
	for _, m := range s.moments {
		live := 0
		for _, proc := range m.before.Procs {
			if proc.IsHolder() && m.before.Sessions[proc.Session].State == trace.SessionOpen {
				live++
			}
		}
		if live > 1 || m.Kind == trace.Phase && slices.ContainsFunc(m.Changes, fails) {
			return false
		}
		if m.Kind != trace.Send || m.Msg.Class != trace.Accessed || m.Msg.Err != "" {
			continue
		}
		if m.Msg.Op == trace.Set && read[m.Peer] != balance {
			return false
		}
		balance = m.Msg.Number
		read[m.Peer] = balance
	}
	return true
}

func fails(change trace.Change) bool {
	c, ok := change.(*trace.ProcChange)
	return ok && c.New.Phase == trace.Failed
}

func TestEveryTickHasEvidence(t *testing.T) {
	tier.Slow(t)
	ticks := 0
	for _, file := range append(glob(t, answers+"harden.*.star", 30), glob(t, "testdata/*.star", 15)...) {
		rec := playFinale(t, file)
		all := rec.Result.Parts
		for i, p := range all {
			status, reason := CellOf(p).Status, ReasonOf(p).Text
			namesClient := p.Reason.Client != "" && strings.Contains(reason, p.Reason.Client)
			if status != Open && !namesClient {
				t.Errorf("%s: %q is %s, but %q names no client", filepath.Base(file), p.Title, p.Outcome, reason)
			}
			if status != Held {
				continue
			}
			ticks++
			end := rec.Trace.Len()
			if i+1 < len(all) {
				end = all[i+1].Event
			}
			if s := stretchOf(rec.Trace, p.Event, end); !evidence[i](s) || !s.hasNoFailure() {
				t.Errorf("%s: the events do not show that %q is %s", filepath.Base(file), p.Title, p.Outcome)
			}
		}
	}
	if ticks < 150 {
		t.Errorf("checked only %d ticks", ticks)
	}
}

// The tests above would be worthless if they accepted every part.
func TestEvidenceRejectsMissedFaults(t *testing.T) {
	for name, index := range map[string]int{"keeps-one-znode": 1, "slow-to-queue": 2, "steal": 3, "holds-notoken": 3, "release-if-connected": 4} {
		rec := playFinale(t, "testdata/"+name+".star")
		end := rec.Trace.Len()
		if index+1 < len(rec.Result.Parts) {
			end = rec.Result.Parts[index+1].Event
		}
		if evidence[index](stretchOf(rec.Trace, rec.Result.Parts[index].Event, end)) {
			t.Errorf("%s: part %d has evidence", name, index+1)
		}
	}
}
