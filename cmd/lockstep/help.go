package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/i18n"
)

const helpWidth = 80

// A flagGroup is a section of a command's help. A flag may be in several groups.
type flagGroup struct {
	title string
	flags string // names, separated by spaces
}

// flagGroups holds the groups of each command that has several modes, keyed by the command's path.
//
//i18n:ignore help
var flagGroups = map[string][]flagGroup{
	"lockstep check": {
		{"Flags for every mode:", "format tui save force strict help"},
		{"Workload and limits, for a LOCK, SCENARIO or COMMAND:", "clients rounds hold give-up again runs time"},
		{"Faults, for a LOCK, SCENARIO or COMMAND:", "all-faults crash expiry lost-request lost-reply lost-connection"},
		{"Flags for a LOCK or SCENARIO:", "restart delete takeover partition clock-jump new-session writes requests set states memory"},
		{"Flags for a COMMAND:", "isolate listen no-ttl patience schedule ttl zookeeper"},
		{"Flags for grading an exercise:", "exercise set states memory"},
	},
}

func init() {
	cobra.AddTemplateFunc("commandSections", commandSections)
	cobra.AddTemplateFunc("flagSections", flagSections)
	cobra.AddTemplateFunc("inheritedFlags", inheritedFlags)
}

// usageTemplate lists a command's subcommands before its examples and flags, because they are what a new user looks for.
//
//i18n:ignore help
const usageTemplate = `Usage:{{if .Runnable}}
  {{.UseLine}}{{end}}{{if .HasAvailableSubCommands}}
  {{.CommandPath}} [command]{{end}}{{if .Aliases}}

Aliases:
  {{.NameAndAliases}}{{end}}{{if .HasAvailableSubCommands}}

{{commandSections .}}{{end}}{{if .HasExample}}

Examples:
{{.Example}}{{end}}{{if .HasAvailableLocalFlags}}

{{flagSections . | trimTrailingWhitespaces}}{{end}}{{if .HasAvailableInheritedFlags}}

Global Flags:
{{inheritedFlags . | trimTrailingWhitespaces}}{{end}}{{if not .HasParent}}

` + rootEpilogue + `{{end}}{{if .HasAvailableSubCommands}}

Use "{{.CommandPath}} [command] --help" for more information about a command.{{end}}
`

// setUpHelp sets the layout of the help of root and its subcommands, and makes it point out an unknown topic.
func setUpHelp(root *cobra.Command) {
	root.SetUsageTemplate(usageTemplate)
	root.InitDefaultHelpCmd()
	help, _, _ := root.Find([]string{"help"})
	printHelp := help.Run
	help.Run = func(cmd *cobra.Command, args []string) {
		printHelp(cmd, args)
		if topic, rest, _ := root.Find(args); len(rest) > 0 { // last, so that the help does not scroll it away
			cmd.PrintErrln("\nlockstep:", i18n.Diagnostic(unknownTopic(topic, abridge(rest[0]))))
		}
	}
}

// unknownTopic says that the help of parent stands in for a topic that is not one of its subcommands.
func unknownTopic(parent *cobra.Command, topic string) string {
	text := fmt.Sprintf("unknown help topic %q; the help above is that of %s", topic, parent.CommandPath())
	parent.SuggestionsMinimumDistance = 2
	if suggestions := parent.SuggestionsFor(topic); len(suggestions) > 0 {
		text += fmt.Sprintf(" (did you mean %s?)", suggestions[0])
	}
	return text
}

// commandSections returns the part of the help that lists the subcommands of cmd, by group.
//
//i18n:ignore help
func commandSections(cmd *cobra.Command) string {
	others := &cobra.Group{Title: "Additional Commands:"}
	if len(cmd.Groups()) == 0 {
		others.Title = "Available Commands:"
	}
	var sections []string
	for _, group := range append(slices.Clone(cmd.Groups()), others) {
		var section strings.Builder
		section.WriteString(group.Title)
		for _, sub := range cmd.Commands() {
			isListed := sub.IsAvailableCommand() || sub.Name() == "help"
			if isListed && sub.GroupID == group.ID {
				fmt.Fprintf(&section, "\n  %-*s %s", sub.NamePadding(), sub.Name(), sub.Short)
			}
		}
		if section.String() != group.Title {
			sections = append(sections, section.String())
		}
	}
	return strings.Join(sections, "\n\n")
}

// flagSections returns the part of the help that lists the flags that cmd declares.
//
//i18n:ignore help
func flagSections(cmd *cobra.Command) string {
	var sections []string
	for _, group := range flagGroups[cmd.CommandPath()] {
		var set pflag.FlagSet // unsorted
		for name := range strings.FieldsSeq(group.flags) {
			set.AddFlag(cmd.Flags().Lookup(name))
		}
		sections = append(sections, group.title+"\n"+flagTable(&set, helpWidth))
	}
	if sections == nil {
		return "Flags:\n" + flagTable(cmd.LocalFlags(), helpWidth)
	}
	return strings.Join(sections, "\n")
}

// inheritedFlags returns the part of the help that lists the flags of cmd's parents.
func inheritedFlags(cmd *cobra.Command) string {
	return flagTable(cmd.InheritedFlags(), helpWidth)
}

// flagTable lists flags and their descriptions. A width of 0 turns wrapping off.
// It omits the "[=true|false]" that pflag adds to each Boolean flag, which would leave little room for the descriptions.
func flagTable(flags *pflag.FlagSet, width int) string {
	var table pflag.FlagSet // keeps the order of flags
	flags.VisitAll(func(f *pflag.Flag) {
		row := *f
		if f.Value.Type() == "bool" {
			row.Value = struct{ pflag.Value }{f.Value} // hides the method IsBoolFlag
		}
		table.AddFlag(&row)
	})
	return table.FlagUsagesWrapped(width)
}
