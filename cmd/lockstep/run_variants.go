package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/internal/cells"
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
	figures, width := scenarios.Figures(results...), 20
	if len(names) > 2 {
		width = 0
		for _, f := range append(figures, scenarios.Figure{Values: names}) {
			for _, v := range f.Values {
				width = max(width, cells.Width(v))
			}
		}
	}
	line := func(label string, values []string) {
		fmt.Fprint(w, "  ", cells.Pad(label, 34))
		for _, v := range values {
			fmt.Fprint(w, "  ", cells.PadLeft(v, width))
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintln(w)
	line(i18n.Display.T("beside.title"), names)
	for _, f := range figures {
		line(f.Label, f.Values)
	}
}

// compareOnce runs each scenario once, without varying its number of clients, and prints the results side by side or as
// JSON.
func (c *comparer) compareOnce(cmd *cobra.Command, names []string) error {
	var results []*scenarios.Result
	var failure error
	for _, name := range names {
		plan, err := c.flags.bind(c.scenarios[name])
		if err != nil {
			return err
		}
		r, b, err := c.runPlan(plan)
		if err != nil {
			return err
		}
		closeBackend(b, cmd)
		failure = cmp.Or(resultError(r), failure)
		results = append(results, r)
	}
	if c.flags.format == "json" {
		return errors.Join(printJSON(cmd.OutOrStdout(), results), failure)
	}
	printSideBySide(cmd.OutOrStdout(), names, results)
	return failure
}
