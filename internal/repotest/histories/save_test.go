package histories

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"lockstep/internal/record/tracefile"
	"lockstep/trace"
)

// Case is a finding together with the parameters of its run.
type Case struct {
	Recipe        string
	Fencing       Fencing
	Backend       string // name of the backend
	Seed          uint64
	Tick, Timeout time.Duration
	Schedule      Schedule
	Finding       Violation
}

// Save writes the run as a trace file that the player can open, with the finding as its lesson text. The embedded
// scenario is a stub, because the trace holds the events and a workload cannot be written as a script.
func (c Case) Save(w io.Writer, t *trace.Trace) error {
	type source struct {
		File string `json:"file"`
		YAML string `json:"yaml"`
	}
	return tracefile.Write(w, t, struct { // the format that scenarios.OpenTrace reads
		Scenario source            `json:"scenario"`
		Params   map[string]string `json:"params"`
		Backend  string            `json:"backend"`
		Seed     uint64            `json:"seed"`
		Tick     string            `json:"tick"`
		Timeout  string            `json:"timeout"`
	}{source{"history.yaml", c.scenario(t)}, map[string]string{}, c.Backend, c.Seed, c.Tick.String(), c.Timeout.String()})
}

func (c Case) scenario(t *trace.Trace) string {
	processes := 0
	for _, n := range t.Nodes {
		if n.Role == trace.Process {
			processes++
		}
	}
	text := fmt.Sprintf("%s.\n\nThe lock is `%s`, the register is %v, and the seed %d. Faults and recoveries:\n\n    %s\n",
		c.Finding.Text, c.Recipe, c.Fencing, c.Seed, strings.ReplaceAll(c.Schedule.String(), "\n", "\n    "))
	return fmt.Sprintf(`title: %s
chapter: Histories
goal: Found in a run under random faults.
text: %s
processes: %d
world:
  tick: %v
  timeout: %v
lock: %s
script:
  - start: all
`, quote("Violated: "+c.Finding.Property.String()), quote(text), processes, c.Tick, c.Timeout, c.Recipe)
}

// quote returns text as a YAML string, using the fact that every JSON string is valid YAML.
func quote(text string) string {
	b, _ := json.Marshal(text)
	return string(b)
}
