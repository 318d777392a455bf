// Package replayable decides whether a real ZooKeeper can follow a run whose order of events the simulator chose, such as a
// counterexample or a branch. It also defines the reasons to refuse a replay on the real clock. It uses no network.
package replayable

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/internal/zookeeper/zkchroot"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

var messages = i18n.Area("verdict")

// DependsOnOrder reports whether a run depends on the simulator's order of events. Other runs use the real clock on real servers.
func DependsOnOrder(p *scenarios.Plan, moves []scenarios.Move) bool {
	return len(moves) > 0 || fixesOrder(p.Script)
}

// fixesOrder reports whether a script has a step that only the simulator can execute.
func fixesOrder(script []scenarios.ScriptStep) bool {
	return slices.ContainsFunc(script, func(s scenarios.ScriptStep) bool {
		switch s.Kind {
		case scenarios.Take, scenarios.Fire, scenarios.Skip, scenarios.ExpireFormer, scenarios.Finish, scenarios.OrderChildren:
			return true
		case scenarios.Until:
			return s.Until.State == scenarios.Happened
		}
		return fixesOrder(s.Do)
	})
}

// A Reason is the kind of a [Refusal].
type Reason string

const (
	OtherService  Reason = "service"
	ServerFault   Reason = "server-fault" // in an ensemble
	StaleRead     Reason = "stale-read"
	Sweep         Reason = "sweep"
	LargeSequence Reason = "sequence"
	AlreadyReal   Reason = "real"
	ShellSession  Reason = "shell"

	// These keep a run from being repeated on the real clock.
	UnsupportedFault Reason = "fault"
	PowerFailure     Reason = "power-failure"
	Incomplete       Reason = "incomplete"
	TooLong          Reason = "too-long"
	ExistingEnsemble Reason = "existing"
	EnsembleSize     Reason = "size"
)

// A Refusal says why real servers cannot repeat a run.
type Refusal struct {
	Reason Reason
	args   []any
}

// Error returns the reason in English.
func (r *Refusal) Error() string { return messages.English().T("refusal."+string(r.Reason), r.args...) }

// Text returns the reason in the display language.
func (r *Refusal) Text() string { return messages.T("refusal."+string(r.Reason), r.args...) }

// Refuse returns a [*Refusal]. args holds the names and values of the placeholders in its message.
func Refuse(reason Reason, args ...any) error { return &Refusal{reason, args} }

// Check returns a [*Refusal] if a real ZooKeeper cannot follow a run, and otherwise nil.
func Check(rec *scenarios.Recording) error {
	switch {
	case rec.Real():
		return Refuse(AlreadyReal)
	case rec.IsShell():
		return Refuse(ShellSession)
	case !service.Of(rec.Plan.Recipe.On).Tree:
		return Refuse(OtherService, "service", rec.Plan.Recipe.On.String())
	}
	if z, found := zkchroot.Unreachable(InitialTree(rec)); found {
		return Refuse(LargeSequence, "path", z.Path, "number", z.Next, "limit", zkchroot.MaxSequence)
	}
	return checkEvents(rec.Trace, len(rec.Plan.Servers) > 1)
}

// InitialTree returns the znodes that exist before a run starts.
func InitialTree(rec *scenarios.Recording) []zk.Znode {
	setup := rec.Plan.Setup(rec.Seed, false)
	return zk.InitialTree(setup.Locks, setup.Tree)
}

func checkEvents(t *trace.Trace, isEnsemble bool) error {
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch {
		case e.Kind == trace.Work && e.Work.Kind == trace.ZnodeReaped:
			return Refuse(Sweep, "path", e.Work.Path)
		case isEnsemble && IsServerFault(t, e):
			return Refuse(ServerFault, "fault", t.FaultOf(e).String())
		case isEnsemble && isStaleRead(c.State(), e):
			return Refuse(StaleRead, "client", t.Name(e.Peer), "path", e.Msg.Path)
		}
	}
	return nil
}

// IsServerFault reports whether an event is a fault of a server, or of the links between servers.
func IsServerFault(t *trace.Trace, e *trace.Event) bool {
	if e.Kind != trace.Fault || t.Nodes[e.Node].Role != trace.Server {
		return false
	}
	return e.Peer == trace.NoNode || t.Nodes[e.Peer].Role == trace.Server
}

// isStaleRead reports whether a server answers a read of a znode that differs from the leader's. The real server is always as new
// as the leader.
func isStaleRead(state *trace.State, e *trace.Event) bool {
	isRead := slices.Contains([]trace.Op{trace.Exists, trace.Get, trace.GetChildren}, e.Msg.Op)
	if e.Kind != trace.Send || e.Msg.Class != trace.Reply || !isRead {
		return false
	}
	own := state.Znodes[trace.ZnodeKey{Server: e.Node, Path: e.Msg.Path}]
	newest := state.Znodes[trace.ZnodeKey{Server: state.ServerRoles[e.Node].Of, Path: e.Msg.Path}]
	own.Creator, newest.Creator = trace.NoNode, trace.NoNode // not part of a reply
	return state.ServerRoles[e.Node].Kind == trace.Following && own != newest
}
