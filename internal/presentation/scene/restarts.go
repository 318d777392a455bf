package scene

import (
	"slices"

	"lockstep/trace"
	"lockstep/trace/view"
)

// isForgotten reports whether a client has only read the account, and has lost that balance by restarting.
func (b *builder) isForgotten(share view.Share) bool {
	if share.Wrote != 0 || share.Refused || b.cursor.State().Procs[share.Node].Life == trace.Crashed {
		return false
	}
	summary := b.trace.Summary()
	for _, read := range slices.Backward(summary.Entries) {
		if read.Node == share.Node && read.Event < b.cursor.N() {
			return slices.ContainsFunc(summary.Landmarks, func(l trace.Landmark) bool {
				return l.Mark == trace.CrashMark && l.Node == share.Node && l.Event > read.Event && l.Event < b.cursor.N()
			})
		}
	}
	return false
}
