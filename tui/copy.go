package tui

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
	"lockstep/tui/internal/coursemap"
)

// copyText sends a link or a command to the clipboard. The notice shows it, because no terminal confirms a copy.
func (a *App) copyText(text string) tea.Cmd {
	a.copied = text
	a.openCopied = a.commandThatOpens(text)
	a.notice = func() string {
		if a.openCopied != "" {
			return messages.T("copy.link", "command", a.openCopied)
		}
		return messages.T("copy.requested", "text", text)
	}
	return tea.SetClipboard(termtext.Escape(text)) // it may be pasted into a terminal
}

// commandThatOpens returns the command that opens a link that the active screen has copied. It returns "" for a text that
// needs no explanation: a web address, or a command.
func (a *App) commandThatOpens(link string) string {
	address, _, _ := strings.Cut(link, "#")
	subcommand := "play"
	switch {
	case strings.Contains(address, "://"), isActive[*coursemap.Model](a):
		return ""
	case isActive[*challengeScreen](a):
		subcommand = "challenge"
	case isActive[*shellScreen](a):
		subcommand = "shell"
	}
	return lockstepCommand(subcommand, link)
}

// printCopied prints the latest copied text, in case the terminal did not set the clipboard.
func (a *App) printCopied() {
	switch {
	case a.openCopied != "":
		fmt.Fprintln(reflow.Stdout, messages.T("copy.open"))
		fmt.Fprintln(termtext.Stdout, "  "+a.openCopied)
	case a.copied != "":
		fmt.Fprintln(termtext.Stdout, a.copied)
	}
}
