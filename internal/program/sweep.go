package program

import (
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file deletes empty container znodes between rounds. A real server does that about once a minute, so a lock that
// creates its parent as a container must be ready to create it again.

// A pause is a time between rounds in which no client uses the lock, and the server sweeps.
type pause struct {
	rounds []int // acquires that each client makes afterwards
	long   bool  // each sweep deletes one level of nested containers, and a long pause has time for all
}

// planPause gives each client one round, so that all have seen the containers, and moves the other rounds behind a pause.
// If there are no others, only the first client runs before the pause.
func (s *strategy) planPause(o *Options, long bool) {
	s.rounds = slices.Repeat([]int{1}, o.Clients)
	s.pause = &pause{rounds: slices.Repeat([]int{o.Rounds - 1}, o.Clients), long: long}
	for i := 1; o.Rounds == 1 && i < o.Clients; i++ {
		s.rounds[i] = 0
		s.pause.rounds[i] = 1
	}
}

// takePause sweeps, and starts the remaining rounds.
func (r *run) takePause(p *pause) {
	for r.sweep() {
		r.steps = append(r.steps, step{action: sweep})
		if !p.long {
			break
		}
	}
	r.assignRounds(p.rounds)
}

// sweep deletes the empty containers, and reports whether there were any.
func (r *run) sweep() bool {
	paths := r.server.Sweep()
	for _, path := range paths {
		r.add(judge.Event{Kind: judge.Swept, Client: -1, Path: path})
	}
	r.observeZnodes(r.clients[0])
	r.resetStall()
	return len(paths) > 0
}

// awaitRest lets the calls in progress finish, as far as they can. A lock that has been fixed may send more requests than
// the script has before its sweep.
func (r *run) awaitRest() {
	isAtWork := func(c *client) bool { return !r.isAtRest(c) }
	r.serveUntil(nil, func() bool { return !slices.ContainsFunc(r.clients, isAtWork) }, nil)
}

// hasContainers reports whether the tree has a container znode.
func (r *run) hasContainers() bool {
	for _, z := range r.znodes {
		if z.Mode == trace.ContainerZnode {
			return true
		}
	}
	return false
}
