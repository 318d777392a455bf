package main

import (
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
	"lockstep/tui/prose"
)

func newRun() *cobra.Command {
	var c common
	how := telling{format: &c.format}
	cmd := &cobra.Command{
		Use:   "run SCENARIO",
		Short: "Run a scenario and print what happens",
		Long: `Run a scenario and print each request and reply, which client holds the lock,
and why the others are waiting.

SCENARIO is a lesson name, a scenario (.yaml), a lock recipe (.star), a saved
run (.trace), a link, or - to read a scenario from standard input.

Output formats:
  text     a narrated timeline and a summary
  json     one object with the counts and expectation results
  events   the full trace, one JSON object per line; session IDs are hex strings
           (0x19b76daa8000001) because they are too large for JSON numbers
  mermaid  a sequence diagram; select steps with --from and --to
  svg      a picture of the topology at step --to; by default, the step that best
           shows a problem, or else the one with the most waiting clients

A lesson that compares services, such as failover, runs once per service. It
runs only once if you choose a service (--set service=zookeeper), save the run,
or select a format other than text. With --on real, ZooKeeper and Redis run on
real servers, and the database is simulated.

With --step, each step is printed on one line, which suits screen readers.
Press Enter for the next step. Type b to go back, d to see the step's messages,
or l to list holders and waiters.`,
		Example: `  lockstep run herd
  lockstep run queue --set n=10 --format json
  lockstep run session-expiry --set timeout=10s
  lockstep run predecessor-died --set fixed=true
  lockstep run my-scenario.yaml --detail
  lockstep run my-lock.star --set n=10
  lockstep run queue --format mermaid --to 4
  lockstep run herd --format svg --beside queue > locks.svg
  lockstep run queue --step
  lockstep run queue --cast queue.cast
  lockstep run queue --save queue.trace
  lockstep run - < my-scenario.yaml
  lockstep run redis-failover --on real
  lockstep run herd --on ensemble:3
  lockstep run herd --on zk://127.0.0.1:2181`,
		Args:              oneScenario,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			if how.step && args[0] == "-" {
				return fmt.Errorf("run - --step: standard input is needed for keyboard input; specify a lesson or a file")
			}
			if how.besideName != "" && c.format == "svg" {
				rec, err := c.recorded(cmd, how.besideName)
				if err == nil {
					err = rec.Stopped
				}
				if err != nil {
					return err
				}
				how.beside = []*scenarios.Recording{rec}
			}
			if isRun(args[0]) {
				rec, _, err := openRun(cmd, args[0], "set", "seed", "on")
				if err == nil {
					err = how.ready()
				}
				if err != nil {
					return err
				}
				return how.recording(cmd, rec)
			}
			s, err := find(cmd, args[0])
			if err != nil {
				return err
			}
			plan, err := c.bind(s)
			if err != nil {
				return err
			}
			if err := how.ready(); err != nil {
				return err
			}
			if how.wholly() {
				rec, err := record(cmd.Context(), plan, c.seed)
				if err != nil {
					return err
				}
				return how.recording(cmd, rec)
			}
			defer c.target.Close()
			others, err := plan.Others()
			if err != nil {
				return err
			}
			if len(others) > 0 && how.both() && c.target.AnyService() && !c.sets(s.Beside) {
				return runEach(cmd, &c, &how, append([]*scenarios.Plan{plan}, others...))
			}
			_, err = runOne(cmd, &c, &how, plan)
			return err
		},
	}
	c.register(cmd, "text", "json", "events", "mermaid", "svg")
	how.register(cmd)
	return cmd
}

// runOne performs a plan, and tells it.
func runOne(cmd *cobra.Command, c *common, how *telling, plan *scenarios.Plan) (*scenarios.Result, error) {
	if !c.target.Real() && !how.events() {
		// A simulation is sequential. With idle threads available, the scheduler keeps moving it to a core with a cold cache.
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	}
	result, b, err := c.perform(cmd.Context(), plan, how.events())
	if err != nil {
		return nil, err
	}
	defer closing(b, cmd)
	return result, how.run(cmd, plan, result, b.Trace())
}

// closing ends a world, and says what it could not clean up.
func closing(b scenarios.Backend, cmd *cobra.Command) {
	if err := b.Close(); err != nil {
		cmd.PrintErrln("lockstep:", err)
	}
}

func printJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// tell prints the story, with colours where the output is a terminal.
func tell(w io.Writer, t *trace.Trace, detail bool) error {
	teller := story.Of(t)
	teller.Detailed = detail
	return story.Write(w, t, teller, newPainter().line)
}

// printLesson prints the lesson's text.
func printLesson(w io.Writer, p *scenarios.Plan) {
	const width = 88
	fmt.Fprintf(w, "%s\n\n", i18n.Text(p.Scenario.Title))
	if p.Text == "" {
		return
	}
	for _, line := range prose.New(look.Lines(lipgloss.DefaultRenderer())).Draw(i18n.Markdown(p.Text), width) {
		fmt.Fprintln(w, strings.TrimRight("  "+line, " "))
	}
	fmt.Fprintln(w)
}

// count is a number of things: "1 message", "2 messages".
func count(n int, thing string) string {
	if n != 1 {
		thing += "s"
	}
	return fmt.Sprintf("%d %s", n, thing)
}
