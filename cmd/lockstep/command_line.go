package main

import (
	"os"

	"lockstep/internal/text/cmdline"
)

// invocation returns the command with which the user can run this program in the current directory.
func invocation() string { return invocationIn(cmdline.Current()) }

func invocationIn(shell cmdline.Shell) string {
	dir, _ := os.Getwd() // without it, the command works in any directory
	return shell.Invocation(dir)
}

// shellQuote quotes an argument for the user's shell.
func shellQuote(word string) string { return cmdline.Current().Quote(word) }

// shellJoin quotes a list of arguments for the user's shell.
func shellJoin(words []string) string { return cmdline.Current().Join(words...) }
