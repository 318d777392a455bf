package main

import (
	"bufio"
	"fmt"
	"os"

	"charm.land/lipgloss/v2"
	"github.com/inconshreveable/mousetrap"
	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
	"lockstep/tui"
)

// A double click on Windows opens the course. By default, Cobra would only tell the user to open cmd.exe.
func init() { cobra.MousetrapHelpText = "" }

// enableEscapes makes a Windows console interpret the escape sequences of colours and progress lines. On other systems, it
// does nothing.
func enableEscapes() {
	lipgloss.EnableLegacyWindowsANSI(os.Stdout)
	lipgloss.EnableLegacyWindowsANSI(os.Stderr)
}

// keepWindowOpen waits for Enter if the program was started by a double click on Windows. The window closes when the
// program exits, and would take an error message with it.
func keepWindowOpen() {
	if mousetrap.StartedByExplorer() && tui.CheckTerminal() == nil {
		fmt.Fprintln(reflow.Stderr, i18n.Display.T("window.close"))
		bufio.NewReader(os.Stdin).ReadString('\n') // any input or error ends the wait
	}
}
