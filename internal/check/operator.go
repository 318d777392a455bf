package check

import (
	"iter"
	"maps"
	"slices"

	"lockstep/scenarios"
)

// unusedZnode is the target of an operation that a run allows but never orders.
const unusedZnode = scenarios.Root + "/unused"

// An operatorJob drives the process of a simulated run that deletes, touches or replaces znodes. Their names are known
// only during the run, so the operator takes its tasks from the monitor instead of the plan.
type operatorJob struct {
	name    string
	limit   int                 // number of operations that the run allows
	ordered []scenarios.JobTask // operations so far
}

// newOperatorJob returns the job of an operator whose name differs from those of the clients.
func newOperatorJob(clients []string, limit int) operatorJob {
	name := "operator"
	for slices.Contains(clients, name) {
		name += "_too"
	}
	return operatorJob{name: name, limit: limit}
}

// tasks yields the operator's tasks. It reads each operation only after the wait for its order has ended.
func (o *operatorJob) tasks(yield func(scenarios.JobTask) bool) {
	for k := range o.limit {
		if !yield(scenarios.JobTask{Does: "wait"}) || !yield(o.operation(k)) {
			return
		}
	}
}

func (o *operatorJob) operation(k int) scenarios.JobTask {
	if k < len(o.ordered) {
		return o.ordered[k]
	}
	return scenarios.JobTask{Does: "delete", Znode: unusedZnode}
}

func (o *operatorJob) hasActed() bool { return len(o.ordered) > 0 }

// isReplacing reports whether the latest operation replaces a znode.
func (o *operatorJob) isReplacing() bool {
	return o.hasActed() && o.ordered[len(o.ordered)-1].Does == "replace"
}

// withRecordedJob returns a plan like p in which the operator repeats its operations without a monitor.
func (o *operatorJob) withRecordedJob(p *scenarios.Plan) *scenarios.Plan {
	if o.limit == 0 {
		return p
	}
	c := *p
	c.Jobs = maps.Clone(p.Jobs)
	c.Jobs[o.name] = slices.Collect(o.tasks)
	return &c
}

// operatorProcess makes a process run an operator's job in place of the one in the plan.
type operatorProcess struct {
	scenarios.Process
	operator *operatorJob
}

// Direct returns the process and its tasks. Package scenarios calls it when the process starts.
func (p operatorProcess) Direct() (scenarios.Process, iter.Seq[scenarios.JobTask]) {
	return p.Process, p.operator.tasks
}
