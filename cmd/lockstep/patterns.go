package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/textfile"
)

// withGlobExpansion makes a command expand patterns such as *.star in its arguments, if the shell leaves that to the program.
func withGlobExpansion(cmd *cobra.Command) *cobra.Command {
	if cmd.Args != nil {
		cmd.Args = expandingPatterns(cmd.Args)
	}
	cmd.RunE = expandingPatterns(cmd.RunE)
	return cmd
}

func expandingPatterns(next func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if !cmdline.Current().OnWindows() {
			return next(cmd, args)
		}
		if cmd.Name() == "check" && isProgram(cmd, args) { // the program expands its own arguments
			return next(cmd, args)
		}
		expanded, err := expandPatterns(args)
		if err != nil {
			return err
		}
		return next(cmd, expanded)
	}
}

// expandPatterns replaces each pattern with the files that it matches. An argument that only resembles a pattern, such as
// a link, is kept.
func expandPatterns(args []string) (expanded []string, err error) {
	for _, arg := range args {
		var files []string
		if strings.ContainsAny(arg, "*?") {
			files = cmdline.Glob(arg)
		}
		switch {
		case files != nil:
			expanded = append(expanded, files...)
		case strings.Contains(arg, "*") && textfile.HasExt(arg, ".star", ".yaml", ".yml", traceSuffix):
			return nil, fmt.Errorf("no file matches %s", arg)
		default:
			expanded = append(expanded, arg)
		}
	}
	return expanded, nil
}
