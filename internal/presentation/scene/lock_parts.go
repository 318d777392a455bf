package scene

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/status"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// describeParts names the parts of a multi-lock that client n holds and waits for, or returns "" if its usual label says more. Such
// a lock is declared as one, with a queue for each part beneath it.
func (b *builder) describeParts(n trace.Node) string {
	granted, awaited := b.partsOf(n)
	clause := func(key string, parts []string) string {
		if parts == nil {
			return ""
		}
		return treeText.T(key, "parts", i18n.List(slices.Compact(parts)))
	}
	switch s := b.statuses[n]; {
	case s.Kind == status.Holding && !s.Blocked && awaited == nil:
		return clause("parts.held", granted)
	case s.Kind == status.Waiting && s.Requests && awaited != nil:
		return i18n.JoinClauses(clause("parts.held", granted), clause("parts.awaited", awaited))
	}
	return ""
}

// partialHolders returns the names of the waiting clients that have been granted a part of a multi-lock.
func (b *builder) partialHolders() []string {
	return b.clientNames(func(c *Client) bool {
		if c.State != Waiting || !b.statuses[c.Node].Requests {
			return false
		}
		granted, awaited := b.partsOf(c.Node)
		return granted != nil && awaited != nil
	})
}

// partsOf returns the parts of a multi-lock in whose queues client n is first, and those in which it is not.
func (b *builder) partsOf(n trace.Node) (granted, awaited []string) {
	for _, c := range b.view.Claims() {
		part, isPart := strings.CutPrefix(c.Lock, b.state.Procs[n].LatestHold.Lock+"/")
		switch {
		case !isPart || c.Owner != n || c.Former || !isSequential(c.Name):
		case c.First:
			granted = append(granted, part)
		default:
			awaited = append(awaited, part)
		}
	}
	return granted, awaited
}
