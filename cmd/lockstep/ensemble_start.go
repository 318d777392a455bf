package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/backend/remote"
)

// startFlags holds the flags of the "ensemble start" command.
type startFlags struct {
	backend.NamedEnsemble
	detach     bool
	background bool // set in the child process that --detach starts
}

// The usable range of ZooKeeper's tickTime. With a shorter tick, JVM pauses cause timeouts; with a longer one,
// elections are impractically slow.
const (
	minTick = 50 * time.Millisecond
	maxTick = time.Minute
)

func newEnsembleStartCmd() *cobra.Command {
	var f startFlags
	cmd := &cobra.Command{
		Use:   "start",
		Short: "Start an ensemble",
		Long: `Start ZooKeeper servers and print the connection string once they are ready.
They run until you press Ctrl-C or run "lockstep ensemble stop". Use --detach
to run them in the background.

If --dir holds an earlier ensemble, its number of servers and its tick are the
defaults. Another number is refused, because that could lose znodes.

Java and ZooKeeper must be installed. On Debian and Ubuntu, install
default-jre-headless and libzookeeper-java. With Homebrew, install zookeeper.
Otherwise, set ZOOKEEPER_HOME to the directory of an unpacked release.`,
		Example: `  lockstep ensemble start
  lockstep ensemble start --servers 3 --tick 500ms
  lockstep ensemble start --servers 3 --detach --name mine`,
		Args: requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := cmp.Or(backend.CheckLocalServers(), f.validate()); err != nil {
				return err
			}
			f.omitDefaults(cmd)
			switch {
			case f.background:
				return f.RunDetached(cmd.Context())
			case f.detach:
				return backend.Detach(cmd.Context(), (&startupPrinter{cmd}).print, f.backgroundArgs()...)
			}
			return f.Run(cmd.Context(), (&startupPrinter{cmd: cmd}).print)
		},
	}
	cmd.Flags().IntVar(&f.Servers, "servers", 1, "number of servers: 1, 3 or 5")
	cmd.Flags().DurationVar(&f.Tick, "tick", 2*time.Second, "ZooKeeper's tickTime; session timeouts range from 2 to 20 ticks")
	cmd.Flags().StringVar(&f.Dir, "dir", "", "keep data and logs in this `directory` (default: a temporary directory, removed on exit)")
	cmd.Flags().StringVar(&f.Name, "name", "", "name of the ensemble (default: the lowest unused number)")
	cmd.Flags().BoolVar(&f.detach, "detach", false, "run in the background")
	cmd.Flags().BoolVar(&f.background, "background", false, "")
	cmd.Flags().MarkHidden("background")
	cmd.MarkFlagDirname("dir")
	cmd.RegisterFlagCompletionFunc("servers", cobra.FixedCompletions([]string{"1", "3", "5"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// omitDefaults clears the settings that the user has not given, so that those of an existing directory apply.
func (f *startFlags) omitDefaults(cmd *cobra.Command) {
	if !cmd.Flags().Changed("servers") {
		f.Servers = 0
	}
	if !cmd.Flags().Changed("tick") {
		f.Tick = 0
	}
}

// backgroundArgs returns the arguments of the child process that --detach starts.
func (f *startFlags) backgroundArgs() []string {
	args := []string{"ensemble", "start", "--background", "--dir", f.Dir, "--name", f.Name}
	if f.Servers != 0 {
		args = append(args, "--servers", strconv.Itoa(f.Servers))
	}
	if f.Tick != 0 {
		args = append(args, "--tick", f.Tick.String())
	}
	return args
}

func (f *startFlags) validate() error {
	if !slices.Contains(backend.EnsembleSizes, f.Servers) {
		return fmt.Errorf("--servers %d: expected 1, 3 or 5", f.Servers)
	}
	if f.Tick < minTick || f.Tick > maxTick {
		return fmt.Errorf("--tick %v: expected a duration from %v to %v, such as 2s", f.Tick, minTick, maxTick)
	}
	if f.Name != "" {
		if err := remote.CheckName(f.Name); err != nil {
			return fmt.Errorf("--name %w", err)
		}
	}
	if f.Dir != "" {
		dir, err := filepath.Abs(f.Dir)
		if err != nil {
			return fmt.Errorf("--dir %s: %w", f.Dir, err)
		}
		f.Dir = dir
	}
	return nil
}

// startupPrinter prints an ensemble's startup progress. Only the connection string goes to standard output.
type startupPrinter struct{ cmd *cobra.Command }

func (p *startupPrinter) print(status backend.Startup) error {
	logf, self := p.cmd.PrintErrf, invocation()
	switch {
	case status.Address == nil && status.Ready == 0:
		logf("%s\n", servingText.N("ensemble.starting", status.Total))
	case status.Address == nil:
		logf("%s\n", servingText.T("ensemble.progress", "ready", status.Ready, "total", status.Total))
	default:
		logf("\n%s\n\n", servingText.T("ensemble.ready", "name", status.Address.Name))
		if _, err := fmt.Fprintln(p.cmd.OutOrStdout(), status.Address.Connect); err != nil {
			return err
		}
		nameFlag := ""
		if live, err := runningEnsembles(p.cmd); err == nil && len(live) > 1 {
			nameFlag = " --name " + status.Address.Name
		}
		logf("\n%s\n", servingText.T("ensemble.access"))
		logf("%s\n", servingText.T("ensemble.data", "dir", status.Address.Dir))
		logf("\n%s\n\n", servingText.T("ensemble.next"))
		logf("  %s run queue --on %s\n", self, status.Address.Connect)
		//i18n:ignore command lines
		for _, next := range []string{"ctl expire /path/of/a/lock", "ctl crash leader", "ensemble status", "ensemble stop"} {
			logf("  %s %s%s\n", self, next, nameFlag)
		}
		logf("\n")
	}
	return nil
}
