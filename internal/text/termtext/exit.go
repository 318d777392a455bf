package termtext

import (
	"io"
	"os"
	"strings"
	"unicode/utf8"
)

// Stdout and Stderr are the exits of printed output. They escape even if the output is a pipe or a file, which may end
// up on a terminal too.
var (
	Stdout = NewWriter(os.Stdout)
	Stderr = NewWriter(os.Stderr)
)

// Frame is the exit of a full screen. It returns the text to send to the terminal, which must not be escaped or
// measured again, because its styles are no longer sealed.
func Frame(view string) string {
	return unseal(strings.ReplaceAll(Escape(view), "\t", " "))
}

// A Writer escapes text as [Escape] does, and unseals Lockstep's own sequences. A buffered caller may split a character or
// a sealed sequence between two writes, so it holds back the start of either until the rest arrives or Flush is called. It is
// safe for concurrent use.
type Writer struct{ *Holdback }

// NewWriter returns a Writer that writes to w.
func NewWriter(w io.Writer) *Writer {
	return &Writer{NewHoldback(completeLen, func(text string) error {
		_, err := io.WriteString(w, unseal(Escape(text)))
		return err
	})}
}

// completeLen returns the length of text without the incomplete sealed sequence or character at its end.
func completeLen(text string) int {
	lastLine := strings.LastIndexByte(text, '\n') + 1 // neither contains a newline
	if at := strings.LastIndexByte(text[lastLine:], esc); at >= 0 && isIncompleteSequence(text[lastLine+at:]) {
		return lastLine + at
	}
	for at := max(0, len(text)-utf8.UTFMax+1); at < len(text); at++ {
		if !utf8.FullRuneInString(text[at:]) {
			return at
		}
	}
	return len(text)
}

// isIncompleteSequence reports whether more text could turn tail into a sealed control sequence.
func isIncompleteSequence(tail string) bool {
	if strings.HasPrefix(tail, sealedSequence) {
		return SealedLen(tail) == 0
	}
	return strings.HasPrefix(sealedSequence, tail)
}
