package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/program"
	"lockstep/internal/text/cells"
)

// reportProgram prints the outcome of "check -- COMMAND".
func (c *checkCommand) reportProgram(cmd *cobra.Command, out *program.CheckResult, command []string) error {
	w := cmd.OutOrStdout()
	rerun := func(f *program.ConfirmedViolation) string { return rerunCommand(cmd, f, command) }
	if c.format != "text" {
		return printJSON(w, out.Report(rerun, course.ChapterNumber))
	}
	printHeadline(w, out.Status(), out.Verdict())
	fmt.Fprintln(w)
	if behavior := out.WithoutFaults(); len(behavior.Lines) > 0 {
		printDetails(w, []check.Detail{behavior})
		fmt.Fprintln(w)
	}
	if c.allFaults {
		printScoreCard(w, out.Cases())
	}
	printDetails(w, out.Details())
	if out.Finding != nil && !c.tui {
		printProgramSteps(w, out.Finding)
	}
	for i, f := range out.Findings {
		fmt.Fprintln(w)
		printHeadline(w, check.Fail, programText.T("finding", "n", i+1, "title", f.Title()))
		printProgramFinding(w, f, rerun(f), i == 0)
		printWhereToLearn(w, f)
	}
	if out.OmittedFaults() != nil && out.Finding == nil {
		fmt.Fprintln(w)
		printCommand(w, programText.T("next.omitted"), omittedFaultsCommand(cmd, command))
	}
	return nil
}

func printScoreCard(w io.Writer, cases []program.Case) {
	fmt.Fprintf(w, "%s%s\n", cells.Pad(checkText.T("survey.case"), 17), checkText.T("survey.verdict"))
	for _, c := range cases {
		if c.Clean { // unlike an untested case, and yet no proof
			printHanging(w, c.Name, 17, c.Summary)
			continue
		}
		label := cells.Pad(c.Name, 17) + paintStatus(c.Verdict, cells.Pad(c.Verdict.Label(), 15))
		printHanging(w, label, 32, strings.Split(c.Summary, "\n")...)
	}
	fmt.Fprintln(w)
}

func printProgramFinding(w io.Writer, f *program.ConfirmedViolation, rerun string, hasTrace bool) {
	printHanging(w, "", 2, f.Explanation()...)
	for _, line := range f.Output() {
		fmt.Fprintln(w, "  > "+line)
	}
	if !hasTrace {
		printHanging(w, "", 2, f.Source.LastRequests()...)
	}
	for _, line := range f.Source.Listing() {
		fmt.Fprintln(w, "  "+line)
	}
	if fix := f.Fix(); fix != "" {
		printHanging(w, "", 2, programText.T("finding.fix", "fix", fix))
	}
	fmt.Fprintln(w)
	if f.Reproduced < max(f.Replays, 2) {
		printHanging(w, "", 2, programText.T("next.unreliable", "n", f.Reproduced, "total", f.Replays))
	}
	printCommand(w, programText.T("next.rerun"), rerun)
}

func printCommand(w io.Writer, purpose, command string) {
	printHanging(w, "", 2, purpose)
	fmt.Fprintln(w, "    "+command)
}

func printWhereToLearn(w io.Writer, f *program.ConfirmedViolation) {
	if f.Example() != "" {
		printCommand(w, programText.T("next.lesson"), invocation()+" "+f.Example())
	}
	if f.Chapter() == "" {
		return
	}
	chapter := course.Chapters()[course.ChapterNumber(f.Chapter())-1]
	purpose := programText.T("next.chapter", "n", chapter.Number, "title", chapter.Title())
	printCommand(w, purpose, fmt.Sprint(invocation(), " --chapter ", chapter.Number))
}

var (
	// replayFlags are the flags on which the run of a given schedule depends.
	replayFlags = []string{"listen", "patience", "give-up", "hold", "again", "zookeeper", "ttl", "rounds"}
	// searchFlags are the other flags that shape a search, apart from its faults and from the limits that could keep it from them.
	searchFlags = []string{"clients", "isolate"}
)

// rerunCommand returns the command line that replays a finding.
func rerunCommand(cmd *cobra.Command, f *program.ConfirmedViolation, command []string) string {
	return programCheckCommand(cmd, []string{"--schedule", f.Schedule.String()}, replayFlags, command)
}

// omittedFaultsCommand returns the command line that repeats a search with the faults that it has left out.
func omittedFaultsCommand(cmd *cobra.Command, command []string) string {
	return programCheckCommand(cmd, []string{"--all-faults"}, slices.Concat(replayFlags, searchFlags), command)
}

// programCheckCommand returns the command line that checks a program with new flags, and with those of the kept flags that the
// user has set.
func programCheckCommand(cmd *cobra.Command, flags, kept, command []string) string {
	args := append([]string{"check"}, flags...)
	for _, name := range kept {
		switch flag := cmd.Flags().Lookup(name); {
		case !flag.Changed:
		case flag.Value.Type() != "bool":
			args = append(args, "--"+name, flag.Value.String())
		case flag.Value.String() == "true":
			args = append(args, "--"+name)
		}
	}
	return invocation() + " " + shellJoin(slices.Concat(args, []string{"--"}, command))
}

// positionColumn is where the position of a request starts, unless the request is too long.
const positionColumn = 60

// printProgramSteps is like [printSteps], but shows the user's file and line beside each request.
func printProgramSteps(w io.Writer, f *program.ConfirmedViolation) {
	fmt.Fprintf(w, "\n%s\n", checkText.T("counterexample"))
	paint, width := newPainter(), story.NodeColumnWidth(f.Steps)
	for line := range story.Counterexample(f.Steps) {
		text := line.Format(width)
		if position := f.Source.Position(line); position != "" {
			text += strings.Repeat(" ", max(2, positionColumn-cells.Width(text))) + position
		}
		fmt.Fprintln(w, paint.line(line.Category, text))
	}
}
