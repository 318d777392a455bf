package playback

import "lockstep/trace"

// This file formats the time of a step for all front ends.

// StepTime returns the time, in seconds, of the step that consists of the events [from, end). If the step spans time, the
// result is a range such as "9.006–15.707", because one time would suggest that all its events happened then.
func StepTime(c *trace.Cursor, from, end int) string {
	if end == 0 {
		return trace.Time(0).String()
	}
	first, last := c.At(min(from, end-1)).At.String(), c.At(end-1).At.String()
	if first == last {
		return last
	}
	return first + "–" + last
}
