package program

import (
	"context"
	"maps"
	"slices"

	"lockstep/cmd/lockstep/internal/program/judge"
	"lockstep/internal/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// maxParents limits the znodes that Lockstep creates for a lock, because each one costs another run in a new process.
const maxParents = 4

// A layout describes the znodes of a lock. It is learned from a client that runs alone.
type layout struct {
	judge.Layout
	parents []string // znodes that the lock needs but does not create

	singleUse     bool // release closes a session, and a second acquire fails
	linksInOpen   int  // connections that a client makes without waiting for acquire; learned only for a shared port
	deniesHolding bool // the client answered "no" to holds
}

// learnLayout runs one client alone. It returns an error if the program cannot be checked at all, and leaves any bug in
// the lock to the search.
func (ch *checker) learnLayout(ctx context.Context, h *host) error {
	p := ch.confirmPace()
	p.alone = true
	p.showOutput = false
	p.mayPoll = false // without contention, there is no reason to sleep
	for retry := false; ; retry = true {
		r, err := ch.runAlone(ctx, h, p, retry, 1)
		if err != nil {
			return err
		}
		if r.exit != nil { // a program that cannot serve one client would exit on any schedule
			return r.exit
		}
		c := r.clients[0]
		v := r.verdict.Violation
		missing := ch.layout.learn(r.server.Trace(), &ch.tasks, v != nil)
		switch {
		case len(c.links) == 0:
			return ch.unconnectedError(c, v)
		case ch.layout.canAddParent(missing):
			ch.layout.parents = append(ch.layout.parents, missing)
		case len(r.steps) == 1 && v != nil:
			return c.process.errorf("the program could not open a client: %s", explain(v)[0])
		case v == nil && slices.ContainsFunc(c.links, (*link).Closed): // release has closed a session
			again, err := ch.runAlone(ctx, h, p, true, 2)
			if err == nil && again.verdict.Violation != nil {
				ch.layout.singleUse = true
				ch.Rounds = 1
			}
			return err
		default:
			return nil
		}
	}
}

// canAddParent reports whether creating a missing znode in advance is still worth a try.
func (l *layout) canAddParent(missing string) bool {
	return missing != "" && !slices.Contains(l.parents, missing) && len(l.parents) < maxParents
}

// runAlone runs one client in h or, for a retry, in a new process, because the earlier run may have left state behind.
func (ch *checker) runAlone(ctx context.Context, h *host, p pace, retry bool, rounds int) (r *run, err error) {
	if retry {
		if h, err = ch.startHost(ctx, 1); err != nil {
			return nil, err
		}
		defer h.stop()
	}
	s := plainStrategy(rounds)
	s.surveysTasks = true
	return ch.execute(ctx, h, p, nil, s), context.Cause(ctx)
}

// learn sets the lock and the claims from the trace of a single client. It returns a znode that the client needed but
// never created, or "".
func (l *layout) learn(t *trace.Trace, tasks *taskRequests, failed bool) (missing string) {
	var needed, created []string
	existed := map[string]bool{"/": true}
	isParent := map[string]bool{}
	parentsFirst := func(a, b trace.ZnodeKey) int { return len(a.Path) - len(b.Path) }
	cursor := t.Cursor()
	for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
		if m := e.Msg; e.Kind == trace.Send && m.Class == trace.Request && zk.ValidPath(m.Path+"x") {
			if m.Op == trace.Create {
				needed = append(needed, zk.Parent(m.Path+"x"))
			} else if failed && m.Op == trace.GetChildren {
				needed = append(needed, m.Path)
			}
		}
		for _, key := range slices.SortedFunc(maps.Keys(cursor.State().Znodes), parentsFirst) {
			if !existed[key.Path] && cursor.State().Znodes[key].Maker != trace.NoNode {
				created = append(created, key.Path)
			}
			existed[key.Path] = true
			isParent[zk.Parent(key.Path)] = true
		}
	}
	l.Claims = map[string]bool{}
	l.Lock = "/"
	l.Scratch = map[string]bool{}
	for _, path := range created {
		if tasks.has(trace.Msg{Op: trace.Delete, Path: path}) {
			l.Scratch[judge.PathPattern(path)] = true
			continue
		}
		_, remains := t.Head().Znodes[trace.ZnodeKey{Server: t.Server(), Path: path}]
		if !remains && !isParent[path] {
			l.Claims[judge.ClaimKey(path)] = true
		}
		if len(l.Claims) == 0 || l.Claims[judge.ClaimKey(path)] {
			l.Lock = path
			if lockname.IsSequential(path) {
				l.Lock = zk.Parent(path)
			}
		}
	}
	if i := slices.IndexFunc(needed, func(path string) bool { return !existed[path] }); i >= 0 {
		return needed[i]
	}
	return ""
}
