package scenarios

import (
	"slices"
	"time"

	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A GoalProperty names a part of an exercise's goal.
type GoalProperty string

// These are the properties that an exercise can list.
const (
	Exclusion       GoalProperty = "exclusion"        // no more clients hold the lock than it allows
	Progress        GoalProperty = "progress"         // no client waits forever
	FIFO            GoalProperty = "fifo"             // clients acquire the lock in order of arrival
	Sharing         GoalProperty = "sharing"          // the clients in Trial.Together can hold the lock at once
	Reuse           GoalProperty = "reuse"            // a release frees the lock, and the client can acquire it again
	Reentry         GoalProperty = "reentry"          // a holder can acquire the lock again
	Downgrade       GoalProperty = "downgrade"        // a writer can become a reader without admitting another writer
	Recovery        GoalProperty = "recovery"         // every surviving client acquires the lock despite faults
	Timeouts        GoalProperty = "timeouts"         // a client that gives up blocks no other client
	Fencing         GoalProperty = "fencing"          // the account accepts the current holder and loses no update
	UnrelatedZnodes GoalProperty = "unrelated-znodes" // the initial znodes are ignored and left unchanged
	NoHerd          GoalProperty = "no-herd"          // a release wakes at most one waiter, and no waiter polls
)

var propertyNames = []string{string(Exclusion), string(Progress), string(FIFO), string(Sharing), string(Reuse), string(Reentry),
	string(Downgrade), string(Recovery), string(Timeouts), string(Fencing), string(UnrelatedZnodes), string(NoHerd),
	"wakeup",         // no waiter relies on a timer to notice that the lock is free
	"operator-write", // the lock works although an operator writes to the holder's znode
}

// A Trial is a workload that tests one property of an exercise.
type Trial struct {
	Property GoalProperty
	Plan     *Plan    // the clients, jobs and initial znodes; its Exercise.Breaks holds the faults
	Together []string // clients that must be able to hold the lock at once
	Znode    string   // znode that each holder must have created, or ""
	Stage    int      // index into Exercise.Stages, or 0 if there are none
}

// A trialSpec is an entry of an exercise's "properties". Its nil fields default to those of the scenario.
type trialSpec struct {
	property  GoalProperty
	processes []string
	jobs      map[string][]JobTask
	tree      []zk.Znode
	breaks    map[fault.Kind]int
	together  []string
	znode     string
	stage     int
}

// HasProperties reports whether the exercise states its goal as properties.
func (ex *Exercise) HasProperties() bool { return len(ex.trials) > 0 }

// Trials returns the trials of the plan's exercise in the order in which they are listed. If none of them uses the
// scenario's own clients, a trial of mutual exclusion with those clients comes last.
func (p *Plan) Trials() (all []Trial) {
	specs := p.Exercise.trials
	if !slices.ContainsFunc(specs, func(s trialSpec) bool { return s.processes == nil }) {
		specs = append(slices.Clip(specs), trialSpec{property: Exclusion, stage: max(0, len(p.Exercise.Stages)-1)})
	}
	for _, s := range specs {
		c := *p
		if s.processes != nil {
			c.Processes, c.Jobs, c.Invariants, c.Exercise.Breaks, c.Exercise.Again = s.processes, s.jobs, nil, nil, 0
		}
		if s.tree != nil {
			c.World.Tree = s.tree
		}
		if s.breaks != nil {
			c.Exercise.Breaks = s.breaks
		}
		all = append(all, Trial{s.property, &c, s.together, s.znode, s.stage})
	}
	return all
}

// solution loads the reference solution of an exercise: a built-in recipe or a recipe file.
func (b *binder) solution(n *yamltree.Node) *recipe.Recipe {
	name, ok := b.word(n)
	if !ok {
		return nil
	}
	if !isBundled(name) && !recipe.IsScript(name) {
		b.reportUnknownLock(n, name)
		return nil
	}
	r, ok := recipe.Find(name)
	if !ok {
		open := b.recipes.open
		if isBundled(name) {
			name += ".star"
			open = recipe.Library
		}
		if b.isLesson { // the user's edit must not replace a file that the solution loads
			open = recipe.Library
		}
		var err error
		if r, err = recipe.Read(name, open); err != nil {
			b.report(n, "cannot load the solution "+quote(name)+": "+err.Error(), "")
			return nil
		}
	}
	if !r.IsLock() {
		b.report(n, "the solution does not define acquire and release", "")
	}
	return r
}

// trial parses an entry of "properties": the name of a property, or a mapping from that name to a workload.
func (b *binder) trial(n *yamltree.Node) (s trialSpec) {
	name, fields := n, map[string]*yamltree.Node{}
	if n.Kind == yamltree.Mapping && len(n.Fields) == 1 {
		f := n.Fields[0]
		name = &yamltree.Node{Kind: yamltree.Scalar, Pos: f.Pos, Text: f.Key}
		if f.Value.Kind != yamltree.Null {
			fields, _ = b.fields(f.Value, "a workload", []string{"processes", "job", "tree", "breaks", "together", "znode"})
		}
	}
	if name.Kind != yamltree.Scalar {
		b.report(n, n.String(), "the name of a property, or a mapping from one such name to a workload")
		return s
	}
	if !slices.Contains(propertyNames, name.Text) {
		b.reportUnknown(name, "property", name.Text, propertyNames)
		return s
	}
	s.property = GoalProperty(name.Text)
	b.trialClients(&s, fields["processes"], fields["job"])
	if n := fields["tree"]; n != nil {
		s.tree = []zk.Znode{}
		b.tree(n, &s.tree)
	}
	if n := fields["breaks"]; n != nil {
		s.breaks = b.faultCounts(n)
	}
	if n := fields["znode"]; n != nil {
		s.znode = b.znodePath(n)
	}
	switch together := fields["together"]; {
	case s.property == Sharing && together == nil:
		b.report(name, `"sharing" requires the key "together"`, "the clients that must be able to hold the lock at once")
	case s.property != Sharing && together != nil:
		b.report(together, `"together" applies only to "sharing"`, "")
	case s.property == FIFO && len(b.plan.Locks) > 1:
		b.report(name, `"fifo" applies only to a scenario with one lock`, "")
	case together != nil:
		s.together = b.clientList(together, s.processes)
	}
	return s
}

// trialClients parses the clients and the default job of a trial. A trial that has a job but no clients gets two.
func (b *binder) trialClients(s *trialSpec, processes, job *yamltree.Node) {
	defaultJob := s.property.defaultJob(b.plan.Locks[0])
	if processes == nil && job == nil && defaultJob == nil {
		return
	}
	defer func(p *Plan, unknown bool) { b.plan, b.clientsUnknown = p, unknown }(b.plan, b.clientsUnknown)
	c := *b.plan
	b.plan = &c
	if job != nil || defaultJob == nil {
		defaultJob = b.job(job)
	}
	c.Processes, c.Jobs = processNames(2), map[string][]JobTask{"": defaultJob}
	if processes != nil {
		c.Processes = nil
		b.processes(processes)
	}
	s.processes, s.jobs = c.Processes, c.Jobs
}

// clientList parses a list of names that must be among the given clients, or the scenario's if clients is nil.
func (b *binder) clientList(n *yamltree.Node, clients []string) (names []string) {
	if clients == nil {
		clients = b.plan.Processes
	}
	for _, item := range b.list(n, "client names") {
		name, ok := b.word(item)
		if ok && !slices.Contains(clients, name) {
			b.reportUnknown(item, "client", name, clients)
		}
		names = append(names, name)
	}
	return names
}

// defaultJob returns the job that tests the property on the named lock, or nil if the scenario's own jobs do. Each job
// ends with the client still connected, so that closing its session cannot clean up after the recipe.
func (p GoalProperty) defaultJob(name string) []JobTask {
	acquire, hold, release, stay := JobTask{Does: doAcquire, Lock: name}, JobTask{Does: doHold}, JobTask{Does: doRelease, Lock: name}, JobTask{Does: doWait}
	switch p {
	case Reuse:
		return []JobTask{acquire, hold, release, acquire, hold, release, stay}
	case Reentry:
		return []JobTask{acquire, acquire, acquire, release, hold, release, acquire, release, hold, release, acquire, hold, release, stay}
	case Timeouts:
		attempt := JobTask{Does: doTry, Do: []JobTask{{Does: doAcquire, Lock: name, For: 2 * time.Second}, hold, release}}
		return []JobTask{attempt, stay, acquire, hold, release, stay}
	}
	return nil
}
