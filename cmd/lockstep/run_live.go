package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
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
	if err := scenarios.Feasible(plan, b); err != nil {
		return nil, err
	}
	servers := b.(scenarios.LiveBackend)
	run := scenarios.Follow(cmd.Context(), plan, servers, c.seed)
	own := *output
	if printsLive(c, output) {
		printLive(cmd.OutOrStdout(), run, servers, output)
		own.transcriptPrinted = true
	}
	<-run.Done()
	rec, _, err := run.Look()
	if err != nil {
		return nil, err
	}
	defer warnAboutDialect(cmd, c, rec.Plan, rec.Result)
	return rec.Result, own.writeResult(cmd, rec.Plan, rec.Result, rec.Trace)
}

// printLive prints the lesson's text, and then each event as it happens, until the run is over.
func printLive(out io.Writer, run *scenarios.Live, servers scenarios.LiveBackend, output *runOutput) {
	const interval = 100 * time.Millisecond
	if !output.lessonPrinted {
		start, _, _ := run.Look() // the caller reports an error when the run is over
		printLesson(out, start.Plan)
	}
	transcript := &liveTranscript{out: out, detail: output.detail}
	for isOver := false; !isOver; {
		select {
		case <-run.Done():
			isOver = true
		case <-time.After(interval):
		}
		transcript.print(servers.Snapshot(), isOver)
	}
}

// A liveTranscript prints the transcript of a growing trace.
type liveTranscript struct {
	out           io.Writer
	detail        bool
	printed, seen int // numbers of events
}

// print prints the events that the previous call has already seen, or all if the run is over. The delay lets an event
// receive its changes of state, and narration be withdrawn.
func (l *liveTranscript) print(t *trace.Trace, isOver bool) {
	end := l.seen
	if l.seen = t.Len(); isOver {
		end = t.Len()
	}
	narrator, width, paint := story.Of(t), story.Width(t), newPainter()
	narrator.Detailed = l.detail
	c := t.Cursor()
	for c.Seek(l.printed); l.printed < end; l.printed++ {
		e, _ := c.Next()
		if line, isTold := narrator.Tell(c, e); isTold {
			fmt.Fprintln(l.out, paint.line(line.Sort, line.Format(width)))
		}
	}
}
