package recipe

import (
	"os"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"
)

// manualPages returns the paths of the tutorial and the reference of one service.
func manualPages(service Service) []string {
	reference := [...]string{ZooKeeper: "zookeeper", Redis: "redis", RedisMasters: "redis", Database: "sql"}[service]
	return []string{"docs/recipes.md", "docs/recipes-" + reference + ".md"}
}

// manualFor returns the text of a service's pages.
func manualFor(t *testing.T, service Service) (text string) {
	for _, file := range manualPages(service) {
		page, err := os.ReadFile("../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		text += string(page)
	}
	return text
}

// The manual lists the exact signature of every built-in.
func TestDocsListAllBuiltins(t *testing.T) {
	for service, builtins := range serviceBuiltins {
		docs := manualFor(t, Service(service))
		for name, v := range builtins {
			if b, ok := v.(*builtin); ok {
				name = b.signature()
			}
			if !strings.Contains(docs, "`"+name+"`") {
				t.Errorf("add `%s`, spelled exactly so, to %s", name, strings.Join(manualPages(Service(service)), " or "))
			}
		}
	}
}

// The manual also lists Starlark's own functions, the error names, and the fields and methods of ZooKeeper's values.
func TestDocsListErrorsAndFields(t *testing.T) {
	docs := manualFor(t, ZooKeeper)
	names := slices.DeleteFunc(guards.Keys(), func(name string) bool { return !starlark.Universe.Has(name) })
	names = append(names, catchableErrors[ZooKeeper]...)
	for _, field := range slices.Concat(statFieldNames, new(watchValue).AttrNames(), new(caughtError).AttrNames(), new(multiRequest).AttrNames()) {
		names = append(names, "."+field)
	}
	for _, name := range names {
		if !strings.Contains(docs, "`"+name+"`") && !strings.Contains(docs, "`"+name+"(") {
			t.Errorf("add `%s` to %s", name, strings.Join(manualPages(ZooKeeper), " or "))
		}
	}
}
