package pane

import (
	"strconv"
	"strings"

	"lockstep/trace"
)

// A rowGrouper merges similar rows, such as identical messages in the overflow column. The rows need not be adjacent.
// For example, if many clients each send the same two requests, the requests are merged into two rows.
type rowGrouper struct {
	m         *Moment
	cols      *columnLayout
	chain     map[int]int // events in the causal chain, which most kinds of merging skip
	rows      []row       // newest first
	textCache map[textCacheKey]string
}

// A groupKey identifies rows that can be merged. The zero value marks a row that is not merged by key.
type groupKey struct {
	text          string
	shape         shape
	column        int // column in which the row starts
	inCurrentStep bool
}

// A textCacheKey holds the message fields that determine the text of a merged row.
type textCacheKey struct {
	class     trace.Class
	op        trace.Op
	watch     bool
	err, text string
}

// mergeWindow is the number of most recently added rows that are searched for a row to merge with.
const mergeWindow = 3

func (g *rowGrouper) add(r row) {
	if r.shape == shapeArrow && r.msg.Class == trace.Peer {
		g.addPeer(r)
		return
	}
	if g.isRetry(&r) {
		g.addRetry(r)
		return
	}
	if g.mergeCommand(&r) || g.isDuplicateLoss(&r) {
		return
	}
	r.group = g.mergeKey(&r)
	if r.group.text != "" {
		for i := len(g.rows) - 1; i >= max(0, len(g.rows)-mergeWindow) && g.rows[i].group.text != ""; i-- {
			if g.rows[i].group == r.group {
				g.rows[i].count++
				return
			}
		}
	}
	g.rows = append(g.rows, r)
}

// mergeKey returns the key by which r is merged with similar rows. It returns the zero value for rows that are not
// merged in this way: those outside the overflow column, narration, link faults and rows in the causal chain.
func (g *rowGrouper) mergeKey(r *row) groupKey {
	if g.cols.overflow < 0 || r.shape == shapeNarration || r.shape == shapeLinkFault || !g.cols.inOverflow(r.client) {
		return groupKey{}
	}
	if _, ok := g.chain[r.event]; ok {
		return groupKey{}
	}
	return groupKey{g.groupText(r), r.shape, g.cols.indexOf(r.from), r.event >= g.m.From}
}

// groupText returns the short label that r shares with similar rows.
func (g *rowGrouper) groupText(r *row) string {
	if r.key == "" {
		key := textCacheKey{r.msg.Class, r.msg.Op, r.msg.Watch, r.msg.Err, ""}
		if r.msg.Class == trace.Notice {
			key.text = r.msg.Text
		}
		text, ok := g.textCache[key]
		if !ok {
			text = g.m.messageLabel(&r.msg).shortest()
			if g.textCache == nil {
				g.textCache = map[textCacheKey]string{}
			}
			g.textCache[key] = text
		}
		return text
	}
	return g.m.forms(r.key, r.args...).shortest()
}

// text returns the label of a row, including the count if the row is merged. The label of a single row in the overflow
// column starts with the client's name, except for faults and expiries, whose text already includes it.
func (g *rowGrouper) text(r *row) textForms {
	var out textForms
	switch {
	case r.key == "":
		out = g.m.messageLabel(&r.msg)
	case r.isRetrySummary() && r.count < 2:
		out = g.m.forms(g.m.messages().Plural(r.key, 1), r.args...)
	default:
		out = g.m.forms(r.key, r.args...)
	}
	withCount := func(f string) string {
		text := g.m.label("lane.many", "what", f, "count", strconv.Itoa(r.count))
		return strings.ReplaceAll(text, "×", timesSign(g.m.Look.Signs))
	}
	switch {
	case r.shape == shapeExchange:
		return out.transform(func(f string) string {
			return strings.ReplaceAll(strings.ReplaceAll(f, "{count}", strconv.Itoa(r.count)), "×", timesSign(g.m.Look.Signs))
		})
	case len(r.fan) > 0 && !r.fanIn: // the arrowheads already show the count
	case r.fanIn:
		out = out.transform(withCount).withFallback(out.fit(0))
	case r.count > 1:
		return textForms{preferred: []string{withCount(out.shortest())}}.withFallback(withCount(out.fit(0))).withFallback(out.fit(0))
	}
	if hasName := r.kind == rowFault || r.shape == shapeLocal && r.client != r.from; g.cols.inOverflow(r.client) && !hasName {
		out = g.m.withNodeName(g.m.Trace().Name(r.client), out)
	}
	return out
}
