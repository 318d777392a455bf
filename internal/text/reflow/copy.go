package reflow

import (
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/termtext"
)

const keepStart, keepEnd = "keep", "/keep"

// Keep marks a text that the user may copy, such as another program's command, so that it is not wrapped. The marks take
// no cells. Wrapping removes them, and so does [termtext.Writer].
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
	// installCommand matches the other programs' commands that errors suggest. Errors are plain text, which cannot use Keep.
	installCommand = regexp.MustCompile(`\b(?:(?:apt|brew|mvn) install|go generate)(?: [\w./-]*\w)*`)
	// introduction matches the text before a command that is set apart from prose: a margin, a prompt or a colon.
	introduction = regexp.MustCompile(`(?:^ *\$?|[:：]) *$`)
	// argument matches a space and a word of a shell, which may have quoted parts. Chinese punctuation ends it, because
	// no space follows that.
	argument = regexp.MustCompile(`^ (?:'[^']*'|"[^"]*"|[^ 。，；：、（）”])+`)
	// proseWord matches an argument that is really the next word of the sentence around a command.
	proseWord = regexp.MustCompile(`^ (?:\(.*|\p{Han}+|a|the|to|and|or|in|on|for|from|if|with|which|is|then|first|again|instead)[.,]?$`)
	// plainWord matches an argument that could be a subcommand, a lesson or a word of prose.
	plainWord = regexp.MustCompile(`^ [a-z]+$`)
	// clauseEnd matches an argument that ends a clause.
	clauseEnd = regexp.MustCompile(`[\w'"][.,;:)]+$`)
)

// maxPlainWords is the longest run of plain words in a command, as in "compare herd queue". A longer one is prose.
const maxPlainWords = 3

// commands returns the commands in a line. One in quotes ends with them, and one that is set apart ends with its
// field. One inside a sentence ends where the sentence goes on.
//
// This is an estimate for plain text, such as an error or a lesson's prose, and affects only where a line breaks. Code that
// knows where its command ends uses [Keep].
func commands(line string) (found spans) {
	for _, match := range installCommand.FindAllStringIndex(line, -1) {
		found = append(found, [2]int(match))
	}
	for _, match := range commandStart.FindAllStringIndex(line, -1) {
		start := match[0]
		arguments := strings.LastIndexByte(line[:match[1]], ' ')
		length := argumentsLength(ansi.Strip(line[:start]), line[arguments:])
		found = append(found, [2]int{start, arguments + length})
	}
	return found
}

// argumentsLength returns the length of the arguments at the start of text, given what precedes their command.
func argumentsLength(before, text string) int {
	for _, quote := range []string{`"`, "`"} {
		if end := strings.Index(text, quote); end >= 0 && strings.HasSuffix(before, quote) {
			return end
		}
	}
	if introduction.MatchString(before) {
		return lengthApart(text)
	}
	return lengthInSentence(text)
}

// lengthApart returns the length of the arguments at the start of text, for a command that is set apart from prose.
func lengthApart(text string) (length int) {
	for {
		next := argument.FindString(text[length:])
		if next == "" {
			return length
		}
		length += len(next)
	}
}

// lengthInSentence is like lengthApart for a command that is followed by the rest of a sentence.
func lengthInSentence(text string) (length int) {
	for plainWords := 0; ; {
		next := argument.FindString(text[length:])
		plainWords++
		if !plainWord.MatchString(next) {
			plainWords = 0
		}
		if next == "" || proseWord.MatchString(next) || plainWords > maxPlainWords {
			return length
		}
		length += len(next)
		if clauseEnd.MatchString(next) {
			return length
		}
	}
}
