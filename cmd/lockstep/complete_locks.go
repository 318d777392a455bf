package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/scenarios"
)

// completeLocks completes the names of the bundled locks, and leaves files to the shell.
func completeLocks(_ *cobra.Command, _ []string, prefix string) ([]string, cobra.ShellCompDirective) {
	var names []string
	for _, name := range scenarios.LockNames() {
		if !strings.HasPrefix(name, prefix) {
			continue
		}
		if r, err := scenarios.FindLock(name); err == nil {
			names = append(names, name+"\t"+r.Title)
		}
	}
	return names, cobra.ShellCompDirectiveDefault
}

// completeLessonsAndLocks completes the names of the lessons, and those of the locks that no lesson has.
func completeLessonsAndLocks(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	lessons, directive := completeScenarios(cmd, args, prefix)
	locks, _ := completeLocks(cmd, args, prefix)
	namesLesson := func(completion string) bool {
		name, _, _ := strings.Cut(completion, "\t")
		return slices.Contains(scenarios.Names(), name)
	}
	return append(lessons, slices.DeleteFunc(locks, namesLesson)...), directive
}

// completeLockArgument is like [completeLessonsAndLocks], for a command that has one argument.
func completeLockArgument(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return completeLessonsAndLocks(cmd, args, prefix)
}
