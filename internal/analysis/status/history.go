package status

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// maxExplained limits the product of a run's events and nodes up to which [Waits] replays it.
const maxExplained = 300_000

// A Wait is one call of acquire.
type Wait struct {
	Client   trace.Node
	Lock     string
	From, To trace.Time
	End      *trace.ProcChange // the change that ended it, or nil if the run ended first
	TimedOut bool              // it ended because the client gave up
	Periods  []Period          // in order of their start

	StartEvent int
	EndEvent   int // valid if End is set
}

// Spans reports whether the client is in this wait just before an event.
func (w *Wait) Spans(event int) bool {
	return w.StartEvent < event && (w.End == nil || event <= w.EndEvent)
}

// IsTimeout reports whether e records that a client has given up its wait, after a timeout or on an order.
func IsTimeout(e *trace.Event) bool { return fact.EndsInGivingUp(e) }

// A Period is a part of a wait with one obstacle.
type Period struct {
	Obstacle
	Hindrance     Hindrance
	Vacant        bool // the cause is unknown, and no client thinks that it holds the lock
	LacksMajority bool // it is Vacant, and the client can reach no majority of the independent masters
	From, To      trace.Time
	Event         int // the number of events before it
	Renewals      int // times that an attempt to reconnect renewed the session of its [Wait.Culprit]
}

// Length returns the duration of the period.
func (p Period) Length() time.Duration { return p.To.Sub(p.From) }

// Waits returns every wait of a run, in order of their start. It returns nil if the run is too large.
func Waits(t *trace.Trace) (waits []*Wait) {
	if t.Len()*len(t.Nodes) > maxExplained {
		return nil
	}
	c := t.Cursor()
	open := map[trace.Node]*Wait{}
	unwinding := map[trace.Node]*Wait{} // their clients release their other locks before they say why the wait has ended
	var current []Period                // by client, without their times; nil if they are out of date
	for c.N() < t.Len() {
		from, to := c.State().At, c.At(c.N()).At
		if to > from && len(open) > 0 {
			if current == nil {
				current = periodsAt(c)
			}
			for n, w := range open {
				w.extend(current[n], c.N(), from, to)
			}
		}
		e, _ := c.Next()
		if len(e.Changes) > 0 {
			current = nil
		}
		resumesSession := e.Kind == trace.Recv && e.Msg.Class == trace.Open && !e.Msg.New
		if resumesSession && slices.ContainsFunc(e.Changes, extendsSession) {
			for _, w := range open {
				w.countRenewal(e.Peer, e.At)
			}
		}
		for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
			if w := unwinding[p.Node]; w != nil && p.New.Phase != trace.Releasing {
				w.TimedOut = IsTimeout(e)
				delete(unwinding, p.Node)
			}
			w := open[p.Node]
			switch requests := OfProcess(p.New).Requests; {
			case w == nil && requests:
				open[p.Node] = &Wait{Client: p.Node, Lock: p.New.LatestHold.Lock, From: e.At, To: t.End(), StartEvent: e.N}
				waits = append(waits, open[p.Node])
			case w != nil && !requests:
				end := *p // the cursor reuses its events
				w.To = e.At
				w.End = &end
				w.EndEvent = e.N
				w.TimedOut = IsTimeout(e)
				delete(open, p.Node)
				if p.New.Phase == trace.Releasing {
					unwinding[p.Node] = w
				}
			}
		}
	}
	return waits
}

// periodsAt returns the period in which each client's wait is at the cursor, indexed by node and without its times.
func periodsAt(c *trace.Cursor) []Period {
	v := view.At(c)
	state := c.State()
	clients := All(c, v)
	periods := make([]Period, len(clients))
	for n, o := range Obstacles(c.Trace(), v, clients) {
		p := Period{Obstacle: o}
		proc := state.Procs[n]
		switch {
		case !clients[n].Requests:
		case o.Cause == Unknown && proc.ConnState == trace.Connecting: // it has yet to get a session
			p.Obstacle = Obstacle{Cause: Stalled, Condition: Disconnected}
		case o.Cause == Unknown:
			p.Vacant = !slices.ContainsFunc(state.Procs, func(other trace.Proc) bool {
				return other.IsHolder() && other.Holds.Contains(proc.LatestHold.Lock)
			})
			p.LacksMajority = p.Vacant && lacksMajority(state, trace.Node(n))
		case o.Cause == Deadlocked && len(o.Owners) == 1: // whether or not its claim has reached the front
			p.Cause = OwnClaim
		case o.Cause.isOrdinary() && o.Claim.First:
			p.findHindrance(v, clients)
		}
		periods[n] = p
	}
	return periods
}

// lacksMajority reports whether there are several independent masters, and a client can reach at most half of them.
func lacksMajority(state *trace.State, client trace.Node) bool {
	masters := view.Masters(state)
	reached := slices.DeleteFunc(slices.Clone(masters), func(n trace.Node) bool {
		return state.Procs[n].Health != trace.Alive || state.Links[trace.NewLinkKey(client, n)].Partitioned
	})
	return len(masters) > 1 && 2*len(reached) <= len(masters)
}

// A Hindrance keeps the only owner of a granted claim from releasing it.
type Hindrance uint8

