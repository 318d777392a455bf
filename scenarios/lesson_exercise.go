package scenarios

import (
	"math"
	"slices"

	"lockstep/lock"
	"lockstep/mistake"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// An Exercise asks the learner to fix the scenario's lock. It is the zero value if the scenario has none.
type Exercise struct {
	Ask     string             // the task description
	Hints   []string           // progressively more specific hints
	Breaks  map[fault.Kind]int // maximum number of faults of each kind that the model checker injects
	Again   int                // maximum number of times that a client restarts a failed job
	Default bool               // whether "lockstep check" injects Breaks when it is given no fault flag

	Requests int // maximum requests per acquire, or 0 for no limit

	// Solution is the reference answer, or nil. Its "places" and "share" apply to every answer.
	Solution *lock.Recipe

	trials []trialSpec // see Plan.Trials
}

// exerciseFaults lists the faults that the model checker can inject at any step.
var exerciseFaults = []string{fault.Crash.String(), fault.Restart.String(), fault.Expire.String(), fault.DropRequest.String(), fault.DropReply.String()}

const maxHints = 3

func (b *binder) exercise(n *yamltree.Node) Exercise {
	fields, ok := b.fields(n, "an exercise", []string{"ask", "hints", "breaks", "again", "requests", "default", "solution", "properties"}, "ask", "hints")
	if !ok {
		return Exercise{}
	}
	ex := Exercise{Ask: b.text(fields["ask"]), Breaks: map[fault.Kind]int{}}
	if hints := fields["hints"]; hints != nil {
		for _, item := range b.list(hints, "hints") {
			if len(ex.Hints) == maxHints {
				b.report(item, "too many hints", "at most three")
				break
			}
			ex.Hints = append(ex.Hints, b.text(item))
		}
	}
	b.optionalBool(fields["default"], &ex.Default)
	b.int(fields["again"], 0, maxHints, &ex.Again)
	b.int(fields["requests"], 1, math.MaxInt32, &ex.Requests)
	if breaks := fields["breaks"]; breaks != nil {
		ex.Breaks = b.faultCounts(breaks)
	}
	if solution := fields["solution"]; solution != nil {
		ex.Solution = b.solution(solution)
	}
	if properties := fields["properties"]; properties != nil {
		for _, item := range b.list(properties, "properties") {
			ex.trials = append(ex.trials, b.trial(item))
		}
	}
	return ex
}

// faultCounts parses the value of a "breaks" key.
func (b *binder) faultCounts(n *yamltree.Node) map[fault.Kind]int {
	counts := map[fault.Kind]int{}
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), "a mapping of faults to counts, such as {crash: 1}")
		return counts
	}
	for _, f := range n.Fields {
		times := 0
		b.int(f.Value, 1, maxHints, &times)
		if kind, known := fault.Parse(f.Key); known && slices.Contains(exerciseFaults, f.Key) {
			counts[kind] = times
		} else {
			b.reportAt(f.Pos, "unsupported fault "+quote(f.Key), mistake.Either(exerciseFaults))
		}
	}
	return counts
}
