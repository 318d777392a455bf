package help

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
)

// An Action is something to do on a screen that takes printable keys as text. Its shortcut is a control or function key,
// which an editor or a multiplexer around the terminal may keep for itself, so a [Menu] offers it too.
type Action struct {
	Action keys.Action
	Run    func() tea.Cmd
	Hidden bool // the action has no use at present, so the menu omits it

	label string // replaces the table's description, unless it is ""
}

// Actions lists the actions of a typed screen, in the order of its menu.
type Actions struct {
	Screen *keys.Screen
	List   []Action
}

// Offers reports whether the menu has an action with the given key.
func (actions Actions) Offers(key string) bool {
	return index(actions.visible(), actions.Screen.Menu.ActionOf(key)) >= 0
}

// Hidden returns the actions that have no use at present.
func (actions Actions) Hidden() (hidden []keys.Action) {
	for _, a := range actions.List {
		if a.Hidden {
			hidden = append(hidden, a.Action)
		}
	}
	return hidden
}

func index(list []Action, a keys.Action) int {
	return slices.IndexFunc(list, func(other Action) bool { return other.Action == a })
}

func (actions Actions) visible() []Action {
	return slices.DeleteFunc(slices.Clone(actions.List), func(a Action) bool { return a.Hidden })
}

// A Menu lets the user choose an action with the arrows and Enter, or with its key. The zero value is closed.
type Menu struct {
	isOpen   bool
	selected keys.Action // and not an index, because the list can change while the menu is open; None selects the first
}

// Open opens the menu at its first action.
func (m *Menu) Open() { *m = Menu{isOpen: true} }

// Close closes the menu.
func (m *Menu) Close() { m.isOpen = false }

// IsOpen reports whether the menu covers the screen.
func (m *Menu) IsOpen() bool { return m.isOpen }

// Key handles a shortcut or, while the menu is open, any key. It reports whether it has used the key.
func (m *Menu) Key(k tea.KeyPressMsg, actions Actions) (cmd tea.Cmd, used bool) {
	name := k.String()
	if i := index(actions.List, actions.Screen.ActionOf(name)); i >= 0 && k.Text == "" {
		return m.run(actions.List[i]), true
	}
	if !m.isOpen {
		return nil, false
	}
	visible, action := actions.visible(), actions.Screen.Menu.ActionOf(name)
	if i := index(visible, action); i >= 0 {
		return m.run(visible[i]), true
	}
	at, n := m.position(visible), len(visible)
	switch action {
	case keys.Proceed:
		return m.run(visible[at]), true
	case keys.Up:
		m.selected = visible[(at+n-1)%n].Action
	case keys.Down:
		m.selected = visible[(at+1)%n].Action
	case keys.Back, keys.Leave:
		m.Close()
	}
	return nil, true
}

func (m *Menu) position(visible []Action) int { return max(0, index(visible, m.selected)) }

func (m *Menu) run(a Action) tea.Cmd {
	m.Close()
	return a.Run()
}

// Over returns lines of w cells, with the menu over them if it is open.
func (m *Menu) Over(l *look.Look, lines []string, w int, actions Actions) []string {
	if !m.isOpen {
		return lines
	}
	screen, visible := actions.Screen, actions.visible()
	labelOf := func(a Action) string {
		return l.Transliterate(cmp.Or(a.label, keytext.DescribeInMenu(screen, a.Action)))
	}
	shortcutOf := func(a Action) string {
		if key := screen.Key(a.Action); key != screen.Menu.Key(a.Action) {
			return keys.InBar(key)
		}
		return ""
	}
	var keyWidth, labelWidth, shortcutWidth int
	for _, a := range visible {
		keyWidth = max(keyWidth, look.Width(screen.Menu.Key(a.Action))+2)
		labelWidth = max(labelWidth, look.Width(labelOf(a))+2)
		shortcutWidth = max(shortcutWidth, look.Width(shortcutOf(a)))
	}
	rows := make([][]string, len(visible))
	for i, a := range visible {
		key := l.Fit(screen.Menu.Key(a.Action), keyWidth)
		label := l.Fit(labelOf(a), labelWidth)
		shortcut := l.Fit(shortcutOf(a), shortcutWidth)
		row := "  " + l.Paint(look.Key, key) + label + l.Paint(look.Faint, shortcut)
		if i == m.position(visible) {
			row = l.Paint(look.Select, l.Signs.Point+" "+key+label+shortcut)
		}
		rows[i] = []string{click.Key(l, screen.Menu.Key(a.Action), row)}
	}
	const border = 2
	from, to := chrome.VisibleRange(rows, m.position(visible), len(lines)-border)
	title := messages.T("menu.title") + chrome.RangeLabel(l, from, to, len(rows))
	return chrome.CoverMiddle(l, lines, chrome.Frame(l, title, slices.Concat(rows[from:to]...), w, len(lines)), w)
}
