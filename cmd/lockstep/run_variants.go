package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/backend"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/scenarios"
)

// A variant is one of several runs that differ in one parameter.
type variant struct {
	*scenarios.FinishedRun
	isSubstitute bool     // it was simulated, although the others ran on real servers
	servers      []string // see serversLines; a later run may replace those servers
}

// besideValue returns the value of the parameter in which the variants of p differ.
func besideValue(p *scenarios.Plan) string { return fmt.Sprint(p.Params[p.Scenario.Beside]) }

func besideSetting(p *scenarios.Plan) string { return p.Scenario.Beside + " = " + besideValue(p) }

// runVariants runs plans that differ in one parameter. It prints their transcripts, and then one summary of them all.
func runVariants(cmd *cobra.Command, c *runFlags, output *runOutput, plans []*scenarios.Plan) error {
	out := cmd.OutOrStdout()
	if !output.quiet {
		printLesson(out, plans[0])
	}
	output.lessonPrinted = true
	var variants []variant
	var failure error
	for i, p := range plans {
		flags := *c
		isSubstitute := !backend.HasRealServers(p) && c.target.Real() && slices.ContainsFunc(plans, backend.HasRealServers)
		if isSubstitute {
			flags.target = new(backend.Target)
		}
		if !output.quiet {
			if i > 0 {
				fmt.Fprintln(out)
			}
			fmt.Fprintf(out, "%s\n\n", i18n.Display.T("beside.run", "setting", besideSetting(p)))
		}
		output.collect = func(run *scenarios.FinishedRun) {
			variants = append(variants, variant{run, isSubstitute, serversLines(cmd.Context(), flags.target, run)})
		}
		r, err := runOne(cmd, &flags, output, p)
		if len(variants) <= i { // the run could not be completed or printed
			if len(variants) > 0 {
				output.newSummary(out, nil).printVariants(cmd.Context(), variants)
			}
			return err
		}
		failure = cmp.Or(resultError(r), failure)
	}
	output.newSummary(out, nil).printVariants(cmd.Context(), variants)
	return failure
}

// printVariants prints the summary of several runs. What they have in common is printed once.
func (s *summary) printVariants(ctx context.Context, variants []variant) {
	s.paragraph(variantResults(variants)...)
	choice := choiceOfService(variants)
	if choice != nil {
		s.printOutcomes(choice)
	} else {
		s.printFigures(variants)
	}
	passed := 0
	for _, v := range variants {
		passed += s.unlisted(v.Result)
	}
	s.indented(passedLines(passed)...)
	for _, v := range variants {
		s.printVariantDetails(ctx, v)
	}
	if !s.quiet {
		s.printVariantsConclusion(variants[0].Plan, choice)
	}
	s.paragraph(variantServers(variants)...)
}

// printVariantsConclusion prints the lesson's definition, and advice if choice is not nil.
func (s *summary) printVariantsConclusion(first *scenarios.Plan, choice *overview.Overview) {
	if first.Card.Term != "" {
		s.paragraph(definition(first.Card))
	}
	if choice != nil {
		s.printAdvice(choice)
	}
	s.printSources(first)
}

// variantServers returns a line for each run that was real.
func variantServers(variants []variant) (lines []string) {
	for _, v := range variants {
		for _, line := range v.servers {
			lines = append(lines, runText.T("variant", "setting", besideSetting(v.Plan), "result", line))
		}
	}
	return lines
}

func (s *summary) printFigures(variants []variant) {
	var names []string
	var results []*scenarios.Result
	for _, v := range variants {
		name := besideSetting(v.Plan)
		if len(variants) > 2 { // shorten the headings so that the columns fit
			name = besideValue(v.Plan)
		}
		names = append(names, name)
		results = append(results, v.Result)
	}
	s.paragraph(costs.SideBySide(names, scenarios.GroupedFigures(results...), tableWidth())...)
}

// variantResults returns a line with the result of each run. Those in which something went wrong come first.
func variantResults(variants []variant) []string {
	var problems, others []string
	for _, v := range variants {
		result, hasProblem := resultLines(v.FinishedRun)
		line := runText.T("variant", "setting", besideSetting(v.Plan), "result", i18n.JoinSentences(result...))
		if hasProblem {
			problems = append(problems, line)
		} else {
			others = append(others, line)
		}
	}
	return append(problems, others...)
}

// printVariantDetails prints what the table omits about a run, under a heading. It prints nothing if there is nothing to add.
func (s *summary) printVariantDetails(ctx context.Context, v variant) {
	var text bytes.Buffer
	details := *s
	details.out = &text
	if v.isSubstitute {
		details.indented(i18n.Display.T("beside.simulated"))
	}
	if s.detail || !course.IsLesson(v.Plan.Scenario) { // a lesson's table and definition explain its runs
		result, _ := resultLines(v.FinishedRun)
		details.indented(explanationLines(v.FinishedRun, result)...)
	}
	if s.detail {
		details.indented(countLines(v.Result)...)
	}
	details.indented(s.expectationLines(v.Plan, v.Result)...)
	details.printExtras(ctx, v.FinishedRun)
	if text.Len() > 0 {
		s.paragraph(i18n.Display.T("beside.run", "setting", besideSetting(v.Plan)))
		text.WriteTo(s.out)
	}
}
