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
	"lockstep/internal/search"
	"lockstep/scenarios"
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
	_, err = fmt.Fprintf(w, "\n%s\n%s\n", strings.Join(activityChapters(activities), "\n"), i18n.Display.T("list.course", "command", invocation()))
	return err
}

// activityChapters returns the text of each chapter that has one of the activities. It shows each as the command that
// starts it. These lines are not indented, because scripts take the first word of an indented line for a lesson's name.
func activityChapters(activities []scenarios.Activity) (chapters []string) {
	width := 0
	for _, a := range activities {
		width = max(width, len(subcommandOf(a)))
	}
	for i, a := range activities {
		if i == 0 || a.About.Chapter != activities[i-1].About.Chapter {
			chapters = append(chapters, i18n.Text(a.About.Chapter)+"\n")
		}
		chapters[len(chapters)-1] += fmt.Sprintf("$ %s %-*s  %s\n", invocation(), width, subcommandOf(a), i18n.Text(a.About.Title))
	}
	return chapters
}

// subcommandOf returns the arguments of lockstep that start an activity.
func subcommandOf(a scenarios.Activity) string {
	switch {
	case a.Challenge != "":
		return "challenge " + a.Challenge
	case a.Task != "":
		return "shell " + a.Task
	}
	return "shell"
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

// printMatches prints the results of a search, with one section for each kind.
func printMatches(w io.Writer, query string, activities []scenarios.Activity) error {
	results := search.Catalog().Search(query)
	if len(results) == 0 {
		return fmt.Errorf("--find %q: no lessons match; run lockstep list to see them all", query)
	}
	for len(results) > 0 {
		n := 1
		for n < len(results) && results[n].Kind == results[0].Kind {
			n++
		}
		if err := printSection(w, results[:n], activities); err != nil {
			return err
		}
		if results = results[n:]; len(results) > 0 {
			fmt.Fprintln(w)
		}
	}
	return nil
}

// printSection prints results of one kind.
func printSection(w io.Writer, results []search.Result, activities []scenarios.Activity) error {
	switch results[0].Kind {
	case search.Claim:
		fmt.Fprintln(w, i18n.Display.T("list.claims"))
	case search.Term:
		fmt.Fprintln(w, i18n.Display.T("list.glossary"))
	case search.Answer:
		fmt.Fprintln(w, i18n.Display.T("list.answers"))
	}
	var found []scenarios.Activity
	for _, r := range results {
		switch title, text := r.Describe(); r.Kind {
		case search.Lesson:
			s, err := scenarios.Lesson(r.Name)
			if err != nil {
				return err
			}
			printListEntry(w, s)
			if r.Question != "" {
				fmt.Fprintf(w, "  %*s %s\n", nameWidth(), "", i18n.Text(r.Question))
			}
		case search.Activity:
			found = append(found, activities[slices.IndexFunc(activities, func(a scenarios.Activity) bool { return a.Key == r.Name })])
		case search.Claim:
			fmt.Fprintln(w, " ", title)
		case search.Term:
			fmt.Fprintf(w, "- %s: %s\n", title, text)
		case search.Answer:
			printHanging(w, "- ", 2, i18n.WithLabel(title, text))
		}
	}
	_, err := io.WriteString(w, strings.Join(activityChapters(found), "\n"))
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
