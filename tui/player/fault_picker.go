package player

import (
	"context"
	"slices"
	"strings"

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

// faultPicker lets the user choose a client, server or link, and then one of its faults. It takes the
// place of the explanation, so the topology stays visible.
type faultPicker struct {
	title, hint   string
	targets       []faultTarget
	target, fault int    // indices of the selected target and fault
	outcome       string // the preview of the selected fault, or "" until the user asks for it
	// preview describes the branch that a fault would start. It runs in the background, and is nil in a live run.
	preview       func(context.Context, fault.Fault) (string, error)
	cancelPreview context.CancelFunc // nil until a preview has been started
	inject        func(*Model, fault.Fault) tea.Cmd
	reorder       func(*Model) tea.Cmd // opens the list of pending messages; nil in a live run
	tabs          []int                // index of the target at each column of the tab line
}

type faultTarget struct {
	topology.Target
	name, description string
	faults            []fault.Fault
}

// add lists fault f under its target, which is a node or the node's link, and creates the target if necessary. The
// description argument states what the node is doing, and is used only for a new target.
func (p *faultPicker) add(m *Model, f fault.Fault, description string) {
	t := m.currentBranch().rec.Trace
	node, _ := t.NodeNamed(f.Node)
	target := topology.Target{Node: node, Link: f.Kind.OnLink()}
	i := p.index(target)
	if i < 0 {
		name := f.Node
		if servers := view.ServersAt(m.currentBranch().cursor).Nodes; target.Link && len(servers) == 1 && t.Nodes[node].Role == trace.Process {
			name = m.format("faults.link", "a", name, "b", t.Name(servers[0]))
		} else if target.Link {
			name = m.format("faults.links", "who", name)
		}
		i, p.targets = len(p.targets), append(p.targets, faultTarget{Target: target, name: name, description: description})
	}
	p.targets[i].faults = append(p.targets[i].faults, f)
}

func (p *faultPicker) index(t topology.Target) int {
	return slices.IndexFunc(p.targets, func(other faultTarget) bool { return other.Target == t })
}

// selectMatching selects the first fault that matches, and reports whether there is one.
func (p *faultPicker) selectMatching(match func(fault.Fault) bool) bool {
	for i, t := range p.targets {
		for j, f := range t.faults {
			if match(f) {
				p.selectFault(i, j)
				return true
			}
		}
	}
	return false
}

// open shows the picker. If clicked is not nil, that target is preselected. If there is no fault to offer, or none for
// the clicked node, open shows a notice instead.
func (p *faultPicker) open(m *Model, clicked *topology.Target) {
	m.closeOverlay()
	if clicked != nil {
		i := p.index(*clicked)
		if i < 0 {
			i = p.index(topology.Target{Node: clicked.Node, Link: !clicked.Link})
		}
		if i < 0 {
			m.notice = m.format("faults.unavailable", "who", m.currentBranch().rec.Trace.Name(clicked.Node))
			return
		}
		p.selectFault(i, 0)
	}
	if len(p.targets) == 0 {
		m.notice = m.format("notice.faults.none")
		return
	}
	m.overlay = p
}

func (p *faultPicker) selectFault(target, fault int) {
	p.target = (target + len(p.targets)) % len(p.targets)
	p.fault = max(0, min(fault, len(p.targets[p.target].faults)-1))
	p.clearPreview()
}

func (p *faultPicker) selected() fault.Fault { return p.targets[p.target].faults[p.fault] }

func (*faultPicker) isBottomOverlay() {}

func (p *faultPicker) keyHints(*Model) []look.KeyHint { return keybar.Parse(p.hint) }

func (p *faultPicker) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	switch name := k.String(); name {
	case "esc", "q":
		p.clearPreview()
		m.closeOverlay()
	case "left", "shift+tab":
		p.selectFault(p.target-1, 0)
	case "right", "tab":
		p.selectFault(p.target+1, 0)
	case "home":
		p.selectFault(0, 0)
	case "end":
		p.selectFault(-1, 0)
	case "up", "k":
		p.selectFault(p.target, p.fault-1)
	case "down", "j":
		p.selectFault(p.target, p.fault+1)
	case " ":
		return p.startPreview(m)
	case "m":
		if p.reorder != nil {
			return p.reorder(m)
		}
	default: // a shortcut key may name a fault of the selected node or of its link
		current := p.selected()
		if name == "enter" || name == current.Kind.Spec().Key ||
			p.selectMatching(func(f fault.Fault) bool { return f.Node == current.Node && f.Kind.Spec().Key == name }) {
			return p.inject(m, p.selected())
		}
	}
	return nil
}

