package tui

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
)

// A plain key is Esc, Tab, Enter, an arrow or a printable key. Editors and multiplexers take the others, so this file checks
// that no action needs one.

// specialKey matches the name or the Bubble Tea constant of a key that is not plain.
var specialKey = regexp.MustCompile(`^((ctrl|alt|shift)\+.+|f\d+|pgup|pgdown|home|end|insert|delete|Key(Ctrl.+|Shift.+|F\d+|Pg.+|Home|End|Insert|Delete))$`)

func TestExerciseWithPlainKeys(t *testing.T) {
	d := startAt(t, freshHome(t), "fix.crash-persistent")
	d.expectAfter("your lock")
	d.expectAfter("Hint 1", "esc", "h")
	d.expectAfter("╭ help", "esc", "?")
	d.expectAfter("←/→ move", "esc", "esc", "enter") // the starting code fails
	d.expectAfter("your lock", "enter", "up", "up", "up", "up")
	for i := 0; !d.caretFollows("PERSISTENT"); i++ {
		if i == 200 {
			t.Fatalf("the arrows do not reach the mistake:\n%s", d.screen())
		}
		d.press("right")
	}
	d.expectAfter("PERSISTENT and EPHEMERAL)", " and EPHEMERAL")
	d.expectAfter(course.ContinueLabel(), "esc", "s")
	if d.press("enter"); !d.course.Finished(course.Find("fix.crash-persistent")) {
		t.Errorf("the exercise is not finished:\n%s", d.screen())
	}
}

// caretFollows reports whether the caret is just after a text, which must be on a line without wide characters.
func (d *driver) caretFollows(text string) bool {
	lines := strings.Split(d.screen(), "\n")
	return d.caret.Row > 0 && strings.HasSuffix(string([]rune(lines[d.caret.Row-1])[:d.caret.Column-1]), text)
}

func TestPasteClosesTheEditorsMenu(t *testing.T) {
	d := openItem(t, "fix.crash-persistent")
	d.expectAfter("keep editing", "esc")
	d.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune("# pasted\n"), Paste: true})
	if screen := d.screen(); !strings.Contains(screen, "# pasted") || strings.Contains(screen, "keep editing") {
		t.Errorf("the paste has not reached the code:\n%s", screen)
	}
}

func TestEditorNamesItsMenu(t *testing.T) {
	defer i18n.Use("en")()
	d := openItem(t, "fix.crash-persistent")
	d.send(size(60, 18))
	d.expectAfter("esc menu: run, hint, help")
	d.expectAfter("esc 菜单：运行、提示、帮助", "esc", "L")
	d.expectAfter("离开编辑器", "esc") // the last row
	d.expectAfter("leave the editor", "L", "esc")
}

func TestMenuLosesNoWork(t *testing.T) {
	d := openItem(t, "write.own-lock")
	d.expectAfter("keep editing", "#mine", "esc", "x", "backspace", "y")
	d.expectAfter("#mine!", "e", "!")
	d.expectAfter("Discard your changes?", "esc", "esc")
	d.expectAfter("#mine!?", "esc", "?")
}

// A detour is a way around a special key. After the keys in before, both lead to the same screen.
type detour struct{ item, before, special, plain string }

const openLessonWithExercise = "q l / crash-persistent enter enter esc"

// detours has an entry for each binding that does not list a plain key beside its special key, by file and key.
var detours = map[string]detour{
	"keys.go KeyF2":                          {"watch.herd", "c", "f2", "? L esc"},
	"internal/help/help.go KeyF1":            {"break.no-lock", "", "f1", "H"},
	"browser/keys.go ctrl+n":                 {"watch.herd", "q l", "ctrl+n", "down"},
	"browser/keys.go ctrl+p":                 {"watch.herd", "q l j", "ctrl+p", "up"},
	"browser/keys.go home":                   {"watch.herd", "q l j", "home", "g"},
	"browser/keys.go end":                    {"watch.herd", "q l", "end", "G"},
	"browser/keys.go pgdown":                 {"watch.herd", "q l G k", "pgdown", "j"},
	"browser/keys.go pgup":                   {"watch.herd", "q l g j", "pgup", "k"},
	"browser/keys.go ctrl+d":                 {"watch.herd", "q l", "ctrl+d", "space"},
	"browser/keys.go ctrl+f":                 {"watch.herd", "q l", "ctrl+f", "space"},
	"browser/keys.go ctrl+u":                 {"watch.herd", "q l J", "ctrl+u", "K"},
	"browser/keys.go ctrl+b":                 {"watch.herd", "q l J", "ctrl+b", "K"},
	"pane/source.go pgup":                    {"watch.herd", "s down", "pgup", "up"},
	"pane/source.go pgdown":                  {"watch.herd", "s", "pgdown", strings.Repeat("down ", 10)},
	"pane/sequence.go pgup":                  {"watch.herd", "right right right right esc T", "pgup pgup pgup", strings.Repeat("up ", 30)},
	"pane/sequence.go pgdown":                {"watch.herd", "right right right right esc T up", "pgdown", "down"},
	"player/keys.go shift+tab":               {"watch.herd", "tab", "shift+tab", "1"},
	"player/menu.go home":                    {"watch.herd", "right f c b", "home", "up"},
	"player/menu.go end":                     {"watch.herd", "right f c b up", "end", "down"},
	"player/picker_input.go home":            {"watch.herd", "right f home right", "home", "left"},
	"player/picker_input.go end":             {"watch.herd", "right f home", "end", "left"},
	"player/model.go KeyCtrlG":               {"fix.crash-persistent", "esc r", "ctrl+g", "esc esc h"},
	"player/model.go ctrl+g":                 {"watch.herd", openLessonWithExercise + " G esc", "ctrl+g", "G m h"},
	"player/summary.go ctrl+g":               {"watch.herd", openLessonWithExercise + " G", "ctrl+g", "m h"},
	"player/exercise.go ctrl+f":              {"fix.crash-persistent", "esc esc", "ctrl+f", "r"},
	"player/feedback.go ctrl+g":              {"fix.crash-persistent", "esc esc", "ctrl+g", "h"},
	"internal/challenge/challenge.go ctrl+g": {"break.no-lock", "c", "ctrl+g", "esc h"},
	"internal/shell/prompt.go KeyCtrlD":      {"type.tree", "", "ctrl+d", "esc"},

	// Both screens with a menu, and the Esc that arrives together with the next key.
	"editor's undo":    {"fix.crash-persistent", "x", "ctrl+z", "esc U"},
	"editor's redo":    {"fix.crash-persistent", "x esc U", "ctrl+y", "esc Y"},
	"hurried Esc":      {"fix.crash-persistent", "", "alt+h", "esc h"},
	"hurried arrow":    {"fix.crash-persistent", "", "alt+down", "esc down"},
	"shell's hint":     {"type.tree", "", "ctrl+g", "? down enter"},
	"shell's output":   {"type.tree", "help enter", "pgup", "? u"},
	"shell's language": {"type.tree", "", "f2", "? L"},
}

