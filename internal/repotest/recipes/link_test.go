package recipes

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// Constant arguments are bound when a recipe is read. The call must behave as if they were computed at run time.
func TestConstantArgumentsMatchComputed(t *testing.T) {
	constant := regexp.MustCompile(`<(.*?)>`)
	for _, c := range []struct{ service, code, want string }{
		{"zookeeper", `[create(<"a">, <EPHEMERAL>) for _ in range(2)]`, `= ["a", None]`},
		{"zookeeper", `create(<"a">, <"1">); create(<"b">, <"2">); get(<"a">) + get(<"b">)`, "= 12"},
		{"zookeeper", `create(<"a">, <"1">); set(<"a">, <2.5>); watch(<"a">).stat.version`, "= 1"},
		{"zookeeper", `create(<"a">, <EPHEMERAL>, <False>, <10>)`, "cannot use ttl"},
		{"zookeeper", `create(<"a">, <b"1">)`, "bytes"},
		{"zookeeper", `catch(<"NoNode">, <children>, <"x">)`, "= NoNode"},
		{"zookeeper", `background(<create>, <"a">, <"1">); pause(<100>); get(<"a">)`, "= 1"},
		{"zookeeper", `exists = lambda name: "local " + name; exists(<"a">)`, "= local a"},
		{"redis", `[rpush(<"k">, <1>, <"2">) for _ in range(2)]`, "= [2, 4]"},
		{"database", `sql(<"INSERT INTO t VALUES (?)">, <"a">); sql(<"SELECT name FROM t">)[0][0]`, "= a"},
	} {
		early := evaluate(t, c.service, constant.ReplaceAllString(c.code, " $1 "))
		late := evaluate(t, c.service, constant.ReplaceAllString(c.code, "($1)"))
		early, _, _ = strings.Cut(early, "\n") // the other lines quote the source
		late, _, _ = strings.Cut(late, "\n")
		if early != late || !strings.Contains(early, c.want) {
			t.Errorf("%s\nconstant: %s\ncomputed: %s\n    want: %s", c.code, early, late, c.want)
		}
	}
}

func TestFileDoesNotExportBuiltins(t *testing.T) {
	_, err := recipe.Parse(recipe.Source{File: "a.star", Text: `load("herd.star", "create")`}, recipe.Library)
	if got := fmt.Sprint(err); !strings.Contains(got, "herd.star does not define create") || strings.Contains(got, "#") {
		t.Errorf("got %s", got)
	}
}

func TestGlobalMayShadowBuiltin(t *testing.T) {
	recipe := "def acquire(my):\n    fail(get('a'))\ndef get(name):\n    return 'own ' + name\ndef release(my):\n    pass"
	if got := runRecipe(t, recipe, "start: c1, wait: 1s"); got != "own a" {
		t.Errorf("got %q", got)
	}
}
