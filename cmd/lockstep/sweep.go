package main

import (
	"github.com/spf13/cobra"

	"lockstep/internal/backend"
)

func newSweepCmd() *cobra.Command {
	return &cobra.Command{
		Use: "sweep zk://host:port,… ZNODE", Short: "Delete a run's znodes after its process exits", Hidden: true,
		Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			return backend.Sweep(cmd.Context(), cmd.InOrStdin(), args[0], args[1])
		},
	}
}
