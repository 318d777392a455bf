package main

import (
	"fmt"
	"math"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/internal/check"
	"lockstep/scenarios"
)

// stepPastLimit returns the next step for checks that a limit has left open, with its reason. It prefers fewer clients, for which
// every one of these searches has finished. The flags select the checks again. It returns no command if no limit is to blame, since
// the same check would stay open.
func (c *checkCommand) stepPastLimit(cmd *cobra.Command, flags string, open ...*check.LockVerdict) (advice, command string) {
	limited := slices.DeleteFunc(slices.Clone(open), func(out *check.LockVerdict) bool { return out.ReachedLimit() == "" })
	if len(limited) == 0 {
		return "", ""
	}
	again := func(added string) string { return checkLine(cmd, flags+" "+added) }
	if clients := finishedClients(c.plan, limited); clients > 0 {
		return surveyText.T("next.fewer-clients", "n", clients), again(fmt.Sprintf("--clients %d", clients))
	}
	switch limited[0].ReachedLimit() {
	case "states":
		return "", again("--states 0")
	case "memory": // a search that never ends fills any amount, and Lockstep cannot tell it from a large one
		return "", ""
	}
	return "", again("") // a printed command has no limit on time
}

// finishedClients returns the largest number of clients for which all searches have finished. It returns 0 unless --clients can
// select that number, and one of those clients has to wait.
func finishedClients(p *scenarios.Plan, outcomes []*check.LockVerdict) int {
	clients := len(p.Processes) - 1
	for _, out := range outcomes {
		clients = min(clients, out.Certain)
	}
	if !p.Scenario.HasClientCount() || clients < max(2, check.ContendingClients(p)) {
		return 0
	}
	return clients
}

// statesLimit returns the limit on states for a search that has a default of its own. An explicit --states 0 lifts that too.
func (c *checkCommand) statesLimit(cmd *cobra.Command) int {
	if cmd.Flags().Changed("states") && c.options.MostStates == 0 {
		return math.MaxInt
	}
	return c.options.MostStates
}
