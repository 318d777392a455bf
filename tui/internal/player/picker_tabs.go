package player

import (
	"cmp"
	"slices"

	"lockstep/trace"
)

// This file gives each tab of the picker its place. A presenter finds a tab by its position, so no move may change that.

// A pickerTab holds the moves of one node and its link, or those that concern the whole run.
type pickerTab struct {
	group             tabGroup
	node              trace.Node // NoNode if the tab is about the whole run
	name, description string
	entries           []pickerEntry // in the order of their columns
	isIdle            bool          // it has no moves, and only keeps its place
}

// A tabGroup is a part of the line of tabs. The constants are in the order of that line.
type tabGroup uint8

const (
	nextTab tabGroup = iota
	clientTabs
	serverTabs
	setupTab
)

// A pickerColumn is a kind of move. The constants are in the order of the columns.
type pickerColumn uint8

const (
	movesColumn pickerColumn = iota
	faultsColumn
	networkColumn
	setupColumn
	lockColumn
)

var columnHeadings = [...]string{movesColumn: "column.moves", faultsColumn: "column.faults", networkColumn: "column.network",
	setupColumn: "column.setup", lockColumn: "column.lock"}

func (t *pickerTab) isNode() bool { return t.node != trace.NoNode }

// isPinned reports whether the tab is at the right end of the line, where a new client does not move it.
func (t *pickerTab) isPinned() bool { return t.group >= serverTabs }

// columns returns the index of each column's first entry, and then the number of entries.
func (t *pickerTab) columns() (starts []int) {
	for i, e := range t.entries {
		if i == 0 || e.column != t.entries[i-1].column {
			starts = append(starts, i)
		}
	}
	return append(starts, len(t.entries))
}

// index returns the index of a node's tab, or -1.
func (p *picker) index(n trace.Node) int {
	return slices.IndexFunc(p.tabs, func(tab pickerTab) bool { return tab.node == n })
}

// add lists an entry under a node. It creates the tab if necessary, with a description of what the node is doing. The first
// node to get an entry is the most relevant one.
func (p *picker) add(src moveSource, nodeName, description string, e pickerEntry) {
	t := src.branch.rec.Trace
	node, _ := t.NodeNamed(nodeName)
	if !slices.ContainsFunc(p.tabs, func(tab pickerTab) bool { return tab.isNode() }) {
		p.holder = node
	}
	i := p.index(node)
	if i < 0 {
		tab := pickerTab{group: clientTabs, node: node, name: nodeName, description: description}
		if t.Nodes[node].Role != trace.Process {
			tab.group = serverTabs
		}
		i, p.tabs = len(p.tabs), append(p.tabs, tab)
	}
	p.tabs[i].entries = append(p.tabs[i].entries, e)
}

// maxReservedTabs is the largest number of clients that all keep a tab. Of a crowd, only a few have one.
const maxReservedTabs = 9

// reserveTabs gives an idle tab to each client that has no moves.
func (p *picker) reserveTabs(src moveSource) {
	clients := src.branch.processes()
	if len(clients) > maxReservedTabs {
		return
	}
	for _, n := range clients {
		if name := src.branch.rec.Trace.Name(n); p.index(n) < 0 {
			p.tabs = append(p.tabs, idleTab(clientTabs, n, name, format(src.look, "picker.client.idle", "who", name)))
		}
	}
}

// idleTab returns a tab whose only entry says why it has no moves.
func idleTab(group tabGroup, n trace.Node, name, why string) pickerTab {
	entry := pickerEntry{name: why}
	return pickerTab{group: group, node: n, name: name, description: name, entries: []pickerEntry{entry}, isIdle: true}
}

// arrange sorts the tabs and their entries, and selects the first.
func (p *picker) arrange() {
	slices.SortStableFunc(p.tabs, func(a, b pickerTab) int { return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.node, b.node)) })
	for _, t := range p.tabs {
		slices.SortStableFunc(t.entries, func(a, b pickerEntry) int { return cmp.Compare(a.column, b.column) })
	}
	p.tab, p.entry = 0, 0
}
