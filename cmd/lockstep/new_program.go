package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/program"
	"lockstep/internal/i18n"
	"lockstep/tui/userio"
)

// createProgram implements "new --for". It writes nothing if one of the files exists.
func createProgram(cmd *cobra.Command, language string, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("new %s: --for cannot be used with a recipe or lesson", args[0])
	}
	s, err := program.NewScaffold(language)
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
	command := invocation() + " check -- " + shellJoin(s.Command)
	if s.Build != nil {
		command = shellJoin(s.Build) + " " + s.Sources + " && " + command
	}
	cmd.Printf("%s\n\n%s\n  %s\n", programText.T("new.created", "files", i18n.List(names), "file", s.Main), programText.T("new.check"), command)
	return nil
}
