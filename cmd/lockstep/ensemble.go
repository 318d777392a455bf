package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/backend/remote"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
)

func newEnsembleCmd() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ensemble",
		Short: "Start and stop a local ZooKeeper ensemble",
		Long: `Run a real ZooKeeper ensemble on free local ports, using the installed version
of ZooKeeper. You can run lessons on it or connect your own clients. Use
"lockstep ctl" to inject server, network and session faults.

If the Lockstep process that owns the ensemble exits or is killed, the servers
stop and their temporary files are removed.`,
		Example: `  lockstep ensemble start --servers 3 --detach
  lockstep ensemble status
  lockstep ctl crash leader
  lockstep ensemble stop`,
		Args: rejectUnknownSubcommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newEnsembleStartCmd(), newEnsembleStatusCmd(), newEnsembleStopCmd())
	return cmd
}

func newEnsembleStopCmd() *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use:   "stop",
		Short: "Stop an ensemble",
		Long:  "Stop an ensemble, wait for its servers to exit, and remove its temporary files.",
		Example: `  lockstep ensemble stop
  lockstep ensemble stop --name mine`,
		Args: requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return controlEnsemble(cmd, name, remote.Request{Do: remote.Stop})
		},
	}
	addNameFlag(cmd, &name)
	return cmd
}

// controlEnsemble sends a request to the named ensemble and prints the reply. An empty name selects the only running
// ensemble.
func controlEnsemble(cmd *cobra.Command, name string, r remote.Request) error {
	resolved, err := resolveEnsemble(cmd, name)
	if err != nil {
		return err
	}
	reply, err := backend.ControlEnsemble(cmd.Context(), resolved, r)
	if err != nil {
		return err
	}
	cmd.Println(i18n.Diagnostic(reply.Done))
	return nil
}

// rejectUnknownSubcommand validates the arguments of "lockstep ensemble". Any remaining argument is an unknown subcommand.
func rejectUnknownSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if line, ok := ctlLine(args); ok {
		if name := valueAfter("--name", os.Args[1:]); name != "" { // without it, ctl may choose another server
			line += " --name " + name
		}
		return fmt.Errorf("unknown command %q; to inject or clear a fault, run: %s ctl %s", cmd.Name()+" "+args[0], invocation(), line)
	}
	return fmt.Errorf("unknown command %q; expected %s after %s",
		cmd.Name()+" "+args[0], mistake.Either(subcommandNames(cmd)), cmd.Name())
}

// ctlLine returns the arguments of "lockstep ctl" for the server fault that args describe, and reports whether they
// describe one. If they name no valid server, it chooses an example.
func ctlLine(args []string) (string, bool) {
	verb := args[0]
	if verb == "kill" {
		verb = "crash"
	}
	var servers []string
	for _, arg := range args[1:] {
		if server, err := remote.ParseServer(arg); err == nil {
			servers = append(servers, string(server))
		}
	}
	switch verb {
	case "crash", "restart", "pause", "resume":
		servers = servers[:min(len(servers), 1)]
	case "cut", "heal":
		servers = servers[:min(len(servers), 2)]
	default:
		return "", false
	}
	example := "zk1"
	if verb == "heal" {
		example = "all"
	}
	return verb + " " + cmp.Or(strings.Join(servers, " from "), example), true
}

// resolveEnsemble returns name if that ensemble is running. If name is empty, it returns the name of the only running
// ensemble.
func resolveEnsemble(cmd *cobra.Command, name string) (string, error) {
	live, err := runningEnsembles(cmd)
	if err != nil {
		return "", err
	}
	switch {
	case len(live) == 0:
		return "", noEnsembleError()
	case name == "" && len(live) == 1:
		return live[0], nil
	case name == "":
		return "", fmt.Errorf("%d ensembles are running; choose one with --name %s", len(live), mistake.Either(live))
	case slices.Contains(live, name):
		return name, nil
	}
	return "", &exitError{exitServerUnavailable, fmt.Errorf("--name %s: no such ensemble; expected %s", name, mistake.Either(live))}
}

// runningEnsembles returns the names of the user's running ensembles, and warns about any whose owning process has
// died.
func runningEnsembles(cmd *cobra.Command) ([]string, error) {
	live, dead, err := remote.List()
	if err != nil {
		return nil, &exitError{exitServerUnavailable, err}
	}
	for _, name := range dead {
		logTo(cmd)(fmt.Sprintf("ensemble %s has stopped because the process that owned it died", name))
	}
	return live, nil
}

func noEnsembleError() error {
	if err := backend.CheckLocalServers(); err != nil {
		return err
	}
	return &exitError{exitServerUnavailable, fmt.Errorf("no ensemble is running; start one with: %s ensemble start --detach", invocation())}
}

// addNameFlag registers the --name flag, which selects an ensemble.
func addNameFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "name", "", "name of the ensemble (if several are running)")
	cmd.RegisterFlagCompletionFunc("name", func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		live, _, _ := remote.List()
		return live, cobra.ShellCompDirectiveNoFileComp
	})
}
