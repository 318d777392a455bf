package recipe_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

func TestDialectSetting(t *testing.T) {
	const header = "service = 'database'\ntable = 'locks (name TEXT)'\n"
	open := func(string) (string, error) { return header + "dialect = 'sqlite'\ndef helper(): pass\n", nil }
	for _, c := range []struct {
		text    string
		want    recipe.Dialect
		warning string
	}{
		{"", "", ""},
		{"dialect = 'sqlite'", recipe.SQLite, ""},
		{"dialect = 'sql' + 'ite'", recipe.SQLite, ""},
		{"dialect = 'postgresql'", recipe.PostgreSQL, ""},
		{"dialect = 'sqlite'\ndef f(my, dialect): return dict(dialect = dialect or my.name)", recipe.SQLite, ""},
		{"load('lib.star', 'helper')", recipe.SQLite, ""},
		{"load('lib.star', 'dialect')", recipe.SQLite, ""},
		{"load('lib.star', 'helper')\ndialect = 'postgresql'", recipe.PostgreSQL, ""},
		{"dialect = 'SQLite3'", "", "mine.star:3:1: warning: "},
		{"dialect = 'sqlite'\ndef f(): return dialect", "", "it is a variable"},
		{"load('lib.star', 'dialect')\ndef f(): return dialect", "", "it is a variable"},
		{"dialect = {'quote': 1}\ndef f(): return dialect", "", ""},
		{"def dialect(): pass", "", ""},
		{"dialect, other = 'sqlite', 1", "", ""},
	} {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: header + c.text + "\ndef acquire(my): pass\ndef release(my): pass\n"}, open)
		if err != nil {
			t.Fatalf("%s: %v", c.text, err)
		}
		if all := r.Warnings(); r.Dialect() != c.want || (all == nil) != (c.warning == "") || !strings.Contains(fmt.Sprint(all), c.warning) {
			t.Errorf("%s: got %q and warnings %v, want %q and %q", c.text, r.Dialect(), all, c.want, c.warning)
		}
		if inlined, err := recipe.Parse(recipe.Source{File: "mine.star", Text: r.Inlined()}, nil); err != nil || inlined.Dialect() != c.want {
			t.Errorf("%s: inlining changed the dialect (error %v):\n%s", c.text, err, r.Inlined())
		}
	}
}
