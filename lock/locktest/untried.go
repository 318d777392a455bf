package locktest

import (
	"slices"
	"strings"

	"lockstep/internal/program"
)

// An untried collects what a test that has passed does not show.
type untried struct {
	cases      []Case // that were skipped
	hasContext bool   // the lock is a Mutex
	timedOut   bool   // some Lock has given up when its context ended
	outlasted  bool   // some call was still retrying at the end of a burst
}

func (u *untried) add(trial *program.Trial) {
	u.timedOut = u.timedOut || trial.TimedOut
	u.outlasted = u.outlasted || trial.Outlasted
}

func (u *untried) String() string {
	var all []string
	for _, c := range u.cases {
		all = append(all, string(c))
	}
	if u.hasContext && !u.timedOut && !slices.Contains(u.cases, Timeout) {
		all = append(all, "giving up when the context ends, which Lock never did")
	}
	if u.outlasted {
		all = append(all, "the end of the lock's retries")
	}
	all = append(all, "two faults in one run", "an outage longer than the session timeout", "a failover",
		"a paused or restarted client", "an operator's delete of the holder's znode", "fencing")
	return "Not tried: " + strings.Join(all, "; ") + "."
}
