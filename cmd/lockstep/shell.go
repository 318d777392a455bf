package main

import (
	"errors"
	"os"
	"strings"

	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/linemode"
	"lockstep/internal/course/catalog"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
	"lockstep/tui"
)

func newShellCmd() *cobra.Command {
	var on, format string
	var force, plain bool
	var screen screenFlags
	var security securityFlags
	cmd := &cobra.Command{
		Use:   "shell [TASK | SAVED]",
		Short: "Type zkCli commands and inject faults",
		Long: `Run the commands of zkCli, ZooKeeper's command-line client, on a simulated or
real server. One sentence explains the effect of each command. Lockstep's own
lines start with # or hint:. In a terminal, the znode tree is drawn above them.

Besides zkCli's commands, the shell accepts:
  c2: COMMAND       run a command in another session; the default is c1
  crash c1          also restart, pause, resume, cut, heal, expire and close
  disconnect c1     break the client's connection
  drop request c1   break it before the next request reaches the server
  drop reply c1     break it before the next reply reaches the client
  delay c1 by 50ms  slow its messages down; jump clock c1 by 5s moves its clock
  sleep 10s         let time pass
  undo, reset       take back the last command, or all of them (simulator only)
  save FILE         write the session as a trace file
  link              print a link to the session

TASK is a guided task, which adds the commands goal, hint and solution: tree,
ephemeral, watch, version, lock, herd, queue-recheck, fencing, or a .yaml file.
With --format json, the shell grades the commands that it reads, and prints one
object with the keys solved, feedback, summary, commands and par.

SAVED is a trace file or a link to continue from. With --on, its commands are
repeated on real servers.

A line may have 4096 bytes, and a session 2000 commands and 20 clients.`,
		Example: `  lockstep shell
  lockstep shell tree
  lockstep shell --on zk://127.0.0.1:2181
  lockstep shell tree --format json < answer.txt
  lockstep shell < tutorial.txt
  lockstep shell session.trace
  lockstep shell session.trace --on real`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cobra.FixedCompletions(catalog.TaskNames(), cobra.ShellCompDirectiveDefault),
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
			task, saved, err := openShellArg(cmd, args)
			if err != nil {
				return err
			}
			var shell *scenarios.Shell
			switch {
			case task == nil && format == "json":
				return errors.New("--format json grades a task, as in lockstep shell tree --format json < answer.txt")
			case task != nil && target.Real():
				return errors.New("tasks run only in the simulator; save the session, then repeat it with lockstep shell FILE --on real")
			case task != nil:
				shell, err = scenarios.NewTaskShell(ctx, task)
			case target.Real():
				shell, err = scenarios.NewRealShell(ctx, target.Open)
			default:
				shell, err = scenarios.NewShell(ctx)
			}
			if err != nil {
				return err
			}
			if format == "json" { // without Save, a learner's commands cannot write files
				defer shell.Close()
				grade, err := linemode.GradeTask(ctx, shell, cmd.InOrStdin())
				return errors.Join(err, printJSON(cmd.OutOrStdout(), grade))
			}
			shell.Save = tui.ShellSaver(ctx, force)
			in, isFile := cmd.InOrStdin().(*os.File)
			interactive := isFile && term.IsTerminal(in.Fd())
			if interactive && !plain && tui.CheckTerminal() == nil {
				return tui.RunShell(ctx, shell, saved, screen.options(cmd))
			}
			defer shell.Close()
			return linemode.Shell(ctx, shell, saved, reflow.Stdout.FlushBefore(cmd.InOrStdin()), cmd.OutOrStdout(), interactive)
		},
	}
	addOnFlag(cmd, &on, "sim")
	addFormatFlag(cmd, &format, "text", "json")
	cmd.Flags().BoolVar(&force, "force", false, "let save overwrite an existing file")
	cmd.Flags().BoolVar(&plain, "plain", false, "print plain lines, as with piped input, instead of filling the terminal")
	screen.registerLook(cmd)
	security.register(cmd)
	return cmd
}

// openShellArg opens the task or the saved session that the arguments name, if any.
func openShellArg(cmd *cobra.Command, args []string) (*scenarios.ShellTask, *scenarios.Recording, error) {
	switch {
	case len(args) == 0:
		return nil, nil, nil
	case isSavedRun(args[0]):
		rec, _, err := openSavedRun(cmd, args[0])
		if err == nil && !rec.IsShell() {
			err = errors.New("this run is not a shell session; open it with run or play")
		}
		return nil, rec, err
	case strings.Contains(args[0], ".") && !textfile.HasExt(args[0], ".yaml", ".yml"):
		return nil, nil, errors.New(args[0] + " is not a task, a trace file or a link; to run the commands in a text file, use lockstep shell < FILE")
	}
	task, err := scenarios.FindTask(cmd.Context(), args[0])
	return task, nil, err
}
