package main

import (
	"errors"
	"io"
	"io/fs"
	"os"

	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/linemode"
	"lockstep/scenarios"
	"lockstep/tui/userio"
)

func newShellCmd() *cobra.Command {
	var on string
	var force bool
	var security securityFlags
	cmd := &cobra.Command{
		Use:   "shell [SAVED]",
		Short: "Type zkCli commands and inject faults",
		Long: `Run the commands of zkCli, ZooKeeper's command-line client, on a simulated or
real server. One sentence explains the effect of each command. Lockstep's own
lines start with # or hint:.

Besides zkCli's commands, the shell accepts:
  c2: COMMAND   run a command in another session; the default is c1
  crash c1      also restart, pause, resume, cut, heal and expire
  sleep 10s     let time pass
  undo, reset   take back the last command, or all of them (simulator only)
  save FILE     write the session as a trace file
  link          print a link to the session

SAVED is a trace file or a link to continue from. With --on, its commands are
repeated on real servers.

A line may have 4096 bytes, and a session 2000 commands and 20 clients.`,
		Example: `  lockstep shell
  lockstep shell < tutorial.txt
  lockstep shell session.trace
  lockstep shell session.trace --on real
  lockstep shell --on zk://127.0.0.1:2181`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			if on == "real" {
				on = "ensemble:1" // one server, as in the simulator
			}
			target, err := security.parseTarget(cmd, on)
			if err != nil {
				return err
			}
			target.Log = logTo(cmd)
			defer target.Close()
			saved, err := openSavedShell(cmd, args)
			if err != nil {
				return err
			}
			var shell *scenarios.Shell
			if target.Real() {
				shell, err = scenarios.NewRealShell(ctx, target.Open)
			} else {
				shell, err = scenarios.NewShell(ctx)
			}
			if err != nil {
				return err
			}
			defer shell.Close()
			shell.Save = func(name string, content func(io.Writer) error) error {
				err := userio.WriteFile(ctx, name, force, content)
				if errors.Is(err, fs.ErrExist) {
					return errors.New("the file already exists; choose another name, or start the shell with --force")
				}
				return err
			}
			in, isFile := cmd.InOrStdin().(*os.File)
			return linemode.Shell(ctx, shell, saved, cmd.InOrStdin(), cmd.OutOrStdout(), isFile && term.IsTerminal(in.Fd()))
		},
	}
	addOnFlag(cmd, &on, "sim")
	cmd.Flags().BoolVar(&force, "force", false, "let save overwrite an existing file")
	security.register(cmd)
	return cmd
}

// openSavedShell opens the session that the arguments name. It returns nil if there are none.
func openSavedShell(cmd *cobra.Command, args []string) (*scenarios.Recording, error) {
	if len(args) == 0 {
		return nil, nil
	}
	if !isSavedRun(args[0]) {
		return nil, errors.New(args[0] + " is not a trace file or a link; to run the commands in a text file, use lockstep shell < FILE")
	}
	rec, _, err := openSavedRun(cmd, args[0])
	if err == nil && !rec.IsShell() {
		err = errors.New("this run is not a shell session; open it with run or play")
	}
	return rec, err
}
