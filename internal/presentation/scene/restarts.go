package scene

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// isForgotten reports whether the picture should drop the balance that a client has read, because the client has restarted since and
// will never write it back. A client that is still down keeps it, to show what the crash has interrupted.
func (b *builder) isForgotten(share view.AccountUsage) bool {
	hasWritten := share.Wrote != 0 || share.Refused
	isDown := b.cursor.State().Procs[share.Node].Health == trace.Crashed
	if hasWritten || isDown {
		return false
	}
	read, ok := b.latestAccess(share.Node)
	return ok && b.hasCrashedSince(share.Node, read.Event)
}

// latestAccess returns the latest access of client n to the account, and reports whether there is one.
func (b *builder) latestAccess(n trace.Node) (trace.AccountAccess, bool) {
	for _, entry := range slices.Backward(b.trace.Summary().Accesses) {
		if entry.Node == n && entry.Event < b.cursor.N() {
			return entry, true
		}
	}
	return trace.AccountAccess{}, false
}

func (b *builder) hasCrashedSince(n trace.Node, event int) bool {
	return slices.ContainsFunc(b.trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return l.Kind == trace.CrashMark && l.Node == n && event < l.Event && l.Event < b.cursor.N()
	})
}
