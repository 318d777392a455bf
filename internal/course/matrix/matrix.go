// Package matrix simulates bundled locks (see [Locks]) under each of a set of faults. For every pair, it reports
// whether mutual exclusion was violated, whether a late write was accepted, and how long the lock was unavailable.
package matrix

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"path/filepath"
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
	"lockstep/trace"
)

//go:embed matrix.yaml
var scenarioYAML []byte

// Name is the name of the scenario that generates the table. Any cell can be run or played under this name.
const Name = "matrix"

// Scenario returns the scenario for a single cell. Its parameters "lock" and "fault" select the cell.
func Scenario() (*scenarios.Scenario, error) { return scenarioIn(".") }

// scenarioIn returns the scenario as if it were stored in dir. It can load only the recipe files in or below that directory.
func scenarioIn(dir string) (*scenarios.Scenario, error) {
	return scenarios.Read(filepath.Join(dir, Name+".yaml"), bytes.NewReader(scenarioYAML))
}

// noFault is the value of the "fault" parameter for the baseline run, which measures a lock's cost without faults.
const noFault = "nothing"

// A Fault describes one value of the scenario's "fault" parameter.
type Fault struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	About string `json:"about"`
}

var msg = i18n.Area("matrix")

// Faults lists the faults in table order.
var Faults = describeFaults(noFault, "holder-crash", "holder-slow", "holder-pause", "holder-cut", "holder-cut-briefly",
	"leader-crash", "leader-crash-unheard", "restart", "restart-blank", "clock-jump", "lost-reply")

func describeFaults(names ...string) []Fault {
	var faults []Fault
	for _, name := range names {
		faults = append(faults, Fault{name, msg.English().T("fault." + name), msg.English().T("fault." + name + ".about")})
	}
	return faults
}

// Locks returns the names of the locks to compare: the built-in locks that have one permit and are not deliberately
// faulty.
func Locks() []string {
	var names []string
	for _, r := range recipe.Recipes() {
		if !r.Faulty && r.Permits == 1 {
			names = append(names, r.Name)
		}
	}
	return names
}

// A Cell is the result of running one lock under one fault.
type Cell struct {
	Lock  string `json:"lock"`
	Fault string `json:"fault"`
	// MaxHolders is the largest number of clients that believed they held the lock at once. Violations counts the
	// intervals in which there were more such clients than the lock permits, and OverlapMS is the total length of those
	// intervals.
	MaxHolders int   `json:"max_holders"`
	Violations int   `json:"violations"`
	OverlapMS  int64 `json:"overlap_ms"`
	// Late is the number of accepted writes that were made after another client had acquired the lock. Refused is the
	// number of rejected writes.
	Late    int `json:"late_writes"`
	Refused int `json:"refused_writes"`
	// Lost counts the holders that had already lost the lock when they released it.
	Lost int `json:"lost"`
	// UnheldMS is the length of the longest completed interval in which a client wanted the lock and no client held it.
	// It is a recovery time only if every client acquired the lock.
	UnheldMS int64 `json:"unheld_ms"`
	// Waiting lists the clients that are still waiting at the end.
	Waiting  []string `json:"waiting"`
	Acquired int      `json:"acquired"`
	Requests int      `json:"requests"`

	hasFailedAcquire bool
	footnote         footnote
}

// Safe reports whether mutual exclusion was preserved.
func (c *Cell) Safe() bool { return c.Violations == 0 }

// A Table holds the results of every lock under every fault.
type Table struct {
	Faults []Fault  `json:"faults"`
	Locks  []string `json:"locks"`
	Cells  [][]Cell `json:"cells"` // indexed by lock, then by fault

	recipes map[string]*recipe.Recipe // by the names in Locks; set by Run
}

// recipe returns the recipe of one of t.Locks. A table that [Run] has not built can have only built-in locks.
func (t *Table) recipe(name string) *recipe.Recipe {
	if r := t.recipes[name]; r != nil {
		return r
	}
	r, _ := recipe.Find(name)
	return r
}

// Run simulates each of the locks under each of [Faults] and returns the results. It finds the locks with
// [scenarios.FindLock].
func Run(ctx context.Context, locks []string, seed uint64) (*Table, error) {
	t := &Table{Faults: Faults, Locks: locks, recipes: map[string]*recipe.Recipe{}}
	for _, name := range locks {
		r, err := scenarios.FindLock(name)
		if err != nil {
			return nil, err
		}
		t.recipes[name] = r
	}
	for _, name := range locks {
		s, err := scenarioIn(filepath.Dir(name))
		if err != nil {
			return nil, err
		}
		var row []Cell
		for _, f := range Faults {
			c, err := runCell(ctx, s, name, f.Name, seed)
			if err != nil {
				return nil, fmt.Errorf("%s, %s: %w", name, f.Title, err)
			}
			row = append(row, c)
		}
		t.Cells = append(t.Cells, row)
	}
	return t, nil
}

func runCell(ctx context.Context, s *scenarios.Scenario, lock, fault string, seed uint64) (Cell, error) {
	p, err := s.Bind(map[string]string{"lock": filepath.Base(lock), "fault": fault})
	if err != nil {
		return Cell{}, err
	}
	run, err := scenarios.Record(ctx, p, seed, nil, nil)
	if err != nil {
		return Cell{}, err
	}
	if run.Stopped != nil {
		return Cell{}, run.Stopped
	}
	result, report := run.Result, run.Findings()
	endsAcquire := func(f findings.Finding) bool { return f.During == trace.Acquiring }
	return Cell{
		Lock:             lock,
		Fault:            fault,
		MaxHolders:       result.MaxHolders,
		Violations:       len(result.Violations),
		OverlapMS:        result.OverlapMS,
		Late:             result.Writes.Late,
		Refused:          result.Writes.Refused,
		Lost:             findings.LateReleases(run.Trace),
		UnheldMS:         run.Trace.Summary().Unheld.Milliseconds(),
		Waiting:          result.Waiting,
		Acquired:         len(result.Acquired),
		Requests:         result.Requests["total"],
		hasFailedAcquire: slices.ContainsFunc(report.All(findings.Error), endsAcquire),
		footnote:         footnoteFor(fault, p),
	}, nil
}
