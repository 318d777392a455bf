package recipe

import (
	"reflect"
	"strings"
	"testing"
)

const plainRecipe = `def acquire(my):
    while not create("mine", EPHEMERAL):    # poll
        pause(100)

def release(my):
    delete("mine")
`

func TestParseAcceptsEditorFormats(t *testing.T) {
	listing := func(text string) []Line {
		r, err := Parse(Source{File: "a.star", Text: text}, Library)
		if err != nil {
			t.Fatalf("%q: %v", text, err)
		}
		return r.Listing()
	}
	for _, text := range []string{
		"\ufeff" + strings.ReplaceAll(plainRecipe, "\n", "\r\n"),
		strings.ReplaceAll(plainRecipe, "    ", "\t"),
		"\xff\xfe" + strings.Join(strings.Split(plainRecipe, ""), "\x00") + "\x00",
	} {
		if got := listing(text); !reflect.DeepEqual(got, listing(plainRecipe)) {
			t.Errorf("%q: got %v", text, got)
		}
	}
}

func TestParseRejectsAmbiguousInput(t *testing.T) {
	const redis, database = "service = 'redis'\n", "service = 'database'\ntable = 't (a TEXT)'\n"
	for text, want := range map[string]string{
		"def f(my):\n\u00a0\u00a0pass\n":       "2:1: unexpected no-break space",
		"def f(my):\n  pass\n \u00a0pass\n":    "3:2: unexpected no-break space",
		"def f(my)：\n  pass\n":                 "1:10: unexpected full-width colon",
		"x = “a”\n":                            "1:5: unexpected curly quote",
		"x = \"a”\n":                           "1:7: unexpected curly quote",
		"x\u200b = 1\n":                        "1:2: unexpected invisible character",
		"# \xcb\xf8\n":                         "1:3: invalid UTF-8",
		"def f(my):\n    pass\n\tpass\n":       "3:2: inconsistent use of tabs",
		"def f(a):\n    if a:\n        a\n\ta": "4:2: inconsistent use of tabs",
		redis + "x = eval('f(“a”)', [], [])\n": "2:13: Lua syntax error: unexpected curly quote",
		database + "x = sql('SELECT ‘a’')\n":   "3:17: invalid SQL: unexpected curly quote",
	} {
		if _, err := Parse(Source{File: "a", Text: text}, Library); err == nil || !strings.HasPrefix(err.Error(), "a:"+want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

// A user's definition wins over any built-in, so adding a built-in cannot break a recipe.
func TestDefinitionsShadowBuiltins(t *testing.T) {
	for name := range serviceBuiltins[ZooKeeper] {
		for _, text := range []string{
			"def NAME(a, b, c, d, e):\n  return e\ngot = NAME(1, 2, 3, 4, 5)\n",
			"NAME = 5\ngot = NAME\n",
			"def f(NAME):\n  NAME += 1\n  return NAME\ngot = f(NAME = 4)\n",
			"load('other.star', NAME = 'five')\ngot = NAME()\n",
		} {
			text = strings.ReplaceAll(text, "NAME", name) + "load('other.star', 'acquire', 'release')\n"
			r, err := Read("a.star", openFiles(map[string]string{"a.star": text, "other.star": plainRecipe + "def five():\n  return 5\n"}))
			if err != nil || r.globals["got"].String() != "5" {
				t.Fatalf("%s%v", text, err)
			}
			// Once inlined, the loaded functions must still reach the built-ins.
			inlined, err := Parse(Source{File: "a.star", Text: r.Inlined()}, Library)
			if err != nil || inlined.globals["got"].String() != "5" || inlined.globals.Has("create") || inlined.globals.Has("pause") {
				t.Fatalf("%s%v", r.Inlined(), err)
			}
		}
	}
}
