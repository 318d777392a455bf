package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
	"lockstep/internal/i18n"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk"
)

func newRecordCmd() *cobra.Command {
	var f listenFlags
	var security securityFlags
	cmd := &cobra.Command{
		Use:   "record SERVERS [-- COMMAND…]",
		Short: "Record the traffic between clients and a real ZooKeeper ensemble",
		Long: `Run a proxy that forwards traffic unchanged to a real ZooKeeper ensemble and
records it. SERVERS is a connection string, such as zk1:2181,zk2:2181/app.
Point your clients at the address that this command prints.

The proxy runs until you press Ctrl-C. If you give a COMMAND, Lockstep
listens on a free port, runs the command with the address in ZOOKEEPER,
ZK_CONNECT and ZOOKEEPER_CONNECT, and exits with the command's status.

Use --save to record client activity for "lockstep play", or --tui to watch it
live. The recording is saved periodically and again on exit.

Credentials are never recorded, and znode data is recorded only with --data.
Clients that bypass the proxy appear only when a recorded client reads their
znodes. "lockstep ctl" can inject faults into proxied sessions, but not into
the servers.

With the --tls flags, the proxy connects to the servers with TLS, and clients
connect to the proxy in plaintext. Digest credentials apply only to the proxy's
own sessions, so clients must send theirs.`,
		Example: `  lockstep record zk1:2181,zk2:2181,zk3:2181 --save orders.trace
  lockstep record zk1:2181 --tui
  lockstep record zk1:2181 --save tests.trace -- mvn test`,
		Args: func(cmd *cobra.Command, args []string) error {
			before := cmd.ArgsLenAtDash()
			if before < 0 {
				before = len(args)
			}
			if before != 1 {
				return fmt.Errorf("%s: expected a connection string, optionally followed by -- and a command, as in record zk1:2181,zk2:2181 -- pytest",
					strings.TrimSpace("record "+abridge(zkclient.Redact(strings.Join(args, " ")))))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			target, err := zkclient.ParseTarget(args[0])
			if err != nil {
				return fmt.Errorf("record: %w", err)
			}
			servers, command := target.Servers, args[1:]
			if err := f.validate(cmd, command); err != nil {
				return err
			}
			if f.Save.Path == "" && !f.FullScreen {
				return fmt.Errorf("record %s: specify --save FILE or --tui", args[0])
			}
			dialer, err := security.dialer(cmd)
			if err != nil {
				return err
			}
			proxy, err := capture.Proxy(cmd.Context(), realzk.Cluster{Servers: servers, Dialer: dialer})
			if err != nil {
				return err
			}
			return f.serve(cmd, proxy, command, target.Chroot, servingText.T("ready.proxy", "servers", i18n.JoinItems(servers...)))
		},
	}
	f.register(cmd, "127.0.0.1:2182")
	security.register(cmd)
	return cmd
}
