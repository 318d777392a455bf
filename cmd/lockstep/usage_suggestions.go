package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

// clientCountParam is the parameter with which a scenario sets its number of clients.
const clientCountParam = "n"

// clientCountNames are the names that users try for the number of clients.
var clientCountNames = []string{clientCountParam, "clients", "processes"}

// valuePlaceholder stands for a value that the user has yet to choose.
const valuePlaceholder = "VALUE"

var assignmentStart = regexp.MustCompile(`^\w+=`)

// withSuggestion adds the right form, if there is one, to a usage error.
func withSuggestion(err error, meant string) error {
	return fmt.Errorf("%w%s", err, mistake.DidYouMean(meant))
}

// isAssignment reports whether an argument has the form NAME=VALUE, and names no file.
func isAssignment(arg string) bool {
	isFile := scenarios.IsPath(arg) && canReadAgain(arg)
	return assignmentStart.MatchString(arg) && !isFile
}

// flagsForArguments returns the flags that arguments such as "n=10" or "10" stand for, or "".
func flagsForArguments(cmd *cobra.Command, args []string) string {
	var flags []string
	for _, arg := range args {
		flag := ""
		if isAssignment(arg) {
			name, value, _ := strings.Cut(arg, "=")
			flag = flagForSetting(cmd, args, name, value)
		} else if _, err := strconv.Atoi(arg); err == nil {
			flag = flagForSetting(cmd, args, clientCountParam, arg)
		}
		if flag != "" {
			flags = append(flags, flag)
		}
	}
	return strings.Join(flags, " ")
}

// flagMeant returns what a user may mean by an unknown flag among the words of a command line, or "".
func flagMeant(cmd *cobra.Command, flag, name string, words []string) string {
	value := valueAfter(flag, words)
	if meant := flagForSetting(cmd, words, name, value); meant != "" {
		return meant
	}
	if flag == editionFlag {
		return editionCommand(cmd, words)
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	if meant := mistake.Nearest(name, names); meant != "" {
		return "--" + meant
	}
	flagsItsFile := scenarios.IsPath(value) && slices.Equal(words, []string{cmd.Name(), flag, value}) // as in "run -f mine.yaml"
	if flagsItsFile && cmd.ValidateArgs([]string{value}) == nil {
		return shellJoin([]string{cmd.Name(), value})
	}
	return ""
}

// flagForSetting returns the flag that gives a setting a value. It returns "" unless the command, or a scenario among args, has
// such a setting.
func flagForSetting(cmd *cobra.Command, args []string, name, value string) string {
	names := []string{name}
	if slices.Contains(clientCountNames, name) {
		names = clientCountNames
	}
	for _, name := range names {
		if f := cmd.Flags().Lookup(name); f != nil && f.Value.Type() != "bool" {
			return "--" + name + " " + shellQuote(cmp.Or(value, valuePlaceholder))
		}
	}
	if cmd.Flags().Lookup("set") == nil {
		return ""
	}
	for _, name := range names {
		for _, arg := range args {
			if s := scenarioNamed(arg); s != nil && hasParameter(s, name) {
				return "--set " + name + "=" + acceptedValue(s, name, value)
			}
		}
	}
	return ""
}

// scenarioNamed returns the lesson or file that an argument names, or nil. It never waits for input.
func scenarioNamed(arg string) *scenarios.Scenario {
	if !canReadAgain(arg) {
		return nil
	}
	s, err := scenarios.Find(arg)
	if err != nil {
		return nil
	}
	return s
}

// acceptedValue returns value, quoted for a shell, if the scenario accepts it for a parameter. Otherwise it returns the first choice
// that changes the run, or a placeholder.
func acceptedValue(s *scenarios.Scenario, name, value string) string {
	if _, err := s.Bind(map[string]string{name: value}); err == nil && value != "" {
		return shellQuote(value)
	}
	for _, p := range s.Params {
		other := slices.IndexFunc(p.OneOf, func(choice any) bool { return choice != p.Default })
		if p.Name == name && value != "" && other >= 0 {
			return shellQuote(p.Choices()[other])
		}
	}
	return valuePlaceholder
}

func hasParameter(s *scenarios.Scenario, name string) bool {
	return slices.ContainsFunc(s.Params, func(p scenarios.Param) bool { return p.Name == name })
}

// valueAfter returns the value that a command line gives a flag, or "".
func valueAfter(flag string, words []string) string {
	for i, word := range words {
		if value, ok := strings.CutPrefix(word, flag+"="); ok {
			return value
		}
		followsFlag := i > 0 && words[i-1] == flag
		if followsFlag && !strings.HasPrefix(word, "-") {
			return word
		}
	}
	return ""
}

// comparisonOf returns the command that runs or plays several scenarios together, or "".
func comparisonOf(cmd *cobra.Command, args []string) string {
	if slices.ContainsFunc(args, func(arg string) bool { return scenarioNamed(arg) == nil }) {
		return ""
	}
	words := append([]string{"compare"}, args...)
	switch cmd.Name() {
	case "run":
		return shellJoin(words)
	case "play":
		return shellJoin(append(words, "--tui"))
	}
	return ""
}

// editionFlag is the flag that users try in place of a link's key.
const editionFlag = "--edition"

// editionCommand returns the command that opens an edition of a lesson, if args ask for one with a flag or with "edition=N".
// Otherwise it returns "". Only a link selects an edition.
func editionCommand(cmd *cobra.Command, args []string) string {
	value := cmp.Or(valueAfter(editionFlag, args), valueAfter("edition", args))
	at := slices.IndexFunc(args, func(arg string) bool { return slices.Contains(scenarios.Names(), arg) })
	if at < 0 || value == "" {
		return ""
	}
	lesson := args[at]
	n, _ := strconv.Atoi(value) // anything else asks for the first edition
	n = max(1, min(n, scenarios.LatestEdition(lesson)))
	command := "run"
	if cmd.Name() == "play" {
		command = "play"
	}
	return command + " lesson=" + lesson + ",edition=" + strconv.Itoa(n)
}
