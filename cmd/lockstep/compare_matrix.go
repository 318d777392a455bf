package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/course/matrix"
	"lockstep/internal/text/mistake"
)

// checkMatrixFormat returns an error unless the fault matrix can be printed in the given format.
func checkMatrixFormat(format string) error {
	formats := []string{"text", "json", "markdown"}
	if !slices.Contains(formats, format) {
		return fmt.Errorf("--format %s: with --matrix, expected %s", format, mistake.Either(formats))
	}
	return nil
}

// compareMatrix runs each of the given locks against every fault and prints the table. If no locks are given, it uses
// [matrix.Locks].
func compareMatrix(cmd *cobra.Command, c *runFlags, locks []string) error {
	if len(locks) == 0 {
		locks = matrix.Locks()
	}
	for i, name := range locks {
		if slices.Contains(locks[:i], name) {
			return fmt.Errorf("compare --matrix %s: %s is listed more than once", strings.Join(locks, " "), name)
		}
	}
	t, err := matrix.Run(cmd.Context(), locks, c.seed)
	if err != nil {
		return err
	}
	switch out := cmd.OutOrStdout(); c.format {
	case "json":
		return printJSON(out, t)
	case "markdown":
		t.Markdown(out)
	default:
		t.FprintWidth(out, tableWidth())
	}
	return nil
}
