package tui

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/teatest"
	"lockstep/tui/internal/player"
	"lockstep/tui/internal/shell"
)

// This file generates the input for TestRandomInput.

// Inputs that are not messages.
type (
	waitForProgress struct{} // the timers that show the progress of background work fire
	killAndRestart  struct{} // the program is killed, and started again with the same files
)

// An input is one action of the user.
type input struct {
	msg     tea.Msg
	hurried bool // the next input arrives before this one's commands have finished
}

func (in input) String() (s string) {
	switch msg := in.msg.(type) {
	case tea.KeyPressMsg:
		s = strconv.Quote(msg.String())
	case tea.PasteMsg:
		s = fmt.Sprintf("paste(%+q)", msg.Content)
	case tea.MouseMsg:
		s = fmt.Sprintf("%T(%s,%d,%d)", msg, msg, msg.Mouse().X, msg.Mouse().Y)
	case tea.WindowSizeMsg:
		s = fmt.Sprintf("resize(%dx%d)", msg.Width, msg.Height)
	default:
		s = strings.TrimPrefix(fmt.Sprintf("%T", msg), "tui.")
	}
	if in.hurried {
		s += "&"
	}
	return s
}

var (
	pastePieces = []string{"锁", "分布式锁，临时节点。", "😀", "👨‍👩‍👧", "❤️", "1️⃣", "🇨🇳", "👍🏽", "e\u0301", "\u200b", "\t", "\r", "\r\n", "\n",
		"\x1b", "\x1b[31m", "\x1b[2J", "\x00", "\u009b", "\ufeff", "\u2028", "\u3000", " ", "    ", "x", "def acquire():", "pass", "# ", `"`,
		"create /", "ls /", "get /", "1", "10s"}
	shellLines = []string{"create /a", "create -e /lock x", "create -s -e /q-", "create /锁 数据", "create /😀 ❤️", "set / 👨‍👩‍👧", "ls -w /",
		"get -w /a", "stat /a", "delete /a", "c2: create -e /b", "c3: ls /", "crash c1", "restart c1", "pause c2", "cut c1", "heal c1",
		"expire c1", "sleep 10s", "undo", "reset", "hint", "solution", "goal", "help", "help all", "link", "next"}
	editingKeys = strings.Fields(`left left right up down home end backspace delete enter tab shift+tab pgup pgdown ctrl+home ctrl+end
		alt+left alt+right alt+d alt+backspace ctrl+w ctrl+k ctrl+u ctrl+t ctrl+z ctrl+y x`)
	// commandKeys are the editor's keys that neither move the cursor nor edit.
	commandKeys = strings.Fields("ctrl+s ctrl+r ctrl+g ctrl+l ctrl+f ctrl+o ctrl+c alt+z esc f1 f2")
	// menuKeys are the keys of the editor's menu and the shell's.
	menuKeys = strings.Fields("enter up down s e h m r U Y R S Z L ? c u d ! x")
	// usefulKeys get further into a screen than uniformly random keys would.
	usefulKeys = strings.Fields(`enter enter enter enter right right right right left up down down tab esc y n 1 2 3 4 5 6 7
		h f f T z b s E w i ! c p G g t / F C m W L ? e d u S R V Z Z v o l j = f1 f2 ctrl+g`)
)

// The smallest window in which every screen is drawn.
const fullWidth, fullHeight = 60, 18

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func presses(names ...string) (all []tea.Msg) {
	for _, name := range names {
		all = append(all, teatest.Key(name))
	}
	return all
}

func size(w, h int) tea.WindowSizeMsg { return tea.WindowSizeMsg{Width: w, Height: h} }

func smallSize(r *rand.Rand) tea.WindowSizeMsg { return size(1+r.IntN(70), 1+r.IntN(24)) }

