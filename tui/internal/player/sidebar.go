package player

import (
	"cmp"
	"slices"

	"lockstep/internal/presentation/walkthrough"
)

// A sidebar divides the lines beside the main pane among the other panes.
type sidebar struct {
	panes    *paneSet
	branch   *branch // its steps have been scanned
	isSteady bool    // choose and size the panes for the whole run, and not for the current step
}

// isOpen reports whether pane p competes for the lines.
func (s sidebar) isOpen(p int) bool {
	if s.isSteady {
		return s.panes.isEverOpen(s.branch, p)
	}
	return s.panes.isOpen(s.branch, p)
}

// isNeeded reports whether the current step needs pane p, or in a steady sidebar, any step.
func (s sidebar) isNeeded(p int) bool {
	switch {
	case !s.isSteady:
		return s.branch.neededPanes[p]
	case p == countsPane && s.isNeeded(sessionsPane): // as in a single step, the sessions matter more
		return false
	}
	return s.branch.stepsNeeding[p] > 0
}

// layout divides h lines among the open panes next to the main pane. It drops panes, lowest priority first,
// until their minimum heights fit. Panes of priorityStale are also dropped if the preferred heights do not fit. At
// least one pane is kept.
func (s sidebar) layout(h int, sourceColumn bool) []rect {
	var open []int
	for p := queuePane; p < numPanes; p++ {
		if s.isOpen(p) && !(p == sourcePane && sourceColumn) {
			open = append(open, p)
		}
	}
	if len(open) == 0 {
		open = []int{queuePane} // the sidebar is never empty
	}
	for len(open) > 1 {
		lowest := slices.MinFunc(open, s.comparePriority)
		isWorthShrinking := s.priority(lowest) > priorityStale && s.minPaneHeight(open...) <= h
		if s.preferredHeight(open) <= h || isWorthShrinking {
			break
		}
		open = slices.DeleteFunc(open, func(p int) bool { return p == lowest })
	}
	heights := make([]int, numPanes)
	for _, p := range open {
		heights[p] = min(s.minPaneHeight(p), h)
	}
	s.distributeHeight(heights, open, h-s.minPaneHeight(open...))
	var rects []rect
	for _, p := range open {
		rects = append(rects, rect{pane: p, h: heights[p]})
	}
	return rects
}

// Priorities of sidebar panes, from lowest to highest.
const (
	priorityStale   = iota // the pane is open only because an earlier step needed it
	priorityOpened         // the user opened the pane
	priorityNeeded         // see isNeeded; or it is the account pane
	priorityFocused        // the most recently focused sidebar pane
)

// comparePriority orders two panes by priority. Among equals, the higher rank wins, and then the lower index.
func (s sidebar) comparePriority(a, b int) int {
	return cmp.Or(cmp.Compare(s.priority(a), s.priority(b)), cmp.Compare(s.rank(a), s.rank(b)), cmp.Compare(b, a))
}

// rank orders panes of equal priority. A steady sidebar prefers the pane that more steps need, and any other sidebar the one that
// opens later in the run.
func (s sidebar) rank(p int) int {
	switch {
	case !s.isSteady:
		return s.branch.paneOpensAt[p]
	case p == znodesPane && s.panes.topologyVisible(): // the picture has them too
		return 0
	case p == accountPane: // every step is about it
		return maxScannedSteps
	}
	return s.branch.stepsNeeding[p]
}

// priority returns the current priority of pane p.
func (s sidebar) priority(p int) int {
	switch {
	case p == s.panes.sidebarFocus:
		return priorityFocused
	case s.isNeeded(p), p == accountPane: // the account is the resource that the lock protects, so keep it visible
		return priorityNeeded
	case s.panes.all[p].opened:
		return priorityOpened
	}
	return priorityStale
}

// distributeHeight adds spare lines to the heights of the open panes. Panes of priorityStale are served last. Lines that no pane
// can fill are spread evenly.
func (s sidebar) distributeHeight(heights, open []int, spare int) {
	var current, stale []int
	for _, p := range open {
		if s.priority(p) == priorityStale {
			stale = append(stale, p)
		} else {
			current = append(current, p)
		}
	}
	spare = s.grow(heights, current, spare)
	spare = s.grow(heights, stale, spare)
	for i := range spare {
		heights[open[i%len(open)]]++
	}
}

// grow hands out spare lines, one at a time, to the panes that are below their full height. It returns the lines that remain.
func (s sidebar) grow(heights, panes []int, spare int) int {
	for {
		before := spare
		for _, p := range panes {
			if spare > 0 && heights[p] < s.fullHeight(p) {
				heights[p]++
				spare--
			}
		}
		if spare == before {
			return spare
		}
	}
}

// fullHeight returns the number of lines that pane p can fill, including its border. The result applies to the whole
// run, so that panes do not resize from step to step.
func (s sidebar) fullHeight(p int) int {
	b, processes := s.branch, len(s.branch.processes())
	servers := len(b.rec.Trace.Nodes) - processes
	lines := processes // one line per client
	switch p {
	case queuePane:
		lines += 2 // plus the summary and the finished clients
	case znodesPane:
		lines = servers
		if b.maxZnodes > 0 { // without znodes, assume one key per server
			lines = 1 + b.maxZnodes // plus the lock directory
		}
	case accountPane:
		lines++ // plus the balance
	case sessionsPane:
		lines = max(lines, b.maxSessions)
	case countsPane:
		lines = 4
	case serversPane:
		lines = servers + 1
	case sourcePane:
		return walkthrough.Never
	}
	return lines + 2
}

// preferredHeight returns the sum of the panes' preferred heights. A pane of priorityStale prefers its minimum height.
// Any other pane prefers its full height, up to a fixed limit.
func (s sidebar) preferredHeight(panes []int) int {
	const limit = 8
	sum := 0
	for _, p := range panes {
		if s.priority(p) == priorityStale {
			sum += s.minPaneHeight(p)
		} else {
			sum += min(s.fullHeight(p), limit)
		}
	}
	return sum
}

// minPaneHeight returns the sum of the panes' minimum useful heights.
func (s sidebar) minPaneHeight(panes ...int) int {
	sum := 0
	for _, p := range panes {
		h := s.panes.all[p].minHeight
		if s.panes.topologyVisible() { // the picture shows what a dropped pane would, so no list need shrink to one entry
			h++
		}
		sum += min(h, s.fullHeight(p))
	}
	return sum
}
