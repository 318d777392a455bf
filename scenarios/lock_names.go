package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// Wherever a lock is expected, a name that ends in .star is a recipe file. Any other name is that of a bundled recipe, even if a
// file has that name with .star appended. Errors then suggest the file.

// lockToCopy is the lock that Lockstep recommends copying. The course ends with it.
const lockToCopy = "queue-hardened-czxid"

// LockNames returns the names of the bundled locks to offer to a user. [FindLock] also accepts the names of the recipes that only
// lessons use.
func LockNames() []string { return append(recipe.Names(), lockToCopy) }

// FindLock returns the bundled recipe with the given name, or the recipe in the given .star file.
func FindLock(nameOrPath string) (*recipe.Recipe, error) {
	name, recipes, err := findLock(nameOrPath)
	if err != nil {
		return nil, err
	}
	_, r, err := readOtherLock(name, recipes)
	return r, err
}

// findLock returns the name and the files of a bundled lock, or of the recipe at a path.
func findLock(nameOrPath string) (string, *recipeFiles, error) {
	if isBundled(nameOrPath) {
		return nameOrPath, newRecipeFiles("", nil), nil
	}
	if !recipe.IsScript(nameOrPath) {
		return "", nil, unknownLockError(nameOrPath, recipeNamedLike(nameOrPath))
	}
	if _, err := readText(nameOrPath); err != nil { // a bundled recipe of that name must not stand in for it
		return "", nil, suggestForMissing(nameOrPath, err)
	}
	return filepath.Base(nameOrPath), recipeFilesFor(nameOrPath), nil
}

// isBundled reports whether name is that of a bundled recipe, which need not be among [recipe.Names].
func isBundled(name string) bool {
	_, err := recipe.Library(name + ".star")
	return err == nil
}

// readBundled returns the recipe with a name for which [isBundled] reports true.
func readBundled(name string) (*recipe.Recipe, error) {
	if r, ok := recipe.Find(name); ok {
		return r, nil
	}
	return recipe.Read(name+".star", recipe.Library)
}

// recipeNamedLike returns name with ".star" appended if that file exists, and otherwise "".
func recipeNamedLike(name string) string {
	if info, err := os.Stat(name + ".star"); err == nil && info.Mode().IsRegular() {
		return name + ".star"
	}
	return ""
}

// A missingFileError reports that a file which the user has named does not exist.
type missingFileError struct{ file, suggestion string }

func (e missingFileError) Error() string {
	if e.suggestion != "" {
		return fmt.Sprintf("%s: no such file (did you mean %s?)", e.file, e.suggestion)
	}
	return fmt.Sprintf("%s: no such file", e.file)
}

// suggestForMissing returns err, with the lock that may be meant if err says that the file does not exist.
func suggestForMissing(file string, err error) error {
	if _, isMissing := errors.AsType[missingFileError](err); !isMissing {
		return err
	}
	if name, ok := strings.CutSuffix(file, ".star"); ok && isBundled(name) {
		return missingFileError{file, name}
	}
	return missingFileError{file, recipeNamedLike(file)}
}

// unknownLockError returns the error for a name that is neither a bundled lock nor a recipe file. It suggests file, unless that
// is "".
func unknownLockError(name, file string) error {
	if file == "" && filepath.Ext(name) != "" {
		return errors.New("the name of a recipe file must end in .star")
	}
	if meant := cmp.Or(file, mistake.Nearest(name, LockNames())); meant != "" {
		return fmt.Errorf("unknown lock %s%s", quote(name), mistake.DidYouMean(meant))
	}
	return fmt.Errorf("unknown lock %s; expected a .star file or a built-in lock: %s", quote(name), strings.Join(LockNames(), ", "))
}

// unknownNameError is like [unknownLockError], for an argument that may also name a lesson.
func unknownNameError(name, file string) error {
	if meant := cmp.Or(file, spelledLike(name, append(LockNames(), lessonOrder...))); meant != "" {
		return spellingError{fmt.Errorf("unknown lock or lesson %q%s", name, mistake.DidYouMean(meant)), meant}
	}
	if isTopic(name) {
		return unknownLessonError{name}
	}
	err := fmt.Errorf("unknown lock or lesson %q; the built-in locks are %s; the one to copy is %s, which passes check",
		name, strings.Join(recipe.Names(), ", "), lockToCopy)
	return spellingError{err: err}
}

// A spellingError reports a name that is no lock, no lesson and no topic of a lesson.
type spellingError struct {
	err   error
	meant string
}

func (e spellingError) Error() string { return e.err.Error() }

// Meant returns the file, lock or lesson that the name may be a misspelling of, or "".
func (e spellingError) Meant() string { return e.meant }

// reportUnknownLock records the error for a word in a scenario that is neither a bundled lock nor a recipe file.
func (b *binder) reportUnknownLock(n *yamltree.Node, word string) {
	b.reportUnknownIn(guess.Lock, n, "lock", word, LockNames())
	if file := word + ".star"; b.recipes.hasOwn(file) {
		b.suggest(file)
	}
}
