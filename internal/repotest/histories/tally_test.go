package histories

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/trace/fault"
)

// Tally accumulates the results of many runs.
type Tally struct {
	Schedules    int
	Acquisitions int
	Increments   int
	Faults       map[fault.Kind]int
	LeaderFaults int // faults that targeted the leader
	Restarts     int // restarts of processes whose job had failed
	Overlaps     int // stale holders that overlapped with another holder
	LateWrites   int // writes that the register rejected
	LateReads    int
	Violations   map[Property]int // violations caused by the lock or the register
	StaleLosses  int              // runs in which a stale holder lost an increment
	Unknown      int              // property checks that timed out
	Unfinished   int              // runs that did not finish
}

// Add counts one run.
func (t *Tally) Add(o RunStats, v HistoryVerdict) {
	if t.Faults == nil {
		t.Faults, t.Violations = map[fault.Kind]int{}, map[Property]int{}
	}
	t.Schedules++
	t.Acquisitions += v.Acquisitions
	t.Increments += v.Increments
	for kind, n := range o.Faults {
		t.Faults[kind] += n
	}
	t.LeaderFaults += o.LeaderFaults
	t.Restarts += o.Restarts
	t.Overlaps += len(v.Overlaps)
	t.LateWrites += v.LateWrites
	t.LateReads += v.Refused - v.LateWrites
	for _, f := range v.Findings {
		if f.Stale {
			t.StaleLosses++
		} else {
			t.Violations[f.Property]++
		}
	}
	t.Unknown += len(v.Unknown)
	if !o.Finished {
		t.Unfinished++
	}
}

// String formats the tally as a multi-line summary.
func (t *Tally) String() string {
	return fmt.Sprintf(`%d schedules, %d acquisitions, %d increments
faults: %s; %d of them hit the leading server; %d processes started again after they had failed
overlapping stale holders: %d; refused by the register: %d late writes, %d late reads
violations: %s; increments lost by a stale holder: %d; undecided: %d; unfinished: %d`,
		t.Schedules, t.Acquisitions, t.Increments, formatCounts(t.Faults), t.LeaderFaults, t.Restarts,
		t.Overlaps, t.LateWrites, t.LateReads, formatCounts(t.Violations), t.StaleLosses, t.Unknown, t.Unfinished)
}

// formatCounts formats the counts, sorted by key.
func formatCounts[K interface {
	cmp.Ordered
	fmt.Stringer
}](counts map[K]int) string {
	if len(counts) == 0 {
		return "none"
	}
	var parts []string
	for _, k := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%d %v", counts[k], k))
	}
	return strings.Join(parts, ", ")
}
