package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/program/scaffold"
	"lockstep/internal/realio/userio"
	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

func newNewCmd() *cobra.Command {
	name, language := "my-lock", ""
	blank := false
	cmd := &cobra.Command{
		Use:   "new [FROM]",
		Short: "Create a lock recipe and a scenario from a template",
		Long: `Create a lock recipe (NAME.star) and a scenario that runs it (NAME.yaml) in the current directory.

FROM is the bundled recipe, .star file or lesson to copy. The default is
queue-hardened-czxid, which passes "lockstep check".
With --for, create instead an example lock in Java, Python or Go, and the adapter
that lets "lockstep check" run it. With --blank, the lock's acquire and release
are left for you to write. Existing files are never overwritten.`,
		Example: `  lockstep new
  lockstep new redis
  lockstep new predecessor-died --name dead
  lockstep new --for java
  lockstep new --for python --blank`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fmt.Errorf("new %s: expected at most one recipe or lesson", abridge(strings.Join(args, " ")))
			}
			return nil
		},
		ValidArgsFunction: completeLockArgument,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("for") {
				return createProgram(cmd, language, blank, args)
			}
			if blank {
				return fmt.Errorf("--blank needs --for and a language: %s", mistake.Either(scaffold.Languages))
			}
			return createFromTemplate(cmd, strings.Join(args, ""), name)
		},
	}
	cmd.Flags().StringVar(&name, "name", name, "base name of the new files")
	cmd.RegisterFlagCompletionFunc("name", cobra.NoFileCompletions)
	cmd.Flags().StringVar(&language, "for", "", "create a program in this `language`: "+strings.Join(scaffold.Languages, ", "))
	cmd.RegisterFlagCompletionFunc("for", cobra.FixedCompletions(scaffold.Languages, cobra.ShellCompDirectiveNoFileComp))
	cmd.Flags().BoolVar(&blank, "blank", false, "with --for, leave acquire and release empty")
	markExclusive(cmd, "for", "name")
	return cmd
}

// createFromTemplate writes a new recipe and its scenario. It checks that both files can be created before it writes
// either.
func createFromTemplate(cmd *cobra.Command, from, name string) error {
	name = textfile.TrimExt(name, ".star", ".yaml", ".yml")
	if _, base := filepath.Split(name); base == "" {
		return errors.New("--name: the file name is empty")
	}
	files := [2]string{name + ".star", name + ".yaml"}
	script, scenario, err := scenarios.Scaffold(from, filepath.Base(files[0]))
	if err != nil {
		return fmt.Errorf("new %s: %w", from, err)
	}
	for _, file := range files {
		if err := userio.CheckWritable(file, false); errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("%s already exists; choose another name with --name", file)
		} else if err != nil {
			return err
		}
	}
	for i, text := range []string{script, string(scenario)} {
		if err := userio.WriteFile(cmd.Context(), files[i], false, func(w io.Writer) error {
			_, err := io.WriteString(w, text)
			return err
		}); err != nil {
			return err
		}
	}
	cmd.Printf("%s\n\n", i18n.Display.T("new.created", "recipe", files[0], "scenario", files[1]))
	recipe, err := recipe.Parse(recipe.Source{File: files[0], Text: script}, recipe.Library)
	exercise, isExercise := findExercise(from)
	if isExercise {
		printExercise(cmd, from, exercise, files[0])
	}
	if err != nil { // the recipe of a blank exercise cannot run yet
		return nil
	}
	cmd.Printf("%s\n  %s play %s\n", i18n.Display.T("new.play"), invocation(), shellQuote(files[1]))
	cmd.Printf("%s\n  %s run %s\n", i18n.Display.T("new.run"), invocation(), shellQuote(files[1]))
	// An exercise has its own faults. Some lessons, such as barrier, have a recipe that is not a lock.
	if !isExercise && recipe.IsLock() {
		cmd.Printf("%s\n  %s check %s\n", i18n.Display.T("new.check"), invocation(), shellQuote(files[0]))
		if !isLockToCopy(script) {
			printHanging(cmd.OutOrStdout(), "", 0, i18n.Display.T("new.expected"))
		}
	}
	return nil
}

// isLockToCopy reports whether script is the default template, which passes the check. Several names select it.
func isLockToCopy(script string) bool {
	template, _, err := scenarios.Scaffold("", "")
	return err == nil && script == template
}

// printExercise prints the task of a lesson's exercise, and the command that grades the answer in file.
func printExercise(cmd *cobra.Command, lesson string, e scenarios.Exercise, file string) {
	task := []string{i18n.Display.T("new.task", "task", i18n.Text(e.Ask))}
	if e.Continues != "" {
		task = append(task, i18n.Display.T("new.continues", "recipe", file, "exercise", e.Continues))
	}
	printHanging(cmd.OutOrStdout(), "", 0, task...)
	cmd.Printf("\n%s\n  %s check --exercise %s %s\n", i18n.Display.T("new.grade"), invocation(), lesson, shellQuote(file))
}
