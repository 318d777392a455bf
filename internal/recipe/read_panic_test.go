package recipe_test

import (
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
)

// A failure of Lockstep is not reported as a mistake in the recipe.
func TestPanicWhileReadingGivesItsCause(t *testing.T) {
	const cause = "cannot allocate memory"
	_, err := recipe.Parse(recipe.Source{File: "my.star", Text: `load("queue.star", "acquire", "release")`}, func(string) (string, error) { panic(cause) })
	if err == nil || !strings.Contains(err.Error(), "Lockstep failed while reading this recipe, which may be correct: "+cause) {
		t.Fatalf("got %v", err)
	}
	defer i18n.Use("zh")()
	if got := i18n.Diagnostic(err.Error()); !strings.Contains(got, "锁实现本身可能没有问题："+cause) {
		t.Errorf("got %s", got)
	}
}
