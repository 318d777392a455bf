package recipe_test

import (
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/trace"
)

// parseAcquire returns a recipe whose acquire function has the given body, which starts on line 2.
func parseAcquire(t *testing.T, body, rest string) *recipe.Recipe {
	t.Helper()
	text := "def acquire(my):\n    " + strings.ReplaceAll(body, "\n", "\n    ") + "\ndef release(my):\n    pass\n" + rest + "\n"
	r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: text}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestComparedModes(t *testing.T) {
	for _, c := range []struct{ body, rest, want string }{
		{`return "yes" if my.mode == "a" else "no"`, "", "a"},
		{"kind = my.mode or 'x'\nreturn kind not in ('a', B)", "B = 'b'", "a b"},
		{"my.kind, other = my.mode, my.name\nreturn my.kind == 'a' or other == 'c1'", "", "a"},
		{"is_a(1, kind = my.mode)", "def is_a(n, kind = None):\n    return kind == 'a' or n == 'z'", "a"},
		{"retry(is_a, my.mode)", "def is_a(kind):\n    return 'a' != kind", "a"},
		{"return mode_of(my) == 'a'", "def mode_of(my):\n    return mode_of(my) if my.name else my.mode", "a"},
		{"return PREFIX[my.mode] + PREFIX.get(my.mode, 'z')", "PREFIX = {'a': 'x-', 'b': 'y-'}", "a b"},
		{"return my.mode in TABLE['k']", "TABLE = {'k': ['a']}", "a"},
		{"for m in ['a', 'b']:\n    if m == my.mode.lower(): return", "", "a b"},
		{"return my.mode.startswith('r')", "", "r"},
		{"return create(my.mode + '-', EPHEMERAL) == 'x'", "", ""},
		{`eval("if ARGV[1] == 'z' or ARGV[2] == 'a' then return 1 end", [], [my.name, my.mode])`, "service = 'redis'", "a"},
	} {
		if got := strings.Join(parseAcquire(t, c.body, c.rest).ComparedModes(), " "); got != c.want {
			t.Errorf("%s: got modes %q, want %q", c.body, got, c.want)
		}
	}
}

func TestUnorderedListings(t *testing.T) {
	for body, want := range map[string]bool{
		"return by_number(children(), 'a')[0]":                      true,
		"return sorted(get_children())[0]":                          true,
		"names, w = watch_children()\nif names: return min(names)":  true,
		"names = children()\nreturn 'a' in names and len(names)":    true,
		"return children()[0]":                                      false,
		"return sorted(children(), key = len)[0]":                   false,
		"return len(children()) and children()[0]":                  false,
		"return retry(children)[0]":                                 false,
		"names = children()\nreturn min(names) == names[0]":         false,
		"names = children()\nreturn (lambda: names[0])()":           false,
		"names, w = watch_children()\nreturn [n for n in names][0]": false,
		"my.names = children()":                                     false,
	} {
		lines, others := parseAcquire(t, body, "").UnorderedListings()
		if got := lines[trace.SourcePos{File: "mine.star", Line: 2}]; got != want || others == want {
			t.Errorf("%s: unordered = %v, others = %v", body, got, others)
		}
	}
}
