package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
	"lockstep/internal/backend"
	"lockstep/internal/backend/remote"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace/fault"
)

func newCtlCmd() *cobra.Command {
	var server, name string
	cmd := &cobra.Command{
		Use:   "ctl FAULT TARGET",
		Short: "Inject or clear faults in a running server, proxy or ensemble",
		Long: `Inject or clear faults while "lockstep serve", "lockstep record" or
"lockstep ensemble" is running. The syntax is the same as in scenario files.

Client faults:
  expire CLIENT           expire the session
  cut CLIENT              partition the client from the servers
  heal CLIENT             end the partition and deliver pending messages
  delay CLIENT by 50ms    add latency in each direction; 0s removes it
  drop reply CLIENT       apply the next request, but disconnect before replying
  drop request CLIENT     disconnect before the next request arrives
  disconnect CLIENT       close the connection; the client may reconnect

CLIENT is a lock path (which selects the holder), a session ID, a client
address (host or host:port), or "all".

Server faults:
  crash SERVER            kill the server
  restart SERVER          restart a crashed server
  pause SERVER            suspend the server, as in a long GC pause
  resume SERVER           resume a paused server
  cut SERVER from SERVER  partition two servers (also works with heal and delay)
  cut SERVER              partition a server from all other servers

In an ensemble, SERVER is "leader", "follower" or a name such as zk1.
"lockstep serve" supports only "crash server" and "restart server".`,
		Example: `  lockstep ctl expire /my/lock
  lockstep ctl drop reply 0x1000a7b3c2d0001
  lockstep ctl delay all by 50ms --server 127.0.0.1:40123
  lockstep ctl crash leader
  lockstep ctl cut zk1 from zk3`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("ctl: expected a fault and a target, as in ctl expire /my/lock")
			}
			return checkFaultLine(strings.Join(args, " "))
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			server, err := ctlServer(cmd, server, name)
			if err != nil {
				return err
			}
			line := strings.Join(args, " ")
			if server == "" {
				return controlEnsemble(cmd, name, remote.Request{Do: remote.Break, Fault: line})
			}
			target, err := zkclient.ParseTarget(server)
			if err != nil {
				return fmt.Errorf("ctl: %w", err)
			}
			reply, err := backend.ControlServer(cmd.Context(), target.Servers[0], target.Chroot, line)
			cmd.Print(i18n.Diagnostic(reply))
			return err
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			switch strings.Join(args, " ") {
			case "":
				words := []string{"expire", "cut", "heal", "delay", "drop", "disconnect", "crash", "restart", "pause", "resume"}
				return words, cobra.ShellCompDirectiveNoFileComp
			case "drop":
				return []string{"reply", "request"}, cobra.ShellCompDirectiveNoFileComp
			case "crash", "restart", "pause", "resume":
				return []string{"server", "leader", "follower"}, cobra.ShellCompDirectiveNoFileComp
			}
			return []string{"all"}, cobra.ShellCompDirectiveNoFileComp
		},
	}
	cmd.Flags().StringVar(&server, "server", "",
		"server address (default: $ZOOKEEPER, "+defaultAddress+", or the running ensemble)")
	addNameFlag(cmd, &name)
	markExclusive(cmd, "server", "name")
	return cmd
}

// ctlServer returns the address of the server that the ctl command should control, or "" if it should control an
// ensemble. If neither --server nor --name is set, it prefers $ZOOKEEPER, then a running ensemble, then the default
// address. It fails if it would have to choose between an ensemble and a server at the default address.
func ctlServer(cmd *cobra.Command, server, name string) (string, error) {
	if name != "" {
		return "", nil
	}
	if server = cmp.Or(server, os.Getenv(capture.AddressVariables[0])); server != "" {
		return server, nil
	}
	switch live, err := runningEnsembles(cmd); {
	case err != nil:
		return "", err
	case len(live) == 0:
		return defaultAddress, nil
	case backend.Listening(defaultAddress):
		return "", fmt.Errorf("both a server at %s and an ensemble are running; choose one with --server %[1]s or --name %s", defaultAddress, mistake.Either(live))
	}
	return "", nil
}

// checkFaultLine returns the error in the description of a fault. An error repeats its line, so that of a long line's start
// takes precedence.
func checkFaultLine(line string) error {
	_, err := fault.Read(line)
	if err == nil {
		return nil
	}
	if _, errOfStart := fault.Read(abridge(line)); errOfStart != nil {
		return errOfStart
	}
	return err
}
