package main

import (
	"errors"
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
)

// defaultAddress is ZooKeeper's standard client address on the local machine.
const defaultAddress = "127.0.0.1:2181"

func newServeCmd() *cobra.Command {
	var s capture.Settings
	var f listenFlags
	cmd := &cobra.Command{
		Use:   "serve [-- COMMAND…]",
		Short: "Run an in-memory ZooKeeper server for tests",
		Long: `Run an in-memory ZooKeeper server that works with clients in any language.
Use "lockstep ctl" to inject faults such as session expiry, network partitions
and lost replies.

The server runs until you press Ctrl-C. If you give a COMMAND, Lockstep
listens on a free port, runs the command with the address in ZOOKEEPER,
ZK_CONNECT and ZOOKEEPER_CONNECT, and exits with the command's status.

Use --save to record client activity for "lockstep play", or --tui to watch it
live. The recording is saved periodically and again on exit.`,
		Example: `  lockstep serve
  lockstep serve --tui
  lockstep serve --listen 127.0.0.1:0 --tick 100ms
  lockstep serve -- pytest
  lockstep serve --zookeeper 3.9 -- pytest
  lockstep serve --save tests.trace -- pytest
  lockstep serve -- sh -c 'zkCli.sh -server $ZOOKEEPER'`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 && cmd.ArgsLenAtDash() != 0 {
				return fmt.Errorf("serve %s: expected -- before a command: serve -- %[1]s", args[0])
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, command []string) error {
			if s.Tick < minTick || s.Tick > maxTick {
				return fmt.Errorf("--tick %v: expected a duration from %v to %v, such as 2s", s.Tick, minTick, maxTick)
			}
			if err := s.TimeoutRange.Validate(s.Tick); err != nil {
				return fmt.Errorf("--min-session-timeout and --max-session-timeout: %w", err)
			}
			if err := f.validate(cmd, command); err != nil {
				return err
			}
			return f.serve(cmd, capture.InMemory(s), command, "", servingText.T("ready.server"))
		},
	}
	f.register(cmd, defaultAddress)
	cmd.Flags().DurationVar(&s.Tick, "tick", 2*time.Second, "ZooKeeper's tickTime")
	cmd.Flags().DurationVar(&s.TimeoutRange.Min, "min-session-timeout", 0, "ZooKeeper's minSessionTimeout (default 2 ticks)")
	cmd.Flags().DurationVar(&s.TimeoutRange.Max, "max-session-timeout", 0, "ZooKeeper's maxSessionTimeout (default 20 ticks)")
	addTTLFlags(cmd.Flags(), &s.TTL)
	addZooKeeperFlag(cmd, &s.Version, "ZooKeeper version that the server follows: 3.8.0 or 3.9")
	return cmd
}

// runClientCommand runs a command that uses the server at addr. If the command fails, the returned error carries its
// exit status.
func runClientCommand(command []string, addr string) error {
	err := capture.RunClient(command, addr)
	exitErr, ok := errors.AsType[*exec.ExitError](err)
	if !ok {
		return err
	}
	if status, ok := exitErr.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return &exitError{code: (&signalError{status.Signal()}).status()}
	}
	return &exitError{code: exitErr.ExitCode()}
}
