package i18n

import (
	"regexp"
	"strings"
	"sync"
)

// commented matches the code before a Starlark, Lua or SQL comment, including the comment's marker.
var commented = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(?:[^"'#]|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|#\S)*?(?:#|--) +`)
})

// MapComments replaces each line of the comments and docstrings in a recipe by the result of f,
// which receives it without markers and indentation. Line numbers do not change.
func MapComments(source string, f func(string) string) string {
	const quotes = `"""`
	lines := strings.Split(source, "\n")
	quoted, docstring := false, false
	for i, line := range lines {
		text, start := strings.TrimSpace(line), 0
		if !quoted {
			docstring = strings.HasPrefix(text, quotes)
		}
		quoted = quoted != (strings.Count(line, quotes)%2 == 1)
		if docstring {
			text = strings.TrimSuffix(strings.TrimPrefix(text, quotes), quotes)
		} else if start = len(commented().FindString(line)); start > 0 {
			text = strings.TrimSpace(line[start:])
		} else {
			continue
		}
		if text != "" {
			lines[i] = line[:start] + strings.Replace(line[start:], text, f(text), 1)
		}
	}
	return strings.Join(lines, "\n")
}
