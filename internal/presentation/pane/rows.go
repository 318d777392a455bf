package pane

import (
	"slices"
	"strconv"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// activeClients returns the clients involved in the last 200 events of the current step, most recent first. Heartbeats
// are ignored.
func activeClients(m *Moment) []trace.Node {
	var nodes []trace.Node
	for i, scanned := m.N()-1, 0; i >= m.From && scanned < 200; i, scanned = i-1, scanned+1 {
		e := m.Cursor.At(i)
		if e.Kind.HasMsg() && e.Msg.Class.Heartbeat() {
			continue
		}
		for _, n := range []trace.Node{e.Node, e.Peer} {
			if n >= 0 && m.Trace().Nodes[n].Role == trace.Process && !slices.Contains(nodes, n) {
				nodes = append(nodes, n)
			}
		}
	}
	return nodes
}

// selectRows returns the indexes of the rows to draw when n rows must fit in h lines. If they do not all fit, it picks the rows that
// satisfy each test in turn, and then the earliest of the rest. It leaves a line for each gap; see [markGaps].
func selectRows(n, h int, priorities ...func(i int) bool) (visible []int) {
	isShown := make([]bool, n)
	isHidden := func(i int) bool { return 0 <= i && i < n && !isShown[i] }
	lines := 1 // for the gap of all rows
	anyRow := func(int) bool { return true }
	for _, isWanted := range append(priorities, anyRow) {
		for i := range n {
			growth := 0 // the row takes the line of its gap, and each side that stays hidden needs another
			if isHidden(i - 1) {
				growth++
			}
			if isHidden(i + 1) {
				growth++
			}
			hasRoom := n <= h || lines+growth <= h
			if isHidden(i) && hasRoom && isWanted(i) {
				isShown[i] = true
				lines += growth
				visible = append(visible, i)
			}
		}
	}
	slices.Sort(visible)
	return visible
}

// markGaps adds a line to those of the visible rows wherever some of the n rows are hidden. Otherwise a hidden row would seem not
// to exist. describe returns the line for the rows in [from, to).
func markGaps[L any](lines []L, visible []int, n int, describe func(from, to int) L) (all []L) {
	next := 0
	for k, i := range visible {
		if next < i {
			all = append(all, describe(next, i))
		}
		all = append(all, lines[k])
		next = i + 1
	}
	if next < n {
		all = append(all, describe(next, n))
	}
	return all
}

// countGaps is like [markGaps], with lines that only count the hidden rows.
func (m *Moment) countGaps(lines []string, visible []int, n, w int) []string {
	return markGaps(lines, visible, n, func(from, to int) string { return m.moreLine(w, "more", to-from) })
}

// moreLine renders the summary line for n hidden rows.
func (m *Moment) moreLine(w int, key string, n int, pairs ...string) string {
	return m.Look.Paint(look.Faint, m.fitLabel(w, key, append(pairs, "more", m.Look.Signs.Ellipsis, "n", strconv.Itoa(n))...))
}
