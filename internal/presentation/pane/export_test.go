package pane

import "lockstep/trace"

// CurrentLines returns the source line that each client is at.
func CurrentLines(m *Moment) map[trace.Node]string {
	listing := cachedListing(m.Rec.Plan.Recipe)
	code := map[trace.Node]string{}
	for n, line := range m.positions(listing) {
		code[n] = listing.lines[line].Code
	}
	return code
}
