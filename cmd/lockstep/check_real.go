package main

import (
	"fmt"
	"io"
	"strings"

	"lockstep/internal/backend"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
)

// suggestedFile is the name under which check suggests saving a counterexample.
const suggestedFile = "bug.yaml"

// offerRealRun says how to run a counterexample on a real ZooKeeper, if one can follow it. It comes after the line about
// the saved file, if there is one.
func (c *checkCommand) offerRealRun(w io.Writer, counterexample *scenarios.Recording) {
	if c.format != "text" || replayable.Check(counterexample) != nil {
		return
	}
	switch {
	case c.save.Path != "":
		fmt.Fprintln(w, checkText.T("real.saved", "command", realRunCommand(c.save.Path)))
	case !c.tui: // the board has a key for it
		fmt.Fprintf(w, "\n%s\n  %s\n", checkText.T("real.unsaved", "flag", "--save "+suggestedFile), realRunCommand(suggestedFile))
	}
}

// realRunCommand returns the command that runs a scenario file on a real ZooKeeper.
func realRunCommand(file string) string {
	on := "real"
	if backend.CheckLocalServers() != nil {
		on = "zk://HOST:PORT"
	}
	return fmt.Sprintf("%s run %s --on %s", invocation(), fileArgument(file), on)
}

// fileArgument quotes the path of a file so that run and play take it for neither a lesson nor a flag.
func fileArgument(path string) string {
	isFile := scenarios.IsPath(path) || isTrace(path)
	if !isFile || strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	return shellQuote(path)
}
