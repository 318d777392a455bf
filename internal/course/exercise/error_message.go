package exercise

import "strings"

// ErrorMessage returns the position and message of a recipe's warning or first error, without the source line that it quotes. The
// message has further lines for edits that belong together, and for the number of errors that remain.
func ErrorMessage(err error) string {
	const quoteStart = "\n  "
	message, _, _ := strings.Cut(err.Error(), quoteStart)
	return message
}
