package help

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/scrollbox"
	"lockstep/tui/look"
)

// An Action is something to do on a screen that takes printable keys as text. Its shortcut is a control or function key,
// which an editor or a multiplexer around the terminal may keep for itself, so a [Menu] offers it too.
type Action struct {
	Key      string // chooses the action in the menu
	Shortcut string // chooses it while typing; may be ""
	Label    string
	Run      func() tea.Cmd
	Hidden   bool // the action has no use at present, so the menu omits it

	isCommon bool // every screen has the action, and the sheet lists it with those
}

// Actions lists the actions of a screen. Its shortcuts, its menu and its help all come from this list.
type Actions []Action

// Help returns the rows of a [Table] for the screen's own actions that have a shortcut. The key named opener opens their
// menu.
func (actions Actions) Help(opener string) string {
	var rows []string
	for _, a := range actions {
		if a.Shortcut != "" && !a.isCommon {
			rows = append(rows, a.Shortcut+", "+opener+" "+a.Key+"  "+a.Label)
		}
	}
	return strings.Join(rows, "\n")
}

// Offers reports whether the menu has an action with the given key.
func (actions Actions) Offers(key string) bool { return actions.visible().index(key) >= 0 }

func (actions Actions) index(key string) int {
	return slices.IndexFunc(actions, func(a Action) bool { return a.Key == key })
}

func (actions Actions) visible() Actions {
	return slices.DeleteFunc(slices.Clone(actions), func(a Action) bool { return a.Hidden })
}

// A Menu lets the user choose an action with the arrows and Enter, or with its key. The zero value is closed.
type Menu struct {
	isOpen   bool
	selected string // the key of an action, because the list can change while the menu is open; "" selects the first
}

// Open opens the menu at its first action.
func (m *Menu) Open() { *m = Menu{isOpen: true} }

// Close closes the menu.
func (m *Menu) Close() { m.isOpen = false }

// IsOpen reports whether the menu covers the screen.
func (m *Menu) IsOpen() bool { return m.isOpen }

// Key handles a shortcut or, while the menu is open, any key. It reports whether it has used the key.
func (m *Menu) Key(k tea.KeyMsg, actions Actions) (cmd tea.Cmd, used bool) {
	name := k.String()
	if i := slices.IndexFunc(actions, func(a Action) bool { return a.Shortcut != "" && a.Shortcut == name }); i >= 0 {
		return m.run(actions[i]), true
	}
	if k.Paste { // it belongs in the text beneath, and must not be lost
		m.Close()
	}
	if !m.isOpen {
		return nil, false
	}
	actions = actions.visible()
	if i := actions.index(name); i >= 0 {
		return m.run(actions[i]), true
	}
	at, n := m.position(actions), len(actions)
	switch name {
	case "enter":
		return m.run(actions[at]), true
	case "up":
		m.selected = actions[(at+n-1)%n].Key
	case "down", "tab":
		m.selected = actions[(at+1)%n].Key
	case "esc":
		m.Close()
	}
	return nil, true
}

func (m *Menu) position(visible Actions) int { return max(0, visible.index(m.selected)) }

func (m *Menu) run(a Action) tea.Cmd {
	m.Close()
	return a.Run()
}

// Over returns lines of w cells, with the menu over them if it is open.
func (m *Menu) Over(l *look.Look, lines []string, w int, actions Actions) []string {
	if !m.isOpen {
		return lines
	}
	actions = actions.visible()
	var keyWidth, labelWidth, shortcutWidth int
	for _, a := range actions {
		keyWidth = max(keyWidth, look.Width(a.Key)+2)
		labelWidth = max(labelWidth, look.Width(l.Transliterate(a.Label))+2)
		shortcutWidth = max(shortcutWidth, look.Width(a.Shortcut))
	}
	rows := make([]string, len(actions))
	for i, a := range actions {
		key, label, shortcut := l.Fit(a.Key, keyWidth), l.Fit(l.Transliterate(a.Label), labelWidth), l.Fit(a.Shortcut, shortcutWidth)
		row := "  " + l.Paint(look.Key, key) + label + l.Paint(look.Faint, shortcut)
		if i == m.position(actions) {
			row = l.Paint(look.Select, l.Signs.Point+" "+key+label+shortcut)
		}
		rows[i] = click.Key(l, a.Key, row)
	}
	return chrome.CoverMiddle(l, lines, scrollbox.Frame(l, messages.T("menu.title"), rows, w, len(lines)), w)
}
