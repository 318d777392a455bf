package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
)

// maxAttempts limits the commands with which a usage error ends, so that the error itself stays in sight.
const maxAttempts = 4

// An attempt is a command that a user might try after a wrong guess.
type attempt struct {
	args    string        // what follows the program's name, quoted for a shell
	purpose func() string // may be nil; the display language is not known until the error is printed
}

// A guessError is a usage error that ends with commands to try.
type guessError struct {
	error
	attempts     []attempt
	pointsToHelp bool
}

func (e *guessError) Unwrap() error { return e.error }

// withAttempts returns an error that ends with the given commands.
func withAttempts(err error, attempts ...attempt) error {
	return &guessError{error: err, attempts: attempts}
}

// withExamples returns an error that ends with the first examples of a command.
func withExamples(err error, cmd *cobra.Command) error {
	var attempts []attempt
	for line := range strings.Lines(cmd.Example) {
		if args, ok := strings.CutPrefix(strings.TrimSpace(line), "lockstep"); ok {
			attempts = append(attempts, attempt{args: strings.TrimSpace(args)})
		}
	}
	return withAttempts(err, attempts[:min(len(attempts), maxAttempts)]...)
}

// showExamplesIfBare makes cmd and its subcommands show their examples if they need an argument, and get none.
func showExamplesIfBare(cmd *cobra.Command) {
	if validate := cmd.Args; validate != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			err := validate(cmd, args)
			if err != nil && len(args) == 0 {
				return withExamples(err, cmd)
			}
			return err
		}
	}
	for _, sub := range cmd.Commands() {
		showExamplesIfBare(sub)
	}
}

// printAttempts prints the commands with which err ends, if it has any.
func printAttempts(w io.Writer, err error) {
	guess, ok := errors.AsType[*guessError](err)
	if !ok || len(guess.attempts) == 0 {
		return
	}
	attempts := guess.attempts
	fmt.Fprintln(w, i18n.Display.N("usage.try", len(attempts)))
	longest := slices.MaxFunc(attempts, func(a, b attempt) int { return cells.Width(a.args) - cells.Width(b.args) })
	for _, a := range attempts {
		line := a.args
		if a.purpose != nil {
			line = cells.Pad(a.args, cells.Width(longest.args)) + "  # " + a.purpose()
		}
		fmt.Fprintln(w, strings.TrimRight("  "+invocation()+" "+line, " "))
	}
	if guess.pointsToHelp {
		fmt.Fprintln(w, i18n.Display.T("usage.help", "command", invocation()))
	}
}