func randomSize(r *rand.Rand) tea.WindowSizeMsg {
	switch r.IntN(8) {
	case 0:
		return smallSize(r)
	case 1:
		return pick(r, size(59, 24), size(60, 16), size(60, 18), size(200, 60), size(200, 18), size(60, 60),
			size(120, 12), size(120+r.IntN(81), 12+r.IntN(6)))
	case 2:
		return size(60+r.IntN(141), 18+r.IntN(43))
	}
	return size(60+r.IntN(45), 18+r.IntN(10))
}

// An action makes a few inputs. It is chosen in proportion to its weight.
type action struct {
	weight int
	inputs func() []tea.Msg
}

// nextInputs returns the inputs of a random action that suits the screen.
func (s *session) nextInputs() []tea.Msg {
	r := s.random
	one := func(f func() tea.Msg) func() []tea.Msg { return func() []tea.Msg { return []tea.Msg{f()} } }
	oneOf := func(names []string) func() []tea.Msg { return func() []tea.Msg { return presses(pick(r, names...)) } }
	resize := one(func() tea.Msg { return randomSize(r) })
	actions := []action{
		{25, one(func() tea.Msg { return pick(r, teatest.AllKeys()...) })},
		{8, s.randomClicks},
		{4, one(s.randomPaste)},
		{3, resize},
		{2, s.solution},
		{2, func() []tea.Msg { return slices.Concat(presses("/"), s.randomEdit(), presses("esc")) }},
		{1, one(func() tea.Msg { return pick[tea.Msg](r, waitForProgress{}, waitForProgress{}, killAndRestart{}) })},
	}
	if s.isSmall() {
		actions = append(actions, action{20, resize})
	}
	if s.asksYesOrNo() {
		actions = append(actions, action{60, oneOf([]string{"y", "n"})})
	}
	switch {
	case isConfirmation(s.app.top()) && !isPlayer(s.app.top()):
		actions = append(actions, action{50, oneOf([]string{"enter", "enter", "down", "esc", "Z", "?"})})
	case isActive[*shellScreen](s.app):
		actions = append(actions,
			action{20, func() []tea.Msg {
				return append(presses("ctrl+u"), tea.PasteMsg{Content: pick(r, shellLines...)}, teatest.Key("enter"))
			}},
			action{20, s.randomEdit},
			action{4, func() []tea.Msg { return presses("ctrl+u", "tab", pick(r, menuKeys...)) }},
			action{4, oneOf([]string{"esc", "ctrl+d", "ctrl+c", "ctrl+g", "f1", "f2"})})
	case s.isEditing():
		actions = append(actions,
			action{35, oneOf(editingKeys)},
			action{8, oneOf(commandKeys)},
			action{3, func() []tea.Msg { return presses("esc", "esc", "y") }},
			action{5, func() []tea.Msg { return presses("esc", pick(r, menuKeys...)) }},
			action{3, func() []tea.Msg { return append([]tea.Msg{smallSize(r)}, presses(pick(r, commandKeys...), "y")...) }},
			action{3, one(func() tea.Msg { return tea.PasteMsg{Content: fmt.Sprintf("#%s%d", marker, r.Int())} })})
	default:
		actions = append(actions, action{50, oneOf(usefulKeys)})
		if isActive[*player.Model](s.app) {
			actions = append(actions, action{12, s.randomMove})
		}
	}
	return choose(r, actions).inputs()
}

func choose(r *rand.Rand, actions []action) action {
	total := 0
	for _, a := range actions {
		total += a.weight
	}
	n := r.IntN(total)
	for n >= actions[0].weight {
		n -= actions[0].weight
		actions = actions[1:]
	}
	return actions[0]
}

// randomMove opens the menu of moves, may pick a node or a tab, and makes a move or changes the set-up.
func (s *session) randomMove() []tea.Msg {
	aim := pick(s.random, nil, nil, []string{"1"}, []string{"2"}, []string{"3"}, []string{"s"}, []string{"home", "down"}, []string{"end"}, []string{"0"}, []string{"home", "right", "down"})
	move := pick(s.random, "g", "g", "n", "v", "w", "z", "y", "c", "p", "x", "r", "u", "h", "d", "a", "e", "S", "T", "U", "enter", "enter", " ")
	return presses(slices.Concat([]string{"f"}, aim, []string{move})...)
}

