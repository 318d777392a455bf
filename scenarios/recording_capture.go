package scenarios

import (
	"time"

	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/choices"
	"lockstep/trace"
	"lockstep/zk"
)

// FromCapture returns a recording of a trace that was captured from real clients. The recording has no script, and the
// clients' lock code is unknown. stopped is the error that ended the capture early, or nil if the capture is
// complete.
func FromCapture(t *trace.Trace, tick time.Duration, stopped error) *Recording {
	timing := zk.Timing{Tick: tick, Timeout: tick}
	for _, s := range t.Head().Sessions {
		timing.Timeout = max(timing.Timeout, time.Duration(s.Timeout)*time.Millisecond)
	}
	p := capturePlan(t)
	r := NewRecording(p, computeResult(p, staticSource{captureBackendName, timing, t}, 0), t)
	r.Stopped = stopped
	return r
}

// FromCounterexample is like [FromCapture] for a run of a program's check, which has its own title and goal.
func FromCounterexample(t *trace.Trace, title, goal string) *Recording {
	const tick = 2 * time.Second // the default of the in-memory server
	r := FromCapture(t, tick, nil)
	r.Plan.Scenario.Title = title
	r.Plan.Scenario.Goal = goal
	return r
}

// captureBackendName is the backend name of a captured run.
const captureBackendName = "serve"

// capturePlan returns a placeholder plan for a captured trace, which has no scenario.
func capturePlan(t *trace.Trace) *Plan {
	p := &Plan{Scenario: &Scenario{File: captureBackendName, Title: choices.Messages.English().T("witness.title"), Goal: choices.Messages.English().T("witness.goal")},
		Recipe: new(recipe.Recipe), Params: map[string]any{}}
	p.World = defaultWorld(p.service())
	for _, n := range t.Nodes {
		if n.Serves() {
			p.Servers = append(p.Servers, n.Name)
		} else {
			p.Processes = append(p.Processes, n.Name)
		}
	}
	return p
}
