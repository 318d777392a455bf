package expression

import (
	"errors"
	"testing"
	"time"
)

func TestDuration(t *testing.T) {
	for _, text := range []string{"90s", "90 s", "90sec", "90 Seconds", "90\u00a0S", "1m 30s", "1.5 min", "1 minute 30 secs", "90000 millis", "90秒"} {
		if d, err := ParseDuration(text); d != 90*time.Second || err != nil {
			t.Errorf("Duration(%q) = %v, %v", text, d, err)
		}
	}
	for text, noUnit := range map[string]bool{"10": true, "-1.5": true, "": false, "1 0s": false, "1,5s": false, "1m 30": false, "2 months": false} {
		if d, err := ParseDuration(text); err == nil || errors.Is(err, ErrNoUnit) != noUnit {
			t.Errorf("Duration(%q) = %v, %v", text, d, err)
		}
	}
}

func FuzzDuration(f *testing.F) {
	f.Add("-1h2.5µs")
	f.Add("0")
	f.Fuzz(func(t *testing.T, text string) {
		got, err := ParseDuration(text)
		if want, goErr := time.ParseDuration(text); goErr == nil && (err != nil || got != want) {
			t.Errorf("Duration(%q) = %v, %v; want %v", text, got, err, want)
		}
	})
}
