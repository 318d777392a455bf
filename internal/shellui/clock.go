package shellui

import "lockstep/trace"

// Clock returns the current time of a *scenarios.Shell, which is later than its last event after an idle sleep. Package
// scenarios sets it.
var Clock func(shell any) trace.Time
