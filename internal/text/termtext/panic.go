package termtext

import (
	"errors"
	"fmt"
	"runtime/debug"
)

// PanicError returns an error with the value of a panic on its first line, followed by the stack. It must be called by the
// deferred function that has recovered the panic, while the stack still shows its origin.
//
//i18n:ignore an error for the author of a Go program
func PanicError(value any) error {
	return errors.New(Escape(fmt.Sprintf("panic: %v\n\n%s", value, debug.Stack())))
}
