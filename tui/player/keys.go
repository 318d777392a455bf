package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/trace"
)

// where says whether a key is named in the line at the bottom.
type where uint8

const (
	helpOnly where = iota
	ifRoom
	always
)

// binding is what a key does. The line at the bottom, the help and the keyboard all read it.
type binding struct {
	keys  []string // by Bubble Tea's names
	shown string   // as the reader knows them
	text  string   // what it does, in the catalogue; with ".short" in a word
	bar   where
	do    func(*Model) tea.Cmd
}

func bindings() []binding {
	open := func(p int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { m.toggle(p); return nil }
	}
	return []binding{
		{[]string{"right", "l"}, "→", "key.next", ifRoom, nextStep},
		{[]string{"enter"}, "enter", "key.onward", helpOnly, nextStep},
		{[]string{"left", "h"}, "←", "key.prev", ifRoom, prevStep},
		{[]string{">", "."}, ">", "key.event", helpOnly, nextEvent},
		{[]string{"<", ","}, "<", "key.unevent", helpOnly, prevEvent},
		{[]string{" "}, "space", "key.play", ifRoom, playPause},
		{[]string{"+", "="}, "+", "key.faster", helpOnly, faster},
		{[]string{"-", "_"}, "-", "key.slower", helpOnly, slower},
		{[]string{"n"}, "n", "key.landmark", ifRoom, nextLandmark},
		{[]string{"N"}, "N", "key.unlandmark", helpOnly, prevLandmark},
		{[]string{"f"}, "f", "key.fault", ifRoom, faultMenu},
		{[]string{"T"}, "T", "key.view", ifRoom, switchView},
		{[]string{"tab"}, "tab", "key.pane", ifRoom, func(m *Model) tea.Cmd { m.cycle(1); return nil }},
		{[]string{"shift+tab"}, "⇧tab", "key.unpane", helpOnly, func(m *Model) tea.Cmd { m.cycle(-1); return nil }},
		{[]string{"z"}, "z", "key.enlarge", ifRoom, func(m *Model) tea.Cmd { m.large = !m.large; return nil }},
		{[]string{"b"}, "b", "key.branches", ifRoom, branchMenu},
		{[]string{"s"}, "s", "key.source", ifRoom, open(sourcePane)},
		{[]string{"E"}, "E", "key.edit", ifRoom, edit},
		{[]string{"V"}, "V", "key.verify", helpOnly, verify},
		{[]string{"w"}, "w", "key.why", ifRoom, readWhy},
		{[]string{"i"}, "i", "key.about", ifRoom, aboutLesson},
		{[]string{"c"}, "c", "key.compare", ifRoom, compare},
		{[]string{"p"}, "p", "key.predict", helpOnly, predictNow},
		{[]string{"v"}, "v", "key.violation", helpOnly, nextViolation},
		{[]string{"home", "g"}, "g", "key.home", helpOnly, home},
		{[]string{"end", "G"}, "G", "key.end", helpOnly, end},
		{[]string{"t", ":"}, "t", "key.seek", helpOnly, seek},
		{[]string{"/"}, "/", "key.filter", ifRoom, askFilter},
		{[]string{"F"}, "F", "key.follow", helpOnly, followNext},
		{[]string{"C"}, "C", "key.causes", helpOnly, toggleCauses},
		{[]string{"m"}, "m", "key.pick", helpOnly, pickMenu},
		{[]string{"W"}, "W", "key.save", helpOnly, save},
		{[]string{"y"}, "y", "key.link", helpOnly, link},
		{[]string{"L"}, "L", "key.language", helpOnly, switchLanguage},
		{[]string{"1"}, "1", "key.lanes", helpOnly, open(lanesPane)},
		{[]string{"2"}, "2", "key.queue", helpOnly, open(queuePane)},
		{[]string{"3"}, "3", "key.znodes", helpOnly, open(znodesPane)},
		{[]string{"4"}, "4", "key.sessions", helpOnly, open(sessionsPane)},
		{[]string{"5"}, "5", "key.counts", helpOnly, open(countsPane)},
		{[]string{"6"}, "6", "key.servers", helpOnly, open(serversPane)},
		{[]string{"7"}, "7", "key.account", helpOnly, open(accountPane)},
		{[]string{"esc"}, "esc", "key.escape", helpOnly, escape},
		{[]string{"?"}, "?", "key.help", always, help},
		{[]string{"q"}, "q", "key.quit", always, quit},
	}
}

func compare(m *Model) tea.Cmd {
	m.pause()
	m.checking = nil // a verdict that arrives while another screen is open is dropped
	rec := m.at().rec
	return func() tea.Msg { return Compare{rec} }
}

func quit(m *Model) tea.Cmd { return m.leave(Quit{}) }

// leave ends the run, and says to whoever owns the player what for. Branches that are not saved are lost with it, so
// then it asks.
func (m *Model) leave(to tea.Msg) tea.Cmd {
	m.pause()
	leave := func(*Model) tea.Cmd { return func() tea.Msg { return to } }
	for _, b := range m.branches[1:] {
		if !b.saved {
			m.overlay = &question{text: m.say("sure.quit"), yes: leave}
			return nil
		}
	}
	return leave(m)
}

// escape stops what is under way: playing, the filter, following.
func escape(m *Model) tea.Cmd {
	switch {
	case m.playing:
		m.pause()
	case m.filter != "":
		m.filter = ""
	default:
		m.at().follow = trace.NoNode
	}
	return nil
}
