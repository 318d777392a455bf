package realclock

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// standingAt returns how the clients stand in the state after a number of events.
func standingAt(t *trace.Trace, state *trace.State, events int) realverdict.EndState {
	s := realverdict.EndState{Acquired: []string{}, Holding: []string{}, Waiting: []string{}, Failed: []string{}, Expired: []string{}}
	failed, expired := map[trace.Node]bool{}, map[trace.Node]bool{}
	for _, l := range landmarksBefore(t, events) {
		switch l.Kind {
		case trace.AcquiredMark:
			s.Acquired = append(s.Acquired, t.Name(l.Node))
		case trace.FailedMark:
			failed[l.Node] = true
		case trace.ExpiryMark:
			expired[l.Node] = true
		}
	}
	for i, p := range state.Procs {
		n := trace.Node(i)
		if t.Nodes[n].Role != trace.Process {
			continue
		}
		if p.IsHolder() {
			s.Holding = append(s.Holding, t.Name(n))
		}
		if p.Phase == trace.Acquiring && p.Health != trace.Crashed {
			s.Waiting = append(s.Waiting, t.Name(n))
		}
		if failed[n] {
			s.Failed = append(s.Failed, t.Name(n))
		}
		if expired[n] {
			s.Expired = append(s.Expired, t.Name(n))
		}
	}
	return s
}

// fullStandingAt is like standingAt, but adds the aspects that take a pass over the trace.
func fullStandingAt(t *trace.Trace, events int) realverdict.EndState {
	c := t.Cursor()
	most := 0
	for _, l := range landmarksBefore(t, events) {
		if l.Kind == trace.AcquiredMark {
			c.Seek(l.Event + 1)
			most = max(most, len(c.State().Holders()))
		}
	}
	c.Seek(events)
	s := standingAt(t, c.State(), events)
	s.MaxHolders = min(most, t.Summary().MaxHolders) // the holders of different locks do not add up
	s.Violated = slices.ContainsFunc(t.Summary().Violations, func(o trace.Violation) bool { return o.Event < events })
	if account := view.AccountAt(t, events); account != nil {
		s.Lost = account.Lost()
	}
	return s
}

func landmarksBefore(t *trace.Trace, events int) []trace.Landmark {
	all := t.Summary().Landmarks
	n, _ := slices.BinarySearchFunc(all, events, func(l trace.Landmark, event int) int { return cmp.Compare(l.Event, event) })
	return all[:n]
}

// A renaming is a permutation that maps simulated clients to the real ones that have taken their places. The nil value renames
// no client.
type renaming map[string]string

// matchWinners returns the renaming in which the winner of each real acquisition takes the place of the simulated one.
func matchWinners(simulated, real []string) renaming {
	forward, backward := renaming{}, renaming{}
	assign := func(from, to string) {
		forward[from] = to
		backward[to] = from
	}
	for i := range min(len(simulated), len(real)) {
		// The client that stood for the real winner takes the place that the simulated winner leaves.
		displaced := backward.of(real[i])
		vacated := forward.of(simulated[i])
		assign(displaced, vacated)
		assign(simulated[i], real[i])
	}
	return forward
}

func (r renaming) of(client string) string { return cmp.Or(r[client], client) }

// matches reports whether the simulated clients become the real ones, in any order.
func (r renaming) matches(simulated, real []string) bool {
	isMissing := func(client string) bool { return !slices.Contains(real, r.of(client)) }
	return len(simulated) == len(real) && !slices.ContainsFunc(simulated, isMissing)
}

// compare returns the differences between two standings. If the clients race for the lock, it ignores who won.
func compare(simulated, real realverdict.EndState, isRace bool) *realverdict.Timed {
	t := &realverdict.Timed{Simulated: simulated, Real: real}
	winners := matchWinners(simulated.Acquired, real.Acquired)
	for _, aspect := range realverdict.Aspects {
		want, got := simulated.Values(aspect), real.Values(aspect)
		switch {
		case slices.Equal(want, got):
		case isRace && aspect == realverdict.Acquisitions && len(want) == len(got):
			t.OtherWinner = true
		case isRace && winners.matches(want, got):
			t.OtherWinner = true
		default:
			t.Differences = append(t.Differences, aspect)
		}
	}
	return t
}
