package main

import (
	"github.com/spf13/cobra"

	"lockstep/zk"
)

// zooKeeperFlag is the value of --zookeeper.
type zooKeeperFlag struct{ *zk.Version }

func (f zooKeeperFlag) Type() string { return "version" }

func (f zooKeeperFlag) Set(text string) (err error) {
	*f.Version, err = zk.ParseVersion(text)
	return err
}

// addZooKeeperFlag adds --zookeeper, which selects the version that an in-memory server follows.
func addZooKeeperFlag(cmd *cobra.Command, version *zk.Version, usage string) {
	cmd.Flags().Var(zooKeeperFlag{version}, "zookeeper", usage)
	var names []string
	for _, v := range zk.Versions {
		names = append(names, v.String())
	}
	cmd.RegisterFlagCompletionFunc("zookeeper", cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp))
}
