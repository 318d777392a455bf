package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/reflow"
	"lockstep/scenarios"
	"lockstep/tui"
)

var checkText = i18n.Area("check")

const (
	verdictWidth = 80
	detailIndent = 15
)

// report prints the verdict of a check. If there is a counterexample, it prints, saves or opens it, as the flags
// specify.
func (c *checkCommand) report(cmd *cobra.Command, out *check.LockVerdict) error {
	w, f, text := cmd.OutOrStdout(), out.Found(), c.format == "text"
	report := check.NewReport(out, c.retries)
	if text {
		c.printVerdict(w, out)
		c.printSequel(w, cmd, out)
	} else if err := printJSON(w, report); err != nil {
		return err
	}
	if f == nil {
		return nil
	}
	if text && !c.tui {
		printCounterexample(w, f, report.LastLines)
	}
	if err := c.saveRun(cmd, f.Run.Save); err != nil {
		return err
	}
	c.offerRealRun(w, f.Run)
	if text && out.Status() == check.FencingNeeded {
		advice, command := fencingAdvice(out.Plan, checkLine(cmd, ""))
		fmt.Fprintln(w)
		printFencingFix(w, out.Plan)
		printNext(w, advice, command)
	}
	return c.openFinding(cmd, out)
}

// openFinding opens the run of an outcome's finding in the player, if the flags ask for that.
func (c *checkCommand) openFinding(cmd *cobra.Command, out *check.LockVerdict) error {
	if !c.tui {
		return nil
	}
	return tui.ShowCheck(cmd.Context(), out.Found().Run, "", out, c.screen.options(cmd)).Run()
}

// offerAllFaults follows a pass, which holds only for the faults that were tried.
func (c *checkCommand) offerAllFaults(w io.Writer, cmd *cobra.Command) {
	omitted := []string{"new-session"}
	for _, fault := range c.faultFlags() {
		omitted = append(omitted, fault.name)
	}
	printNext(w, checkText.T("offer.all-faults"), checkLine(cmd, "", omitted...))
}

// printSequel follows a verdict with the run of its warning, and with the commands that check more.
func (c *checkCommand) printSequel(w io.Writer, cmd *cobra.Command, out *check.LockVerdict) {
	hasOffer := out.Budget[check.Expiry] > 0 && out.Status() != check.Inconclusive && c.canOfferNewSession(out.Plan)
	if hasOffer {
		c.offerNewSession(w, cmd, out.Plan)
	}
	hasRun := out.Found() == nil && out.Warned() != nil
	if hasRun {
		printSteps(w, checkText.T("warning.run"), out.Warned())
		if c.save.Path != "" {
			fmt.Fprintf(w, "\n%s\n", checkText.T("warning.not-saved"))
		}
	}
	if out.Status() == check.Inconclusive {
		advice, command := c.stepPastLimit(cmd, "", out)
		printNext(w, advice, command)
	}
	if out.Status() != check.Pass {
		return
	}
	if hasOffer || hasRun {
		fmt.Fprintln(w)
	}
	c.offerAllFaults(w, cmd)
}

// showCounterexample saves or opens the run of a grade, if it has one, as the flags specify.
func (c *checkCommand) showCounterexample(cmd *cobra.Command, task *scenarios.Plan, g *grade) error {
	if g.finding == nil {
		return nil
	}
	if err := c.saveRun(cmd, g.finding.Run.Save); err != nil {
		return err
	}
	if isOnlyAnswer := cmd.Flags().NArg() == 1; isOnlyAnswer && g.status == check.Fail {
		c.offerRealRun(cmd.OutOrStdout(), g.finding.Run)
	}
	if !c.tui {
		return nil
	}
	plan := task // with a wrong answer, the lesson's run might be endless
	if g.status == check.Pass {
		answer, err := loadAnswer(task, g.File)
		if err != nil {
			return err
		}
		plan = answer
	}
	run, err := scenarios.Record(cmd.Context(), plan, 1, nil, nil)
	if err != nil {
		return err
	}
	return tui.ShowCheck(cmd.Context(), run, g.File, g.outcome, c.screen.options(cmd)).Run()
}

