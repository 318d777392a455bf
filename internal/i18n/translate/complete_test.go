package main

import (
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
)

const repoRoot = "../../.."

func TestTranslationsAreComplete(t *testing.T) {
	for _, language := range i18n.Languages()[1:] {
		var todo strings.Builder
		if err := run(&todo, repoRoot, []string{"todo", language}); err != nil {
			t.Errorf("%s: %v; see docs/translating.md\n%s", language, err, &todo)
		}
	}
}

// Every lesson text must still be translated after its placeholders are filled in, and its emphasis must be valid
// Markdown.
func TestLessonTextsAreTranslated(t *testing.T) {
	for _, language := range i18n.Languages()[1:] {
		files, err := load(repoRoot, language)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			for _, e := range f.entries {
				text, ok := f.translations[e.key]
				if !ok || !e.shared || text == e.english {
					continue
				}
				english := placeholderPattern.ReplaceAllString(e.english, "1.5s")
				var page strings.Builder
				shown := i18n.TextIn(language, english)
				err := html.New().RenderStringSource(&page, shown, parser.New().ParseStringSource(shown))
				if err != nil || shown == english || strings.Contains(page.String(), "**") {
					t.Errorf("%s/%s: %s is displayed as %s", language, f.name, e.key, &page)
				}
			}
		}
	}
}

func TestRecipeTranslationRoundTrip(t *testing.T) {
	for _, language := range i18n.Languages()[1:] {
		t.Cleanup(i18n.Use(language))
		for _, r := range recipe.Recipes() {
			source := r.Inlined()
			translated, restore := i18n.TranslateRecipe(source)
			if _, err := recipe.Parse(recipe.Source{File: r.Name + ".star", Text: translated}, recipe.Library); err != nil {
				t.Errorf("%s: %v", language, err)
			}
			if translated == source || restore(translated) != source {
				t.Errorf("%s: %s is shown as:\n%s\nand saved as:\n%s", language, r.Name, translated, restore(translated))
			}
		}
	}
}
