package i18n

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// diagnosticFiles hold the clauses of which the errors and warnings of recipes consist.
var diagnosticFiles = []string{"diagnostic.txt", "recipe.txt"}

// positionPrefix matches a line of an error up to the end of its position.
var positionPrefix = regexp.MustCompile(`^.*?\S:\d+(:\d+)?: `)

// Diagnostic translates the text of a recipe's errors or warnings, with or without positions and source lines. They are
// made in English, because some come from the interpreter and some are stored. A message is a list of clauses that are
// separated by semicolons, and each is looked up by its content. A message that starts with an unknown clause is
// returned as it is.
func Diagnostic(english string) string {
	if Language() == SourceLanguage {
		return english
	}
	book, lines := clauseBookOf(Language()), strings.Split(english, "\n")
	for i, line := range lines {
		if isSource := strings.HasPrefix(line, " "); !isSource && len(line) <= maxPhraseLen {
			position := positionPrefix.FindString(line)
			lines[i] = position + book.translate(line[len(position):])
		}
	}
	return strings.Join(lines, "\n")
}

// A clause is a translation and a pattern for its English text. The pattern has a group for each placeholder, and a
// last one for the clauses that follow.
type clause struct {
	translation
	pattern *regexp.Regexp
}

// A clauseBook lists clauses, the most specific first.
type clauseBook []clause

var clauseBooks cache[string, clauseBook]

// placeholderPatterns holds the patterns of the placeholders that may contain spaces. The values of {text} and {kind}
// are themselves translated.
var placeholderPatterns = map[string]string{"code": `.+`, "text": `.+?`, "kind": `.+?`, "value": `.+?`, "feature": `.+?`, "alternative": `.+?`}

var placeholder = regexp.MustCompile(`\\\{\w+\\\}`) // in the result of regexp.QuoteMeta

func clauseBookOf(tag string) clauseBook {
	return clauseBooks.get(tag, func() (book clauseBook) {
		for _, file := range diagnosticFiles {
			for _, t := range translations(tag, file) {
				pattern := placeholder.ReplaceAllStringFunc(regexp.QuoteMeta(t.english), func(p string) string {
					name := strings.Trim(p, `\{}`)
					return "(?P<" + name + ">" + cmp.Or(placeholderPatterns[name], `\S+?`) + ")"
				})
				book = append(book, clause{t, regexp.MustCompile("^" + pattern + "(?:; (.*))?$")})
			}
		}
		slices.SortFunc(book, func(a, b clause) int {
			return cmp.Or(len(b.english)-len(a.english), strings.Compare(a.english, b.english), strings.Compare(a.text, b.text))
		})
		return book
	})
}

func (b clauseBook) translate(english string) string {
	for _, c := range b {
		groups := c.pattern.FindStringSubmatch(english)
		if groups == nil {
			continue
		}
		var args []string
		last := len(groups) - 1
		for i := 1; i < last; i++ {
			name, value := c.pattern.SubexpNames()[i], groups[i]
			if name == "text" || name == "kind" {
				value = b.translate(value)
			}
			args = append(args, name, value)
		}
		text, _ := Expand(c.text, args...)
		if groups[last] == "" {
			return text
		}
		return JoinClauses(text, b.translate(groups[last]))
	}
	return english
}
