package main

import (
	"cmp"
	"context"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"

	"lockstep/scenarios"
)

// printsLive reports whether a run prints its transcript while it goes on. A pipe gets it at the end, as one piece.
func printsLive(c *runFlags, output *runOutput) bool {
	return c.target.Real() && *output.format == "text" && !output.quiet && term.IsTerminal(os.Stdout.Fd())
}

// runLive is like runOne for a run on real servers. The result describes the timing that those servers have.
func runLive(cmd *cobra.Command, c *runFlags, output *runOutput, plan *scenarios.Plan) (*scenarios.Result, error) {
	b, err := c.target.Open(cmd.Context(), plan, plan.Setup(c.seed, true))
	if err != nil {
		return nil, err
	}
	defer closeBackend(b, cmd)
	if err := scenarios.CheckFeasible(plan, b); err != nil {
		return nil, err
	}
	servers := b.(scenarios.LiveBackend)
	run := scenarios.RunInBackground(cmd.Context(), plan, servers, c.seed)
	own := *output
	var printErr error
	if printsLive(c, output) {
		printErr = printLive(cmd.OutOrStdout(), run, servers, output)
		own.transcriptPrinted = true
	}
	<-run.Done()
	rec, _, err := run.Look()
	if err := cmp.Or(err, printErr); err != nil {
		return nil, err
	}
	defer warnAboutDialect(cmd, c, rec.Plan, rec.Result)
	return rec.Result, own.writeResult(cmd, rec.Plan, rec.Result, rec.Trace)
}

// printLive prints the lesson's text, and then each event as it happens, until the run is over.
func printLive(out io.Writer, run *scenarios.BackgroundRun, servers scenarios.LiveBackend, output *runOutput) error {
	const interval = 100 * time.Millisecond
	start, _, _ := run.Look() // the caller reports an error when the run is over
	if !output.lessonPrinted {
		printLesson(out, start.Plan)
	}
	lines := &transcript{out: out, script: start.Plan.Script, detail: output.detail}
	seen := 0 // the number of events at the previous look
	for isOver := false; !isOver; {
		select {
		case <-run.Done():
			isOver = true
		case <-time.After(interval):
		}
		t := servers.Snapshot()
		end := seen // the delay lets an event receive its changes of state, and narration be withdrawn
		seen = t.Len()
		if isOver {
			end = seen
		}
		if err := lines.printUpTo(context.Background(), t, end); err != nil { // a signal ends the run instead
			return err
		}
	}
	return nil
}
