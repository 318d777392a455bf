package main

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// In the default scenario of a lock, each client holds the lock for a while, whereas most lessons release it at once. The requests
// of a polling lock grow with that time, and so does the length of a run on real servers.

// isLock reports whether an argument names a lock, and not a scenario.
func (c *comparer) isLock(name string) bool {
	if scenarios.IsPath(name) {
		return recipe.IsScript(name)
	}
	_, err := scenarios.FindLock(name)
	return err == nil && !course.IsLesson(c.scenarios[name])
}

// holdOf returns the time for which each client holds the lock that an argument names, or 0 if it names none.
func (c *comparer) holdOf(name string) time.Duration {
	if !c.isLock(name) {
		return 0
	}
	values, err := c.flags.paramValues("n=1")
	if err != nil { // the run reports it
		return 0
	}
	plan, err := c.scenarios[name].Bind(values)
	if err != nil {
		return 0
	}
	hold, _ := plan.Params["hold"].(time.Duration)
	return hold
}

// maxRealHolds limits the total time for which the clients of a real run of a default size hold a lock.
const maxRealHolds = time.Minute

// withoutLongRuns returns the default sizes that a user would wait for on real servers, and a note on any others. It keeps the
// first size.
func (c *comparer) withoutLongRuns(names []string, sizes []int) (kept []int, note string) {
	if !c.flags.target.Real() {
		return sizes, ""
	}
	var hold time.Duration
	for _, name := range names {
		hold = max(hold, c.holdOf(name))
	}
	var skipped []string
	for i, n := range sizes {
		if i > 0 && time.Duration(n)*hold > maxRealHolds {
			skipped = append(skipped, strconv.Itoa(n))
		} else {
			kept = append(kept, n)
		}
	}
	if skipped == nil {
		return kept, ""
	}
	return kept, i18n.Area("costs").T("real.long_holds", "sizes", strings.Join(skipped, ", "), "hold", hold)
}

// chartName returns the name of a scenario in the interactive chart, with its hold if the cost depends on that. A simulated run of the
// default size shows whether it does, because the chart needs its names before its runs.
func (c *comparer) chartName(name string) string {
	s := c.scenarios[name]
	size := fmt.Sprint("n=", sizeParam(s).Default)
	plan, err := c.flags.bind(s, size)
	if err != nil { // the chart marks the runs that fail
		return s.Name()
	}
	cost, err := c.simulatedCost(plan)
	if err != nil {
		return s.Name()
	}
	if c.isLock(name) { // its default scenario has the same hold at every size
		return cost.Hold.Qualify(s.Name())
	}
	return cost.Hold.QualifyAt(s.Name(), size)
}
