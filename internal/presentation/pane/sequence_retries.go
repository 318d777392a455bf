package pane

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// This file collapses repeated attempts to acquire a lock and repeated lease renewals into one row per client, provided
// that they have no new outcome.

// isRetrySummary reports whether r summarizes failed retries or lease renewals.
func (r *row) isRetrySummary() bool { return r.kind == rowRetries || r.kind == rowRenewals }

// addRetry merges a retry or renewal into its client's summary row. It starts a new summary if any other kind of row
// lies in between.
func (g *rowGrouper) addRetry(r row) {
	if !r.msg.Class.IsLockTraffic() { // skip the master lookup that accompanies each attempt
		return
	}
	server := r.to
	if server == r.client {
		server = r.from
	}
	isRequest, count := r.msg.Class == trace.Request, 0
	kind, key := rowRetries, "lane.vain"
	isRenewal, isAcquire := r.msg.Purpose == trace.Renew, isRequest && (r.msg.Purpose == trace.Take || r.msg.Purpose == trace.TakeReentrant)
	if isRenewal {
		kind, key = rowRenewals, "lane.renews"
	}
	if masters := view.Masters(g.m.State()); isRequest && isRenewal || isAcquire && (len(masters) < 2 || server == masters[0]) {
		count = 1 // with several masters, count only the request to the first
	}
	inStep := r.event >= g.m.From
	for i := len(g.rows) - 1; i >= 0 && g.rows[i].isRetrySummary(); i-- {
		o := &g.rows[i]
		if o.from != r.client || o.kind != kind || inStep != (o.event >= g.m.From) {
			continue
		}
		o.count += count
		if server != o.to && !slices.Contains(o.fan, server) {
			o.fan = append(o.fan, server)
		}
		if isAcquire && o.args[1] == "" {
			o.args[1] = g.m.commandLabel(&r.msg).shortest()
		}
		return
	}
	r.kind = kind
	r.shape, r.key, r.from, r.to, r.count, r.args = shapeExchange, key, r.client, server, count, []string{"op", ""}
	if isAcquire {
		r.args[1] = g.m.commandLabel(&r.msg).shortest()
	}
	g.rows = append(g.rows, r)
}

// isRetry reports whether r is a retry or renewal that should be collapsed. A message that makes up the whole step, or
// is in the causal chain, keeps its own row.
func (g *rowGrouper) isRetry(r *row) bool {
	if !r.msg.Again || r.key != "" || g.m.N()-g.m.From <= 1 && r.event >= g.m.From {
		return false
	}
	if _, inChain := g.chain[r.event]; inChain {
		return false
	}
	e := g.m.Cursor.At(r.event)
	return g.m.Rec.Repeats(&e)
}
