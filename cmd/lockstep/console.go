package main

import (
	"bufio"
	"fmt"
	"os"

	"github.com/inconshreveable/mousetrap"
	"github.com/muesli/termenv"
	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
	"lockstep/tui"
)

// A double click on Windows opens the course. By default, Cobra would only tell the user to open cmd.exe.
func init() { cobra.MousetrapHelpText = "" }

// enableEscapes makes a Windows console interpret the escape sequences of colours and progress lines. It returns a
// function that restores the console. On other systems, it does nothing.
func enableEscapes() (restore func()) {
	restoreStdout, _ := termenv.EnableVirtualTerminalProcessing(termenv.NewOutput(os.Stdout)) // a pipe or file needs no mode
	restoreStderr, _ := termenv.EnableVirtualTerminalProcessing(termenv.NewOutput(os.Stderr))
	return func() {
		restoreStderr()
		restoreStdout()
	}
}

// keepWindowOpen waits for Enter if the program was started by a double click on Windows. The window closes when the
// program exits, and would take an error message with it.
func keepWindowOpen() {
	if mousetrap.StartedByExplorer() && tui.CheckTerminal() == nil {
		fmt.Fprintln(reflow.Stderr, i18n.Display.T("window.close"))
		bufio.NewReader(os.Stdin).ReadString('\n') // any input or error ends the wait
	}
}
