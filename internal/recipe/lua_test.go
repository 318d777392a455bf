package recipe_test

import (
	"testing"

	"lockstep/internal/recipe"
)

// A Lua syntax error is reported at its position, even in a loaded file.
func TestLuaErrorPositions(t *testing.T) {
	const rest = "\ndef acquire(my):\n    eval(UNLOCK, [my.lock], [])\ndef release(my):\n    pass\n"
	other := "service = 'redis'\n\nUNLOCK = \"\"\"\n    return 1 2\n\"\"\"\n"
	for text, want := range map[string]string{
		`UNLOCK = "return 1 2"`:               "mine.star:2:20",
		`UNLOCK = """return 1 2"""`:           "mine.star:2:22",
		"UNLOCK = '''\n  return 1 2\n'''":     "mine.star:3:12",
		`UNLOCK = "return\n1 2"`:              "mine.star:2:10", // with an escape, the position is that of the literal
		`load("other.star", "UNLOCK")`:        "other.star:4:14",
		`load("other.star", UNLOCK="UNLOCK")`: "other.star:4:14",
	} {
		_, err := recipe.Parse(recipe.Source{File: "mine.star", Text: "service = 'redis'\n" + text + rest}, func(string) (string, error) { return other, nil })
		if err == nil || err.Error()[:min(len(want), len(err.Error()))] != want {
			t.Errorf("%s: want %s, got %v", text, want, err)
		}
	}
}
