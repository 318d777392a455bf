package findings

import (
	"slices"

	"lockstep/trace"
)

// Has reports whether there is a finding of one kind, whatever its status.
func (r *Report) Has(kind Kind) bool { return len(r.All(kind)) > 0 }

// Acquiring returns the clients whose acquire has not returned when the run ends, in node order.
func (r *Report) Acquiring() (clients []trace.Node) {
	for _, w := range r.Waits {
		if w.Phase == trace.Acquiring {
			clients = append(clients, w.Client)
		}
	}
	return clients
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
