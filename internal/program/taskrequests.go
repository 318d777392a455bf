package program

import (
	"maps"
	"path"
	"slices"
	"sync"

	"lockstep/internal/analysis/story"
	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file remembers which kinds of request the program's background tasks send.

// A requestKind is the part of a request that is the same for every client, and every time.
type requestKind struct {
	op      trace.Op
	pattern string
	watch   bool
	anyName bool // the last element of the pattern matches every name, and not only those with a digit
}

func kindOf(m trace.Msg) requestKind {
	return requestKind{op: m.Op, pattern: judge.PathPattern(m.Path), watch: m.Watch}
}

// withAnyName returns the kind that also matches the znode's siblings.
func (k requestKind) withAnyName() requestKind {
	k.pattern = path.Join(path.Dir(k.pattern), "*")
	k.anyName = true
	return k
}

func (k requestKind) String() string {
	return story.Operation(k.op.String()) + " " + displayLine(k.pattern)
}

// taskRequests holds the kinds of request that the program's background tasks send. It is safe for concurrent use.
type taskRequests struct {
	mu    sync.Mutex
	kinds map[requestKind]bool
}

func (t *taskRequests) add(kind requestKind) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.kinds == nil {
		t.kinds = map[requestKind]bool{}
	}
	t.kinds[kind] = true
}

// set replaces all kinds.
func (t *taskRequests) set(kinds []requestKind) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kinds = map[requestKind]bool{}
	for _, kind := range kinds {
		t.kinds[kind] = true
	}
}

// match returns the known kind that a request belongs to, if there is one.
func (t *taskRequests) match(m trace.Msg) (kind requestKind, ok bool) {
	kind = kindOf(m)
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.kinds[kind] {
		kind = kind.withAnyName()
	}
	return kind, t.kinds[kind]
}

func (t *taskRequests) has(m trace.Msg) bool {
	_, ok := t.match(m)
	return ok
}

// all returns the kinds in no particular order.
func (t *taskRequests) all() []requestKind {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Collect(maps.Keys(t.kinds))
}

// deletes reports whether a task deletes znodes with paths like this one.
func (t *taskRequests) deletes(znode string) bool {
	return t.has(trace.Msg{Op: trace.Delete, Path: znode})
}

func (t *taskRequests) any() bool { return len(t.all()) > 0 }

func (t *taskRequests) hasOp(op trace.Op) bool {
	return slices.ContainsFunc(t.all(), func(k requestKind) bool { return k.op == op })
}

// describe returns the kinds as sorted text.
func (t *taskRequests) describe() (texts []string) {
	for _, k := range t.all() {
		texts = append(texts, k.String())
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// requestCounts counts requests by their kind.
type requestCounts map[requestKind]int

// add counts a request. Once a kind has recurred, with one name or with a new name each time, add returns it and resets
// its count.
func (counts requestCounts) add(kind requestKind) (recurring requestKind, ok bool) {
	counts[kind]++
	if counts[kind] >= judge.MinRepeats {
		delete(counts, kind)
		return kind, true
	}
	var siblings []requestKind
	for k := range counts {
		if k.withAnyName() == kind.withAnyName() {
			siblings = append(siblings, k)
		}
	}
	if len(siblings) < judge.MinRepeats {
		return requestKind{}, false
	}
	for _, k := range siblings {
		delete(counts, k)
	}
	return kind.withAnyName(), true
}
