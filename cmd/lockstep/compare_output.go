package main

import (
	"math"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/cells/reflow"
)

// printCosts prints a comparison in the given format. Notes that the format has no place for go to standard error.
func printCosts(cmd *cobra.Command, format string, table *costs.Table) error {
	out := cmd.OutOrStdout()
	warn := func(note string) {
		if note != "" {
			logTo(cmd)(note)
		}
	}
	switch format {
	case "json":
		return printJSON(out, table)
	case "markdown":
		return table.WriteMarkdown(out)
	case "csv":
		warn(table.SkippedNote())
		return table.WriteCSV(out)
	case "svg":
		warn(table.NoChartNote())
		return table.WriteSVG(out)
	}
	return table.WriteText(out, costs.Terminal{Width: tableWidth(), Paint: newPainter().line})
}

// tableWidth returns the width that a table must fit. A pipe or a file sets no limit.
func tableWidth() int { return reflow.Stdout.Width(math.MaxInt) }
