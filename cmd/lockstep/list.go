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

func newListCmd() *cobra.Command {
	query := ""
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the lessons",
		Example: `  lockstep list
  lockstep list --find "why is my ephemeral node still there?"`,
		Args: requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return listLessons(cmd.OutOrStdout(), query) },
	}
	cmd.Flags().StringVar(&query, "find", "", "list the lessons that match a question or a few `words`, best first")
	return cmd
}

// listLessons prints the lessons by chapter or, given a query, the lessons and claims that match it.
func listLessons(w io.Writer, query string) error {
	if strings.TrimSpace(query) != "" {
		return printMatches(w, query)
	}
	chapter := ""
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			return err
		}
		if s.Chapter != chapter {
			if chapter != "" {
				fmt.Fprintln(w)
			}
			chapter = s.Chapter
			fmt.Fprintln(w, i18n.Text(chapter))
		}
		printListEntry(w, s)
	}
	return nil
}

// nameWidth is the width of the column of lesson names.
const nameWidth = 18

func printListEntry(w io.Writer, s *scenarios.Scenario) {
	fmt.Fprintf(w, "  %-*s %s %s\n", nameWidth, s.Name(), cells.Pad(i18n.Text(s.Title), 46), i18n.JoinItems(s.DisplayTags()...))
}

// printMatches prints the lessons that match a query, best first, and then the claims that contain all of its words.
func printMatches(w io.Writer, query string) error {
	matches := scenarios.Search(query)
	for _, match := range matches {
		s, err := scenarios.Lesson(match.Lesson)
		if err != nil {
			return err
		}
		printListEntry(w, s)
		if match.Question != "" {
			fmt.Fprintf(w, "  %*s %s\n", nameWidth, "", i18n.Text(match.Question))
		}
	}
	all, err := claims.All()
	if err != nil {
		return err
	}
	var statements []string
	for _, c := range all {
		if scenarios.Matches(query, c.Says) {
			statements = append(statements, i18n.Text(c.Says))
		}
	}
	switch {
	case len(statements) == 0 && len(matches) == 0:
		return fmt.Errorf("--find %q: no lessons match; run lockstep list to see them all", query)
	case len(statements) == 0:
		return nil
	case len(matches) > 0:
		fmt.Fprintln(w)
	}
	fmt.Fprintf(w, "%s\n  %s\n", i18n.Display.T("list.claims"), strings.Join(statements, "\n  "))
	return nil
}

// completeScenarios completes lesson names and file paths.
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
