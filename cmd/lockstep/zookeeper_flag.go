package main

import (
	"github.com/spf13/cobra"

	"lockstep/internal/protocol/zkversion"
)

// zooKeeperFlag is the value of --zookeeper.
type zooKeeperFlag struct{ *zkversion.Version }

func (f zooKeeperFlag) Type() string { return "version" }

func (f zooKeeperFlag) Set(text string) (err error) {
	*f.Version, err = zkversion.ParseVersion(text)
	return err
}

// addZooKeeperFlag adds --zookeeper, which selects the version that an in-memory server follows.
func addZooKeeperFlag(cmd *cobra.Command, version *zkversion.Version, usage string) {
	cmd.Flags().Var(zooKeeperFlag{version}, "zookeeper", usage)
	var names []string
	for _, v := range zkversion.Versions {
		names = append(names, v.String())
	}
	cmd.RegisterFlagCompletionFunc("zookeeper", cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp))
}
