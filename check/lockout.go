package check

import (
	"cmp"
	"slices"

	"lockstep/check/internal/store"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
)

// lockedOut looks for a lock that has become unavailable for good, which a timeout in acquire would otherwise hide.
// It returns a client that times out although nothing else is left to happen, or -1. The client must be about to
// acquire, or blocked on a watch: one that polls may simply have used up its time earlier.
func (m *model) lockedOut(w *world, enabled []move) (who int) {
	who = slices.IndexFunc(w.clients, func(c clientState) bool { return c.Busy })
	if who < 0 || !w.clients[who].Fresh && !w.clients[who].Watching {
		return -1
	}
	for i, c := range w.clients {
		if len(c.Holds) > 0 || c.Busy && i != who {
			return -1
		}
	}
	renewed := slices.ContainsFunc(w.server.Records, func(r store.Record) bool { return r.Expires() })
	for _, mv := range enabled {
		_, isFault := mv.fault()
		switch {
		case isFault, mv.byClient() && int(mv.client) == who, mv.kind == proceed, mv.kind == fire && renewed:
		default:
			return -1
		}
	}
	s := m.runAlone(w, who)
	for c := &s.w.clients[who]; c.Proc.Phase == trace.Acquiring && !s.abandoned; {
		mv, ok := s.next(4 * maxSoloMoves)
		if !ok && len(s.path) == 4*maxSoloMoves && len(s.due) > 0 { // a long timeout: skip to its end
			mv, ok = move{fire, uint8(who), uint16(slices.Index(s.due, slices.Max(s.due)))}, true
			s.path, s.slept = append(s.path, mv), true
		} else if !ok {
			mv, ok = s.next(5 * maxSoloMoves)
		}
		if !ok {
			break
		}
		if s.apply(s.w, mv); mv.kind == fire && !renewed { // it may have given a TTL to what was in its way
			for k, r := range s.w.server.Records {
				if r.Kind == store.Volatile && !m.protected(s.w, k) {
					s.apply(s.w, move{kind: expireRecord, arg: uint16(k)})
					break
				}
			}
		}
	}
	if !s.abandoned || !s.slept {
		return -1
	}
	return who
}

// confirmLockOut lets a client run alone until its acquire fails. The script keeps only the start of a long wait.
func (r *replay) confirmLockOut(c *counterexample) {
	const maxTimers, maxShown = 200_000, 15
	node, abandoned, shown := trace.Node(c.client), r.abandoned, len(r.script)+maxShown
	for range maxTimers {
		r.script = r.script[:min(len(r.script), shown)]
		if r.abandoned > abandoned || r.err != nil || r.model.ctx.Err() != nil || len(r.holds[c.client]) > 0 {
			break
		}
		timers := r.world.Timers(node, "wake")
		if _, sent := r.inFlight(r.serverNode(0), node); sent {
			r.take(r.serverNode(0), node)
			r.deliver(c.client)
		} else if held := r.world.BlockTimers(node); len(held) > 0 && !slices.ContainsFunc(timers, func(t sim.Choice) bool { return t.Due <= r.world.Now() }) {
			r.fireOnServer(c.client, r.world.Meaning(held[0]))
			r.deliver(c.client)
		} else if len(timers) > 0 {
			first := slices.MinFunc(timers, func(a, b sim.Choice) int { return cmp.Compare(a.Due, b.Due) })
			r.fireTimer(node, scenarios.Step{Count: 1 + slices.Index(timers, first)})
		} else {
			break
		}
	}
	if r.abandoned > abandoned {
		r.report(c.violation)
	}
}
