package main

import (
	"fmt"
	"regexp"
	"slices"

	"go.starlark.net/syntax"

	"lockstep/internal/i18n"
)

var (
	// prose matches the reasons that recipes return and fail with, but not names, SQL or Lua.
	prose = regexp.MustCompile(`^[a-z%][^\s=]* [^\s=(]+ [^\n=]+$`)
	verb  = regexp.MustCompile(`%[dsr]`)
)

// recipe extracts the comments, docstrings and reasons of a recipe.
func (t texts) recipe(name, source string) error {
	const file = "lessons/recipes.txt"
	add := func(text string) string {
		if len(words(text)) > 0 && !slices.ContainsFunc(t[file], func(e entry) bool { return e.english == text }) {
			t[file] = append(t[file], entry{key: t.slug(file, text), english: text, note: name})
		}
		return text
	}
	tree, err := new(syntax.FileOptions).Parse(name, source, 0)
	if err != nil {
		return err
	}
	i18n.MapComments(source, add)
	syntax.Walk(tree, func(n syntax.Node) bool {
		if l, ok := n.(*syntax.Literal); ok && l.Token == syntax.STRING && prose.MatchString(l.Value.(string)) {
			count := 0
			add(verb.ReplaceAllStringFunc(l.Value.(string), func(string) string {
				count++
				return fmt.Sprintf("{v%d}", count)
			}))
		}
		return true
	})
	return nil
}
