package termtext

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
)

// PanicError returns an error with the value of a panic on its first line, followed by the stack. It must be called by the
// deferred function that has recovered the panic, while the stack still shows its origin.
//
//i18n:ignore an error for the author of a Go program
func PanicError(value any) error {
	return errors.New(Escape(fmt.Sprintf("panic: %v\n\n%s", value, debug.Stack())))
}

// UnfinishedPanic returns an error with the stack if the caller runs within a deferred call of a panicking goroutine, and
// otherwise nil. If that call blocks forever, the panic never reaches a recover, and Go offers no other access to its value.
//
//i18n:ignore an error for the author of a Go program
func UnfinishedPanic() error {
	var stack [128]uintptr
	n := runtime.Callers(2, stack[:])
	if !slices.Contains(stack[:n], panicCallSite()) {
		return nil
	}
	return errors.New(Escape(fmt.Sprintf("panic: a deferred call is still blocked after a panic\n\n%s", debug.Stack())))
}

// panicCallSite returns the address from which the runtime makes the deferred calls of a panicking goroutine. Comparing addresses
// is much faster than looking up the name of each function on a stack.
var panicCallSite = sync.OnceValue(func() (address uintptr) {
	defer func() {
		var caller [1]uintptr
		runtime.Callers(2, caller[:])
		address = caller[0]
		recover()
	}()
	panic(struct{}{})
})