// randomEdit types a letter, and presses an editing key before or after it.
func (s *session) randomEdit() []tea.Msg {
	return presses("a", pick(s.random, "left", "right", "home"), pick(s.random, editingKeys...))
}

// marker starts a pasted word that must then be found on disk.
const marker = "marker"

func (s *session) randomPaste() tea.Msg {
	r, text := s.random, ""
	for range r.IntN(6) {
		text += pick(r, pastePieces...)
	}
	if r.IntN(4) == 0 {
		text += strings.Repeat(pick(r, "x", "锁", "ab ", " "), r.IntN(90))
	}
	return tea.PasteMsg{Content: text}
}

func (s *session) randomClicks() []tea.Msg {
	r := s.random
	m := tea.Mouse{X: r.IntN(s.app.w), Y: r.IntN(s.app.h), Button: tea.MouseLeft}
	if r.IntN(2) == 0 {
		m.Button = tea.MouseButton(r.IntN(int(tea.MouseButton11) + 1))
	}
	if r.IntN(4) == 0 { // the key bar or the timeline
		m.Y = max(0, s.app.h-1-r.IntN(2))
	}
	var msg tea.Msg = tea.MouseClickMsg(m)
	switch isWheel := tea.MouseWheelUp <= m.Button && m.Button <= tea.MouseWheelRight; {
	case isWheel:
		msg = tea.MouseWheelMsg(m)
	case r.IntN(3) == 0:
		msg = pick[tea.Msg](r, tea.MouseReleaseMsg(m), tea.MouseMotionMsg(m))
	}
	return slices.Repeat([]tea.Msg{msg}, 1+r.IntN(2))
}

// solution returns inputs that bring the open item nearer to its end, which random keys rarely reach.
func (s *session) solution() []tea.Msg {
	switch top := s.app.top().(type) {
	case *shellScreen:
		if task := top.Task(); task != nil {
			return append(presses("ctrl+e", "ctrl+u"), tea.PasteMsg{Content: "reset\n" + strings.Join(task.Solution, "\n") + "\n"})
		}
	case *challengeScreen:
		return slices.Concat(presses("r"), slices.Repeat(presses("h", "h", "enter"), top.Position.Par), presses("Z")[:s.random.IntN(2)])
	case *player.Model:
		if solution := top.Recording().Plan.Exercise.Solution; s.isEditing() && solution != nil { // the old code becomes a string
			return []tea.Msg{teatest.Key("ctrl+home"), tea.PasteMsg{Content: solution.Inlined() + "\nr'''"},
				teatest.Key("ctrl+end"), tea.PasteMsg{Content: "\n'''"}, teatest.Key("ctrl+s")}
		}
	}
	return slices.Repeat(presses("enter"), 8)
}

// isSafe reports whether an input cannot name a file outside the session's directory. Once a key may have opened a
// prompt for a file name, separators are not typed on that screen. In the shell, completion must not produce "save".
func (s *session) isSafe(msg tea.Msg) bool {
	k, ok := s.app.targets.Translate(msg).(tea.KeyPressMsg)
	text := k.Text
	if paste, isPaste := msg.(tea.PasteMsg); isPaste {
		text = paste.Content
	} else if !ok {
		return true
	}
	if isActive[*shellScreen](s.app) {
		lines := strings.Split(s.frame, "\n")
		mayStartSave := s.isSmall() || s.app.notice != nil || strings.Contains(strings.ToLower(lines[len(lines)-1-shell.LinesBelowPrompt]), "sa")
		return k.Code != tea.KeyTab || !mayStartSave
	}
	if name := k.String(); (name == "W" || name == "o") && !s.isEditing() {
		s.mayAskForFile[s.app.top()] = true
	}
	return !s.mayAskForFile[s.app.top()] || s.isEditing() || !strings.ContainsAny(text, `/\`)
}
