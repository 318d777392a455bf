package scenarios

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var namePattern = regexp.MustCompile(`^\pL[\pL\p{Nd}_-]*$`)

// isValidName reports whether name is valid for a client, lock or parameter.
func isValidName(name string) bool {
	return namePattern.MatchString(name) && !strings.HasSuffix(name, "-") && utf8.RuneCountInString(name) <= 32
}

const validNameHint = "up to 32 letters, digits, underscores or hyphens, starting with a letter"

// nameClashMessage returns the error message for a name that already has another meaning.
func nameClashMessage(what, name, meaning string) string {
	return fmt.Sprintf("cannot use %q as a %s name: it is %s", name, what, meaning)
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
