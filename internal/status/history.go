package status

import (
	"slices"
	"time"

	"lockstep/trace"
	"lockstep/trace/view"
)

// maxExplained limits the product of a run's events and nodes up to which [Waits] replays it.
const maxExplained = 300_000

// A Wait is one call of acquire.
type Wait struct {
	Client   trace.Node
	Lock     string
	From, To trace.Time
	End      *trace.ProcChange // the change that ended it, or nil if the run ended first
	Reason   string            // the text of the event with that change
	Periods  []Period          // in order of their start
}

// A Period is a part of a wait with one obstacle. All the times at which the lock was simply held form one period.
type Period struct {
	Obstacle
	From, To trace.Time
	Length   time.Duration // without the gaps between holders
	Renewals int           // times that an attempt to reconnect renewed the session of its [Wait.Culprit]
}

// Waits returns every wait of a run, in order of their start. It returns nil if the run is too large.
func Waits(t *trace.Trace) (waits []*Wait) {
	if t.Len()*len(t.Nodes) > maxExplained {
		return nil
	}
	c, open := t.Cursor(), map[trace.Node]*Wait{}
	var obstacles []Obstacle // nil if they are out of date
	for c.N() < t.Len() {
		from, to := c.State().At, c.At(c.N()).At
		if to > from && len(open) > 0 {
			if obstacles == nil {
				v := view.At(c)
				obstacles = Obstacles(t, v, All(c, v))
			}
			for n, w := range open {
				o := obstacles[n]
				if o.Cause == Unknown && c.State().Procs[n].View == trace.Connecting { // it has yet to get a session
					o = Obstacle{Cause: Stalled, Condition: Disconnected}
				}
				w.extend(o, from, to)
			}
		}
		e, _ := c.Next()
		if len(e.Changes) > 0 {
			obstacles = nil
		}
		if e.Kind == trace.Recv && e.Msg.Class == trace.Open && !e.Msg.New && slices.ContainsFunc(e.Changes, extendsSession) {
			for _, w := range open {
				w.countRenewal(e.Peer, e.At)
			}
		}
		for _, change := range e.Changes {
			p, ok := change.(*trace.ProcChange)
			if !ok {
				continue
			}
			switch w, requests := open[p.Node], Own(p.New).Requests; {
			case w == nil && requests:
				open[p.Node] = &Wait{Client: p.Node, Lock: p.New.Part.Lock, From: e.At, To: t.End()}
				waits = append(waits, open[p.Node])
			case w != nil && !requests:
				end := *p // the cursor reuses its events
				w.To, w.End, w.Reason = e.At, &end, e.Text
				delete(open, p.Node)
			}
		}
	}
	return waits
}

// extend records that the wait had an obstacle between two times.
func (w *Wait) extend(o Obstacle, from, to trace.Time) {
	if o.Cause == Deadlocked && len(o.Owners) == 1 { // whether or not its claim has reached the front
		o.Cause = OwnClaim
	}
	i := slices.IndexFunc(w.Periods, func(p Period) bool {
		same := p.Path == o.Path && p.Outage == o.Outage && p.Condition == o.Condition && slices.Equal(p.Owners, o.Owners)
		return p.Cause == o.Cause && (o.Cause == Held || o.Cause == Unknown || same && p.To == from)
	})
	if i < 0 {
		i = len(w.Periods)
		w.Periods = append(w.Periods, Period{Obstacle: o, From: from})
	}
	p := &w.Periods[i]
	p.To = to
	p.Length += to.Sub(from)
	p.Owners = slices.Compact(slices.Sorted(slices.Values(slices.Concat(p.Owners, o.Owners))))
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
		if l.Mark == trace.ExpiryMark && l.Node == n && l.Event < m.cursor.N() && removesClaim(m.cursor.At(l.Event)) {
			return false // the usual case, which needs no search
		}
	}
	for i := m.cursor.N() - 1; i >= 0; i-- {
		for _, change := range m.cursor.At(i).Changes {
			switch c := change.(type) {
			case *trace.ZnodeChange:
				if c.New.Mode != trace.NoZnode && c.New.Maker == n && t.EnclosingLock(c.Key.Path) != "" && m.state.Znodes[c.Key].Children == 0 {
					return false
				}
			case *trace.KeyChange:
				if c.New.Kind != trace.NoKey && slices.Contains(t.Owners(c.New), n) {
					return false
				}
			case *trace.ProcChange:
				if c.Node == n && c.New.Holds == "" && c.Old.Phase != trace.Acquiring {
					return true
				}
			}
		}
	}
	return false
}

// removesClaim reports whether an expiry removes a key or a znode.
func removesClaim(e trace.Event) bool {
	return e.Key != "" || slices.ContainsFunc(e.Changes, func(c trace.Change) bool { _, ok := c.(*trace.ZnodeChange); return ok })
}
