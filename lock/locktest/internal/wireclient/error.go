package wireclient

import (
	"errors"
	"fmt"
	"runtime"

	"lockstep/internal/program"
)

// ErrClosed is the error of a client that was closed before anything stopped it.
var ErrClosed = errors.New("the client is closed")

// Causes of a [Stopped].
var (
	ErrGoStatement = errors.New("the lock has used its Env or its client from a goroutine of its own; use env.Go instead of a go statement")
	ErrGoexit      = program.ErrGoexit
	ErrLoop        = fmt.Errorf("possible infinite loop: the lock has made %d calls without waiting", maxCallsWithoutWait)
)

// A Panic is the cause of a [Stopped] if a task has panicked.
type Panic struct{ Value any }

func (p *Panic) Error() string { return fmt.Sprintf("panic: %v", p.Value) }

// Stopped reports that the lock's code has stopped its client.
type Stopped struct {
	// Cause is a *[Panic], [ErrGoStatement], [ErrGoexit], [ErrLoop], the argument of Env.Halt or a *[lockstep/sim.LoopError].
	Cause error
	// Stack is that of the responsible goroutine, in the format of [runtime.Stack]. It is empty for a LoopError.
	Stack string
}

// Error returns the cause, after the file and line of the innermost call in the lock's code if that is known.
func (s *Stopped) Error() string {
	if position := program.ParseGoroutine(s.Stack).Position(); position != "" {
		return position + ": " + s.Cause.Error()
	}
	return s.Cause.Error()
}

func (s *Stopped) Unwrap() error { return s.Cause }

// stoppedHere returns a Stopped with the stack of the calling goroutine.
func stoppedHere(cause error) *Stopped {
	buffer := make([]byte, 64<<10) // the runtime prints at most 100 frames
	return &Stopped{Cause: cause, Stack: string(buffer[:runtime.Stack(buffer, false)])}
}