// showRun saves a run with the given function or opens it in the player, as the flags specify.
func (c *checkCommand) showRun(cmd *cobra.Command, run *scenarios.Recording, save func(io.Writer) error) error {
	if err := c.saveRun(cmd, save); err != nil || !c.tui {
		return err
	}
	return tui.Show(cmd.Context(), run, 0, c.screen.options(cmd)).Run()
}

// saveRun saves a run with the given function, if the flags ask for that.
func (c *checkCommand) saveRun(cmd *cobra.Command, save func(io.Writer) error) error {
	if c.save.Path == "" {
		return nil
	}
	if err := c.save.Write(cmd.Context(), save); err != nil {
		return err
	}
	if c.format == "text" {
		fmt.Fprintf(cmd.OutOrStdout(), "\n%s\n", checkText.T("saved", "command", invocation()+" play "+fileArgument(c.save.Path)))
	}
	return nil
}

func paintStatus(s check.Status, text string) string {
	return newPainter().line(map[check.Status]story.Category{check.Pass: story.Hold, check.Fail: story.Bad,
		check.FencingNeeded: story.Wait, check.Inconclusive: story.Wait}[s], text)
}

// printHanging wraps and prints paragraphs, with every line indented. It prints the label in the margin of the first
// line.
func printHanging(w io.Writer, label string, indent int, paragraphs ...string) {
	for _, paragraph := range paragraphs {
		for _, line := range reflow.Paragraphs(paragraph, reflow.Stdout.Width(verdictWidth)-indent) {
			fmt.Fprintln(w, cells.Pad(label, indent)+line)
			label = ""
		}
	}
}

func (c *checkCommand) printVerdict(w io.Writer, out *check.LockVerdict) {
	paragraphs := strings.Split(out.Verdict(out.Plan), "\n")
	printHeadline(w, out.Status(), paragraphs[0])
	printHanging(w, "", 0, paragraphs[1:]...)
	fmt.Fprintln(w)
	printDetails(w, out.Details(c.retries, c.isRecipe))
}

func printHeadline(w io.Writer, status check.Status, text string) {
	for _, line := range reflow.Paragraphs(text, reflow.Stdout.Width(verdictWidth)) {
		fmt.Fprintln(w, paintStatus(status, line))
	}
}

func printDetails(w io.Writer, details []check.Detail) {
	for _, d := range details {
		printHanging(w, strings.TrimSpace(i18n.WithLabel(d.Label, "")), detailIndent, d.Lines...)
	}
}

func printSteps(w io.Writer, heading string, f *check.Counterexample) {
	fmt.Fprintf(w, "\n%s\n", heading)
	paint, width := newPainter(), story.NodeColumnWidth(f.Run.Trace)
	for line := range story.Counterexample(f.Run.Trace) {
		fmt.Fprintln(w, paint.line(line.Category, line.Format(width)))
	}
}

// printNext prints the next step, after any advice. The command is not wrapped, so that it can be copied.
func printNext(w io.Writer, advice, command string) {
	if advice != "" {
		printHanging(w, "", 0, advice)
	}
	if command != "" {
		fmt.Fprintln(w, cells.Pad(i18n.WithLabel(checkText.T("label.next"), ""), detailIndent)+command)
	}
}

// checkLine returns the command line that checks the same lock, with the added flags after the [sharedFlags] that
// they do not override.
func checkLine(cmd *cobra.Command, added string, omitted ...string) string {
	for word := range strings.FieldsSeq(added) {
		if name, isFlag := strings.CutPrefix(word, "--"); isFlag {
			omitted = append(omitted, name)
		}
	}
	return strings.TrimSpace(fmt.Sprintf("%s check %s %s%s", invocation(), shellQuote(cmd.Flags().Arg(0)), sharedFlags(cmd, omitted...), strings.TrimSpace(added)))
}

// sharedFlags returns the flags of this invocation that are needed to reproduce one of its checks, except the omitted ones.
// Each is quoted for a shell and followed by a space.
func sharedFlags(cmd *cobra.Command, omitted ...string) (flags string) {
	omitted = append(omitted, "all-faults", "format", "strict", "time", "save", "force", "tui")
	cmd.Flags().Visit(func(f *pflag.Flag) {
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for _, v := range values {
			if !slices.Contains(omitted, f.Name) {
				flags += shellQuote("--"+f.Name+"="+v) + " "
			}
		}
	})
	return flags
}
