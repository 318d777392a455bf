package fact

import (
	"math"
	"time"

	"lockstep/trace"
)

// Drift returns the percentage by which a server's clock runs fast. It reports false unless e starts a lease of a known length.
// A simulated clock drifts by a whole percentage, so any other difference is an error of measurement and counts as none.
func Drift(c *trace.Cursor, e *trace.Event) (percent int, ok bool) {
	for key := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
		if key.Key.Name != e.Msg.Path || !startsLease(key, e.At) {
			continue
		}
		requested, actual := requestedTTL(c, e, c.Trace().Len()), key.New.Expires.Sub(e.At)
		if requested == 0 {
			continue
		}
		rate := math.Round(100 * float64(requested) / float64(actual))
		onServer := time.Duration(float64(actual) * rate / 100)
		isWhole := (onServer - requested).Abs() <= time.Millisecond // the resolution of a server's clock
		if !isWhole || (requested-actual).Abs() <= minDrift {
			return 0, true
		}
		return int(rate) - 100, true
	}
	return 0, false
}

func startsLease(change *trace.KeyChange, now trace.Time) bool {
	end := change.New.Expires
	return end > now && end != trace.Forever && end != change.Old.Expires
}
