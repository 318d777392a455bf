package client

import (
	"time"

	"lockstep/internal/recipe"
)

// WallClock implements recipe.WallClock.
func (t *Tracker) WallClock() time.Time {
	if c, ok := t.Process.(recipe.WallClock); ok {
		return c.WallClock()
	}
	return t.Now()
}

func (e env) WallClock() time.Time {
	if e.clockRead == nil {
		e.clockRead = new(e.current.pos)
	}
	return time.UnixMilli(e.now)
}
