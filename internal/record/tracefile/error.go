package tracefile

import (
	"errors"
	"fmt"
	"io"

	"lockstep/internal/text/termtext"
)

// Error describes invalid data in a trace file.
type Error struct {
	Place    string // location, such as "line 1" or "event 57 (byte 1203 of the events)"
	Found    string
	Expected string
}

func (e *Error) Error() string {
	return fmt.Sprintf("%s: %s; expected %s", e.Place, e.Found, e.Expected)
}

// truncationError converts an end-of-file error into an [Error]. It returns other errors unchanged, because they are
// not caused by the file's contents.
func truncationError(location string, err error, expected string) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return &Error{location, "unexpected end of file", expected}
	}
	return err
}

// quote truncates and quotes text from a file, so that it is safe to print in an error message.
func quote(text string) string {
	const maxLen = 40
	if len(text) > maxLen {
		text = text[:maxLen] + "…"
	}
	return fmt.Sprintf("%q", text)
}

// hasUnprintable reports whether text contains characters that are not allowed in a trace file.
func hasUnprintable(text string) bool {
	description, _ := termtext.FindUnprintable(text)
	return description != ""
}
