package main

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var updateCommands = flag.Bool("update-commands", false, "regenerate docs/commands.md")

const referencePreface = `# Command reference

This page is generated from the help text by ` + "`make commands`. Every command accepts `--lang` and `--help`." + `
Other [shared flags](#shared-flags) are described once, at the end.
`

func TestCommandReference(t *testing.T) {
	const file = "../../docs/commands.md"
	want := commandReference(newRootCmd(io.Discard))
	if *updateCommands {
		if err := os.WriteFile(file, []byte(want), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Error("docs/commands.md is out of date; run make commands")
	}
}

// commandReference returns a Markdown page with a section for root and each command below it.
func commandReference(root *cobra.Command) string {
	commands := commandTree(root)
	uses := map[flagDoc]int{}
	for _, cmd := range commands {
		for _, f := range flagDocs(cmd) {
			uses[f]++
		}
	}
	var page strings.Builder
	page.WriteString(referencePreface + "\n| Command | Purpose |\n| --- | --- |\n")
	for _, cmd := range root.Commands() {
		if cmd.IsAvailableCommand() {
			fmt.Fprintf(&page, "| [`%s`](#lockstep-%[1]s) | %s |\n", cmd.Name(), cmd.Short)
		}
	}
	var shared []flagDoc
	for _, cmd := range commands {
		text := strings.TrimSuffix(cmd.UseLine(), " [flags]") + "\n\n" + cmp.Or(cmd.Long, cmd.Short)
		if cmd.HasExample() {
			text += "\n\nExamples:\n" + cmd.Example
		}
		fmt.Fprintf(&page, "\n## %s\n\n```text\n%s\n```\n", cmd.CommandPath(), text)
		var own []flagDoc
		var sharedNames []string
		for _, f := range flagDocs(cmd) {
			if uses[f] == 1 {
				own = append(own, f)
				continue
			}
			sharedNames = append(sharedNames, "`--"+f.name+"`")
			if !slices.Contains(shared, f) {
				shared = append(shared, f)
			}
		}
		writeFlags(&page, own)
		if len(sharedNames) > 0 {
			fmt.Fprintf(&page, "\nShared flags: %s\n", strings.Join(sharedNames, " "))
		}
	}
	page.WriteString("\n## Shared flags\n")
	slices.SortStableFunc(shared, func(a, b flagDoc) int { return strings.Compare(a.name, b.name) })
	writeFlags(&page, shared)
	return page.String()
}

// commandTree returns cmd and the visible commands below it.
func commandTree(cmd *cobra.Command) []*cobra.Command {
	commands := []*cobra.Command{cmd}
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			commands = append(commands, commandTree(sub)...)
		}
	}
	return commands
}

// A flagDoc is a flag's entry in the help. Commands share a flag if their entries are equal.
type flagDoc struct{ name, syntax, usage string }

var columnGap = regexp.MustCompile(` {2,}`)

// flagDocs returns the visible flags that cmd declares.
func flagDocs(cmd *cobra.Command) (docs []flagDoc) {
	cmd.InitDefaultVersionFlag()
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Hidden || f.Name == "help" {
			return
		}
		var set pflag.FlagSet // only a set can format a flag's argument and default
		set.AddFlag(f)
		columns := columnGap.Split(strings.TrimSpace(set.FlagUsages()), 2)
		docs = append(docs, flagDoc{f.Name, columns[0], columns[1]})
	})
	return docs
}

func writeFlags(w io.Writer, flags []flagDoc) {
	if len(flags) > 0 {
		fmt.Fprintln(w)
	}
	for _, f := range flags {
		fmt.Fprintf(w, "- `%s`: %s\n", f.syntax, f.usage)
	}
}
