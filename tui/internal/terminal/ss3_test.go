package terminal

import (
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/repotest/teatest"
)

// decodeKeys returns the names of the keys that result from some keys, which arrive at the given interval.
func decodeKeys(interval time.Duration, names ...string) string {
	var d ss3Decoder
	var decoded []string
	now := time.Unix(0, 0)
	for _, name := range names {
		now = now.Add(interval)
		for _, msg := range d.decode(teatest.Key(name), now) {
			decoded = append(decoded, msg.(tea.KeyMsg).String())
		}
	}
	return strings.Join(decoded, " ")
}

func TestSS3Keys(t *testing.T) {
	for keys, want := range map[string]string{
		"alt+O H H":         "home H",
		"alt+O Fabc":        "end abc",
		"alt+O 1;2 H":       "home",
		"alt+O E x":         "x", // the keypad's 5 without Num Lock
		"alt+O p alt+O y":   "0 9",
		"alt+O X alt+O M":   "= enter",
		"alt+O left H":      "left H",
		"O H alt+o H alt+H": "O H alt+o H alt+H",
	} {
		if got := decodeKeys(0, strings.Fields(keys)...); got != want {
			t.Errorf("%s: got %q, want %q", keys, got, want)
		}
	}
	if got := decodeKeys(ss3Timeout, "alt+O", "H"); got != "H" {
		t.Errorf("a letter long after Alt-O is %q", got)
	}
}

// Whatever follows ESC O, the sequence ends at its final character, and later text is typed.
func FuzzSS3(f *testing.F) {
	for _, seed := range []string{"H", "1;5F", "", "锁"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := decodeKeys(0, "alt+O", text+"~", "typed"); !strings.HasSuffix(got, "typed") {
			t.Errorf("got %q", got)
		}
	})
}
