package program

import (
	"context"
	"maps"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A layout describes the znodes of a lock. It is learned from a client that runs alone.
type layout struct {
	judge.Layout
	parents []string // znodes that the lock needs but does not create

	likelyParent string // a znode that the lock has been told to use, or ""

	// hasDoubtfulClaim is set if some claim did not last from acquire to release. It may be that of an inner lock, or a
	// background task may have run during a call by chance.
	hasDoubtfulClaim bool

	singleUse     bool // release closes a session, and a second acquire fails
	linksInOpen   int  // connections that a client makes without waiting for acquire; learned only for a shared port
	deniesHolding bool // the client answered "no" to holds
	hasContainers bool
	sendsInOpen   bool // so that the order of two opens can matter
	sessions      int  // that one client has at a time
}

// noteFeatures records what a run shows about the lock that calls for schedules of its own.
func (l *layout) noteFeatures(r *run) {
	l.hasContainers = l.hasContainers || r.hasContainers()
	l.sendsInOpen = l.sendsInOpen || r.sendsInOpen
	l.sessions = max(l.sessions, r.mostSessions)
}

// startsTogether reports whether some schedules interleave the requests of open. On a shared port, Lockstep could not tell whose
// second connection it sees.
func (l *layout) startsTogether() bool { return l.sendsInOpen && l.linksInOpen <= 1 }

// A soloRunner runs one client alone. If isRetry is set, it must not reuse the process of an earlier run, which may have left
// state behind.
type soloRunner func(p pace, s *strategy, isRetry bool) (*run, error)

// soloStrategy returns the strategy of a client that runs alone.
func soloStrategy(rounds int) *strategy {
	s := plainStrategy(rounds)
	s.surveysTasks = true
	return s
}

// learnLayout runs one client alone, and returns the run that has shown the layout, or nil if none could start. It returns an error
// if the program cannot be checked at all, and leaves any bug in the lock to the search.
func (ch *checker) learnLayout(runAlone soloRunner) (*run, error) {
	p := ch.confirmPace()
	p.alone = true
	p.showOutput = false
	p.mayPoll = false // without contention, there is no reason to sleep
	p.firstCall = taskStartTime
	r, err := ch.runWithParents(runAlone, p)
	if err != nil {
		return nil, err
	}
	ch.layout.noteFeatures(r)
	ch.layout.learn(r.server.Trace(), ch.tasks.deletes)
	c, v := r.clients[0], r.verdict.Violation
	switch {
	case r.exit != nil: // a program that cannot serve one client would exit on any schedule
		return r, r.exit
	case len(c.links) == 0:
		return r, ch.unconnectedError(c, v)
	case v == nil:
		return r, ch.refineLayout(runAlone, p, c)
	case len(r.steps) == 1:
		return r, c.process.errorf("the program could not open a client: %s", explain(v)[0])
	}
	return r, nil
}

// refineLayout settles the questions that the successful run of c has left open, with one more run for each.
func (ch *checker) refineLayout(runAlone soloRunner, p pace, c *client) error {
	releaseClosesSession := slices.ContainsFunc(c.links, (*link).Closed)
	if ch.layout.hasDoubtfulClaim || ch.layout.mayHaveUniqueNames() {
		if err := ch.confirmClaims(runAlone, p); err != nil {
			return err
		}
	}
	mustReuse := ch.KeepRounds && ch.Rounds > 1
	if !releaseClosesSession || mustReuse {
		return nil
	}
	again, err := runAlone(p, soloStrategy(2), true)
	if err == nil && again.verdict.Violation != nil {
		ch.layout.singleUse = true
		ch.Rounds = 1
	}
	return err
}

// confirmClaims runs a client alone once more, with its calls at other times, and keeps the doubtful claims that recur.
// It also finds out whether each acquire gives its znode another name.
func (ch *checker) confirmClaims(runAlone soloRunner, p pace) error {
	p.firstCall = lateTaskStartTime
	r, err := runAlone(p, soloStrategy(1), true)
	if err != nil || r.verdict.Violation != nil || r.abandoned != "" {
		return err
	}
	earlier := ch.layout.Claims
	mayBeTask := func(path string) bool { return ch.tasks.deletes(path) || !earlier[judge.ClaimKey(path)] }
	ch.layout.learn(r.server.Trace(), mayBeTask)
	if lock := ch.layout.Lock; ch.layout.Claims[lock] && !earlier[lock] { // its name has changed
		delete(ch.layout.Claims, lock)
		ch.layout.Lock = zk.Parent(lock)
		ch.layout.Claims[ch.layout.Lock+"/"] = true
		ch.layout.HasUniqueNames = true
	}
	return nil
}

// mayHaveUniqueNames reports whether the lock's znode is not sequential, and its name looks as if it had a random part.
func (l *layout) mayHaveUniqueNames() bool {
	const longName = 16 // a random text of that length may lack digits
	name := zk.Base(l.Lock)
	return l.Claims[l.Lock] && (judge.PathPattern(name) != name || len(name) >= longName)
}

// soloRunnerIn returns a runner whose first run takes place in first.
func (ch *checker) soloRunnerIn(ctx context.Context, first *host) soloRunner {
	return func(p pace, s *strategy, isRetry bool) (r *run, err error) {
		h := first
		if isRetry {
			if h, err = ch.startHost(ctx, 1); err != nil {
				return nil, err
			}
			defer h.stop()
		}
		return ch.execute(ctx, h, p, nil, s), context.Cause(ctx)
	}
}

// learn sets the lock and the claims from the trace of a single client.
func (l *layout) learn(t *trace.Trace, mayBeTask func(path string) bool) {
	var created []string
	existed := map[string]bool{"/": true}
	isParent := map[string]bool{}
	lifetimes := lifetimesIn(t)
	parentsFirst := func(a, b trace.ZnodeKey) int { return len(a.Path) - len(b.Path) }
	cursor := t.Cursor()
	for _, ok := cursor.Next(); ok; _, ok = cursor.Next() {
		for _, key := range slices.SortedFunc(maps.Keys(cursor.State().Znodes), parentsFirst) {
			if !existed[key.Path] && cursor.State().Znodes[key].Creator != trace.NoNode {
				created = append(created, key.Path)
			}
			existed[key.Path] = true
			isParent[zk.Parent(key.Path)] = true
		}
	}
	l.Claims = map[string]bool{}
	l.Lock = "/"
	l.hasDoubtfulClaim = false
	for _, path := range created {
		if lifetimes[path].suggestsTask(mayBeTask(path)) {
			continue
		}
		_, remains := t.Head().Znodes[trace.ZnodeKey{Server: t.Server(), Path: path}]
		if !remains && !isParent[path] {
			l.Claims[judge.ClaimKey(path)] = true
			l.hasDoubtfulClaim = l.hasDoubtfulClaim || !lifetimes[path].spansHold()
		}
		if len(l.Claims) == 0 || l.Claims[judge.ClaimKey(path)] {
			l.Lock = path
			if lockname.IsSequential(path) {
				l.Lock = zk.Parent(path)
			}
		}
	}
}

// A lifetime tells when a znode of a client that runs alone has existed.
type lifetime struct {
	createdIn, deletedIn trace.ProcPhase // of the client
	isDeleted            bool
}

// lifetimesIn returns the lifetime of the first znode at each path.
func lifetimesIn(t *trace.Trace) map[string]lifetime {
	all := map[string]lifetime{}
	phase := trace.NotStarted
	cursor := t.Cursor()
	for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
		state := cursor.State()
		if e.Kind == trace.Phase && phase != trace.Releasing { // a release may go on in the background
			phase = state.Procs[e.Node].Phase
		}
		for key := range state.Znodes {
			if _, isKnown := all[key.Path]; !isKnown {
				all[key.Path] = lifetime{createdIn: phase}
			}
		}
		for path, life := range all {
			if _, exists := state.Znodes[trace.ZnodeKey{Server: t.Server(), Path: path}]; !exists && !life.isDeleted {
				all[path] = lifetime{createdIn: life.createdIn, deletedIn: phase, isDeleted: true}
			}
		}
	}
	return all
}

// spansHold reports whether acquire has created the znode, and release has deleted it.
func (l lifetime) spansHold() bool {
	return l.createdIn == trace.Acquiring && l.deletedIn == trace.Releasing
}

// suggestsTask reports whether the znode belongs to a background task, such as a test of whether the server accepts writes.
// If the lifetime does not show that, it returns mayBeTask.
func (l lifetime) suggestsTask(mayBeTask bool) bool {
	switch {
	case l.spansHold():
		return false
	case !l.isDeleted: // the run may have ended in the middle of the task's turn
		return mayBeTask && l.createdIn == trace.Releasing
	case l.createdIn != trace.Acquiring && l.deletedIn != trace.Releasing:
		return true
	}
	return mayBeTask
}
