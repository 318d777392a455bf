package player

import (
	"context"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/text/keys"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

// picker is the menu of the user's moves. It has a tab for each client and server, and may have tabs for what happens next and
// for the set-up; see picker_tabs.go. It takes the place of the explanation, so the topology stays visible.
type picker struct {
	baseOverlay
	title      string
	tabs       []pickerTab
	tab, entry int        // indices of the selected tab and entry
	isAimed    bool       // the user has chosen the tab, so a shortcut must not act on another node
	holder     trace.Node // the most relevant node, to which a fault applies until the user chooses another
	number     int        // the digits that the user has just typed to pick a client, or 0

	clientCanContinue bool // the first move lets a client continue its job

	outcome       string             // the preview of the selected entry or a remark on the last key, or ""
	cancelPreview context.CancelFunc // nil unless outcome is or will be a preview
	reorder       request            // opens the list of pending messages; nil in a live run

	tabAtColumn []int // of the latest view
	firstRow    int   // the first row of entries in the latest view
	rows        int   // number of rows of entries in the latest view
	widths      []int // of the columns in the latest view; 0 for a hidden one
}

type pickerEntry struct {
	key, name, about string
	shortName        string       // replaces name in a narrow window, unless it is ""
	fault            *fault.Fault // nil for any other move
	column           pickerColumn
	hasSubject       bool    // the move is about one node, which is not so for a wait or an arrival
	request          request // nil if the entry is only a remark
	// preview describes what follows the move. It runs in the background, and may be nil.
	preview func(context.Context) (string, error)
}

func (e *pickerEntry) is(f fault.Fault) bool { return e.fault != nil && *e.fault == f }

// isHarmful reports whether the entry injects a fault, as opposed to ending one or making another move.
func (e *pickerEntry) isHarmful() bool { return e.fault != nil && !e.fault.Kind.IsRecovery() }

// faultEntry returns the entry for a fault, without its request and preview.
func faultEntry(f fault.Fault) pickerEntry {
	e := pickerEntry{key: f.Kind.Spec().Key, name: story.FaultName(f), shortName: story.FaultKind(f.Kind),
		about: scene.DescribeFault(f), fault: &f, column: faultsColumn, hasSubject: true}
	if f.Kind.OnLink() {
		e.column = networkColumn
	}
	return e
}

func isOnLink(e pickerEntry) bool { return e.column == networkColumn }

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

// open prepares the picker to be shown. If clicked is not nil, that target is preselected. If there is no move to offer, or none for the
// clicked node, it returns the notice to show instead.
func (p *picker) open(src moveSource, clicked *topology.Target) (refusal string) {
	if clicked != nil {
		i := p.index(clicked.Node)
		if i < 0 || p.tabs[i].isIdle {
			return format(src.look, "faults.unavailable", "who", src.branch.rec.Trace.Name(clicked.Node))
		}
		p.aimAt(i)
		if clicked.Link {
			p.selectEntry(i, slices.IndexFunc(p.tabs[i].entries, isOnLink))
		}
	}
	if !slices.ContainsFunc(p.tabs, func(tab pickerTab) bool { return !tab.isIdle }) {
		return format(src.look, "notice.faults.none")
	}
	return ""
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
		return &topology.Target{Node: tab.node, Link: isOnLink(*p.selected())}
	}
	return nil
}

func (*picker) replacesExplanation() bool { return true }

func (*picker) screen() *keys.Screen { return keys.Moves }

func (*picker) keyHints(from host) []look.KeyHint {
	if !from.moveSource().injectsLive {
		return keybar.Of(keys.Moves)
	}
	return []look.KeyHint{
		keybar.Labelled(keys.Moves, keys.Next, keytext.Label("target")),
		keybar.Labelled(keys.Moves, keys.Proceed, keytext.Label("inject")),
		keybar.For(keys.Moves, keys.Back),
	}
}

func (p *picker) retranslate(host) request { return relistMoves{p} }
