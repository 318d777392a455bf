package player

import "lockstep/scenarios"

// ContinuesLive tells the player of a run on real servers that the next run will use them too.
type ContinuesLive struct {
	Accepts func(*scenarios.Plan) bool // any other plan is simulated
}
