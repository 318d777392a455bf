package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"lockstep/internal/realio/userio"
)

// signalError records the signal that ended the program.
type signalError struct{ signal syscall.Signal }

func (e *signalError) Error() string {
	switch e.signal {
	case syscall.SIGINT:
		return "interrupted"
	case syscall.SIGHUP:
		return "terminal closed"
	}
	return "terminated"
}

// status returns the exit status for the signal, following the shell convention.
func (e *signalError) status() int { return 128 + int(e.signal) }

// notifyContext returns a context that is canceled by SIGINT, SIGQUIT, SIGTERM or SIGHUP, with a signalError as its
// cause. A signal that a key sends does not cancel it while a child process is using the terminal. A further signal after
// signalDebounce exits the program immediately.
func notifyContext(parent context.Context) (context.Context, func()) {
	checkPidfd()
	ctx, cancel := context.WithCancelCause(parent)
	signals := make(chan os.Signal, 1)
	for _, s := range []os.Signal{syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM, syscall.SIGHUP} {
		if !signal.Ignored(s) { // an ignored signal stays ignored, as under nohup
			signal.Notify(signals, s)
		}
	}
	go func() {
		s := <-signals
		for isSentByKey(s) && userio.TerminalLent() {
			s = <-signals
		}
		cancel(&signalError{s.(syscall.Signal)})
		first := time.Now()
		for s := range signals {
			if time.Since(first) > signalDebounce {
				os.Exit((&signalError{s.(syscall.Signal)}).status())
			}
		}
	}()
	return ctx, func() { cancel(nil) }
}

// isSentByKey reports whether the terminal sends a signal to all of its foreground processes when a key is pressed.
func isSentByKey(s os.Signal) bool { return s == syscall.SIGINT || s == syscall.SIGQUIT }

// signalDebounce is the interval within which repeated signals count as one. A single interrupt can arrive twice,
// because timeout(1) signals both the program and its process group, and other parents forward signals that the group
// has already received. The interval also leaves time to restore the terminal before a second signal ends the program.
const signalDebounce = 500 * time.Millisecond

// checkPidfd makes package os probe for pidfd support at startup. On Linux, the probe runs once and starts a child that
// shares this process's memory and signal handlers. If it ran later, an interrupt from the terminal at that moment
// could be handled twice, or crash both processes with "fatal: morestack on gsignal" and skip the cleanup.
func checkPidfd() { os.FindProcess(os.Getpid()) }
