// Translate maintains the language folders in internal/i18n/messages. Run it
// from the root of the repository; docs/translating.md describes the workflow.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
)

const usage = `usage: translate COMMAND LANGUAGE [PREFIX...]

  status   count the entries that need work in each file
  todo     list those entries with their English text
  record   record the English source of new and edited translations
  confirm  like record, but also accept unedited translations of changed English text
  move     like record, but first move a lesson's translations to the keys that have their English text now

  PREFIX   selects files in the language folder, such as pane or lessons/redis`

func main() {
	if err := run(os.Stdout, ".", os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(w io.Writer, root string, args []string) error {
	if len(args) < 2 || args[1] == "en" || !slices.Contains([]string{"status", "todo", "record", "confirm", "move"}, args[0]) {
		return errors.New(usage)
	}
	command, prefixes := args[0], args[2:]
	all, err := load(root, args[1])
	if err != nil {
		return err
	}
	files := slices.DeleteFunc(slices.Clone(all), func(f *file) bool {
		return len(prefixes) > 0 && !slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(f.name, p) })
	})
	if len(files) == 0 {
		return fmt.Errorf("no file name starts with %s", strings.Join(prefixes, " or "))
	}
	if command == "move" {
		if err := moveTranslations(all, files); err != nil {
			return err
		}
	}
	total := 0
	for _, f := range files {
		if command == "record" || command == "confirm" {
			if err := f.record(command == "confirm"); err != nil {
				return err
			}
		}
		problems := f.problems()
		total += len(problems)
		switch {
		case len(problems) == 0:
		case command == "todo":
			printProblems(w, f.name, problems)
		default:
			fmt.Fprintf(w, "%5d  %s\n", len(problems), f.name)
		}
	}
	if total > 0 {
		return fmt.Errorf("entries that need work: %d", total)
	}
	return nil
}

// printProblems prints problems in the syntax of a message file.
func printProblems(w io.Writer, name string, problems []problem) {
	fmt.Fprintf(w, "\n## %s\n", name)
	note := ""
	for _, p := range problems {
		if p.note != note && p.note != "" {
			fmt.Fprintf(w, "# %s\n", p.note)
		}
		note = p.note
		if p.reason != "" {
			fmt.Fprintf(w, "# %s\n", p.reason)
		}
		fmt.Fprintf(w, "%s = %s\n", p.key, quoteIfNeeded(p.english))
	}
}

// quoteIfNeeded returns text as a Go string literal if a message file could not represent it otherwise.
func quoteIfNeeded(text string) string {
	if text != strings.TrimSpace(text) || strings.HasPrefix(text, `"`) || strings.Contains(text, "\n") {
		return strconv.Quote(text)
	}
	return text
}
