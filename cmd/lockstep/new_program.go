package main

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/program/scaffold"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/reflow"
)

// createProgram implements "new --for". It writes nothing if one of the files exists.
func createProgram(cmd *cobra.Command, language string, blank bool, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("new %s: --for cannot be used with a recipe or lesson", args[0])
	}
	newScaffold, created, next, flags := scaffold.New, "new.created", "new.check", ""
	if blank {
		newScaffold, created, next, flags = scaffold.NewBlank, "new.blank.created", "new.blank.check", " --all-faults"
	}
	s, err := newScaffold(language)
	if err != nil {
		return fmt.Errorf("--for %s: %w", language, err)
	}
	names := slices.Sorted(maps.Keys(s.Files))
	for _, name := range names {
		if _, err := os.Lstat(name); err == nil {
			return fmt.Errorf("%s already exists; move it, or use another directory", name)
		}
	}
	for _, name := range names {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			return err
		}
		if err := userio.WriteFile(cmd.Context(), name, false, func(w io.Writer) error {
			_, err := io.WriteString(w, s.Files[name])
			return err
		}); err != nil {
			return err
		}
	}
	cmd.Printf("%s\n\n%s\n", programText.T(created, "files", i18n.List(names), "file", s.Main), programText.T(next))
	printForEachShell(cmd.OutOrStdout(), func(shell cmdline.Shell) []string {
		return append(s.Build(shell), invocationIn(shell)+" check"+flags+" -- "+shell.Join(s.Command...))
	})
	if pom, _ := os.ReadFile("pom.xml"); language == "java" && bytes.Contains(pom, []byte("<module>")) {
		cmd.Printf("\n%s\n", programText.T("new.modules"))
	}
	return nil
}

// printForEachShell prints a sequence of commands. If the system's shells need different text, it prints each version
// under the name of its shell.
func printForEachShell(w io.Writer, commands func(cmdline.Shell) []string) {
	shells := cmdline.Current().Peers()
	var versions []string
	for _, shell := range shells {
		separator := " && "
		if shell.OnWindows() {
			separator = "\n  " // Windows PowerShell has no &&
		}
		var whole []string
		for command := range strings.SplitSeq(strings.Join(commands(shell), separator), "\n") {
			whole = append(whole, reflow.Keep(command))
		}
		versions = append(versions, strings.Join(whole, "\n"))
	}
	if !slices.ContainsFunc(versions, func(version string) bool { return version != versions[0] }) {
		fmt.Fprintf(w, "  %s\n", versions[0])
		return
	}
	for i, shell := range shells {
		fmt.Fprintf(w, "%s\n  %s\n", programText.T("new.shell", "shell", shell.String()), versions[i])
	}
}
