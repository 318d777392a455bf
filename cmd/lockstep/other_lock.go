package main

import (
	"github.com/spf13/cobra"

	"lockstep/internal/presentation/caveat"
	"lockstep/scenarios"
)

const lockFlag = "lock"

// addLockFlag registers the --lock flag, which runs a scenario with another lock.
func addLockFlag(cmd *cobra.Command) {
	cmd.Flags().String(lockFlag, "", "run the scenario with another `lock`: a built-in one, or a .star file")
	cmd.RegisterFlagCompletionFunc(lockFlag, completeLocks)
}

func hasOtherLock(cmd *cobra.Command) bool { return cmd.Flags().Changed(lockFlag) }

// openRun is like [runFlags.loadRecording], but repeats the run with the lock of --lock if that flag is set.
func (f *runFlags) openRun(cmd *cobra.Command, name string) (*scenarios.Recording, error) {
	rec, err := f.loadRecording(cmd, name)
	if err != nil || !hasOtherLock(cmd) {
		return rec, err
	}
	report, done := recordingProgress(nil, 0)
	wasSimulated := !isSavedRun(name) || scenarios.IsLink(name)
	if wasSimulated && rec.Trace.Len() >= caveat.LargeRunEvents { // the user has been warned
		report, done = eventProgress()
	}
	rec, err = rec.WithOtherLock(cmd.Context(), cmd.Flag(lockFlag).Value.String(), report)
	done()
	if err != nil {
		return nil, err
	}
	warnings.watch(rec.Plan)
	return rec, nil
}

// recordWithOtherLock records a plan with the lock of --lock, for output that does not show the plan's own run.
func recordWithOtherLock(cmd *cobra.Command, plan *scenarios.Plan, seed uint64) (*scenarios.Recording, error) {
	report, done := recordingProgress(nil, 0)
	rec, err := scenarios.RecordWithOtherLock(cmd.Context(), plan, seed, cmd.Flag(lockFlag).Value.String(), report)
	done()
	if err != nil {
		return nil, err
	}
	warnings.watch(rec.Plan)
	return rec, nil
}

// runOtherLock prints a run with the lock of --lock, or repeats it on the real servers that --on selects.
func runOtherLock(cmd *cobra.Command, c *runFlags, output *runOutput, rec *scenarios.Recording) error {
	if c.target.Real() {
		return runReal(cmd, c, output, realRun{plan: rec.Plan, seed: rec.Seed, ordered: rec})
	}
	return output.writeRecording(cmd, rec)
}
