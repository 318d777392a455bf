package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/help"
	"lockstep/tui/look"
)

func openHelp(m *Model) tea.Cmd {
	m.pause()
	m.help.Open()
	return nil
}

// helpLines renders the help for what is on the screen.
func (m *Model) helpLines(w int) []string {
	for o := m.overlay; o != nil; o = behind(o) {
		switch o := o.(type) {
		case *editor:
			return help.Table(m.look, o.actions(m).Help("esc")+"\n"+m.format("help.editor"), w)
		case *verdictScreen:
			keys := confirm.CounterexampleHelp() + "\n" + m.format("help.verdict")
			if m.report().NeedsFix() {
				keys += "\n" + m.format("help.exercise")
			}
			return help.Table(m.look, keys, w)
		}
	}
	if m.showsAnswer() {
		return help.Table(m.look, m.format("help.task")+"\n"+m.format("help.exercise"), w)
	}
	return m.runHelp(w)
}

// runHelp renders the help for the focused pane, the timeline, the keys and the mouse.
func (m *Model) runHelp(w int) []string {
	p := m.panes[m.focus].pane
	about := []string{m.look.Paint(look.Title, m.format("help.pane", "pane", p.Name()))}
	about = append(about, look.Wrap(m.look.Transliterate(p.Help()), w)...)
	mouse := m.look.Wrap(look.Faint, m.format("help.mouse"), w)
	s := m.look.Signs
	timeline := look.Wrap(m.format("help.timeline", "position", s.Position, "holds", s.Holds, "fault", s.Fault, "repair", s.Mend,
		"expiry", s.Expiry, "violation", s.Violation), w)
	gap := []string{""}
	return slices.Concat(about, gap, timeline, gap, m.helpKeys(w), gap, mouse)
}

// helpKeys lists the keys, in two columns if they fit.
func (m *Model) helpKeys(w int) []string {
	const keyWidth = 6
	lines := []string{m.look.Paint(look.Title, m.format("help.keys"))}
	widest := 0
	for _, b := range m.bindings {
		widest = max(widest, keyWidth+look.Width(m.describeKey(b)))
	}
	columns := 1
	if w >= 2*widest+1 {
		columns = 2
	}
	rows := (len(m.bindings) + columns - 1) / columns
	for r := range rows {
		line := ""
		for i := r; i < len(m.bindings); i += rows {
			b := m.bindings[i]
			line += m.look.Fit(m.look.Paint(look.Key, m.look.Fit(m.look.Transliterate(b.label), keyWidth))+m.describeKey(b), w/columns)
		}
		lines = append(lines, line)
	}
	return lines
}

// describeKey returns a binding's description, with the names that the panes have in this run.
func (m *Model) describeKey(b binding) string {
	return m.format(b.description, "znodes", m.panes[znodesPane].pane.Name(), "sessions", m.panes[sessionsPane].pane.Name())
}
