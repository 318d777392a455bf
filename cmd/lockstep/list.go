package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/cells"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/scenarios/claims"
)

func newList() *cobra.Command {
	find := ""
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the lessons",
		Example: `  lockstep list
  lockstep list --find "service discovery"`,
		Args: nothingElse,
		RunE: func(cmd *cobra.Command, _ []string) error { return list(cmd.OutOrStdout(), find) },
	}
	cmd.Flags().StringVar(&find, "find", "", "list only the lessons that match these `words`")
	return cmd
}

// list prints the lessons about some words by chapter: name, title and tags.
func list(w io.Writer, words string) error {
	if found, err := listed(w, words, func(*scenarios.Scenario) string { return "" }); found || err != nil {
		return err
	}
	found, err := listed(w, words, func(s *scenarios.Scenario) string { return s.Text })
	if err == nil && !found {
		err = fmt.Errorf("--find %q: no lessons match; run lockstep list to see them all", words)
	}
	return err
}

// listed prints those that have the words, be it in what is given, and reports whether there are any.
func listed(w io.Writer, words string, text func(*scenarios.Scenario) string) (found bool, err error) {
	chapter := ""
	begin := func(next string) {
		if next == chapter {
			return
		}
		if chapter != "" {
			fmt.Fprintln(w)
		}
		chapter = next
		fmt.Fprintln(w, chapter)
	}
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			return false, err
		}
		if !s.About(words, text(s)) {
			continue
		}
		begin(i18n.Text(s.Chapter))
		fmt.Fprintf(w, "  %-18s %s %s\n", name, cells.Pad(i18n.Text(s.Title), 46), i18n.Items(s.DisplayTags()...))
	}
	if words != "" {
		all, err := claims.All()
		if err != nil {
			return false, err
		}
		for _, c := range all {
			if scenarios.Matches(words, c.Says) {
				begin(i18n.Display.T("list.claims"))
				fmt.Fprintln(w, "  "+i18n.Text(c.Says))
			}
		}
	}
	return chapter != "", nil
}

// completeScenarios completes the names of lessons, and files.
func completeScenarios(_ *cobra.Command, _ []string, prefix string) ([]string, cobra.ShellCompDirective) {
	var names []string
	for _, name := range scenarios.Names() {
		if strings.HasPrefix(name, prefix) {
			if s, err := scenarios.Lesson(name); err == nil {
				names = append(names, name+"\t"+s.Title)
			}
		}
	}
	return names, cobra.ShellCompDirectiveDefault
}
