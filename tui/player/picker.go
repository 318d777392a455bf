package player

import (
	"context"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/scene"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/story"
	"lockstep/trace/view"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// picker is the menu of the user's moves. It has a tab for each client, server and link, and may begin with tabs for what
// happens next and for the set-up. It takes the place of the explanation, so the topology stays visible.
type picker struct {
	title, hint string
	tabs        []pickerTab
	tab, entry  int  // indices of the selected tab and entry
	isAimed     bool // the user has chosen the tab, so a shortcut must not act on another node
	number      int  // the digits that the user has just typed to pick a client, or 0

	outcome       string               // the preview of the selected entry or a remark on the last key, or ""
	cancelPreview context.CancelFunc   // nil unless outcome is or will be a preview
	reorder       func(*Model) tea.Cmd // opens the list of pending messages; nil in a live run

	tabAtColumn []int // of the latest view
	firstRow    int   // index of the first entry in the latest view
	rows        int   // number of entries in the latest view
}

type pickerTab struct {
	topology.Target   // its Node is NoNode if the tab is about the whole run
	name, description string
	entries           []pickerEntry
}

func (t *pickerTab) isNode() bool { return t.Node != trace.NoNode }

type pickerEntry struct {
	key, name, about string
	shortName        string       // replaces name in a narrow window, unless it is ""
	fault            *fault.Fault // nil for any other move
	hasSubject       bool         // the move is about one node, which is not so for a wait or an arrival
	choose           func(*Model) tea.Cmd
	// preview describes what follows the move. It runs in the background, and may be nil.
	preview func(context.Context) (string, error)
}

// isHarmful reports whether the entry injects a fault, as opposed to ending one or making another move.
func (e *pickerEntry) isHarmful() bool { return e.fault != nil && !e.fault.Kind.IsRecovery() }

// faultEntry returns the entry for a fault, without its functions.
func faultEntry(f fault.Fault) pickerEntry {
	return pickerEntry{key: f.Kind.Spec().Key, name: story.FaultName(f), shortName: story.FaultKind(f.Kind),
		about: scene.DescribeFault(f), fault: &f, hasSubject: true}
}

// add lists an entry under a node or, for a fault on its link, under that link. It creates the tab if necessary, with a
// description of what the node is doing.
func (p *picker) add(m *Model, nodeName, description string, e pickerEntry) {
	t := m.Recording().Trace
	node, _ := t.NodeNamed(nodeName)
	target := topology.Target{Node: node, Link: e.fault != nil && e.fault.Kind.OnLink()}
	i := p.index(target)
	if i < 0 {
		name := nodeName
		if servers := view.ServersAt(m.currentBranch().cursor).Nodes; target.Link && len(servers) == 1 && t.Nodes[node].Role == trace.Process {
			name = m.format("faults.link", "a", name, "b", t.Name(servers[0]))
		} else if target.Link {
			name = m.format("faults.links", "who", name)
		}
		i, p.tabs = len(p.tabs), append(p.tabs, pickerTab{Target: target, name: name, description: description})
	}
	p.tabs[i].entries = append(p.tabs[i].entries, e)
}

// addRunTab adds a tab that is about the whole run, unless it has no entries.
func (p *picker) addRunTab(name, description string, entries []pickerEntry) {
	if len(entries) > 0 {
		p.tabs = append(p.tabs, pickerTab{topology.Target{Node: trace.NoNode}, name, description, entries})
	}
}

func (p *picker) index(t topology.Target) int {
	return slices.IndexFunc(p.tabs, func(tab pickerTab) bool { return tab.Target == t })
}

// indexOfNode returns the index of the tab for a target or else of its node's other tab, or -1.
func (p *picker) indexOfNode(t topology.Target) int {
	if i := p.index(t); i >= 0 {
		return i
	}
	return p.index(topology.Target{Node: t.Node, Link: !t.Link})
}

// firstNodeTab returns the index of the most relevant node's tab, which is the holder's if there is one, or -1.
func (p *picker) firstNodeTab() int {
	return slices.IndexFunc(p.tabs, func(tab pickerTab) bool { return tab.isNode() })
}

// selectMatching selects the first entry that matches, and reports whether there is one.
func (p *picker) selectMatching(match func(*pickerTab, *pickerEntry) bool) bool {
	for i := range p.tabs {
		for j := range p.tabs[i].entries {
			if match(&p.tabs[i], &p.tabs[i].entries[j]) {
				p.selectEntry(i, j)
				return true
			}
		}
	}
	return false
}

// open shows the picker. If clicked is not nil, that target is preselected. If there is no move to offer, or none for the
// clicked node, open shows a notice instead.
func (p *picker) open(m *Model, clicked *topology.Target) {
	m.closeOverlay()
	if clicked != nil {
		i := p.indexOfNode(*clicked)
		if i < 0 {
			m.notice = m.format("faults.unavailable", "who", m.Recording().Trace.Name(clicked.Node))
			return
		}
		p.aimAt(i)
	}
	if len(p.tabs) == 0 {
		m.notice = m.format("notice.faults.none")
		return
	}
	m.overlay = p
}

// aimAt selects a tab at the user's request.
func (p *picker) aimAt(tab int) {
	p.selectEntry(tab, 0)
	p.isAimed = true
}

func (p *picker) selectEntry(tab, entry int) {
	p.tab = (tab + len(p.tabs)) % len(p.tabs)
	p.entry = max(0, min(entry, len(p.tabs[p.tab].entries)-1))
	p.clearPreview()
}

func (p *picker) selected() *pickerEntry { return &p.tabs[p.tab].entries[p.entry] }

// selectedTarget returns the node or link to highlight in the topology, or nil.
func (p *picker) selectedTarget() *topology.Target {
	if tab := &p.tabs[p.tab]; tab.isNode() {
		return &tab.Target
	}
	return nil
}

// reload lists the moves again, in the display language, and keeps the selection.
func (p *picker) reload(m *Model) tea.Cmd {
	p.clearPreview()
	return m.loadPicker(p.selectedTarget(), func(fresh *picker) {
		if p.selectedTarget() == nil {
			fresh.tab = min(p.tab, len(fresh.tabs)-1)
		}
		fresh.selectEntry(fresh.tab, p.entry)
		fresh.isAimed = p.isAimed
	})
}

func (*picker) isBottomOverlay() {}

func (p *picker) keyHints(*Model) []look.KeyHint { return keybar.Parse(p.hint) }
