package compare

import (
	"slices"
	"strconv"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
)

// A binding associates keys with an action. The status bar, the help screen and the key handler all use the same
// bindings.
type binding struct {
	keys   []string // Bubble Tea key names
	label  string
	hint   string // message key of the status bar hint, or ""
	help   string // message key of the help text, or ""
	action func(*Model)
}

var bindings = []binding{
	{[]string{"right", "enter", " "}, "→", "key.next", "help.next", func(m *Model) { m.step(1) }},
	{[]string{"left"}, "←", "key.prev", "help.prev", func(m *Model) { m.step(-1) }},
	{[]string{"n"}, "n", "key.landmark", "help.landmark", func(m *Model) { m.seekKeyEvent(1) }},
	{[]string{"N"}, "N", "", "help.unlandmark", func(m *Model) { m.seekKeyEvent(-1) }},
	{nil, "1-3", "key.open", "help.open", nil},
	{[]string{"T"}, "T", "key.view", "help.view", func(m *Model) { m.topologyVisible = !m.topologyVisible }},
	{[]string{"d"}, "d", "key.difference", "help.difference", (*Model).seekDifference},
	{[]string{"="}, "=", "key.sync", "help.sync", (*Model).toggleAlignment},
	{[]string{"p"}, "p", "", "help.predict", (*Model).predict},
	{[]string{"S"}, "S", "key.scale", "help.scale", (*Model).toggleScale},
	{[]string{"w"}, "", "", "", func(m *Model) { m.swapped, m.chartHidden = !m.swapped, false }},
	{[]string{"c"}, "c/w", "", "help.chart", func(m *Model) { m.chartHidden = !m.chartHidden }},
	{[]string{"up", "k"}, "↑/↓", "", "help.scroll", func(m *Model) { m.chartOffset = max(0, m.chartOffset-1) }},
	{[]string{"down", "j"}, "", "", "", func(m *Model) { m.chartOffset++ }},
	{[]string{"home", "g"}, "g/G", "", "help.home", func(m *Model) { m.seek(0) }},
	{[]string{"end", "G"}, "", "", "", func(m *Model) { m.seek(len(m.positions) - 1) }},
}

func (m *Model) handleKey(k tea.KeyMsg) tea.Cmd {
	m.notice = ""
	if m.prompt != nil {
		m.handlePromptKey(k)
		return nil
	}
	name := k.String()
	if m.endsItem() && (name == "enter" || name == "right") {
		m.cancel()
		return func() tea.Msg { return course.Continue{} }
	}
	switch name {
	case "?":
		m.help.Open()
		return nil
	case "L":
		i18n.Use(i18n.NextLanguage())
		return nil
	case "enter":
		if m.atLastStep() {
			return m.quit()
		}
	case "q", "esc":
		return m.quit()
	case "1", "2", "3":
		return m.openRun(int(name[0] - '1'))
	case "f", "E", "V", "y", "i", "s", "m", "W": // the player's keys
		if m.opts.Open != nil {
			m.notice = m.format("open.first", "key", name, "keys", m.runKeys())
		}
	}
	for _, b := range bindings {
		if slices.Contains(b.keys, name) {
			b.action(m)
			return nil
		}
	}
	return nil
}

// endsItem reports whether the next step continues the course.
func (m *Model) endsItem() bool { return m.opts.Item != nil && m.atLastStep() }

// runKeys returns the range of keys that open a run.
func (m *Model) runKeys() string { return "1-" + strconv.Itoa(len(m.sides)) }

// openRun shows run i by itself, at its current step.
func (m *Model) openRun(i int) tea.Cmd {
	if m.opts.Open == nil || i >= len(m.sides) {
		return nil
	}
	return m.opts.Open(m.sides[i].rec, m.sides[i].index+1)
}

func (m *Model) toggleScale() {
	if m.chart == nil {
		m.notice = m.format("chart.none")
		return
	}
	m.logScale = !m.logScale
	if m.showsExplanation() { // reveal the chart
		m.swapped = !m.swapped
	}
}

// availableBindings returns the bindings that have an effect in this comparison.
func (m *Model) availableBindings() (all []binding) {
	for _, b := range bindings {
		switch b.help {
		case "help.scale", "help.scroll":
			if m.chart == nil {
				continue
			}
		case "help.open":
			b.label = m.runKeys()
			if m.opts.Open == nil {
				continue
			}
		}
		all = append(all, b)
	}
	return all
}

func (m *Model) quit() tea.Cmd {
	m.cancel()
	return func() tea.Msg { return Quit{} }
}

// handleMouse handles a mouse press. The wheel steps through the runs, or through the choices of a question. Clicking a
// choice selects it, and clicking it again submits it.
func (m *Model) handleMouse(msg tea.MouseMsg) {
	m.notice = ""
	switch {
	case msg.Button == tea.MouseButtonWheelDown && m.prompt != nil:
		m.handlePromptKey(tea.KeyMsg{Type: tea.KeyDown})
	case msg.Button == tea.MouseButtonWheelUp && m.prompt != nil:
		m.handlePromptKey(tea.KeyMsg{Type: tea.KeyUp})
	case msg.Button == tea.MouseButtonLeft && m.prompt != nil:
		m.answer(m.prompt.Click(msg.Y - (m.h - 1 - len(m.drawBottom(m.h-2)))))
	case msg.Button == tea.MouseButtonWheelDown:
		m.step(1)
	case msg.Button == tea.MouseButtonWheelUp:
		m.step(-1)
	}
}
