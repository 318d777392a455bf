package recipe

import (
	"time"

	"go.starlark.net/starlark"
)

// WallClock is implemented by an [Env] that treats wall_clock() differently from clock(), as the model checker does.
type WallClock interface {
	WallClock() time.Time
}

// wallClock implements the wall_clock built-in, which returns the client's time in Unix milliseconds.
func wallClock(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.threads != nil { // an instrumented recipe reports where it reads the clock
		l.reportLine(t)
	}
	now := l.env.Now
	if c, ok := l.env.(WallClock); ok {
		now = c.WallClock
	}
	return starlark.MakeInt64(now().UnixMilli()), nil
}
