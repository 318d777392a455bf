package player

import (
	"lockstep/internal/course"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/tui/internal/topology"
)

// Indices into paneSet.all. The main pane shows the sequence diagram or the topology.
const (
	mainPane     = walkthrough.Lanes
	queuePane    = walkthrough.Queue
	znodesPane   = walkthrough.Znodes
	sessionsPane = walkthrough.Sessions
	countsPane   = walkthrough.Counts
	serversPane  = walkthrough.Servers
	accountPane  = walkthrough.Account
	sourcePane   = walkthrough.Source
	numPanes     = walkthrough.NumPanes
)

// paneState holds a pane and whether the user has opened or closed it.
type paneState struct {
	pane      pane.Pane
	minHeight int  // minimum useful height, including the border
	opened    bool // opened at the start or by the user
	closed    bool // explicitly closed by the user
}

// A paneSet holds the panes, and which of them the user has opened and focused. Which panes are open also depends on the
// step, so some methods take a branch, whose steps must have been scanned.
type paneSet struct {
	all          []*paneState
	topology     topology.Pane // alternates with sequence as the main pane
	sequence     pane.Pane
	focus        int  // index of the focused pane
	sidebarFocus int  // index of the most recently focused sidebar pane, or mainPane if none
	zoomed       bool // the focused pane fills the screen, apart from the explanation
	expanded     bool // the user has switched the view or moved through the panes; see [geometry.isCalm]
}

// newPaneSet returns the panes for a run. It closes those that the course's item hides; the item may be nil.
func newPaneSet(rec *scenarios.Recording, item *course.Item) *paneSet {
	panes, opened := walkthrough.Panes(rec)
	ps := &paneSet{sequence: panes[mainPane]}
	minHeights := [numPanes]int{4, 4, 5, 4, 4, 4, 3, 6}
	for p := range panes {
		closed := hidesPane(item, p)
		ps.all = append(ps.all, &paneState{pane: panes[p], minHeight: minHeights[p], opened: opened[p] && !closed, closed: closed})
	}
	ps.topology.NoTimers = item.Hides(course.Timers)
	ps.setTopologyVisible(topology.IsDefault(rec))
	return ps
}

func hidesPane(item *course.Item, p int) bool {
	if p == sourcePane && item.Hides(course.Code) {
		return true
	}
	return p != mainPane && item.Hides(course.Panes)
}

// observeStep records what the layout needs to know about one step. It arranges for the panes that the step needs to
// open automatically, and updates the branch's maxZnodes, maxSessions and stepsNeeding.
func (ps *paneSet) observeStep(b *branch, moment *pane.Moment) {
	b.maxZnodes, b.maxSessions = max(b.maxZnodes, moment.Children()), max(b.maxSessions, len(moment.State().Sessions))
	for p := range b.paneOpensAt {
		b.paneOpensAt.Observe(p, ps.all[p].pane, moment)
		if pane.Relevant(ps.all[p].pane, moment) {
			b.stepsNeeding[p]++
		}
	}
}

// autoOpened reports whether the current step or an earlier one has opened pane p automatically.
func (b *branch) autoOpened(p int) bool {
	return b.eventCount() >= b.paneOpensAt[p] || b.neededPanes[p]
}

// neededAt reports, for each pane, whether a step needs it.
func (ps *paneSet) neededAt(moment *pane.Moment) []bool {
	needed := make([]bool, numPanes)
	for p := range needed {
		needed[p] = walkthrough.Needs(ps.all[p].pane, moment)
	}
	return needed
}

// isOpen reports whether pane p is open. A pane is open while it has the focus. Unless the user has closed it, it is also open
// if it was at the start, or if a step has needed it.
func (ps *paneSet) isOpen(b *branch, p int) bool {
	s := ps.all[p]
	return ps.focus == p || !s.closed && (s.opened || b.autoOpened(p))
}

// isEverOpen is like isOpen, but counts the later steps too.
func (ps *paneSet) isEverOpen(b *branch, p int) bool {
	s := ps.all[p]
	return ps.focus == p || !s.closed && (s.opened || b.paneOpensAt[p] != walkthrough.Never)
}

// toggleCode opens and focuses the code, or closes it if it already has the focus.
func (ps *paneSet) toggleCode(b *branch) {
	if ps.focus == sourcePane {
		ps.close(b, sourcePane)
		return
	}
	ps.all[sourcePane].opened = true
	ps.setFocus(sourcePane)
}

// close closes a sidebar pane, and focuses the main pane.
func (ps *paneSet) close(b *branch, p int) {
	ps.all[p].closed = true
	if p == sourcePane {
		ps.all[p].opened = false
	}
	ps.leave(b, p)
}

// leave moves the focus from a pane to the main pane.
func (ps *paneSet) leave(b *branch, p int) {
	ps.setFocus(mainPane)
	if ps.sidebarFocus == p && !ps.isOpen(b, p) {
		ps.sidebarFocus = mainPane
	}
}

func (ps *paneSet) setFocus(p int) {
	ps.focus = p
	ps.all[p].closed = false
	if p != mainPane {
		ps.sidebarFocus = p
	}
}

// cycleFocus moves the focus to the next pane if delta is 1, or to the previous one if it is -1. A closed pane opens while it
// has the focus.
func (ps *paneSet) cycleFocus(b *branch, delta int) {
	ps.expanded = true
	p := ps.focus
	ps.leave(b, p)
	for range numPanes {
		p = (p + delta + numPanes) % numPanes
		if ps.isOpen(b, p) || hasContent(b.rec.Plan, p) {
			ps.setFocus(p)
			return
		}
	}
}

// hasContent reports whether a pane that is closed is worth a stop of cycleFocus. The code has a key of its own.
func hasContent(plan *scenarios.Plan, p int) bool {
	switch p {
	case sourcePane:
		return false
	case accountPane:
		return plan.UsesAccount()
	}
	return true
}

// closeAskedPane closes the focused sidebar pane, or else the code. In a lesson, the other side panes close with the focused one.
func (ps *paneSet) closeAskedPane(b *branch) {
	if ps.focus == mainPane || ps.focus == sourcePane {
		ps.close(b, sourcePane)
		return
	}
	ps.close(b, ps.focus)
	ps.expanded = false
}

// topologyVisible reports whether the main pane is the topology rather than the sequence diagram.
func (ps *paneSet) topologyVisible() bool { return ps.all[mainPane].pane == &ps.topology }

func (ps *paneSet) setTopologyVisible(show bool) {
	ps.all[mainPane].pane = ps.sequence
	if show {
		ps.all[mainPane].pane = &ps.topology
	}
}

// asksForPanes reports whether the user has asked for a pane other than the picture.
func (ps *paneSet) asksForPanes() bool { return ps.focus != mainPane || ps.all[sourcePane].opened }
