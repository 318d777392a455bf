package main

import (
	"math"
	"slices"
	"strings"

	"lockstep/internal/i18n/helptext"
)

// addHelp adds the help of the commands. It reads a file that make generate writes, because the commands themselves
// cannot be imported.
func (c corpus) addHelp(_, help string) error {
	const file = "lessons/help.txt"
	add := func(text string) string {
		if !slices.ContainsFunc(c[file], func(e entry) bool { return e.english == text }) {
			c[file] = append(c[file], entry{key: c.slug(file, text), english: text})
		}
		return text
	}
	for section := range strings.SplitSeq(help, "\n## ") {
		_, text, _ := strings.Cut(section, "\n")
		helptext.Map(text, add, math.MaxInt)
	}
	return nil
}
