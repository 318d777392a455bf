package lifeline

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A line is a life up to one moment.
type line struct {
	view.Lifetime
	now         trace.Time
	isSilent    bool // it is open, but its client does not keep it alive
	isHolder    bool // it has the lock according to the servers, or its client thinks so
	isInOverlap bool // its client is one of too many holders
	isSuccessor bool // it follows a life that its client did not close
	wasAwaited  bool // its expiry has let a waiter acquire the lock at this moment
}

// linesAt returns the lives that have begun, except those that their clients have closed and replaced.
func (r *Run) linesAt(c *trace.Cursor) (lines []*line) {
	state, servers := c.State(), view.ServersAt(c)
	holders := holdersAt(c)
	successors := map[*view.Lifetime]bool{}
	lines = make([]*line, 0, len(r.index.All))
	for _, life := range r.index.All {
		if life.Start().Event >= c.N() {
			break
		}
		l := &line{Lifetime: life.UpTo(c.N()), now: state.At, isSuccessor: successors[life]}
		if l.Ending == view.Closed && l.Next != nil {
			continue
		}
		successors[l.Next] = true
		l.wasAwaited = c.N() == r.vacancy.End+1 && l.hasExpired() && l.End.Event == r.vacancy.Expiry
		if l.Ending == view.NotEnded && l.Client != trace.NoNode {
			l.isSilent = l.hasLostClient(state, servers) || l.missesHeartbeats()
		}
		l.isHolder = holders.believesBy(l) || holders.isGrantedBy(l)
		l.isInOverlap = holders.believesBy(l) && slices.Contains(holders.conflicting, l.Client)
		lines = append(lines, l)
	}
	return lines
}

// holders describes who has a lock at one moment.
type holders struct {
	acquisitions map[trace.Node]int // the latest event at which each client that thinks it holds a lock has acquired one
	conflicting  []trace.Node
	claims       []view.Claim
}

func holdersAt(c *trace.Cursor) holders {
	procs := c.State().Procs
	h := holders{acquisitions: map[trace.Node]int{}, conflicting: c.Trace().Conflicting(procs)}
	for _, l := range c.Trace().Summary().Landmarks {
		if l.Kind == trace.AcquiredMark && l.Event < c.N() && procs[l.Node].IsHolder() {
			h.acquisitions[l.Node] = l.Event
		}
	}
	for _, claim := range view.At(c).Claims() {
		if claim.First {
			h.claims = append(h.claims, claim)
		}
	}
	return h
}

// believesBy reports whether a client thinks that it holds a lock that it acquired with a line, which may have expired since.
func (h holders) believesBy(l *line) bool {
	acquisition, believes := h.acquisitions[l.Client]
	wasReplaced := l.Next != nil && l.Next.Start().Event <= acquisition
	return believes && l.Start().Event <= acquisition && !wasReplaced && l.Ending != view.Closed
}

// isGrantedBy reports whether a line keeps a granted claim alive, as that of a crashed holder does.
func (h holders) isGrantedBy(l *line) bool {
	isFormer := l.Next != nil
	return l.Ending == view.NotEnded && slices.ContainsFunc(h.claims, func(c view.Claim) bool {
		return c.Owner == l.Client && c.Former == isFormer
	})
}

// hasLostClient reports whether the client cannot reach a server, or no longer uses this session or lease.
func (l *line) hasLostClient(state *trace.State, servers *view.Servers) bool {
	p := state.Procs[l.Client]
	hasCrashed := slices.ContainsFunc(l.Faults, func(f view.ClientFault) bool { return f.Kind == fault.Crash })
	isDisconnected := l.isSession() && p.ConnState == trace.Disconnected
	isAbandoned := hasCrashed || l.Next != nil
	isUnreachable := p.Health != trace.Alive || isDisconnected || servers.CutOff(state, l.Client)
	return isAbandoned || isUnreachable
}

// missesHeartbeats reports whether a session's heartbeat is overdue. Clients send one after a third of the timeout.
func (l *line) missesHeartbeats() bool {
	return l.isSession() && l.now.Sub(l.LastContact().At) > l.Timer().Length/2
}

func (l *line) isSession() bool { return l.Session != 0 }

func (l *line) hasExpired() bool { return l.Ending == view.TimedOut || l.Ending == view.Forced }

func (l *line) isHealthy() bool { return l.Ending == view.NotEnded && !l.isSilent }

// lastTrouble returns the latest event that has threatened or expired the life, or -1.
func (l *line) lastTrouble() int {
	latest := -1
	if len(l.Faults) > 0 {
		latest = l.Faults[len(l.Faults)-1].Event
	}
	switch {
	case l.hasExpired():
		return l.End.Event
	case l.isSilent:
		return max(latest, l.LastContact().Event)
	}
	return latest
}

// choose returns at most n lines, the one with the latest trouble first. The first rows go to the trouble that concerns the lock,
// or else to the latest. The next go to the other holders in an overlap, to the latest trouble, and to one healthy line, which shows
// what the others lack.
func choose(lines []*line, n int) []*line {
	slices.SortStableFunc(lines, compareByTrouble)
	var chosen []*line
	add := func(isWanted func(*line) bool) {
		for _, l := range lines {
			if len(chosen) < n && !slices.Contains(chosen, l) && isWanted(l) {
				chosen = append(chosen, l)
			}
		}
	}
	add(func(l *line) bool { return l.wasAwaited })
	add(func(l *line) bool { return l.isHolder && !l.isHealthy() })
	add(func(*line) bool { return len(chosen) == 0 })
	add(func(l *line) bool { return l.isInOverlap })
	add(func(l *line) bool { return l == lines[0] })
	add(func(l *line) bool { return l.isHealthy() && !slices.ContainsFunc(chosen, (*line).isHealthy) })
	add(func(*line) bool { return true })
	slices.SortStableFunc(chosen, compareByTrouble)
	return chosen
}

func compareByTrouble(a, b *line) int {
	return cmp.Or(
		trueFirst(a.wasAwaited, b.wasAwaited),
		cmp.Compare(b.lastTrouble(), a.lastTrouble()),
		trueFirst(a.isHealthy(), b.isHealthy()),
		trueFirst(a.isSuccessor, b.isSuccessor),
		trueFirst(a.isHolder, b.isHolder),
	)
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func compareByClient(a, b *line) int {
	return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Start().Event, b.Start().Event))
}

// name returns the name of a line. It distinguishes the lines of one client.
func (r *Run) name(t *trace.Trace, l *line) string {
	name := t.Name(l.Client)
	switch {
	case l.Client == trace.NoNode:
		name = l.Key
	case r.hasManyKeys:
		name += " " + l.Key
	}
	switch {
	case l.Next != nil:
		return msg.T("name.old", "name", name)
	case l.isSuccessor:
		return msg.T("name.new", "name", name)
	}
	return name
}
