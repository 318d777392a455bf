package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/remote"
)

// startFlags say what to start.
type startFlags struct {
	servers    int
	tick       time.Duration
	dir        string
	name       string
	detach     bool
	background bool // this is the process that another one has detached
}

// Ticks outside of these make no servers that one can work with: Java alone pauses for
// milliseconds, and nobody waits for an election of hours.
const (
	shortestTick = 50 * time.Millisecond
	longestTick  = time.Minute
)

func newEnsembleStart() *cobra.Command {
	var f startFlags
	cmd := &cobra.Command{
		Use:   "start",
		Short: "Start an ensemble",
		Long: `Start ZooKeeper servers and print the connection string once they are ready.
They run until you press Ctrl-C or run "lockstep ensemble stop". Use --detach
to run them in the background.

Java and ZooKeeper must be installed. On Debian and Ubuntu, install
default-jre-headless and libzookeeper-java. With Homebrew, install zookeeper.
Otherwise, set ZOOKEEPER_HOME to the directory of an unpacked release.`,
		Example: `  lockstep ensemble start
  lockstep ensemble start --servers 3 --tick 500ms
  lockstep ensemble start --servers 3 --detach --name mine`,
		Args: nothingElse,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := f.check(); err != nil {
				return err
			}
			switch {
			case f.background:
				return inBackground(cmd, f)
			case f.detach:
				return startDetached(cmd, f)
			}
			return f.run(cmd.Context(), (&console{cmd: cmd}).tell)
		},
	}
	cmd.Flags().IntVar(&f.servers, "servers", 1, "number of servers: 1, 3 or 5")
	cmd.Flags().DurationVar(&f.tick, "tick", 2*time.Second, "ZooKeeper's tickTime; session timeouts range from 2 to 20 ticks")
	cmd.Flags().StringVar(&f.dir, "dir", "", "keep data and logs in this `directory` (default: a temporary directory, removed on exit)")
	cmd.Flags().StringVar(&f.name, "name", "", "name of the ensemble (default: the lowest unused number)")
	cmd.Flags().BoolVar(&f.detach, "detach", false, "run in the background")
	cmd.Flags().BoolVar(&f.background, "background", false, "")
	cmd.Flags().MarkHidden("background")
	cmd.MarkFlagDirname("dir")
	cmd.RegisterFlagCompletionFunc("servers", cobra.FixedCompletions([]string{"1", "3", "5"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

func (f *startFlags) check() error {
	if !slices.Contains(backend.EnsembleSizes, f.servers) {
		return fmt.Errorf("--servers %d: expected 1, 3 or 5", f.servers)
	}
	if f.tick < shortestTick || f.tick > longestTick {
		return fmt.Errorf("--tick %v: expected a duration from %v to %v, such as 2s", f.tick, shortestTick, longestTick)
	}
	if f.name != "" {
		if err := remote.CheckName(f.name); err != nil {
			return fmt.Errorf("--name %w", err)
		}
	}
	if f.dir != "" {
		dir, err := filepath.Abs(f.dir)
		if err != nil {
			return fmt.Errorf("--dir %s: %w", f.dir, err)
		}
		f.dir = dir
	}
	return nil
}

// news is what there is to tell of an ensemble that starts.
type news struct {
	Ready int      `json:"ready"` // so many servers serve clients by now
	Of    int      `json:"of"`
	Up    *address `json:"up,omitempty"` // it has started
}

// address is where an ensemble is.
type address struct {
	Name    string `json:"name"`
	Connect string `json:"connect"`
	Dir     string `json:"dir"`
}

// run starts servers, tells how that goes, and stops them when ctx ends or another process
// asks for it. What cannot be told ends them too.
func (f *startFlags) run(ctx context.Context, tell func(news) error) error {
	owner, ctx, err := remote.Listen(ctx, f.name)
	if err != nil {
		return &exitError{serverUnusable, err}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	e, err := ensemble.Start(ctx, ensemble.Config{
		Servers: f.servers, TickTime: f.tick, Dir: f.dir,
		Progress: func(ready, of int) {
			if err := tell(news{Ready: ready, Of: of}); err != nil {
				cancel(err)
			}
		},
	})
	if err != nil {
		owner.Close(nil)
		return whyEnded(ctx, err)
	}
	front, addrs, err := backend.Proxy(e, f.tick)
	if err == nil {
		owner.Started(e, f.tick, addrs, front.Suffer)
		err = tell(news{Up: &address{owner.Name(), remote.ConnectString(addrs), e.Dir()}})
	}
	if err == nil {
		<-ctx.Done()
	}
	front.Close()
	stopErr := e.Stop()
	owner.Close(stopErr)
	if stopErr != nil {
		return &exitError{serverUnusable, stopErr}
	}
	return whyEnded(ctx, err)
}

// whyEnded is the error that an ensemble has ended with: none if that was asked for, a
// signal, or err.
func whyEnded(ctx context.Context, err error) error {
	var signalled *signalError
	cause := context.Cause(ctx)
	switch {
	case errors.Is(cause, remote.ErrStopAsked):
		return nil
	case errors.As(cause, &signalled):
		return signalled
	case cause != nil:
		return cause
	}
	return &exitError{serverUnusable, err}
}

// console tells news to a person. The connect string alone goes to standard output.
type console struct{ cmd *cobra.Command }

func (c *console) tell(n news) error {
	errs, self := c.cmd.PrintErrf, invocation()
	switch {
	case n.Up == nil && n.Ready == 0:
		errs("Starting %s.\n", count(n.Of, "ZooKeeper server"))
	case n.Up == nil:
		errs("%d of %d ready.\n", n.Ready, n.Of)
	default:
		errs("\nEnsemble %s is ready:\n\n", n.Up.Name)
		if _, err := fmt.Fprintln(c.cmd.OutOrStdout(), n.Up.Connect); err != nil {
			return err
		}
		which := ""
		if live, err := runningEnsembles(c.cmd); err == nil && len(live) > 1 {
			which = " --name " + n.Up.Name
		}
		errs("\nAny user on this machine can connect, but only you can inject server faults.\nData and logs are in %s\n\nTry one of these commands:\n\n", n.Up.Dir)
		errs("  %s run queue --on %s\n", self, n.Up.Connect)
		for _, next := range []string{"ctl expire /path/of/a/lock", "ctl crash leader", "ensemble status", "ensemble stop"} {
			errs("  %s %s%s\n", self, next, which)
		}
		errs("\n")
	}
	return nil
}
