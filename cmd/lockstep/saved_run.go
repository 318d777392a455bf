package main

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/i18n"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// traceSuffix is the file name extension that distinguishes saved runs from scenarios.
const traceSuffix = ".trace"

func isTrace(name string) bool { return textfile.HasExt(name, traceSuffix) }

// isSavedRun reports whether name is a trace file or a link, rather than a scenario.
func isSavedRun(name string) bool { return isTrace(name) || isLink(name) }

// isLink reports whether name is a link to a run or to a challenge.
func isLink(name string) bool { return scenarios.IsLink(name) || challengeLink.MatchString(name) }

// checkTraceFile returns an error if a run cannot be saved to f, so that the command can fail before it runs.
func checkTraceFile(f export.File) error {
	if !isTrace(f.Path) {
		return fmt.Errorf("--%s %s: the file name must end in %s", f.Flag, f.Path, traceSuffix)
	}
	return f.Check()
}

// contextReader is a reader that fails once its context is canceled.
type contextReader struct {
	ctx context.Context
	io.Reader
}

func (r contextReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.Reader.Read(p)
}

// openSavedRun opens a trace file or a link. For a link, it also returns the step that the link refers to. The
// conflicting argument names flags that apply only to a new run; it is an error if any of them is set.
func openSavedRun(cmd *cobra.Command, name string, conflicting ...string) (rec *scenarios.Recording, step int, err error) {
	for _, flag := range conflicting {
		if cmd.Flags().Changed(flag) {
			return nil, 0, fmt.Errorf("--%s cannot be used with a saved run or a link", flag)
		}
	}
	defer func() {
		if err == nil && cmd.Name() != "shell" && lacksPasswords(rec) { // the shell has a hint for each such command
			cmd.PrintErrln("lockstep:", i18n.Area("shell").T("note.redacted"))
		}
	}()
	if challengeLink.MatchString(name) {
		rec, err = openChallengeWin(cmd.Context(), name)
		return rec, 0, err
	}
	if scenarios.IsLink(name) {
		report, done := recordingProgress(nil, 0)
		defer done()
		return scenarios.OpenLink(cmd.Context(), name, report)
	}
	file, err := scenarios.OpenFile(name)
	if err != nil {
		return nil, 0, err
	}
	defer file.Close()
	if rec, err = scenarios.OpenTrace(contextReader{cmd.Context(), file}); err != nil {
		return nil, 0, fmt.Errorf("%s: %w", name, err)
	}
	return rec, 0, nil
}

// redactedPassword matches a shell command whose password was replaced when it ran on real servers.
var redactedPassword = regexp.MustCompile(`(?i)(auth|digest).*\*\*\*`)

// lacksPasswords reports whether a run has commands without their passwords.
func lacksPasswords(rec *scenarios.Recording) bool {
	return slices.ContainsFunc(rec.Moves, func(m scenarios.Move) bool { return redactedPassword.MatchString(m.Command) })
}
