package i18n

import (
	"cmp"
	"regexp"
	"strings"
	"sync"
)

// commentPrefix matches the code before a Starlark, Lua or SQL comment, including the comment's marker.
var commentPrefix = sync.OnceValue(func() *regexp.Regexp {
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
		} else if start = len(commentPrefix().FindString(line)); start > 0 {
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

// reasonPattern matches `return "text"` or `fail("text"` in a recipe. The text must not contain escapes or format
// verbs.
var reasonPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?:return |fail\()"[^"\\%\n]+"`) })

// mapProse is like [MapComments], but also applies f to the string literals that a recipe returns or passes to fail().
// It skips a literal that is a single ASCII word.
func mapProse(source string, f func(string) string) string {
	return reasonPattern().ReplaceAllStringFunc(MapComments(source, f), func(code string) string {
		keyword, text, _ := strings.Cut(strings.TrimSuffix(code, `"`), `"`)
		if identifier := !strings.ContainsFunc(text, func(r rune) bool { return r == ' ' || r > '~' }); identifier {
			return code
		}
		return keyword + `"` + f(text) + `"`
	})
}

// TranslateRecipe translates the comments and result strings of a recipe. The returned function turns the translations
// in an edited copy back into English, so that files and links do not depend on the language.
func TranslateRecipe(source string) (translated string, restore func(edited string) string) {
	if Language() == SourceLanguage {
		return source, func(edited string) string { return edited }
	}
	originals := map[string]string{}
	mapProse(source, func(comment string) string {
		originals[comment] = comment
		return comment
	})
	translated = mapProse(source, func(comment string) string {
		if strings.Contains(comment, "  ") {
			return comment // Text ignores spacing, so a translation would hide the user's edit
		}
		text := Text(comment)
		if other, taken := originals[text]; taken && other != comment || strings.Count(text, `"`) > strings.Count(comment, `"`) {
			return comment // a translation that is ambiguous or adds quotes could not be reversed
		}
		originals[text] = comment
		return text
	})
	return translated, func(edited string) string {
		return mapProse(edited, func(comment string) string { return cmp.Or(originals[comment], comment) })
	}
}
