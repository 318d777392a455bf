package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/realzk/ensemble/remote"
	"lockstep/trace/fault"
)

// A ctlAlias is a subcommand of "lockstep ensemble" that injects or clears a server fault, as "lockstep ctl" does.
type ctlAlias struct {
	use, short, example string
	fault               fault.Kind
	minArgs, maxArgs    int
}

//i18n:ignore help
var ctlAliases = []ctlAlias{
	{"kill SERVER", "Kill a server with SIGKILL", "kill leader", fault.Crash, 1, 1},
	{"restart SERVER", "Restart a killed server", "restart 2", fault.Restart, 1, 1},
	{"pause SERVER", "Pause a server with SIGSTOP", "pause zk3", fault.Pause, 1, 1},
	{"resume SERVER", "Resume a paused server", "resume zk3", fault.Resume, 1, 1},
	{"cut SERVER [SERVER]", "Partition a server from one or all of the others", "cut 1 3", fault.Cut, 1, 2},
	{"heal [SERVER [SERVER]]", "Heal one partition or all of them", "heal", fault.Heal, 0, 2},
}

func (a ctlAlias) command() *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use:   a.use,
		Short: a.short,
		Long: fmt.Sprintf(`%s.
This is an alias of "lockstep ctl %v".

SERVER is a name (zk2), a number (2), or the role of a running server
(leader or follower).`, a.short, a.fault),
		Example:           "  lockstep ensemble " + a.example,
		ValidArgsFunction: cobra.FixedCompletions([]string{"leader", "follower"}, cobra.ShellCompDirectiveNoFileComp),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := a.parse(args)
			if err != nil {
				return fmt.Errorf("ensemble %s: %w", cmd.Name(), err)
			}
			return controlEnsemble(cmd, name, remote.Request{Do: remote.Break, Fault: f.String()})
		},
	}
	addNameFlag(cmd, &name)
	return cmd
}

func (a ctlAlias) parse(args []string) (fault.Fault, error) {
	if len(args) < a.minArgs || len(args) > a.maxArgs {
		_, usage, _ := strings.Cut(a.use, " ")
		return fault.Fault{}, fmt.Errorf("wrong number of arguments; expected %s", usage)
	}
	var servers [2]string
	for i, arg := range args {
		s, err := remote.ParseServer(arg)
		if err != nil {
			return fault.Fault{}, err
		}
		servers[i] = string(s)
	}
	return fault.Fault{Kind: a.fault, Node: cmp.Or(servers[0], "all"), Peer: servers[1]}, nil
}
