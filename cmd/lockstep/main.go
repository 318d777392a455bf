// Lockstep teaches how distributed locks work and how they fail by running them.
//
// Results go to standard output, and diagnostics go to standard error. Run "lockstep --help" for the list of
// commands and exit statuses.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/backend"
	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
)

func main() {
	enableEscapes()
	status := withBallast(Main)
	if status == exitInvalidInput {
		keepWindowOpen()
	}
	os.Exit(status)
}

// Main runs the command line and returns the exit status.
func Main() int {
	ctx, stop := notifyContext(context.Background())
	defer stop()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out := &cancelWriter{Ctx: ctx, To: reflow.Stdout, cancel: cancel}
	cmd, err := newRootCmd(out).ExecuteContextC(ctx)
	out.flush()
	defer reflow.Stderr.Flush() // there is nowhere to report a failure
	warnings.flush()
	if out.err != nil {
		err = out.err
	}
	if err = cmp.Or(err, backend.TakeLeftovers()); err == nil {
		return 0
	}
	i18n.Use(errorLanguage(os.Args[1:]))
	status, hasStatus := errors.AsType[*exitError](err)
	var signalled *signalError
	switch {
	case errors.Is(err, context.Canceled) && errors.As(context.Cause(ctx), &signalled), errors.As(err, &signalled):
		printError(signalled)
		return signalled.status()
	case errors.Is(err, tea.ErrInterrupted): // Ctrl-C in raw mode, which sends no signal
		printError(err)
		return (&signalError{syscall.SIGINT}).status()
	case hasStatus:
		if status.err != nil {
			printError(status.err)
		}
		return status.code
	}
	printError(withCommandsMeant(cmd, err))
	if errors.As(err, new(backend.UnavailableError)) || backend.IsLimit(err) {
		return exitServerUnavailable
	}
	return exitInvalidInput
}

func printError(err error) {
	fmt.Fprintln(reflow.Stderr, "lockstep:", i18n.Diagnostic(abridgeArguments(err.Error(), os.Args[1:])))
	printAttempts(reflow.Stderr, err)
}

// cancelWriter wraps standard output. It records the first write error and cancels the command, so that callers need
// not check each write.
type cancelWriter struct {
	userio.Writer
	cancel func()
	err    error
}

func (w *cancelWriter) Write(p []byte) (n int, err error) {
	if w.err == nil {
		if n, w.err = w.Writer.Write(p); w.err != nil {
			w.cancel()
		}
	}
	return n, w.err
}

// Columns returns the width to which the output is wrapped. See [reflow.Columns].
func (w *cancelWriter) Columns() int { return reflow.Columns(w.To) }

// flush writes the incomplete line or character that the output may still hold. After a cancellation the output is cut
// short anyway, and a write may be blocked.
func (w *cancelWriter) flush() {
	if w.Ctx.Err() == nil {
		_, w.err = userio.Await(w.Ctx, func() (any, error) { return nil, cmp.Or(reflow.Stdout.Flush(), termtext.Stdout.Flush()) })
	}
}

// Exit statuses.
const (
	exitCheckFailed       = 1
	exitInvalidInput      = 2
	exitServerUnavailable = 3
)

// exitError ends the program with a specific exit status. If err is nil, the failure has already been reported.
type exitError struct {
	code int
	err  error
}

func (e *exitError) Error() string { return fmt.Sprint(e.err) }
func (e *exitError) Unwrap() error { return e.err }
