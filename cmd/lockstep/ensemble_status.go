package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/backend/remote"
	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
)

func newEnsembleStatusCmd() *cobra.Command {
	var name, format string
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show the status of running ensembles",
		Long: `Show each ensemble started by "lockstep ensemble start", with its connection
string. For each server, show the process ID, role, latest zxid, and number of
connections and sessions.`,
		Example: `  lockstep ensemble status
  lockstep ensemble status --format json`,
		Args: requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			all, err := queryStatuses(cmd, name)
			if err != nil {
				return err
			}
			if format == "json" {
				err = printJSON(cmd.OutOrStdout(), all)
			} else {
				printStatuses(cmd.OutOrStdout(), all)
			}
			if err == nil && len(all) == 0 {
				return noEnsembleError()
			}
			return err
		},
	}
	addFormatFlag(cmd, &format, "text", "json")
	addNameFlag(cmd, &name)
	return cmd
}

// queryStatuses returns the status of the named ensemble, or of all running ensembles if name is empty.
func queryStatuses(cmd *cobra.Command, name string) ([]*remote.Status, error) {
	names := []string{name}
	var err error
	if name == "" {
		names, err = runningEnsembles(cmd)
	} else {
		_, err = resolveEnsemble(cmd, name)
	}
	if err != nil {
		return nil, err
	}
	all := []*remote.Status{}
	for _, n := range names {
		reply, err := backend.ControlEnsemble(cmd.Context(), n, remote.Request{Do: remote.Report})
		if err != nil {
			return nil, err
		}
		if reply.Status != nil {
			all = append(all, reply.Status)
		}
	}
	return all, nil
}

// printStatuses prints the status of each ensemble, with a table of its servers unless it is still starting.
//
//i18n:ignore a report that is only in English
func printStatuses(w io.Writer, all []*remote.Status) {
	for i, s := range all {
		if i > 0 {
			fmt.Fprintln(w)
		}
		if s.Starting {
			fmt.Fprintf(w, "ensemble %s is being started by process %d\n", s.Name, s.Owner)
			continue
		}
		fmt.Fprintf(w, "ensemble %s: %s\n", s.Name, s.Connect)
		fmt.Fprintf(w, "tick %v, process %d, data and logs in %s\n\n", time.Duration(s.TickMS)*time.Millisecond, s.Owner, s.Dir)
		table := reflow.Table{Rows: [][]string{{"server", "address", "pid", "state", "mode", "zxid", "connections", "sessions"}}}
		for _, server := range s.Servers {
			table.Rows = append(table.Rows, serverRow(server))
		}
		fmt.Fprintln(w, strings.Join(table.Lines(reflow.Columns(w)), "\n"))
		printProblems(w, s)
	}
}

// serverRow returns a server's row of the status table, with a dash for each unknown value.
func serverRow(s remote.ServerStatus) []string {
	const none = "-"
	cells := []string{string(s.Name), s.Addr, none, s.State, none, none, none, none}
	if s.State == "running" || s.State == "paused" {
		cells[2] = strconv.Itoa(s.PID)
	}
	if s.Mode != "" {
		cells[4], cells[5], cells[6] = s.Mode, s.Zxid, strconv.Itoa(s.Connections)
		if s.Sessions >= 0 {
			cells[7] = strconv.Itoa(s.Sessions)
		}
	}
	return cells
}

// printProblems prints server errors and network partitions.
//
//i18n:ignore a report that is only in English
func printProblems(w io.Writer, s *remote.Status) {
	var lines []string
	for _, server := range s.Servers {
		if server.Error != "" {
			lines = append(lines, fmt.Sprintf("%s: %s", server.Name, i18n.Diagnostic(server.Error)))
		}
	}
	for _, cut := range s.Cut {
		lines = append(lines, fmt.Sprintf("%s is partitioned from %s", cut[0], cut[1]))
	}
	if len(lines) > 0 {
		fmt.Fprintf(w, "\n%s\n", strings.Join(lines, "\n"))
	}
}
