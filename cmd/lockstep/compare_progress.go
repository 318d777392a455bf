package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"

	"lockstep/internal/text/reflow"
	"lockstep/scenarios"
)

// runPlan runs a plan without keeping its events, and reports progress during a long run. The caller must close the
// backend.
func (c *comparer) runPlan(p *scenarios.Plan) (*scenarios.Result, scenarios.Backend, error) {
	if err := c.checkClock(p); err != nil {
		return nil, nil, err
	}
	backend, err := c.flags.target.Open(c.ctx, p, p.Setup(c.flags.seed, false))
	if err != nil {
		return nil, nil, err
	}
	start := time.Now()
	status := func(int) string {
		return compareStatus(p.Scenario.Name(), len(p.Processes), len(backend.Trace().Summary().Acquired), time.Since(start))
	}
	report, done := func(int) {}, func() {}
	if c.progress == reflow.Stderr && term.IsTerminal(os.Stderr.Fd()) {
		report, done = terminalProgress(time.Second, status)
	} else if c.progress != nil {
		report = logProgress(c.progress, status)
	}
	result, err := scenarios.Run(c.ctx, p, backend, c.flags.seed, report)
	done()
	if err != nil {
		backend.Close()
		return nil, nil, err
	}
	return result, backend, nil
}

// logProgress returns a function that writes a status line at most once every five seconds.
func logProgress(w io.Writer, status func(int) string) func(int) {
	last := time.Now()
	return func(events int) {
		if time.Since(last) >= 5*time.Second {
			last = time.Now()
			fmt.Fprintln(w, status(events))
		}
	}
}

// compareStatus describes a run in progress. Its estimate of the remaining time assumes one acquisition per client.
func compareStatus(name string, clients, acquired int, elapsed time.Duration) string {
	text := runText.T("progress.acquired", "name", name, "clients", clients, "acquired", acquired, "elapsed", elapsed.Round(time.Second))
	if acquired > 1 && acquired < clients {
		left := elapsed / time.Duration(acquired) * time.Duration(clients-acquired)
		text = runText.T("progress.left", "progress", text, "left", max(left.Round(time.Second), time.Second))
	}
	return text
}