// clickAt handles a click at a position in the picker's box. Clicking the selected fault injects it.
func (p *faultPicker) clickAt(m *Model, x, y int) tea.Cmd {
	const inset, firstFault = 2, 2
	switch x, i := x-inset, y-firstFault; {
	case i == -1 && x >= 0 && x < len(p.tabs):
		p.selectFault(p.tabs[x], 0)
	case i == p.fault:
		return p.inject(m, p.selected())
	case i >= 0 && i < len(p.targets[p.target].faults):
		p.selectFault(p.target, i)
	}
	return nil
}

func (p *faultPicker) view(m *Model, w, h int) []string {
	target, inner := p.targets[p.target], w-4
	lines, width, rows := []string{p.tabLine(m, inner)}, 0, 0
	for _, t := range p.targets {
		rows = max(rows, len(t.faults))
	}
	for _, f := range target.faults {
		width = max(width, look.Width(story.FaultName(f))+2)
	}
	narrow := slices.ContainsFunc(target.faults, func(f fault.Fault) bool {
		return itemMargin+width+look.Width(scene.DescribeFault(f)) > inner
	})
	for i, f := range target.faults {
		key, name, about, role := f.Kind.Spec().Key+" ", m.look.Fit(story.FaultName(f), width), scene.DescribeFault(f), look.Bad
		if narrow {
			name = m.look.Fit(story.FaultKind(f.Kind), look.Width(story.FaultKind(fault.DropRequest))+2)
		}
		if f.Kind.IsRecovery() {
			role = look.Mend
		}
		line := "  " + m.look.Paint(look.Key, key) + m.look.Paint(role, name) + about
		if i == p.fault {
			line = m.look.Paint(look.Select, m.look.Signs.Point+" "+key+name+about)
		}
		lines = append(lines, line)
	}
	if p.outcome != "" {
		lines = append(lines, m.look.Wrap(look.Voice, m.look.Transliterate(p.outcome), inner)...)
	}
	lines = m.look.FitAll(lines, inner, min(max(len(lines), 1+rows), h-2))
	const frameWidth = 4 // the corners of the box, and a space on each side of the title
	title := m.format("faults.title", "title", p.title, "about", target.description)
	if look.Width(title)+frameWidth > m.w {
		title = m.look.Transliterate(target.description)
	}
	return m.fullWidthBox(title, lines)
}

// tabLine renders the targets as a row of tabs in w cells. If they do not all fit, it shows the page that contains the
// selected target. It also updates p.tabs.
func (p *faultPicker) tabLine(m *Model, w int) string {
	var line strings.Builder
	p.tabs = nil
	put := func(target int, role look.Role, text string) {
		line.WriteString(m.look.Paint(role, text))
		p.tabs = append(p.tabs, slices.Repeat([]int{target}, look.Width(text))...)
	}
	for i, t := range p.targets {
		if i > 0 && len(p.tabs)+look.Width(t.name)+3 > w {
			if i > p.target {
				put(i, look.Key, m.look.Signs.ToRight)
				break
			}
			line.Reset()
			p.tabs = nil
			put(i-1, look.Key, m.look.Signs.ToLeft)
		}
		if i == p.target {
			put(i, look.Select, "["+t.name+"]")
		} else {
			put(i, look.Normal, " "+t.name+" ")
		}
	}
	return line.String()
}
