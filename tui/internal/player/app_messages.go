package player

import (
	"time"

	"lockstep/scenarios"
	"lockstep/tui/internal/topology"
)

// Repeats gives the player of a run on real servers the simulated run that it repeats.
type Repeats struct{ Simulated *scenarios.Recording }

// WhatIf asks for the menu of moves in the simulated run that a real one repeats. The real run's player sends it, and the app
// passes it to a new player of the simulated run.
type WhatIf struct {
	Real, Simulated *scenarios.Recording
	Events          int              // the position in the real run
	Clicked         *topology.Target // in the real run; may be nil
}

// LastScreen tells a screen that there is none below it. Esc will not close it, so it need not ask whether to leave.
type LastScreen struct{}

// ContinuesLive tells the player of a run on real servers that the next run will use them too.
type ContinuesLive struct {
	Accepts func(*scenarios.Plan) bool // any other plan is simulated
}

// WallClock is the real time up to which a live run's recording is complete.
type WallClock time.Time
