package check

import (
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/scenarios"
)

// The explorer is a second opinion on the search. It branches on the simulator's own choices, one message or timer at a
// time, and reaches a state by replaying its path. It shares the properties and the monitor with the search, but not the
// model, the client automata or any reduction. It cannot find a livelock.

const (
	explorerClients = 2
	maxPathLength   = 120 // ends a run in which a client loops without a timer
)

// An exploration is what the explorer has found out about one lock under one fault.
type exploration struct {
	bug     *exploredViolation // the first violation other than NeedsFencing
	fencing *exploredViolation
	states  int

	capped      bool // the explorer reached its limit on states, or maxPathLength
	limitedTime bool // a run had more timers than maxWakeups, exceeded the bounds, or had a lease
}

type exploredViolation struct {
	kind ViolationKind
	path []branch
}

// An explorer visits the states of one plan.
type explorer struct {
	*exploration
	t        *testing.T
	plan     *scenarios.Plan
	options  *Options
	bounds   timeBounds
	limit    int // the value of states at which to stop
	seen     map[runKey]bool
	frontier [][]branch // paths whose last branch has not been taken yet
	rand     *rand.Rand // spreads the states of a capped exploration over all runs
}

// explore visits up to limit states of a lock, with every assignment of modes to the clients. It stops at the first bug.
// The budget may have one fault.
func explore(t *testing.T, p *scenarios.Plan, b Budget, limit int) *exploration {
	t.Helper()
	result := &exploration{}
	plans := modeAssignments(p)
	for i, plan := range plans {
		o := &Options{Budget: b}
		share := (limit - result.states) / (len(plans) - i)
		e := &explorer{
			exploration: result,
			t:           t,
			plan:        standalonePlan(withIdleEnd(plan)),
			options:     o,
			bounds:      newTimeBounds(plan, o),
			limit:       result.states + share,
			seen:        map[runKey]bool{},
			frontier:    [][]branch{nil},
			rand:        rand.New(rand.NewPCG(1, 1)),
		}
		e.run()
	}
	return result
}

// modeAssignments returns a plan for each ordered pair of the jobs that exercise the lock's modes.
func modeAssignments(p *scenarios.Plan) (plans []*scenarios.Plan) {
	jobs := modeJobs(p)
	for _, first := range jobs {
		for _, second := range jobs {
			plans = append(plans, p.WithJobs([][]scenarios.JobTask{first, second}))
		}
	}
	return plans
}

func (e *explorer) run() {
	for len(e.frontier) > 0 && e.bug == nil {
		if e.states >= e.limit {
			e.capped = true
			return
		}
		last := len(e.frontier) - 1
		k := e.rand.IntN(last + 1)
		path := e.frontier[k]
		e.frontier[k] = e.frontier[last]
		e.frontier = e.frontier[:last]
		e.follow(path)
	}
}

// follow replays a path, and extends it until it reaches a known state or ends. The branches that it passes by join the
// frontier.
func (e *explorer) follow(path []branch) {
	r := e.newRun()
	defer r.close()
	for _, b := range path {
		r.take(b)
	}
	for {
		branches := e.visit(r, path)
		if len(branches) == 0 {
			return
		}
		chosen := branches[e.rand.IntN(len(branches))]
		for _, b := range branches {
			if b != chosen {
				e.frontier = append(e.frontier, append(slices.Clip(path), b))
			}
		}
		path = append(slices.Clip(path), chosen)
		r.take(chosen)
	}
}

func (e *explorer) newRun() *exploredRun {
	budget := e.options.Budget
	m, err := newMonitor(e.plan, newRules(e.plan, e.options), e.bounds, 1, budget[Deletion])
	if err != nil {
		e.t.Fatal(err)
	}
	return &exploredRun{replay: &replay{monitor: m}, faultsLeft: budget}
}

// visit checks the state that a run has reached, and returns the branches to explore from it.
func (e *explorer) visit(r *exploredRun, path []branch) []branch {
	if r.err != nil {
		e.t.Fatalf("the simulator refuses the path %v: %v", path, r.err)
	}
	if r.outOfBounds() != "" {
		e.limitedTime = true
		return nil
	}
	branches := r.branches()
	r.checkDeadlock(branches)
	switch kind := r.violation.kind; {
	case kind == NeedsFencing && e.fencing == nil:
		e.fencing = &exploredViolation{kind, path}
	case kind != NeedsFencing && kind != NoViolation:
		e.bug = &exploredViolation{kind, path}
		return nil
	}
	key := r.key()
	if e.seen[key] {
		return nil
	}
	e.seen[key] = true
	e.states++
	if len(path) == maxPathLength {
		e.capped = true
		return nil
	}
	if r.hasLease() || slices.ContainsFunc(branches, r.exceedsWakeups) {
		e.limitedTime = true
	}
	return slices.DeleteFunc(branches, r.exceedsWakeups)
}
