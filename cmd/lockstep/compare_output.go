package main

import (
	"math"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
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
		warn(i18n.JoinSentences(table.TimingNotes(termtext.EscapeLine)...))
		return table.WriteCSV(out)
	case "svg":
		warn(table.NoChartNote())
		return table.WriteSVG(out)
	}
	return table.WriteText(out, costs.Terminal{Width: tableWidth(), Paint: newPainter().line})
}

// tableWidth returns the width that a table must fit. A pipe or a file sets no limit.
func tableWidth() int { return reflow.Stdout.Width(math.MaxInt) }

// suggestTUI ends a simulated comparison in text with the command that plays its first two scenarios side by side.
func suggestTUI(cmd *cobra.Command, f *runFlags, names []string) {
	if f.format != "text" || f.target.Real() || !canReadAgain(names[0]) || !canReadAgain(names[1]) {
		return
	}
	words := []string{"compare", names[0], names[1], "--tui"}
	for _, assignment := range f.set {
		if !strings.HasPrefix(assignment, clientCountParam+"=") { // that selects the table's rows
			words = append(words, "--set", assignment)
		}
	}
	if f.seed != 0 {
		words = append(words, "--seed", strconv.FormatUint(f.seed, 10))
	}
	cmd.Println()
	cmd.Println(i18n.Display.T("compare.tui", "command", invocation()+" "+shellJoin(words)))
}

// canReadAgain reports whether a scenario's name refers to neither standard input nor a pipe.
func canReadAgain(name string) bool {
	if !scenarios.IsPath(name) {
		return name != "-"
	}
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}
