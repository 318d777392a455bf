// Package realruns applies package tracelaws to the runs on real servers whose traces a test cannot reach, such as those of
// a command. It covers every run of a [backend.Target] that keeps its events.
package realruns

import (
	"fmt"
	"sync"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/text/reflow"
	"lockstep/scenarios"
	"lockstep/trace"
)

// ViolationStatus is the exit status after a violation. No command uses it, so every test of a command notices it.
const ViolationStatus = 99

type run struct {
	scenario string
	trace    *trace.Trace
}

// Check calls main, which runs a command or the tests of a package, and then checks the real runs. It returns the exit status
// of main, or prints the violations and returns [ViolationStatus].
func Check(main func() int) int {
	var (
		mu   sync.Mutex
		runs []run
	)
	backend.OnTrace = func(p *scenarios.Plan, t *trace.Trace) {
		mu.Lock()
		defer mu.Unlock()
		runs = append(runs, run{p.Scenario.Name(), t})
	}
	status := main()
	defer reflow.Stderr.Flush()
	mu.Lock()
	defer mu.Unlock()
	for _, r := range runs {
		if !r.trace.Kept() {
			continue
		}
		if err := tracelaws.Err(r.trace); err != nil {
			fmt.Fprintf(reflow.Stderr, "%s on real servers: %v\n", r.scenario, err)
			status = ViolationStatus
		}
	}
	return status
}
