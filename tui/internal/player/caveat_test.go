package player

import (
	"strings"
	"testing"
)

func TestGrantedTimeoutIsExplained(t *testing.T) {
	d := openLesson(t, "crash-ephemeral", Options{}, "timeout", "2s")
	d.m.SetSize(80, 24)
	const want = "The session timeout is 4s, not the 2s requested: by default, ZooKeeper grants at least 2 ticks"
	if !strings.Contains(flatten(d.screen()), want) {
		t.Errorf("the first screen lacks %q:\n%s", want, d.screen())
	}
	d.press("right").m.Notify(want)
	d.expect("3  never") // the notice covers no choice
}
