package check

import (
	"context"
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// A recipe does not declare which of its modes share the lock, or whether it is reentrant. This file finds that out by letting
// one client acquire a free lock.
//
// A lock counts as reentrant if a holder's second acquire sends no request, or records a different share without waiting. A
// violation in nested acquires then gives a warning. If the second acquire succeeds in another way, the verdict lists an
// assumption instead.

// A soloGrant is what a client gets from a series of acquires without a release.
type soloGrant struct {
	holds []client.Hold // one for each acquire; nil if one failed, or if any but the first had to wait

	// These describe the last acquire.
	askedServer   bool
	changedServer bool
}

// grantAlone lets one client make the acquires in turn.
func grantAlone(ctx context.Context, p *scenarios.Plan, acquires ...scenarios.JobTask) (g soloGrant) {
	if unsearchableReason(p, &Options{}) != "" {
		return soloGrant{}
	}
	var job []scenarios.JobTask
	for _, acquire := range acquires {
		job = append(job, acquire, scenarios.JobTask{Does: "hold", For: briefHold})
	}
	p = alone(p, job)
	p.Invariants = nil // invariants may name any client
	m, err := newModel(ctx, p, &Options{}, recipe.Abstraction{})
	if err != nil {
		return soloGrant{} // the main search reports the error
	}
	defer m.close()
	s := m.newSoloRun(m.initialState(Budget{}), 0)
	c := &s.state.clients[0]
	before := s.state.server
	for len(c.Holds) < len(acquires) {
		if c.CanProceed {
			g.askedServer = false
			s.slept = false
			before = s.state.server
			s.apply(s.state, move{kind: proceed})
			continue
		}
		mv, ok := s.next(maxSoloMoves)
		waitsForItself := s.slept && len(c.Holds) > 0
		if !ok || waitsForItself {
			return soloGrant{}
		}
		g.askedServer = true
		s.apply(s.state, mv)
	}
	g.holds = c.Holds
	g.changedServer = len(store.Diff(before.Records, s.state.server.Records)) > 0
	return g
}

// capacityOf returns the number of clients that can hold the lock together if all make the given acquire, or 0 if that is
// unknown.
func capacityOf(ctx context.Context, p *scenarios.Plan, acquire scenarios.JobTask) int {
	places := p.Recipe.Permits
	if places <= 1 {
		return 1
	}
	switch g := grantAlone(ctx, p, acquire); {
	case g.holds == nil:
		return 0
	case g.holds[0].Resources != nil:
		return 1
	default:
		return places / g.holds[0].Permits(places)
	}
}

// readerModes returns the shared modes of a lock that also has an exclusive one.
func readerModes(p *scenarios.Plan) (shared []string) {
	if p.Recipe.Modes() == nil || len(p.Locks) == 0 {
		return nil
	}
	hasWriter := false
	for _, mode := range slices.Concat([]string{""}, p.Recipe.Modes()) {
		capacity := capacityOf(context.Background(), p, scenarios.JobTask{Does: "acquire", Lock: p.Locks[0], Mode: mode})
		hasWriter = hasWriter || capacity == 1
		if capacity > 1 {
			shared = append(shared, mode)
		}
	}
	if !hasWriter {
		return nil
	}
	return shared
}

// A nesting says how a lock answers a holder's second acquire.
type nesting uint8

const (
	notNested  nesting = iota // it treats the holder like any other client
	incidental                // it grants the acquire, as a lock does that merely recognizes its own record
	intended                  // it grants the acquire without a request, or records a different share without waiting
)

func nestingOf(ctx context.Context, p *scenarios.Plan, outer, inner scenarios.JobTask) nesting {
	g := grantAlone(ctx, p, outer, inner)
	if g.holds == nil {
		return notNested
	}
	places := p.Recipe.Permits
	outerShare, innerShare := g.holds[0].Permits(places), g.holds[1].Permits(places)
	conflicts := outerShare+innerShare > places || sharesResource(g.holds[0], g.holds[1])
	switch {
	case !g.askedServer:
		return intended
	case !conflicts:
		return notNested
	case outerShare != innerShare && g.changedServer:
		return intended
	}
	return incidental
}

// isDowngrade reports whether the inner acquire lets more clients share the lock than the outer one.
func isDowngrade(ctx context.Context, p *scenarios.Plan, outer, inner scenarios.JobTask) bool {
	return capacityOf(ctx, p, inner) > capacityOf(ctx, p, outer)
}
