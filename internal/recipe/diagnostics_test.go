package recipe_test

import (
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

func TestUnclosedBracket(t *testing.T) {
	const rest = "\n    while True:\n        queue = children()\n\ndef release(my):\n    delete(my.place)\n"
	for _, c := range []struct{ line, want string }{
		{`my.place = create("lock-", EPHEMERAL_SEQUENTIAL`, `2:22: syntax error: this "(" is never closed; add the missing ")"`},
		{`queue = by_number(children(), "lock-"`, `2:22: syntax error: this "("`},
		{`names = [n for n in children()`, `2:13: syntax error: this "[" is never closed; add the missing "]"`},
		{`kinds = {"a": (1, 2)`, `2:13: syntax error: this "{" is never closed; add the missing "}"`},
		{`w = watch(my.queue[0)`, `2:23: syntax error: this "["`},
		{`w = watch(my.place]`, `2:14: syntax error: this "("`},
		{`if exists(my.place: pass`, `2:14: syntax error: this "("`},
		{`print("锁 )", len(")"  # )`, `2:21: syntax error: this "("`},
		{"print(1,\n          2\n    x = 3", `2:10: syntax error: this "("`},
		{"print(1\n    return len(my.name))", `2:10: syntax error: this "("`},
		{"if my.place is None: pass\n    print(1", `3:10: syntax error: this "("`},
		{"print(1\n    if my.place is None: pass", `2:10: syntax error: this "("`},

		// These have another cause, or an earlier error.
		{"x x\n    print(1", "2:8: syntax error: unexpected identifier"},
		{"print(1,\n          2 3)", "3:14: syntax error: unexpected int literal"},
		{`print(1))`, "2:13: unexpected ')'"},
		{`print("a)`, "unexpected newline in string"},
		{`print(1）`, "replace it with an ASCII"},
	} {
		_, err := recipe.Parse(recipe.Source{File: "mine.star", Text: "def acquire(my):\n    " + c.line + rest}, nil)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s\n got %v\nwant %s", c.line, err, c.want)
		}
	}
}
