package view

import (
	"regexp"
	"strconv"
	"time"

	"lockstep/trace"
)

// unixTimeRE matches a Unix time in seconds or milliseconds.
var unixTimeRE = regexp.MustCompile(`\b\d{10}(\d{3}|\.\d+)?\b`)

// RelativeTimestamps writes each Unix time in text that falls on the first day of the clock as a time of the run, such as "t=1.5s". It
// leaves any other number unchanged, including a real timestamp, because a trace does not record when its run began.
func RelativeTimestamps(text string) string { return unixTimeRE.ReplaceAllStringFunc(text, runTime) }

func runTime(number string) string {
	for _, unit := range []string{"s", "ms"} {
		unix, err := time.ParseDuration(number + unit)
		elapsed := time.Unix(0, 0).Add(unix).Sub(trace.SimulatedEpoch)
		if err == nil && elapsed >= 0 && elapsed < 24*time.Hour {
			return "t=" + strconv.FormatFloat(float64(elapsed.Milliseconds())/1000, 'f', -1, 64) + "s"
		}
	}
	return number
}
