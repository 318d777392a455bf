package main

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/i18n"
	"lockstep/internal/real/backend"
	"lockstep/scenarios"
)

// runVariants runs plans that differ in one parameter, and prints their results side by side. Without transcripts, that
// table comes first. What the runs have in common is printed once.
func runVariants(cmd *cobra.Command, c *runFlags, output *runOutput, plans []*scenarios.Plan) error {
	var results []*scenarios.Result
	var names []string
	var failure error
	out := cmd.OutOrStdout()
	var summaries bytes.Buffer
	if output.quiet {
		cmd.SetOut(&summaries)
		defer cmd.SetOut(out)
	} else {
		printLesson(out, plans[0])
	}
	output.lessonPrinted, output.isVariant = true, true
	for i, p := range plans {
		value := fmt.Sprint(p.Params[p.Scenario.Beside])
		name := p.Scenario.Beside + " = " + value
		if i > 0 || output.quiet {
			fmt.Fprintln(cmd.OutOrStdout())
		}
		fmt.Fprintln(cmd.OutOrStdout(), i18n.Display.T("beside.run", "setting", name))
		if !output.quiet {
			fmt.Fprintln(out)
		}
		flags := *c
		if !backend.HasRealServers(p) && c.target.Real() && slices.ContainsFunc(plans, backend.HasRealServers) {
			fmt.Fprintf(cmd.OutOrStdout(), "%s\n\n", i18n.Display.T("beside.simulated"))
			flags.target = new(backend.Target)
		}
		r, err := runOne(cmd, &flags, output, p)
		if r == nil {
			summaries.WriteTo(out)
			return err
		}
		failure = cmp.Or(err, failure)
		if len(plans) > 2 { // shorten the headings so that the columns fit
			name = value
		}
		results, names = append(results, r), append(names, name)
	}
	printSideBySide(out, names, results)
	summaries.WriteTo(out)
	printParagraph(out, append(variantsCard(plans, results), sourceLines(plans[0])...))
	return failure
}

// variantsCard returns the lesson's conclusion, with its observation on each run that it describes.
func variantsCard(plans []*scenarios.Plan, results []*scenarios.Result) []string {
	card := plans[0].Card
	card.Hint = "" // it leads to a run that has just been printed
	return card.Lines(slices.DeleteFunc(slices.Clone(results), func(r *scenarios.Result) bool { return !card.Describes(r) })...)
}

// printSideBySide prints a table of run statistics, with one column per run.
func printSideBySide(w io.Writer, names []string, results []*scenarios.Result) {
	fmt.Fprintln(w)
	for _, line := range costs.SideBySide(names, scenarios.Figures(results...), tableWidth()) {
		fmt.Fprintln(w, line)
	}
}
