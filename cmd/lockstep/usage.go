package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Usage errors follow the same pattern as other errors: they state what was found and what was expected.

// requireOneScenario validates the arguments of a command that takes exactly one scenario.
func requireOneScenario(cmd *cobra.Command, args []string) error {
	switch len(args) {
	case 0:
		return fmt.Errorf("%s: missing lesson name or file (run %s list to see the lessons)", cmd.Name(), invocation())
	case 1:
		return nil
	}
	err := fmt.Errorf("%s %s: too many arguments; expected one scenario", cmd.Name(), abridge(strings.Join(args, " ")))
	return withSuggestion(err, cmp.Or(editionCommand(cmd, args), flagsForArguments(cmd, args), comparisonOf(cmd, args)))
}

func requireTwoScenarios(cmd *cobra.Command, args []string) error {
	if i := slices.IndexFunc(args, isAssignment); i >= 0 {
		if meant := flagsForArguments(cmd, args); meant != "" {
			return withSuggestion(requireNoArgs(cmd, args[i:]), meant)
		}
	}
	if len(args) >= 2 {
		return nil
	}
	words := append([]string{cmd.Name()}, args...)
	err := fmt.Errorf("%s: expected at least two lessons or files (run %s list to see the lessons)", strings.Join(words, " "), invocation())
	if attempts := comparisonsMeant(args); attempts != nil {
		return withAttempts(err, attempts...)
	}
	return withExamples(err, cmd)
}

func requireNoArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("%s: unexpected argument %q", cmd.Name(), args[0])
	}
	return nil
}

// subcommandNames returns the names of the subcommands that the help text lists.
func subcommandNames(cmd *cobra.Command) (names []string) {
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// flagTypeDescriptions describes the valid values of a flag, keyed by the name of its type.
var flagTypeDescriptions = map[string]string{
	"uint64":   "a whole number from 0 to 18446744073709551615",
	"intSlice": "comma-separated whole numbers, such as 2,3,10",
	"bool":     "true or false",
	"duration": "a duration, such as 2s or 500ms",
	"int":      "a whole number",
}

// flagError rewords the errors for an invalid value, a missing value and an unknown flag. It returns other errors
// unchanged.
func flagError(cmd *cobra.Command, err error) error {
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		f := invalid.GetFlag()
		if valid, ok := flagTypeDescriptions[f.Value.Type()]; ok {
			return fmt.Errorf("--%s %s: expected %s", f.Name, invalid.GetValue(), valid)
		}
		return err
	}
	if missing, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		return fmt.Errorf("--%s requires a value", missing.GetFlag().Name)
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		return unknownFlagError(cmd, unknown, os.Args[1:])
	}
	return err
}

// unknownFlagError returns the error for an unknown flag among the words of a command line. A wrong command or lesson before the
// flag comes first, because the right one may have that flag.
func unknownFlagError(cmd *cobra.Command, unknown *pflag.NotExistError, words []string) error {
	name := unknown.GetSpecifiedName()
	flag := "--" + name
	if letters := unknown.GetSpecifiedShortnames(); letters != "" {
		name = shortFlagName(letters)
		flag = "-" + name
	}
	if before := cmd.Flags().Args(); len(before) > 0 {
		switch {
		case !cmd.HasParent():
			return unknownCommandError(cmd, words[slices.Index(words, before[0]):], flag)
		case cmd.HasSubCommands():
			return cmd.ValidateArgs(before)
		case cmd.Name() == "compare" && isComparable(before[0]): // it also takes the lock "redis"
		case slices.Contains(lessonCommands, cmd.Name()) && checkLessonName(before[0]) != nil:
			return checkLessonName(before[0])
		}
	}
	if meant := flagMeant(cmd, flag, name, words); meant != "" {
		return withSuggestion(fmt.Errorf("unknown flag %s", flag), meant)
	}
	err := fmt.Errorf("unknown flag %s (see %s --help)", flag, strings.Replace(cmd.CommandPath(), "lockstep", invocation(), 1))
	return withExamples(err, cmd)
}

// lessonCommands lists the commands whose first argument can name a lesson, and can be no other word.
var lessonCommands = []string{"play", "run", "compare", "verify"}

// shortFlagName returns the name of the flag that follows a single dash: all the letters of "-server", but only "n" of "-n10".
func shortFlagName(letters string) string {
	if end := strings.IndexAny(letters, "=0123456789"); end > 0 {
		return letters[:end]
	}
	return letters
}

// markExclusive makes it an error to combine flag with any of the others.
func markExclusive(cmd *cobra.Command, flag string, others ...string) {
	for _, other := range others {
		cmd.MarkFlagsMutuallyExclusive(flag, other) // hides conflicting flags from completion
	}
	addFlagCheck(cmd, func() error {
		for _, other := range others {
			if cmd.Flags().Changed(flag) && cmd.Flags().Changed(other) {
				return fmt.Errorf("--%s and --%s cannot be used together", flag, other)
			}
		}
		return nil
	})
}

// addFlagCheck makes a command call check before it runs, ahead of any checks added earlier.
func addFlagCheck(cmd *cobra.Command, check func() error) {
	next := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if err := check(); err != nil || next == nil {
			return err
		}
		return next(cmd, args)
	}
}
