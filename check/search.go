package check

import (
	"context"
	"errors"
	"slices"

	"lockstep/lock"
	"lockstep/scenarios"
)

// Search runs the exhaustive search on a plan from [Plan], breadth first, until it finds a violation. A context whose
// deadline passes ends the search like any other limit. [Simplest] adds the random runs that a verdict needs.
func Search(ctx context.Context, p *scenarios.Plan, o Options) (*Result, error) {
	if err := o.validate(p); err != nil {
		return nil, err
	}
	if reason := beyondSearch(p, &o); reason != "" {
		return &Result{Requests: o.requestLimit(p), Doubts: []error{errors.New(reason)}, randomOnly: true}, nil
	}
	r, err := search(ctx, p, &o, lock.Abstraction{WidenLoops: true, IgnoreDelays: o.ignoreDelays})
	if err == errTooCoarse {
		r, err = search(ctx, p, &o, lock.Abstraction{})
	}
	if err == nil && r.unbounded { // perhaps the growing value is only a backoff counter
		if coarse, err := search(ctx, p, &o, lock.Abstraction{WidenLoops: true, IgnoreDelays: true}); err == nil && (coarse.Holds() || coarse.Mistake != nil) {
			r = coarse
		}
	}
	if err == nil && r.excused && r.Status() == Pass && len(p.Processes) > 1 && !p.UsesAccount() {
		o.strictErrors = true // whatever expired, it was not the lock
		return Search(ctx, p, o)
	}
	return r, err
}

// errTooCoarse means that the result may be an artifact of the abstraction.
var errTooCoarse = errors.New("the recipe must be searched exactly")

type searcher struct {
	*model
	options *Options
	graph   *graph
	result  *Result

	unconfirmed [NeedsFencing + 1]int // by kind: violations that no replay has reproduced
	tooCoarse   bool
}

func search(ctx context.Context, p *scenarios.Plan, o *Options, a lock.Abstraction) (*Result, error) {
	m, err := newModel(ctx, p, o, a)
	if err != nil {
		return nil, err
	}
	defer m.close()
	s := &searcher{model: m, options: o, graph: newGraph(len(p.Processes)), result: &Result{Requests: o.requestLimit(p)}}
	limit := s.explore()
	if limit == "" {
		s.findLivelock()
		limit = s.limitReached()
	}
	switch {
	case errors.Is(ctx.Err(), context.Canceled):
		return nil, ctx.Err()
	case s.tooCoarse, a.IgnoreDelays && m.sleptOnLease && s.result.Mistake == nil:
		return nil, errTooCoarse
	}
	s.conclude(limit)
	return s.result, nil
}

func (s *searcher) done() bool {
	return s.result.Mistake != nil || s.tooCoarse || s.unsupported != "" || s.ctx.Err() != nil
}

// explore builds the state graph. If a limit stops it, it returns a sentence that says so.
func (s *searcher) explore() (limit string) {
	g, w, next := s.graph, s.initial(s.options.Budget), s.newWorld()
	g.add(w, 0, move{})
	s.confirm(w.found, 0, counterexample{})
	var enabled []move
	for state, levelEnd := 0, 1; state < g.size && !s.done(); state++ {
		if state == levelEnd {
			if s.result.Depth++; s.result.Depth%32 == 0 {
				if name, unbounded := s.growing(state); unbounded {
					s.result.unbounded = true
					return msg.T("limit.unbounded", "value", name)
				}
			}
			levelEnd = g.size
		}
		if state%64 == 0 {
			if limit := s.limitReached(); limit != "" {
				return limit
			}
		}
		enabled = s.moves(g.load(state, w), enabled[:0])
		for _, mv := range enabled {
			s.apply(next.set(w), mv)
			s.result.Steps++
			if to := g.add(next, state, mv); s.mayRecur(w, mv) {
				g.edges = append(g.edges, uint32(to))
			}
			if next.found.what != Nothing {
				s.confirm(next.found, state, counterexample{path: []move{mv}})
			}
		}
		g.first = append(g.first, uint32(len(g.edges)))
		s.checkProgress(state, w, enabled)
	}
	return s.unsupported
}

func (s *searcher) checkProgress(state int, w *world, enabled []move) {
	if who := w.busyClient(); who >= 0 && !slices.ContainsFunc(enabled, w.obligatory) {
		s.confirm(violation{what: Stuck, client: who}, state, counterexample{})
	}
	if who := s.lockedOut(w, enabled); who >= 0 {
		s.confirm(violation{what: Stuck, client: who}, state, counterexample{timesOut: true})
	}
}

func (s *searcher) limitReached() string {
	r, o := s.result, s.options
	r.States, r.Bytes = s.graph.size, s.graph.bytes()+s.bytes()
	if o.Progress != nil {
		o.Progress(r.Size)
	}
	switch {
	case s.ctx.Err() != nil:
		return msg.T("limit.time")
	case o.MostStates > 0 && r.States > o.MostStates:
		return msg.T("limit.states")
	case o.MostBytes > 0 && r.Bytes > o.MostBytes:
		return msg.T("limit.memory")
	}
	return ""
}

// maxReplays is how many counterexamples of one kind are tried before the search stops looking for a real one.
const maxReplays = 60

// confirm reports a violation if the simulator reproduces it. The counterexample starts at the given state.
func (s *searcher) confirm(v violation, state int, c counterexample) {
	slot := s.result.slot(v.what)
	if v.what == Nothing || *slot != nil || s.done() || s.unconfirmed[v.what] == maxReplays {
		return
	}
	c.violation, c.path = v, append(s.graph.path(state), c.path...)
	if *slot = s.reproduce(&c, s.options); *slot != nil {
		s.unconfirmed[v.what] = 0
		return
	}
	s.unconfirmed[v.what]++
	s.tooCoarse = s.widened
}

// conclude fills in why the result proves less than a pass, and what the search never exercised.
func (s *searcher) conclude(limit string) {
	r := s.result
	r.Complete = limit == "" && r.Mistake == nil
	r.leases, r.acquired = s.leases, s.rules.acquired
	r.excused, r.timedOut, r.anyDelay = s.rules.excused, s.rules.timedOut, s.abstraction.IgnoreDelays
	if r.Mistake != nil {
		return
	}
	if limit != "" {
		r.doubt(limit)
		r.limited = s.limitReached() != ""
		if name, unbounded := s.growing(len(s.graph.first) - 2); name != "" && !unbounded {
			r.doubt(msg.T("limit.growing", "value", name))
		}
	}
	if s.clockFrozen() {
		r.doubt(msg.T("unmodelled.clock", "at", position(s.recipe, *s.clockRead)))
	}
	for _, reason := range s.unmodelled {
		r.doubt(reason)
	}
	for what, n := range s.unconfirmed {
		if n > 0 {
			r.doubt(msg.T("doubt.unconfirmed", "violation", Wrong(what).describe(s.plan)))
		}
	}
	if !r.Complete {
		return
	}
	if !r.acquired {
		r.doubt(msg.T("doubt.never-acquired"))
	}
	for _, permits := range s.rules.demand {
		r.demand += permits
	}
	r.Unreached = s.recipe.Unreached()
	for f, n := range s.options.Budget {
		if n > 0 && !s.fired[f] {
			r.Unfired = append(r.Unfired, Fault(f))
		}
	}
}
