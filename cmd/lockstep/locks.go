package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
	"lockstep/internal/text/reflow"
	"lockstep/internal/zookeeper/stuck"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

func newLocksCmd() *cobra.Command {
	var format string
	var security securityFlags
	var options stuck.Options
	cmd := &cobra.Command{
		Use:   "locks SERVERS [PATH]",
		Short: "Inspect the locks on a running ZooKeeper ensemble",
		Long: `List the holders and waiters of the locks at or under PATH (default /), and
report likely problems. This command never modifies a znode.

SERVERS is a connection string, such as zk1:2181,zk2:2181/app. List every
server, because each one knows only its own clients. For a full report, enable
cons, dump and wchp in the servers' 4lw.commands.whitelist setting.

Locks are recognized by their znode names and watches. Persistent znodes are
treated as data unless you pass --persistent. To read znodes protected by a
digest ACL, use --auth-file or set LOCKSTEP_ZK_AUTH to user:password.

The exit status is 0 if no problem was found, 1 if a lock needs attention,
and 3 if no server is usable, or an incomplete scan has found no problem.`,
		Example: `  lockstep locks zk1:2181,zk2:2181,zk3:2181
  lockstep locks zk1:2181 /app/my-lock
  lockstep locks zk1:2181 --format json`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) > 2 {
				return errors.New("locks: expected a connection string and an optional path, as in locks zk1:2181,zk2:2181 /my/lock")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			target, err := zkclient.ParseTarget(args[0])
			if err != nil {
				return fmt.Errorf("locks: %w", err)
			}
			path := "/"
			if len(args) == 2 && args[1] != "/" {
				if path = strings.TrimSuffix(args[1], "/"); !zk.ValidPath(path) {
					return fmt.Errorf("locks: invalid znode path %q; expected an absolute path such as /my/lock", args[1])
				}
			}
			if options.Persistent && path == "/" {
				return errors.New("locks: --persistent requires the path of the lock")
			}
			if options.Dialer, err = security.dialer(cmd); err != nil {
				return err
			}
			path = target.Resolve(path)
			r, err := stuck.Inspect(cmd.Context(), target.Servers, path, options)
			switch {
			case cmd.Context().Err() != nil:
				return cmd.Context().Err()
			case errors.Is(err, zk.ErrNoNode):
				return fmt.Errorf("znode %s does not exist", path)
			case err != nil:
				return &exitError{exitServerUnavailable, err}
			}
			if format == "json" {
				err = printJSON(cmd.OutOrStdout(), r)
			} else {
				_, err = io.WriteString(cmd.OutOrStdout(), formatLocks(r))
			}
			return cmp.Or(err, locksStatus(r))
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			known := []string{defaultAddress}
			if addr := os.Getenv(capture.AddressVariables[0]); addr != "" {
				known = []string{addr}
			}
			return known, cobra.ShellCompDirectiveNoFileComp
		},
	}
	addFormatFlag(cmd, &format, "text", "json")
	cmd.Flags().BoolVar(&options.Persistent, "persistent", false, "treat PATH as a lock built from persistent znodes")
	security.register(cmd)
	return cmd
}

// locksStatus returns the error for a report's exit status. An incomplete scan does not show that all is well.
func locksStatus(r *stuck.Report) error {
	switch {
	case r.HasProblems():
		return &exitError{code: exitCheckFailed}
	case len(r.Incomplete) > 0:
		return &exitError{code: exitServerUnavailable}
	}
	return nil
}

// formatLocks returns a report in color, with the commands of its remedies marked as text to copy.
func formatLocks(r *stuck.Report) string {
	paint := newPainter()
	text := r.Text(time.Now(), func(bad bool, text string) string {
		if bad {
			return paint.bad(text)
		}
		return paint.good(text)
	})
	isRemedy := map[string]bool{}
	for _, l := range r.Locks {
		if l.Free != nil {
			isRemedy[l.Free.Command] = true
		}
		for _, problem := range l.Wrong {
			isRemedy[problem.Free.Command] = true
		}
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if line != "" && isRemedy[strings.TrimSpace(line)] {
			lines[i] = reflow.Keep(line)
		}
	}
	return strings.Join(lines, "\n")
}
