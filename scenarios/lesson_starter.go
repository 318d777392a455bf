package scenarios

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/yamltree"
)

// Starter returns the code from which a learner starts to edit the plan's lock. That is [recipe.Recipe.Inlined], unless
// the plan has an exercise that has not been answered yet. An exercise may supply that code. Otherwise a blank
// one starts from a comment, and any other without the notes that give away the bug of a built-in lock.
func (p *Plan) Starter() string {
	switch {
	case p.Exercise.Ask == "" || p.Scenario.editedLock != "" || p.LockFile() != "":
		return p.Recipe.Inlined()
	case !p.Recipe.Faulty && p.Repair() != nil: // a parameter has fixed the lock
		return p.Recipe.Inlined()
	case p.Exercise.starter != "":
		return p.Exercise.starter
	case p.Exercise.Blank:
		return "# " + i18n.Area("grade").English().T("starter") + "\n"
	case len(p.Recipe.Sources) > 0 && isBuiltinRecipe(p.Recipe.Sources[0]):
		return withoutSpoilers(p.Recipe, p.Exercise.Solution)
	}
	return p.Recipe.Inlined()
}

func isBuiltinRecipe(src recipe.Source) bool {
	text, err := recipe.Library(src.File)
	return err == nil && text == src.Text
}

// commentPadding matches the spaces that align a trailing comment, which would wrap in a narrow editor.
var commentPadding = regexp.MustCompile(`(\S) +#`)

// withoutSpoilers returns the code of a recipe without its "faulty" setting, and without the docstring and comments of
// its main file, which describe its bug. It keeps the comments that the solution shares. The solution may be nil.
func withoutSpoilers(r, solution *recipe.Recipe) string {
	code := strings.Replace(r.Inlined(), "faulty = True\n", "", 1)
	for _, line := range r.Listing() {
		isShared := solution != nil && slices.ContainsFunc(solution.Listing(), func(l recipe.Line) bool { return l.Comment == line.Comment })
		if line.File != r.Sources[0].File || line.Number == 0 || line.Comment == "" || isShared {
			continue
		}
		bare := strings.TrimRight(line.Code, " ")
		if bare != "" {
			bare += "\n"
		}
		code = strings.Replace(code, line.Code+line.Comment+"\n", bare, 1)
	}
	code = commentPadding.ReplaceAllString(code, "$1  #")
	return strings.TrimSpace(strings.ReplaceAll(code, "\n\n\n", "\n\n")) + "\n"
}

var errBuiltinLock = errors.New("this exercise does not allow built-in locks; write the functions yourself")

// refuseBuiltinLoads reports an error at the load statement if the plan's lock, given by n, is an answer that uses a
// built-in recipe.
func (b *binder) refuseBuiltinLoads(n *yamltree.Node) {
	sources := b.plan.Recipe.Sources
	if len(sources) < 2 || isBuiltinRecipe(sources[0]) {
		return
	}
	b.loadRecipe(n, func() (*recipe.Recipe, error) {
		_, err := recipe.Parse(sources[0], func(file string) (string, error) {
			text, err := b.recipes.open(file)
			if isBuiltinRecipe(recipe.Source{File: file, Text: text}) {
				return "", errBuiltinLock
			}
			return text, err
		})
		return b.plan.Recipe, err
	})
}

// StarterText returns the code under the exercise's key "starter", or "". Unlike [Plan.Starter], it stays the same when the
// learner edits the lock.
func (ex *Exercise) StarterText() string { return ex.starter }
