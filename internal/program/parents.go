package program

import (
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// This file finds the znodes that a lock requires but does not create, as a deployment would have.

// maxParents limits the znodes that Lockstep creates for a lock, because each one costs another run in a new process.
const maxParents = 4

// canAddParent reports whether creating a missing znode in advance is still worth a try.
func (l *layout) canAddParent(missing string) bool {
	return missing != "" && !slices.Contains(l.parents, missing) && len(l.parents) < maxParents
}

// runWithParents runs a client alone, again and again while that shows another znode to create for it. It returns the last run.
func (ch *checker) runWithParents(runAlone soloRunner, p pace) (*run, error) {
	for isRetry := false; ; isRetry = true {
		r, err := runAlone(p, soloStrategy(1), isRetry)
		if err != nil {
			return nil, err
		}
		if missing := r.missingParent(); ch.layout.canAddParent(missing) {
			ch.layout.parents = append(ch.layout.parents, missing)
			continue
		}
		guessed, err := ch.tryGuesses(runAlone, p, r)
		if err != nil || guessed == r || !ch.layout.canAddParent(guessed.missingParent()) {
			return guessed, err
		}
	}
}

// missingParent returns a znode that has never existed in a run, although a client has tried to create a child of it, or "".
func (r *run) missingParent() string {
	existed := map[string]bool{"/": true}
	for _, e := range r.record.Events {
		if e.Kind == judge.Created {
			existed[e.Path] = true
		}
	}
	for _, m := range r.requests() {
		child := m.Path + "x" // the name of a sequential znode may be only its number
		if m.Op == trace.Create && zk.ValidPath(child) && !existed[zk.Parent(child)] {
			return zk.Parent(child)
		}
	}
	return ""
}

// tryGuesses repeats a run in which a client alone has failed before it queued for the lock, each time with another znode
// that it may have missed. A lock also reads znodes that are meant to be absent, so Lockstep keeps the new ones only if the client
// then gets further. It returns the run from which to go on.
func (ch *checker) tryGuesses(runAlone soloRunner, p pace, failed *run) (*run, error) {
	known := ch.layout.parents
	for r := failed; r.hasFailedEarly(); {
		missing := ch.layout.guessParent(r)
		if missing == "" {
			break
		}
		ch.layout.parents = append(slices.Clone(ch.layout.parents), missing)
		var err error
		if r, err = runAlone(p, soloStrategy(1), true); err != nil {
			return nil, err
		}
		if r.hasJoined() || r.missingParent() != "" {
			return r, nil
		}
	}
	ch.layout.parents = known
	return failed, nil
}

// hasFailedEarly reports whether a client that has sent a request has failed or exited before it queued for the lock.
func (r *run) hasFailedEarly() bool {
	hasFailed := r.verdict.Violation != nil || r.exit != nil
	return hasFailed && len(r.requests()) > 0 && !r.hasJoined()
}

// hasJoined reports whether a client has acquired the lock, or has created a znode with which it may queue.
func (r *run) hasJoined() bool {
	mayBeClaim := func(e judge.Event) bool {
		return e.Kind == judge.Created && (e.Mode == trace.EphemeralZnode || lockname.IsSequential(e.Path))
	}
	return r.verdict.Notes.Acquired || slices.ContainsFunc(r.record.Events, mayBeClaim)
}

// guessParent returns a znode whose absence may have made the client of a run fail, or "".
func (l *layout) guessParent(r *run) string {
	guesses := []string{l.likelyParent}
	attempted := map[string]bool{}
	for _, m := range r.requests() {
		switch {
		case !zk.ValidPath(m.Path):
		case m.Op == trace.Create:
			attempted[m.Path] = true
		default:
			guesses = append(guesses, m.Path)
		}
	}
	for _, path := range guesses {
		if _, exists := r.znodes[path]; !exists && !attempted[path] && l.canAddParent(path) {
			return path
		}
	}
	return ""
}

// requests returns the requests of the lock in the trace of a run.
func (r *run) requests() (all []trace.Msg) {
	cursor := r.server.Trace().Cursor()
	for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
		if e.Kind == trace.Send && e.Msg.Class == trace.Request && !isRoutine(e.Msg) {
			all = append(all, e.Msg)
		}
	}
	return all
}