const (
	Unhindered Hindrance = iota
	OwnerPaused
	OwnerExpired
	OwnerPartitioned
	OwnerDisconnected
	OwnerDelayed
)

// String returns the last part of the hindrance's message key.
func (h Hindrance) String() string {
	return [...]string{OwnerPaused: "paused", OwnerExpired: "expired", OwnerPartitioned: "partitioned",
		OwnerDisconnected: "disconnected", OwnerDelayed: "delayed"}[h]
}

var hindrances = map[Condition]Hindrance{Paused: OwnerPaused, Expired: OwnerExpired, CutOff: OwnerPartitioned, Disconnected: OwnerDisconnected}

// findHindrance narrows the period to the first of its owners that a fault holds up, if there is one.
func (p *Period) findHindrance(v *view.View, clients []Client) {
	for _, owner := range p.Owners {
		p.Hindrance = hindrances[clients[owner].Condition]
		if p.Hindrance == Unhindered && p.Cause == Preceded && isDelayed(v, owner) { // a holder's work needs no messages
			p.Hindrance = OwnerDelayed
		}
		if p.Hindrance != Unhindered {
			p.Owners = []trace.Node{owner}
			return
		}
	}
}

// isDelayed reports whether a fault delays the messages between a client and some server.
func isDelayed(v *view.View, client trace.Node) bool {
	return slices.ContainsFunc(v.Servers().Nodes, func(server trace.Node) bool {
		return v.State().Links[trace.NewLinkKey(client, server)].Delay > 0
	})
}

// extend records that the wait was in period p between two times, just before an event.
func (w *Wait) extend(p Period, event int, from, to trace.Time) {
	if last := len(w.Periods) - 1; last >= 0 && w.Periods[last].hasReasonOf(p) {
		w.Periods[last].To = to
		return
	}
	p.From, p.To = from, to
	p.Event = event
	w.Periods = append(w.Periods, p)
}

// hasReasonOf reports whether two periods differ at most in their times and claims.
func (p Period) hasReasonOf(other Period) bool {
	sameCause := p.Cause == other.Cause && p.Path == other.Path && p.Outage == other.Outage && p.Condition == other.Condition
	sameOwners := slices.Equal(p.Owners, other.Owners) && p.Hindrance == other.Hindrance
	if sameOwners && p.Hindrance != Unhindered { // it makes no difference that the owner has called release
		return true
	}
	return sameCause && sameOwners && p.Vacant == other.Vacant && p.LacksMajority == other.LacksMajority
}

func extendsSession(change trace.Change) bool {
	s, ok := change.(*trace.SessionChange)
	return ok && s.New.Deadline > s.Old.Deadline
}

// Culprit returns the one client whose claim or condition causes a period of the wait, or NoNode.
func (w *Wait) Culprit(p Period) trace.Node {
	switch {
	case p.Cause == Stalled:
		return w.Client
	case len(p.Owners) == 1:
		return p.Owners[0]
	}
	return trace.NoNode
}

// countRenewal records that a client's session is renewed at a time.
func (w *Wait) countRenewal(client trace.Node, at trace.Time) {
	for i := range w.Periods {
		if p := &w.Periods[i]; p.To == at && w.Culprit(*p) == client {
			p.Renewals++
		}
	}
}

// neverClaimed reports whether client n, which has no granted claim, has also had none since it requested the locks that
// it thinks it holds.
func (m moment) neverClaimed(n trace.Node) bool {
	t := m.cursor.Trace()
	for _, l := range slices.Backward(t.Summary().Landmarks) {
		if l.Kind == trace.ExpiryMark && l.Node == n && l.Event < m.cursor.N() && removesClaim(m.cursor.At(l.Event)) {
			return false // the usual case, which needs no search
		}
	}
	for i := m.cursor.N() - 1; i >= 0; i-- {
		for _, change := range m.cursor.At(i).Changes {
			switch c := change.(type) {
			case *trace.ZnodeChange:
				if m.isZnodeClaim(c, n) {
					return false
				}
			case *trace.KeyChange:
				if c.New.Kind != trace.NoKey && slices.Contains(t.Owners(c.New), n) {
					return false
				}
			case *trace.ProcChange:
				precedesRequests := c.New.Holds == "" && c.Old.Phase != trace.Acquiring
				if c.Node == n && precedesRequests {
					return true
				}
			}
		}
	}
	return false
}

// isZnodeClaim reports whether a change leaves or deletes a znode by which client n claims a lock. One that has children is
// only the parent of such znodes.
func (m moment) isZnodeClaim(c *trace.ZnodeChange, n trace.Node) bool {
	z := c.New
	if z.Mode == trace.NoZnode { // a client that has restarted may rely on a znode from before
		z = c.Old
	}
	isOwn := z.Mode != trace.NoZnode && z.Creator == n
	return isOwn && m.cursor.Trace().EnclosingLock(c.Key.Path) != "" && m.state.Znodes[c.Key].Children == 0
}

// removesClaim reports whether an expiry removes a key or a znode.
func removesClaim(e trace.Event) bool {
	changesZnode := func(c trace.Change) bool {
		_, ok := c.(*trace.ZnodeChange)
		return ok
	}
	return e.Key != "" || slices.ContainsFunc(e.Changes, changesZnode)
}
