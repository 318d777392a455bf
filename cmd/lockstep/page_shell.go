package main

import (
	"errors"
	"io"

	"github.com/spf13/cobra"

	"lockstep/internal/page"
	"lockstep/scenarios"
)

// shellArg is the argument of the page command that selects the shell.
const shellArg = "shell"

// shellPageFor returns a function that writes the page of the sandbox or, if names is not empty, of that task.
func shellPageFor(cmd *cobra.Command, names ...string) (write func(io.Writer) error, err error) {
	var task *scenarios.ShellTask
	if len(names) > 0 {
		if task, err = scenarios.FindTask(cmd.Context(), names[0]); err != nil {
			return nil, err
		}
	}
	switch {
	case cmd.Flags().Changed("set") || cmd.Flags().Changed("seed"):
		return nil, errors.New("--set and --seed cannot be used with the shell or a task")
	case hasOtherLock(cmd):
		return nil, errors.New("--lock cannot be used with the shell or a task")
	case !hasSimulator():
		return nil, page.ErrNoSimulator
	}
	return func(w io.Writer) error { return page.WriteShell(w, task, "") }, nil
}

// pageFor returns a function that writes the page that the arguments name. A scenario takes precedence over a task of
// the same name.
func (f *runFlags) pageFor(cmd *cobra.Command, args []string, playground bool) (write func(io.Writer) error, err error) {
	if args[0] == shellArg {
		return shellPageFor(cmd, args[1:]...)
	}
	rec, err := f.openRun(cmd, args[0])
	if err != nil {
		if !hasOtherLock(cmd) && isOnlyTask(cmd, args[0]) {
			return shellPageFor(cmd, args[0])
		}
		return nil, err
	}
	// A trace file shows as much as was recorded, and its summary says why it ends there.
	isAsSaved := isTrace(args[0]) && !hasOtherLock(cmd)
	if rec.Stopped != nil && !isAsSaved {
		return nil, rec.Stopped
	}
	// The simulator might give a real session other results, so its page shows the recording.
	if rec.IsShell() && !rec.Real() && hasSimulator() {
		if link, err := rec.Link(0); err == nil {
			return func(w io.Writer) error { return page.WriteShell(w, nil, link) }, nil
		}
	}
	step := f.linkedStep
	if hasOtherLock(cmd) { // its run has other steps than the link's
		step = 1
	}
	return func(w io.Writer) error { return page.Write(cmd.Context(), w, rec, step, playground) }, nil
}

// isOnlyTask reports whether name is that of a task, and of no scenario.
func isOnlyTask(cmd *cobra.Command, name string) bool {
	if _, err := scenarios.FindTask(cmd.Context(), name); err != nil {
		return false
	}
	_, err := loadScenario(cmd, name)
	return err != nil && cmd.Context().Err() == nil
}
