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

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/keys"
)

// A plain key is Esc, Tab, Enter, an arrow or a printable key. Editors and multiplexers take the others, so this file checks
// that no action needs one.

// specialKey matches the name or the Bubble Tea constant of a key that is not plain.
var specialKey = regexp.MustCompile(`^((ctrl|alt|shift)\+.+|f\d+|pgup|pgdown|home|end|insert|delete|Key(F\d+|Pg.+|Home|End|Insert|Delete))$`)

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
	at := d.cursor()
	return at != nil && strings.HasSuffix(string([]rune(lines[at.Y])[:at.X]), text)
}

func TestPasteClosesTheEditorsMenu(t *testing.T) {
	d := openItem(t, "fix.crash-persistent")
	d.expectAfter("keep editing", "esc")
	d.send(tea.PasteMsg{Content: "# pasted\n"})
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

const openLessonWithExercise = "q l / crash-persistent enter enter"

// detours has an entry for each binding that lists no plain key beside its special key, by screen and action.
var detours = map[string]detour{
	"everywhere language":  {"watch.herd", "c", "f2", "L"},
	"everywhere help":      {"break.no-lock", "", "f1", "?"},
	"everywhere hint":      {"break.no-lock", "s", "ctrl+g", "h"},
	"library page-down":    {"watch.herd", "q l G k", "pgdown", "j"},
	"library page-up":      {"watch.herd", "q l g j", "pgup", "k"},
	"library text-up":      {"watch.herd", "q l J", "ctrl+u", "K"},
	"player page-up":       {"watch.herd", "T s down", "pgup", strings.Repeat("up ", 10)},
	"player page-down":     {"watch.herd", "T s", "pgdown", strings.Repeat("down ", 10)},
	"player previous-pane": {"watch.herd", "tab", "shift+tab", "esc"},
	"pager page-up":        {"watch.herd", "i down", "pgup", "up"},
	"list first":           {"watch.herd", "right f c b", "home", "up"},
	"list last":            {"watch.herd", "right f c b up", "end", "down"},
	"moves first":          {"watch.herd", "right f home right", "home", "left"},
	"moves last":           {"watch.herd", "right f home", "end", "left"},
	"shell leave":          {"type.tree", "", "ctrl+d", "esc"},

	// Special keys that have a plain key beside them, but in a situation of their own.
	"diagram's page up":   {"watch.herd", "right right right right esc T", "pgup pgup pgup", strings.Repeat("up ", 30)},
	"diagram's page down": {"watch.herd", "right right right right esc T up", "pgdown", "down"},
	"hint behind a pager": {"fix.crash-persistent", "esc r", "ctrl+g", "h"},
	"hint in a lesson":    {"watch.herd", openLessonWithExercise + " G esc", "ctrl+g", "h"},
	"hint at the summary": {"watch.herd", openLessonWithExercise + " G", "ctrl+g", "m h"},
	"functions in a task": {"fix.crash-persistent", "esc esc", "ctrl+f", "r"},
	"hint in a task":      {"fix.crash-persistent", "esc esc", "ctrl+g", "h"},

	// Both screens with a menu, and the Esc that arrives together with the next key.
	"editor's undo":    {"fix.crash-persistent", "x", "ctrl+z", "esc U"},
	"editor's redo":    {"fix.crash-persistent", "x esc U", "ctrl+y", "esc Y"},
	"hurried Esc":      {"fix.crash-persistent", "", "alt+h", "esc h"},
	"hurried arrow":    {"fix.crash-persistent", "", "alt+down", "esc down"},
	"shell's hint":     {"type.tree", "", "ctrl+g", "tab down enter"},
	"shell's output":   {"type.tree", "help enter", "pgup", "tab u"},
	"shell's language": {"type.tree", "", "f2", "tab L"},
}

// needsNoDetour matches the other bindings of special keys.
var needsNoDetour = regexp.MustCompile(strings.Join([]string{
	`^page-`, // a page has a button for each action
	` (dedent|word-left|word-right|delete-word|delete-rest|clear)$`, // faster ways to move and delete
	` interrupt$`,              // Esc and q also cancel or quit
	`^chapter page-(up|down)$`, // see TestLongTextScrolls in package coursemap
}, "|"))

func TestDetoursLeadToTheSameScreen(t *testing.T) {
	tier.Slow(t)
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
	for key := range strings.FieldsSeq(keys) {
		d.press(strings.ReplaceAll(key, "space", " "))
	}
}

func TestNoActionNeedsASpecialKey(t *testing.T) {
	isPlain := func(key string) bool { return !specialKey.MatchString(key) }
	for _, s := range keys.Screens() {
		for _, b := range s.All() {
			owner := s
			if s.Base.Key(b.Action) == b.Keys[0] {
				owner = s.Base
			}
			name := owner.Name + " " + string(b.Action)
			_, hasDetour := detours[name]
			isInMenu := s.Menu.Key(b.Action) != ""
			if !slices.ContainsFunc(b.Keys, isPlain) && !isInMenu && !hasDetour && !needsNoDetour.MatchString(name) {
				t.Errorf("%s: bind a plain key beside %v, or add the way around it to detours", name, b.Keys)
			}
		}
	}
}

// keyName matches the name or the Bubble Tea constant of a key that no other string is likely to equal.
var keyName = regexp.MustCompile(`^(enter|esc|tab|up|down|left|right|Key(Enter|Esc|Escape|Tab|Up|Down|Left|Right))$|` + specialKey.String())

// mayNameKeys matches the files and keys that do not bind an action.
var mayNameKeys = regexp.MustCompile(strings.Join([]string{
	`^internal/(terminal/|click/keyname|teatest/keys|textedit/)`, // these convert keys, or edit text
	`^(app|keys).go Key(F2|Escape)$`,                             // the app only observes them
	`^internal/player/editor_(actions|history).go `,              // the keys that follow a hurried Esc, and those that type
}, "|"))

// A screen that compared a key's name would have a binding that the help and the manual lack.
func TestOnlyTheTableBindsKeys(t *testing.T) {
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(file) {
			for _, key := range comparedIn(node) {
				if binding := filepath.ToSlash(path) + " " + key; keyName.MatchString(key) && !mayNameKeys.MatchString(binding) {
					t.Errorf("%s: ask package keys for the action instead", binding)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// comparedIn returns the strings and key constants of a case, a comparison, a map's key or a list.
func comparedIn(node ast.Node) (names []string) {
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
				names = append(names, text)
			}
		case *ast.SelectorExpr:
			if strings.HasPrefix(o.Sel.Name, "Key") {
				names = append(names, o.Sel.Name)
			}
		}
	}
	return names
}

// Where "?" is text, Esc first closes the field or opens the editor's menu.
func TestHelpAndLanguageWithPlainKeys(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		ways := []string{"?", "esc ?", "esc ?"} // a dialog may cover the editor
		switch d.top().(type) {
		case *shellScreen:
			ways = []string{"enter ?", "esc ?"}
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
