package findings

import (
	"slices"
)

// Has reports whether there is a finding of one kind, whatever its status.
func (r *Report) Has(kind Kind) bool { return len(r.All(kind)) > 0 }

// EndsInDeadlock reports whether the run leaves a client in a deadlock.
func (r *Report) EndsInDeadlock() bool {
	return slices.ContainsFunc(r.Waits, func(w Wait) bool { return w.IsDeadlock })
}

// BesideEnding returns the violations that the ending of the run, which must have one, does not cover.
func (r *Report) BesideEnding() (others []Finding) {
	for _, f := range r.Violations() {
		if !r.Ending.covers(f) {
			others = append(others, f)
		}
	}
	return others
}

func (e *Ending) covers(finding Finding) bool {
	switch finding.Kind {
	case Exclusion, LostUpdate:
		return e.Kind == Unsafe || e.Overhold != nil
	case RuntimeError: // it is why the ending is unknown
		return true
	case Error:
		isSame := func(f Finding) bool { return f.Event == finding.Event }
		return !finding.InBackground && slices.ContainsFunc(e.Errors, isSame)
	}
	return finding.Kind == e.Finding.Kind
}
