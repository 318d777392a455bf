package reflow

import (
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cells/termtext"
)

const keepStart, keepEnd = "keep", "/keep"

// Keep marks a text that the user may copy, such as a command, so that it is not wrapped. The marks take no cells, and
// [termtext.Writer] removes them.
func Keep(text string) string { return termtext.Mark(keepStart) + text + termtext.Mark(keepEnd) }

// spans holds the start and end offsets of parts of a line.
type spans [][2]int

func (s spans) hasInside(offset int) bool {
	return slices.ContainsFunc(s, func(span [2]int) bool { return span[0] < offset && offset < span[1] })
}

// spansToCopy returns a line without its marks, and the parts of it that must stay whole.
func spansToCopy(marked string) (line string, whole spans) {
	for {
		before, name, after, found := termtext.CutMark(marked)
		line, marked = line+before, after
		switch {
		case !found:
			return line, append(whole, commands(line)...)
		case name == keepStart:
			whole = append(whole, [2]int{len(line), len(line)})
		case name == keepEnd && len(whole) > 0:
			whole[len(whole)-1][1] = len(line)
		}
	}
}

var (
	// commandStart matches the program's name in each form that package cmdline gives it, up to its first argument.
	commandStart = regexp.MustCompile(`(?:go run \./cmd/|& '[^']*|"[^" ][^"]*\\)?lockstep(?:\.exe)?['"]? [a-z-]`)
	// argument matches a space and a word of a shell, which may have quoted parts.
	argument = regexp.MustCompile(`^ (?:'[^']*'|"[^"]*"|[^ ])+`)
	// proseWord matches an argument that is really the next word of the sentence around a command.
	proseWord = regexp.MustCompile(`^ (?:\(.*|\p{Han}.*|to|and|or|in|on|for|from|if|with|which|is|then|first|again|instead)[.,]?$`)
	// clauseEnd matches an argument that ends a clause, or the quotation of a command.
	clauseEnd = regexp.MustCompile("[.,;:)`。，；）”]$")
)

// commands returns the lockstep commands in a line. One that starts the line ends with its field. One inside a sentence ends
// where the sentence goes on.
func commands(line string) (found spans) {
	for _, match := range commandStart.FindAllStringIndex(line, -1) {
		start := match[0]
		before := strings.TrimSpace(ansi.Strip(line[:start]))
		isInSentence := before != "" && before != "$"
		end := strings.LastIndexByte(line[:match[1]], ' ')
		for {
			next := argument.FindString(line[end:])
			if next == "" || isInSentence && proseWord.MatchString(next) {
				break
			}
			end += len(next)
			if isInSentence && clauseEnd.MatchString(next) {
				break
			}
		}
		found = append(found, [2]int{start, end})
	}
	return found
}
