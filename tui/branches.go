package tui

import (
	"fmt"
	"io"
	"slices"

	"lockstep/internal/text/cmdline"
)

// A leftBranch is an unsaved branch of a player that has closed.
type leftBranch struct{ name, command string }

// rememberBranches records how to reopen the unsaved branches of screens that are about to close.
func (a *App) rememberBranches(closing ...screen) {
	for _, s := range closing {
		p, ok := s.(interface {
			UnsavedBranches(yield func(name, link string) bool)
		})
		if !ok {
			continue
		}
		for name, link := range p.UnsavedBranches {
			b := leftBranch{name, lockstepCommand("play", link)}
			if !slices.Contains(a.leftBranches, b) {
				a.leftBranches = append(a.leftBranches, b)
			}
		}
	}
}

// printBranches prints the commands that reopen the user's unsaved branches. The writer must not wrap them.
func (a *App) printBranches(w io.Writer) {
	for _, b := range a.leftBranches {
		fmt.Fprintln(w, a.look.Transliterate(messages.T("branch.reopen", "name", b.name)))
		fmt.Fprintln(w, "  "+b.command)
	}
}

// lockstepCommand returns a command line for the user's shell.
func lockstepCommand(args ...string) string {
	shell := cmdline.Current()
	return shell.Runnable("lockstep " + shell.Join(args...))
}
