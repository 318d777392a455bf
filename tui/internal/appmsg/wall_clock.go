package appmsg

import "time"

// WallClock informs the player of a live run that its recording is complete up to this time.
type WallClock time.Time
