package live

import (
	"sync"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Node is a client or a server. It persists across restarts.
type Node struct {
	ID        trace.Node
	Index     int // index in World.Clients or World.Servers
	Name      string
	IsServer  bool
	Life      trace.Health
	LastFault int        // trace event number of the latest fault, or -1
	Cond      *sync.Cond // broadcast after every fault; the backend also uses it for the node's connections
	Process   *Process   // the client's latest process; nil for a server or a client that has not started

	world            *World
	state            trace.Proc
	pos, recordedPos trace.SourcePos // current and last recorded position in the recipe
	wakePending      bool            // the main task has stopped waiting, but the trace does not show it yet
	clockSkew        time.Duration
	uniqueCount      int // number of calls to Env.Unique
}

// Link returns the link to another node.
func (n *Node) Link(peer *Node) *netfault.Link {
	key := trace.NewLinkKey(n.ID, peer.ID)
	if n.world.links[key] == nil {
		n.world.links[key] = new(netfault.Link)
	}
	return n.world.links[key]
}

// Reaches reports whether peer is running and the link to it is not cut.
func (n *Node) Reaches(peer *Node) bool { return peer.Life == trace.Alive && !n.Link(peer).Cut }

// TakeDrop reports whether a fault of the given kind, DropRequest or DropReply, is pending on the link to server. Such
// a fault affects only one message, so TakeDrop then clears it on all links of the node.
func (n *Node) TakeDrop(server *Node, kind fault.Kind) bool {
	if !n.Link(server).TakeDrop(kind) {
		return false
	}
	for _, other := range n.world.Servers {
		n.Link(other).TakeDrop(kind)
	}
	return true
}

// TakeReplyDrop is like [Node.TakeDrop] for the reply to an operation, to which the fault may be limited.
func (n *Node) TakeReplyDrop(server *Node, op trace.Op) bool {
	return !n.Link(server).Spares(op.String()) && n.TakeDrop(server, fault.DropReply)
}

// UpdateState applies update to the node's state, and records any change in the trace.
func (n *Node) UpdateState(update func(*trace.Proc)) {
	before := n.state
	update(&n.state)
	if now := n.state; now != before {
		n.world.Change(func(t *trace.Trace) { t.SetProc(n.ID, now) })
	}
}

// MarkWaiting records that the client is waiting on path. It does nothing if the trace already shows that, or if the
// client's state does not allow waiting; see [trace.Proc.CanWait].
func (n *Node) MarkWaiting(path string, cause int) {
	isRecorded := n.state.Waiting && n.state.WaitOn == path && !n.wakePending
	if n.state.CanWait() && !isRecorded {
		n.wakePending = false
		n.world.Add(trace.Event{Kind: trace.Wait, Node: n.ID, Peer: trace.NoNode, Cause: cause})
		n.UpdateState(func(s *trace.Proc) { s.Waiting, s.WaitOn = true, path })
	}
}

// MarkAwake records that the client is no longer waiting.
func (n *Node) MarkAwake() { n.UpdateState(func(s *trace.Proc) { s.Waiting, s.WaitOn = false, "" }) }

// endWait records the end of the main task's wait. A timer or an order has no event of its own, and the latest event is
// unrelated, so their effect is recorded with the client's next event.
func (n *Node) endWait(by sourceKind) {
	if by == firedByEvent {
		n.MarkAwake()
	} else {
		n.wakePending = n.state.Waiting
	}
}

// recordPending attaches the changes that had no event to e, which is the client's latest event.
func (n *Node) recordPending(e *trace.Event) {
	if n.wakePending && !e.Msg.Class.Heartbeat() {
		n.wakePending = false
		n.MarkAwake()
	}
	n.recordPos()
}

func (n *Node) recordPos() {
	if now := n.pos; now != n.recordedPos {
		n.recordedPos = now
		n.world.Change(func(t *trace.Trace) { t.SetSourcePos(n.ID, now) })
	}
}

func (n *Node) setLife(life trace.Health) {
	n.Life = life
	n.UpdateState(func(s *trace.Proc) {
		s.Health = life
		if life == trace.Crashed {
			s.Waiting, s.WaitOn = false, ""
		}
	})
}

// NewProcess returns a process of this client without any tasks.
func (n *Node) NewProcess() *Process {
	return &Process{Node: n, Cause: -1, world: n.world, orders: map[string]*Source{}, timers: map[*Source]*timer{}}
}

func (n *Node) start() error {
	p := n.NewProcess()
	if err := n.world.service.Connect(p); err != nil {
		return err
	}
	n.Process = p
	return nil
}
