package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/internal/text/cells"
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
			if strings.TrimSpace(query) != "" {
				return printMatches(cmd.OutOrStdout(), cmd.ErrOrStderr(), query)
			}
			return listLessons(cmd.OutOrStdout(), tableWidth())
		},
	}
	cmd.Flags().StringVar(&query, "find", "", "list what matches a question or a few `words`, best first")
	return cmd
}

// listLessons prints the lessons and activities by chapter, with the tags that fit in width cells.
func listLessons(w io.Writer, width int) error {
	activities, err := catalog.Activities()
	if err != nil {
		return err
	}
	lessons, err := loadLessons(scenarios.Names())
	if err != nil {
		return err
	}
	chapter, columns := "", newListColumns(lessons, width)
	for _, s := range lessons {
		if s.Chapter != chapter {
			if chapter != "" {
				fmt.Fprintln(w)
			}
			chapter = s.Chapter
			fmt.Fprintln(w, i18n.Text(chapter))
		}
		columns.printEntry(w, s)
	}
	_, err = fmt.Fprintf(w, "\n%s\n%s\n", strings.Join(activityChapters(activities), "\n"), i18n.Display.T("list.course", "command", invocation()))
	return err
}

// activityChapters returns the text of each chapter that has one of the activities. It shows each as the command that
// starts it. These lines are not indented, because scripts read the first word of an indented line as a lesson's name.
func activityChapters(activities []catalog.Activity) (chapters []string) {
	width := 0
	for _, a := range activities {
		width = max(width, len(a.Name))
	}
	for i, a := range activities {
		if i == 0 || a.Chapter != activities[i-1].Chapter {
			chapters = append(chapters, i18n.Text(a.Chapter)+"\n")
		}
		chapters[len(chapters)-1] += fmt.Sprintf("$ %s %-*s  %s\n", invocation(), width, a.Name, i18n.Text(a.Title))
	}
	return chapters
}

// listColumns holds the widths of the columns of lessons' names and titles, and of the whole line.
type listColumns struct{ name, title, line int }

func newListColumns(lessons []*scenarios.Scenario, width int) listColumns {
	c := listColumns{line: width}
	for _, s := range lessons {
		c.name = max(c.name, len(s.Name()))
		c.title = max(c.title, cells.Width(i18n.Text(s.Title)))
	}
	return c
}

func loadLessons(names []string) (lessons []*scenarios.Scenario, err error) {
	for _, name := range names {
		s, err := scenarios.Lesson(name)
		if err != nil {
			return nil, err
		}
		lessons = append(lessons, s)
	}
	return lessons, nil
}

// printLessonMatches prints the lessons that a search has found, each above the question that it answers.
func printLessonMatches(w io.Writer, results []search.Result) error {
	var names []string
	for _, r := range results {
		names = append(names, r.Name)
	}
	lessons, err := loadLessons(names)
	if err != nil {
		return err
	}
	columns := newListColumns(lessons, tableWidth())
	for i, s := range lessons {
		columns.printEntry(w, s)
		if question := results[i].Question; question != "" {
			fmt.Fprintf(w, "  %*s  %s\n", columns.name, "", i18n.Text(question))
		}
	}
	return nil
}

// minTagsWidth is the least room for the column of tags. With less, only a few lessons would have a tag.
const minTagsWidth = 16

// printEntry prints a lesson's name and title, and as many of its tags as fit on the line.
func (c listColumns) printEntry(w io.Writer, s *scenarios.Scenario) {
	line := fmt.Sprintf("  %-*s  %s", c.name, s.Name(), i18n.Text(s.Title))
	beforeTags := cells.Pad(line, len("  ")+c.name+len("  ")+c.title) + "  "
	hasRoom := cells.Width(beforeTags)+minTagsWidth <= c.line
	for tags := s.DisplayTags(); hasRoom && len(tags) > 0; tags = tags[:len(tags)-1] {
		if tagged := beforeTags + i18n.JoinItems(tags...); cells.Width(tagged) <= c.line {
			line = tagged
			break
		}
	}
	fmt.Fprintln(w, line)
}

// printMatches prints the results of a search, with one section for each kind. If there are none, it offers the closest
// entries or else the chapters. Those go to stderr, so that a script does not take them for results.
func printMatches(w, stderr io.Writer, query string) error {
	activities, err := catalog.Activities()
	if err != nil {
		return err
	}
	if results := scenarios.SearchIndex().Search(query); len(results) > 0 {
		return printResults(w, results, activities)
	}
	if closest := scenarios.SearchIndex().Closest(query); len(closest) > 0 {
		fmt.Fprintln(stderr, i18n.Display.T("list.closest"))
		err = printResults(stderr, closest, activities)
	} else {
		err = printChapters(stderr)
	}
	if err != nil {
		return err
	}
	return fmt.Errorf("--find %q: no lessons match; run lockstep list to see them all", query)
}

// printResults prints results that are grouped by kind.
func printResults(w io.Writer, results []search.Result, activities []catalog.Activity) error {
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

// printChapters prints each chapter with the names of its lessons.
func printChapters(w io.Writer) error {
	lessons, err := loadLessons(scenarios.Names())
	if err != nil {
		return err
	}
	fmt.Fprintln(w, i18n.Display.T("list.browse", "command", invocation()))
	var names []string
	for i, s := range lessons {
		names = append(names, s.Name())
		if endsChapter := i+1 == len(lessons) || lessons[i+1].Chapter != s.Chapter; endsChapter {
			printHanging(w, "- ", 2, i18n.WithLabel(i18n.Text(s.Chapter), i18n.JoinItems(names...)))
			names = nil
		}
	}
	return nil
}

// printSection prints results of one kind.
func printSection(w io.Writer, results []search.Result, activities []catalog.Activity) error {
	switch results[0].Kind {
	case search.Lesson:
		return printLessonMatches(w, results)
	case search.Claim:
		fmt.Fprintln(w, i18n.Display.T("list.claims"))
	case search.Term:
		fmt.Fprintln(w, i18n.Display.T("list.glossary"))
	case search.Answer:
		fmt.Fprintln(w, i18n.Display.T("list.answers"))
	}
	var found []catalog.Activity
	for _, r := range results {
		switch title, text := r.Describe(); r.Kind {
		case search.Activity:
			found = append(found, activities[slices.IndexFunc(activities, func(a catalog.Activity) bool { return a.Key == r.Name })])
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
