package findings

import "lockstep/trace"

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
