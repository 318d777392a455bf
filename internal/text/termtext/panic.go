package termtext

import (
	"fmt"
	"log"
	"runtime/debug"
)

// LogPanic reports a panic that the program of a process has raised. Like net/http, it writes the value and the stack to the
// standard logger, which is standard error by default. It must be called by the deferred function that has recovered the panic,
// while the stack still shows its origin.
//
//i18n:ignore a log line for the author of a Go program
func LogPanic(process string, value any) {
	log.Print(Escape(fmt.Sprintf("lockstep: panic in the program of %s: %v\n%s", process, value, debug.Stack())))
}
