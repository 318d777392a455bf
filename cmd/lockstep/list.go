package main

import (
	"context"
	"fmt"
	"io"
	"slices"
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
		Short: "List the lessons, tasks and challenges",
		Example: `  lockstep list
  lockstep list --find "why is my ephemeral node still there?"`,
		Args: requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return listLessons(cmd.Context(), cmd.OutOrStdout(), query)
		},
	}
	cmd.Flags().StringVar(&query, "find", "", "list what matches a question or a few `words`, best first")
	return cmd
}

// listLessons prints the lessons and activities by chapter or, given a query, those that match it.
func listLessons(ctx context.Context, w io.Writer, query string) error {
	activities, err := scenarios.Activities(ctx)
	if err != nil {
		return err
	}
	if strings.TrimSpace(query) != "" {
		return printMatches(w, query, activities)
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
	_, err = io.WriteString(w, "\n"+strings.Join(activityChapters(activities), "\n"))
	return err
}

// activityChapters returns the text of each chapter that has one of the activities. It shows each as the command that
// starts it. These lines are not indented, because scripts take the first word of an indented line for a lesson's name.
func activityChapters(activities []scenarios.Activity) (chapters []string) {
	width := 0
	for _, a := range activities {
		width = max(width, len(a.About.Name()))
	}
	for i, a := range activities {
		if i == 0 || a.About.Chapter != activities[i-1].About.Chapter {
			chapters = append(chapters, i18n.Text(a.About.Chapter)+"\n")
		}
		chapters[len(chapters)-1] += fmt.Sprintf("$ %s %-*s  %s\n", invocation(), width, a.About.Name(), i18n.Text(a.About.Title))
	}
	return chapters
}

// nameWidth returns the width of the column of lesson names.
func nameWidth() (width int) {
	for _, name := range scenarios.Names() {
		width = max(width, len(name))
	}
	return width
}

func printListEntry(w io.Writer, s *scenarios.Scenario) {
	fmt.Fprintf(w, "  %-*s %s %s\n", nameWidth(), s.Name(), cells.Pad(i18n.Text(s.Title), 46), i18n.JoinItems(s.DisplayTags()...))
}

// printMatches prints the lessons that match a query, best first, and then the activities and claims that contain all
// of its words.
func printMatches(w io.Writer, query string, activities []scenarios.Activity) error {
	matches := scenarios.Search(query)
	for _, match := range matches {
		s, err := scenarios.Lesson(match.Lesson)
		if err != nil {
			return err
		}
		printListEntry(w, s)
		if match.Question != "" {
			fmt.Fprintf(w, "  %*s %s\n", nameWidth(), "", i18n.Text(match.Question))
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
	sections := activityChapters(slices.DeleteFunc(activities, func(a scenarios.Activity) bool { return !a.Matches(query) }))
	if len(statements) > 0 {
		sections = append(sections, fmt.Sprintf("%s\n  %s\n", i18n.Display.T("list.claims"), strings.Join(statements, "\n  ")))
	}
	switch {
	case len(sections) == 0 && len(matches) == 0:
		return fmt.Errorf("--find %q: no lessons match; run lockstep list to see them all", query)
	case len(sections) > 0 && len(matches) > 0:
		fmt.Fprintln(w)
	}
	_, err = io.WriteString(w, strings.Join(sections, "\n"))
	return err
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
