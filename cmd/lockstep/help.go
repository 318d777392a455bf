package main

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const helpWidth = 80

// A flagGroup is a section of a command's help. A flag may be in several groups.
type flagGroup struct {
	title string
	flags string // names, separated by spaces
}

// flagGroups holds the groups of each command that has several modes, keyed by the command's path.
var flagGroups = map[string][]flagGroup{
	"lockstep check": {
		{"Flags for every mode:", "format tui save force strict help"},
		{"Workload and limits, for a LOCK, SCENARIO or COMMAND:", "clients rounds hold give-up again runs time"},
		{"Faults, for a LOCK, SCENARIO or COMMAND:", "all-faults crash expiry lost-request lost-reply lost-connection"},
		{"Flags for a LOCK or SCENARIO:", "restart delete takeover partition clock-jump writes requests set states memory"},
		{"Flags for a COMMAND:", "isolate listen patience schedule zookeeper"},
		{"Flags for grading an exercise:", "exercise set states memory"},
	},
}

func init() { cobra.AddTemplateFunc("flagSections", flagSections) }

// groupFlagsInHelp makes the help of root and its subcommands wrap their flags and list them by group.
func groupFlagsInHelp(root *cobra.Command) {
	root.SetUsageTemplate(strings.NewReplacer(
		"Flags:\n{{.LocalFlags.FlagUsages ", "{{flagSections . ",
		".InheritedFlags.FlagUsages ", ".InheritedFlags.FlagUsagesWrapped 80 ",
	).Replace(root.UsageTemplate()))
}

// flagSections returns the part of the help that lists the flags that cmd declares.
func flagSections(cmd *cobra.Command) string {
	var sections []string
	for _, group := range flagGroups[cmd.CommandPath()] {
		var set pflag.FlagSet // unsorted
		for name := range strings.FieldsSeq(group.flags) {
			set.AddFlag(cmd.Flags().Lookup(name))
		}
		sections = append(sections, group.title+"\n"+set.FlagUsagesWrapped(helpWidth))
	}
	if sections == nil {
		return "Flags:\n" + cmd.LocalFlags().FlagUsagesWrapped(helpWidth)
	}
	return strings.Join(sections, "\n")
}
