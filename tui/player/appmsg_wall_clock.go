package player

import "time"

// WallClock is the real time up to which a live run's recording is complete.
type WallClock time.Time
