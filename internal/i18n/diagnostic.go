package i18n

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

// diagnosticMessages lists, by file, the key prefixes of the messages that are formatted in English as parts of errors.
// The files in a language's folder errors/, which translate the Go source, have such messages only.
var diagnosticMessages = map[string][]string{
	"backend.txt":    {"unsupported"},
	"diagnostic.txt": {""},
	"display.txt":    {"allowed."},
	"liveredis.txt":  {""},
	"recipe.txt":     {""},
	"server.txt":     {""},
	"verdict.txt":    {"refusal."},
}

// positionPrefix matches the position that starts a line. Its groups are the name of the file, and the rest of the position.
var positionPrefix = regexp.MustCompile(`^((?:[^":]|:[^" ])+?)(:\d+:\d+: )`)

// ErrorText returns the text of an error in the display language; see [Diagnostic].
func ErrorText(err error) string { return Diagnostic(err.Error()) }

// Observed formats what a failed expectation got. That is the value of an expression, which is kept, or the text of an error.
func Observed(got any) string {
	text := fmt.Sprint(got)
	if _, isText := got.(string); !isText || strings.Count(text, " ") < 2 { // a name or a state, such as "not started"
		return text
	}
	return Diagnostic(text)
}

// Diagnostic translates the text of errors or warnings, with or without positions and source lines.
//
// Errors are made in English, because they are stored, sent between processes, and partly written by libraries. Each line
// is therefore recognized by its content: it is matched with a pattern, whose placeholders may match further patterns.
// Whatever no pattern describes is returned as it is, as are quotations and indented lines. That preserves the words of
// a user or a server.
func Diagnostic(english string) string {
	if Language() == SourceLanguage {
		return english
	}
	patterns := patternsOf(Language())
	lines := strings.Split(english, "\n")
	for i, line := range lines {
		if isQuoted := strings.HasPrefix(line, " "); !isQuoted && len(line) <= maxPhraseLen {
			lines[i] = translatePositioned(patterns, line)
		}
	}
	return strings.Join(lines, "\n")
}

// translatePositioned keeps the form of a position, so that editors can follow it. A built-in file has a phrase as its name.
func translatePositioned(patterns []*pattern, line string) string {
	position := positionPrefix.FindStringSubmatch(line)
	if position == nil {
		return translateLine(patterns, line)
	}
	file := position[1]
	if strings.Contains(file, " ") {
		file = translateLine(patterns, file)
	}
	return file + position[2] + translateLine(patterns, line[len(position[0]):])
}

var patternsByLanguage cache[string, []*pattern]

// patternsOf returns a language's patterns in a fixed order, which decides between equally good matches.
func patternsOf(tag string) []*pattern {
	return patternsByLanguage.get(tag, func() (patterns []*pattern) {
		load := func(file string, prefixes ...string) {
			for key, t := range translations(tag, file) {
				if hasAnyPrefix(key, prefixes) && !isKeyword(t) {
					patterns = append(patterns, compilePattern(t))
				}
			}
		}
		for file, prefixes := range diagnosticMessages {
			load(file, prefixes...)
		}
		for _, file := range filesIn(tag, "errors") {
			load(file, "")
		}
		slices.SortFunc(patterns, func(a, b *pattern) int {
			return strings.Compare(a.english+"\x00"+a.text, b.english+"\x00"+b.text)
		})
		return patterns
	})
}

// isKeyword reports whether a translation only keeps a phrase such as "give up". One with a placeholder, such as
// "--tui {text}", may still hold other text.
func isKeyword(t translation) bool { return t.text == t.english && !placeholder.MatchString(t.english) }

func hasAnyPrefix(key string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
}

// filesIn returns the names of the files in a directory of a language's folder, such as "lessons/herd.txt".
func filesIn(tag, dir string) (names []string) {
	folder := "messages/" + tag + "/"
	entries, _ := fs.ReadDir(files, folder+dir) // a language need not have the directory
	for _, entry := range entries {
		names = append(names, dir+"/"+entry.Name())
	}
	for path := range installedFiles {
		if strings.HasPrefix(path, folder+dir+"/") {
			names = append(names, strings.TrimPrefix(path, folder))
		}
	}
	return names
}
