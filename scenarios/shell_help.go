package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/zkcli"
	"lockstep/trace/fault"
)

// IsShellComment reports whether a shell ignores a line as a comment.
func IsShellComment(line string) bool { return isComment(cleanShellLine(line)) }

// Brief returns the entry as it is shown at a prompt. zkCli answers every unknown command, even "help", with a screenful
// of usage lines.
func (e ShellEntry) Brief() ShellEntry {
	_, text := cutClient(e.Command)
	words := zkcli.Split(text)
	if !e.rejected || len(words) == 0 || zkcli.Usage(words[0]) != "" {
		return e
	}
	answer := ShellLine{Kind: ShellError, text: unknownCommand(words[0])}
	if words[0] == "help" {
		answer = ShellLine{Kind: ShellNote, text: func() string { return shellHelp(words[1:]) }}
	}
	isOwn := func(l ShellLine) bool { return l.Client == "" || l.Client == e.Client() }
	e.Lines = slices.Insert(slices.DeleteFunc(slices.Clone(e.Lines), isOwn), 0, answer)
	return e
}

// shellHelp returns the syntax of the named zkCli command, the list of them for "all", or else an overview.
func shellHelp(args []string) string {
	switch {
	case len(args) > 0 && args[0] == "all":
		return i18n.JoinItems(zkcli.Names()...)
	case len(args) > 0 && zkcli.Usage(args[0]) != "":
		return zkcli.Usage(args[0])
	}
	return shellText.T("help")
}

// unknownCommand returns the error for a word that is not a command.
func unknownCommand(word string) func() string {
	if reason := prefixMistake(word); reason != nil {
		return reason
	}
	if command := zkcli.Suggest(word, slices.Concat(fault.Words(), sortedKeys(taskActions))); command != "" {
		return shellNote("error.misspelt", "word", word, "command", command)
	}
	return shellNote("error.unknown", "word", word)
}

// copiedPrompt matches the prompt of Lockstep, of the manual or of a Unix shell.
var copiedPrompt = regexp.MustCompile(`^((c\d+)?>|\$)`)

// zkCliScript matches the command that starts zkCli.
var zkCliScript = regexp.MustCompile(`(?i)(^|[/\\])zkcli(\.\w+)?$`)

// prefixMistake returns the error for a line whose first word is a prompt, zkCli itself or a miswritten client, and otherwise nil.
func prefixMistake(word string) func() string {
	lower := strings.ToLower(word)
	switch client, _, hasColon := strings.Cut(word, ":"); {
	case copiedPrompt.MatchString(word):
		return shellNote("error.prompt", "prompt", copiedPrompt.FindString(word))
	case zkCliScript.MatchString(word):
		return shellNote("error.zkcli")
	case clientPrefix.MatchString(word):
		return shellNote("error.two_clients")
	case clientPrefix.MatchString(lower):
		client, _ = cutClient(lower)
		return shellNote("error.client_case", "who", client)
	case clientPrefix.MatchString(lower + ":"):
		return shellNote("error.colon", "who", lower)
	case hasColon && client != "":
		return shellNote("error.client", "who", client, "max", MaxShellClients)
	}
	return nil
}
