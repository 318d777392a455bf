package scenarios

import (
	"time"

	"lockstep/lock"
	"lockstep/trace"
	"lockstep/zk"
)

// Witnessed is what programs of somebody's did with their locks, as a recording. No script has led them, and the code of
// their locks is not known. stopped says why there is no more of it; nil if that is all.
func Witnessed(t *trace.Trace, tick time.Duration, stopped error) *Recording {
	times := zk.Timing{Tick: tick, Timeout: tick}
	for _, s := range t.Head().Sessions {
		times.Timeout = max(times.Timeout, time.Duration(s.Timeout)*time.Millisecond)
	}
	p := witnessed(t)
	r := Recorded(p, resultOf(p, outcome{witnessBackend, times, t}, 0), t)
	r.Stopped = stopped
	return r
}

// witnessBackend is what the world of such a run is called.
const witnessBackend = "serve"

// witnessed is the plan that such a run would have had. A file has none.
func witnessed(t *trace.Trace) *Plan {
	p := &Plan{Scenario: &Scenario{File: witnessBackend, Title: English.Say("witness.title"), Goal: English.Say("witness.goal")},
		Recipe: new(lock.Recipe), Params: map[string]any{}}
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
