package main

import (
	"errors"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/scenarios"
)

// A lesson's name stands for its latest edition, but a user may have chosen --from or --to when an earlier one had more steps.
// Only a run shows how many steps an edition has, because that depends on the parameters, the lock and the servers.

// useEditionWithSteps calls use with s. While that fails with an [export.MissingStepError], it tries the former editions of the lesson,
// newest first, and says which one it has used. If none has the steps, it returns the error of s.
// The lesson of --beside is chosen in the same way. With --on, the real servers run each edition that is tried.
func useEditionWithSteps(cmd *cobra.Command, s *scenarios.Scenario, use func(*scenarios.Scenario) error) error {
	err := use(s)
	missing, isMissing := errors.AsType[*export.MissingStepError](err)
	if !isMissing {
		return err
	}
	for n := s.Edition() - 1; n >= 1; n-- {
		former, err := scenarios.LessonEdition(s.Lesson(), n)
		if err != nil {
			return err
		}
		err = use(former)
		if !errors.As(err, new(*export.MissingStepError)) {
			cmd.PrintErrln("lockstep:", runText.T("edition.former", "lesson", s.Lesson(), "steps", missing.Steps, "edition", n))
			return err
		}
	}
	return missing
}
