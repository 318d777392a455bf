package termtext

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

const (
	controlSequence = "\x1b["
	// A mark is an application program command, which libraries that measure text skip.
	commandStart, commandEnd = "\x1b_", "\x1b\\"
)

// seal differs in each process, and never reaches the output. It has the form of style parameters that mean nothing, so
// a sealed style also works for a caller that prints it directly.
var seal = fmt.Sprintf("%d;%d;%d;", unusedParameter(), unusedParameter(), unusedParameter())

// unusedParameter returns a random number that is above every style's code, and within the range that terminals parse.
func unusedParameter() int { return 1000 + rand.IntN(15_000) }

// The starts of sealed sequences.
var (
	sealedSequence = controlSequence + seal
	sealedMark     = commandStart + seal
)

// Reset ends every style.
var Reset = Style("0")

// Style returns the sealed sequence that sets a text style, given its SGR parameters, such as "1;31".
func Style(parameters string) string { return Sequence(parameters + "m") }

// Sequence returns a sealed control sequence, given its parameters and its final letter, such as "2K".
func Sequence(body string) string { return sealedSequence + body }

// Mark returns a sealed note of a position in a line. It takes no cells. The name must be printable ASCII.
func Mark(name string) string { return sealedMark + name + commandEnd }

// Caret is the [Mark] of the place at which typed text appears.
var Caret = Mark("|")

// CutMark returns the text around the first [Mark] in text, and the name of that mark.
func CutMark(text string) (before, name, after string, found bool) {
	before, after, found = strings.Cut(text, sealedMark)
	name, after, _ = strings.Cut(after, commandEnd)
	return before, name, after, found
}

// WithoutMarks removes every [Mark] from text.
func WithoutMarks(text string) string {
	before, _, after, found := CutMark(text)
	if !found {
		return text
	}
	return before + WithoutMarks(after)
}

// SealedLen returns the length of the sealed sequence at the start of text, or 0 if there is no complete one.
func SealedLen(text string) int {
	if text == "" || text[0] != esc {
		return 0
	}
	if strings.HasPrefix(text, sealedSequence) {
		for at := len(sealedSequence); at < len(text); at++ {
			if !isParameter(text[at]) {
				return at + 1
			}
		}
	}
	if strings.HasPrefix(text, sealedMark) {
		if at := strings.Index(text, commandEnd); at >= 0 {
			return at + len(commandEnd)
		}
	}
	return 0
}

// isParameter reports whether c is a digit or a separator of a control sequence's parameters.
func isParameter(c byte) bool { return '0' <= c && c <= ';' }

// unseal turns the sealed sequences of escaped text into those that a terminal expects.
func unseal(escaped string) string {
	return strings.ReplaceAll(WithoutMarks(escaped), sealedSequence, controlSequence)
}
