// Package matrix simulates each bundled lock under each of a set of faults. For every pair, it reports
// whether mutual exclusion was violated, whether a late write was accepted, and how long the lock was unavailable.
package matrix

import (
	"context"
	_ "embed"
	"fmt"

	"lockstep/internal/i18n"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/view"
)

//go:embed matrix.yaml
var source []byte

// Name is how the scenario behind the table is called: any cell can be run and played.
const Name = "matrix"

// Scenario is a lock and a fault, as its parameters say.
func Scenario() (*scenarios.Scenario, error) { return scenarios.Parse(Name+".yaml", source) }

// nothing is the row of what each lock costs when all goes well.
const nothing = "nothing"

// Fault is one way in which things go wrong: a value of the scenario's parameter.
type Fault struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	About string `json:"about"`
}

var msg = i18n.Area("matrix")

// Faults lists the faults in table order.
var Faults = describe(nothing, "holder-crash", "holder-slow", "holder-pause", "holder-cut", "holder-cut-briefly",
	"leader-crash", "leader-crash-unheard", "restart", "restart-blank", "clock-jump", "lost-reply")

func describe(names ...string) []Fault {
	var faults []Fault
	for _, name := range names {
		faults = append(faults, Fault{name, msg.English().T("fault." + name), msg.English().T("fault." + name + ".about")})
	}
	return faults
}

// Locks are the names of those that are compared: all that one process holds alone, and that are not wrong on purpose.
func Locks() []string {
	var names []string
	for _, r := range lock.Recipes() {
		if !r.Faulty && r.Places == 1 {
			names = append(names, r.Name)
		}
	}
	return names
}

// Cell is what came of one lock and one fault.
type Cell struct {
	Lock  string `json:"lock"`
	Fault string `json:"fault"`
	// MaxHolders is how many believed at once that they hold, Violations how often they were more than the lock has
	// places for, and OverlapMS for how long.
	MaxHolders int   `json:"max_holders"`
	Violations int   `json:"violations"`
	OverlapMS  int64 `json:"overlap_ms"`
	// Late are writes of former holders that were accepted, and Refused those that were not.
	Late    int `json:"late_writes"`
	Refused int `json:"refused_writes"`
	// Lost are holders whose lock was gone when they gave it back.
	Lost int `json:"lost"`
	// UnheldMS is the longest time in which nobody held although somebody wanted to.
	UnheldMS int64 `json:"unheld_ms"`
	// Waiting are those who still wait at the end.
	Waiting  []string `json:"waiting"`
	Acquired int      `json:"acquired"`
	Requests int      `json:"requests"`
}

// Kept reports whether mutual exclusion was.
func (c *Cell) Kept() bool { return c.Violations == 0 }

// Table is every lock against every fault.
type Table struct {
	Faults []Fault  `json:"faults"`
	Locks  []string `json:"locks"`
	Cells  [][]Cell `json:"cells"` // by lock and fault
}

// Run fills the table, in the simulated world.
func Run(ctx context.Context, locks []string, seed uint64) (*Table, error) {
	s, err := Scenario()
	if err != nil {
		return nil, err
	}
	t := &Table{Faults: Faults, Locks: locks}
	for _, name := range locks {
		var row []Cell
		for _, f := range Faults {
			c, err := run(ctx, s, name, f.Name, seed)
			if err != nil {
				return nil, fmt.Errorf("%s, %s: %w", name, f.Title, err)
			}
			row = append(row, c)
		}
		t.Cells = append(t.Cells, row)
	}
	return t, nil
}

func run(ctx context.Context, s *scenarios.Scenario, lock, fault string, seed uint64) (Cell, error) {
	p, err := s.Bind(map[string]string{"lock": lock, "fault": fault})
	if err != nil {
		return Cell{}, err
	}
	w, err := scenarios.Simulate(p.Setup(seed, true), false)
	if err != nil {
		return Cell{}, err
	}
	defer w.Close()
	r, err := scenarios.Run(ctx, p, w, seed)
	if err != nil {
		return Cell{}, err
	}
	return Cell{Lock: lock, Fault: fault, MaxHolders: r.MaxHolders, Violations: len(r.Violations), OverlapMS: r.OverlapMS, Late: r.Writes.Late,
		Refused: r.Writes.Refused, Lost: lost(w.Trace()),
		UnheldMS: w.Trace().Summary().Unheld.Milliseconds(), Waiting: r.Waiting, Acquired: len(r.Acquired),
		Requests: r.Requests["total"]}, nil
}

// lost counts the holders that had the lock no more when they gave it back.
func lost(t *trace.Trace) int {
	n, c := 0, t.Cursor()
	for _, l := range t.Summary().Landmarks {
		if c.Seek(l.Event); l.Mark == trace.ReleasedMark && view.At(c).Stale(l.Node) {
			n++
		}
	}
	return n
}
