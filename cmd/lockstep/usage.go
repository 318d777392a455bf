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

	"lockstep/mistake"
	"lockstep/scenarios"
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
	err := fmt.Errorf("%s %s: too many arguments; expected one scenario", cmd.Name(), strings.Join(args, " "))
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
	return fmt.Errorf("%s: expected at least two lessons or files (run %s list to see the lessons)", strings.Join(words, " "), invocation())
}

func requireNoArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("%s: unexpected argument %q", cmd.Name(), args[0])
	}
	return nil
}

// rejectUnknownCommand validates the root command's arguments. Any remaining argument is an unknown command.
func rejectUnknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	text := fmt.Sprintf("unknown command %q; expected %s", args[0], mistake.Either(subcommandNames(root)))
	root.SuggestionsMinimumDistance = 2
	switch suggestions := root.SuggestionsFor(args[0]); {
	case slices.Contains(scenarios.Names(), args[0]):
		text += fmt.Sprintf(" (did you mean run %s?)", args[0])
	case root.Flags().Lookup(args[0]) != nil:
		text += mistake.DidYouMean("--" + args[0])
	case len(suggestions) > 0:
		text += fmt.Sprintf(" (did you mean %s?)", suggestions[0])
	}
	return errors.New(text)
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
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &invalid):
		f := invalid.GetFlag()
		if valid, ok := flagTypeDescriptions[f.Value.Type()]; ok {
			return fmt.Errorf("--%s %s: expected %s", f.Name, invalid.GetValue(), valid)
		}
	case errors.As(err, &missing):
		return fmt.Errorf("--%s requires a value", missing.GetFlag().Name)
	case errors.As(err, &unknown):
		flag := "--" + unknown.GetSpecifiedName()
		if unknown.GetSpecifiedShortnames() != "" {
			flag = "-" + unknown.GetSpecifiedName()
		}
		args := os.Args[1:]
		meant := flagForSetting(cmd, args, unknown.GetSpecifiedName(), valueAfter(flag, args))
		if meant == "" && flag == editionFlag {
			meant = editionCommand(cmd, args)
		}
		if meant != "" {
			return withSuggestion(fmt.Errorf("unknown flag %s", flag), meant)
		}
		return fmt.Errorf("unknown flag %s (see %s --help)", flag,
			strings.Replace(cmd.CommandPath(), "lockstep", invocation(), 1))
	}
	return err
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
