package story

import (
	"fmt"
	"strconv"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace/fault"
)

// Thousands formats n with commas as thousands separators.
func Thousands(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Duration formats a duration compactly, as in "112 ms" or "3.89 s".
func Duration(d time.Duration) string {
	switch {
	case d < time.Second:
		return i18n.Display.T("milliseconds", "n", d.Milliseconds())
	case d < 10*time.Second:
		return i18n.Display.T("seconds", "n", fmt.Sprintf("%.2f", d.Truncate(10*time.Millisecond).Seconds()))
	case d < 2*time.Minute:
		return i18n.Display.T("seconds", "n", fmt.Sprintf("%.1f", d.Truncate(100*time.Millisecond).Seconds()))
	case d < 10*time.Minute:
		return i18n.Display.T("seconds", "n", int(d.Seconds()))
	}
	return fault.Duration(d.Truncate(time.Second))
}
