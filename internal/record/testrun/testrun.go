// Package testrun writes the trace file of a failed test of package locktest. Package scenarios opens such a file, but a test must
// not link it, so the two share these definitions.
package testrun

import (
	"io"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/record/tracefile"
	"lockstep/trace"
	"lockstep/zk"
)

// Backend is the backend name in the file's metadata.
const Backend = "locktest"

// Promises returns the rules by which a test judges a run; see [Run.IsOverdue].
func Promises(isOverdue bool) findings.Promises {
	return findings.Promises{Progress: isOverdue, Cleanup: true}
}

// A Run holds what the trace of a test lacks.
type Run struct {
	Title   string // the name of the test
	Problem string // one printable line
	Seed    uint64
	Timing  zk.Timing
	// IsOverdue is set if every client has had the time to finish its call, so that a wait is a violation.
	IsOverdue bool
}

// Write writes the run as a trace file. The keys of its metadata are among those of a run that package scenarios saves.
func (r Run) Write(w io.Writer, t *trace.Trace) error {
	return tracefile.Write(w, t, map[string]any{
		"backend": Backend,
		"title":   r.Title,
		"goal":    r.Problem,
		"seed":    r.Seed,
		"tick":    r.Timing.Tick.String(),
		"timeout": r.Timing.Timeout.String(),
		"overdue": r.IsOverdue,
	})
}
