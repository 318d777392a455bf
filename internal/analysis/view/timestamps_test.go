package view

import "testing"

func TestRelative(t *testing.T) {
	for text, want := range map[string]string{
		"A#1 1767225610000": "A#1 t=10s",
		"1767225601.5":      "t=1.5s",
		"1798761600000":     "1798761600000", // a year later
		"lock-0000000001":   "lock-0000000001",
	} {
		if got := RelativeTimestamps(text); got != want {
			t.Errorf("Relative(%q) = %q, want %q", text, got, want)
		}
	}
}