// needsNoDetour matches the other bindings of special keys.
var needsNoDetour = regexp.MustCompile(strings.Join([]string{
	`^internal/(terminal|keyname|keytest|keybar)/`,  // these convert or name keys, and bind none
	`^internal/textedit/`,                           // faster ways to move and delete
	` KeyCtrl[CZ]$`,                                 // the terminal's interrupt and suspension; Esc and q also quit
	`^app.go KeyF2$`,                                // only keeps a notice
	`^internal/coursemap/coursemap.go pg(up|down)$`, // see TestLongTextScrolls there
}, "|"))

func TestDetoursLeadToTheSameScreen(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(detours)) {
		t.Run(name, func(t *testing.T) {
			c := detours[name]
			if slices.ContainsFunc(strings.Fields(c.plain), specialKey.MatchString) {
				t.Fatalf("%q has a special key", c.plain)
			}
			screensAround := func(keys string) (before, after string) {
				defer i18n.Use("en")()
				d := openItem(t, c.item)
				d.pressEach(c.before)
				before = d.screen()
				d.pressEach(keys)
				return before, d.screen()
			}
			before, want := screensAround(c.special)
			if _, got := screensAround(c.plain); got != want || want == before {
				t.Errorf("from\n%s\n%q leads to\n%s\nand %q to\n%s", before, c.special, want, c.plain, got)
			}
		})
	}
}

func (d *driver) pressEach(keys string) {
	for _, key := range strings.Fields(keys) {
		d.press(strings.ReplaceAll(key, "space", " "))
	}
}

// The shortcuts in a list of actions are not bindings in this sense, because a menu offers each of those actions.
func TestNoBindingNeedsASpecialKey(t *testing.T) {
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(file) {
			keys := keysBoundBy(node)
			if slices.ContainsFunc(keys, func(key string) bool { return !specialKey.MatchString(key) }) {
				continue
			}
			for _, key := range keys {
				binding := filepath.ToSlash(path) + " " + key
				if _, ok := detours[binding]; !ok && !needsNoDetour.MatchString(binding) {
					t.Errorf("%s: bind a plain key beside it, or add the way around it to detours", binding)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// keysBoundBy returns the strings and key constants that a case, a comparison, a map's key or a list treats alike.
func keysBoundBy(node ast.Node) (keys []string) {
	var operands []ast.Expr
	switch n := node.(type) {
	case *ast.CaseClause:
		operands = n.List
	case *ast.BinaryExpr:
		operands = []ast.Expr{n.Y}
	case *ast.KeyValueExpr:
		operands = []ast.Expr{n.Key}
	case *ast.CompositeLit:
		if _, isList := n.Type.(*ast.ArrayType); isList {
			operands = n.Elts
		}
	}
	for _, operand := range operands {
		switch o := operand.(type) {
		case *ast.BasicLit:
			if text, err := strconv.Unquote(o.Value); err == nil {
				keys = append(keys, text)
			}
		case *ast.SelectorExpr:
			if strings.HasPrefix(o.Sel.Name, "Key") {
				keys = append(keys, o.Sel.Name)
			}
		}
	}
	return keys
}

// Where "?" is text, Esc first closes the field or opens the editor's menu.
func TestHelpAndLanguageWithPlainKeys(t *testing.T) {
	onEveryScreen(t, func(d *driver) {
		ways := []string{"?", "esc ?", "esc ?"} // a dialog may cover the editor
		switch d.top().(type) {
		case *shellScreen:
			ways = []string{"enter ? ?"}
		}
		screen := d.top()
		for _, keys := range ways {
			if d.pressEach(keys); strings.Contains(d.screen(), "╭ help") {
				break
			}
		}
		if d.press("L", "╭ 帮助"); d.top() != screen {
			d.Errorf("the way to the help leaves the screen:\n%s", d.screen())
		}
	})
}
