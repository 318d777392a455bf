package main

import (
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"lockstep/internal/course/claims"
	"lockstep/internal/realio/userio"
	"lockstep/scenarios"
)

// loadScenario reads a scenario. The name may be a lesson, the path of a file or pipe, or "-" for standard input.
func loadScenario(cmd *cobra.Command, name string) (*scenarios.Scenario, error) {
	if isSavedRun(name) {
		return nil, fmt.Errorf("%s is a saved run, not a scenario; open it with run or play", name)
	}
	// Reading from a terminal or pipe can block, so let an interrupt cancel it.
	return userio.Await(cmd.Context(), func() (*scenarios.Scenario, error) {
		if name == "-" {
			return scenarios.Read("stdin", cmd.InOrStdin())
		}
		if s, err := claims.OwnScenario(name); s != nil || err != nil {
			return s, err
		}
		info, err := os.Stat(name)
		if isPipe := err == nil && info.Mode()&fs.ModeNamedPipe != 0; !isPipe || !scenarios.IsPath(name) {
			return scenarios.Find(name) // a lesson or a regular file
		}
		pipe, err := os.Open(name) // for example, a shell's process substitution
		if err != nil {
			return nil, err
		}
		defer pipe.Close()
		return scenarios.Read(name, pipe)
	})
}

// loadScenarioOrLock is like [loadScenario], for a command whose subject is locks. It also takes the lock "redis",
// and its errors suggest locks.
func loadScenarioOrLock(cmd *cobra.Command, name string) (*scenarios.Scenario, error) {
	s, err := loadScenario(cmd, name)
	if err == nil || name == "-" || scenarios.IsPath(name) || isSavedRun(name) {
		return s, err
	}
	return scenarios.ForLock(name)
}
