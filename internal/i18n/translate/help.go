package main

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/i18n/helptext"
)

var (
	// englishCommands are for real servers and applications, and are not translated.
	englishCommands = regexp.MustCompile(`^lockstep (serve|record|ctl|locks|ensemble|verify)\b`)

	// helpText matches a command's description after its usage line, a flag's description, or a command's purpose.
	helpText = regexp.MustCompile("(?s)```text\n[^\n]*\n(.*?)```|\n- `[^`]*`: ([^\n]*)|\\) \\| ([^\n]*) \\|")
)

// addHelp adds the help of the commands. It reads the command reference, because that is generated from the help, and
// the commands themselves cannot be imported.
func (c corpus) addHelp(_, reference string) error {
	const file = "lessons/help.txt"
	add := func(text string) string {
		if !slices.ContainsFunc(c[file], func(e entry) bool { return e.english == text }) {
			c[file] = append(c[file], entry{key: c.slug(file, text), english: text})
		}
		return text
	}
	for section := range strings.SplitSeq(reference, "\n## ") {
		if englishCommands.MatchString(section) {
			continue
		}
		for _, match := range helpText.FindAllStringSubmatch(section, -1) {
			helptext.Map(strings.Join(match[1:], ""), add)
		}
	}
	return nil
}
