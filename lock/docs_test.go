package lock

import (
	"os"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"
)

// The manual has every word, as it is written.
func TestDocsHaveEveryWord(t *testing.T) {
	docs, err := os.ReadFile("../docs/recipes.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, words := range vocabulary {
		for name, v := range words {
			if w, ok := v.(*word); ok {
				name = w.use()
			}
			if !strings.Contains(string(docs), "`"+name+"`") {
				t.Errorf("%s is missing", name)
			}
		}
	}
}

// The manual also has Starlark's own functions, the error names, and the fields and methods of ZooKeeper's values.
func TestDocsHaveEveryName(t *testing.T) {
	docs, err := os.ReadFile("../docs/recipes.md")
	if err != nil {
		t.Fatal(err)
	}
	names := slices.DeleteFunc(guards.Keys(), func(name string) bool { return !starlark.Universe.Has(name) })
	names = append(names, catchable[ZooKeeper]...)
	for _, field := range slices.Concat(statFieldNames, new(source).AttrNames(), new(caught).AttrNames(), new(multiRequest).AttrNames()) {
		names = append(names, "."+field)
	}
	for _, name := range names {
		if !strings.Contains(string(docs), "`"+name+"`") && !strings.Contains(string(docs), "`"+name+"(") {
			t.Errorf("%s is missing", name)
		}
	}
}
