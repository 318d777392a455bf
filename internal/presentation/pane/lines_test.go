package pane_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
)

// TestStructuredTextMatchesView checks that every word returned by Says also appears in a large enough View.
func TestStructuredTextMatchesView(t *testing.T) {
	panes := []pane.TextPane{pane.NewQueue(), pane.NewZnodes(), pane.NewKeys(), pane.NewSessions(), pane.NewLeases(), pane.NewServers(),
		pane.NewAccount(), pane.NewCounts()}
	abbreviated := []string{"ephemeral", "persistent"} // View abbreviates these to one letter
	for _, lesson := range []string{"queue", "two-locks", "session-expiry", "crash-persistent", "gc-pause", "stale-read", "redis-failover", "redlock-error"} {
		rec := uitest.Record(t, lesson)
		for beat := range len(rec.Beats) {
			m := uitest.At(rec, beat+1)
			for _, p := range panes {
				drawn := strings.Fields(uitest.Text(p.View(m, 250, 60)))
				for _, line := range p.Lines(m) {
					for _, part := range line {
						for word := range strings.FieldsSeq(part.Text) {
							if !slices.Contains(drawn, word) && !slices.Contains(abbreviated, word) {
								t.Errorf("%s, beat %d, %s: Says has %q, but View lacks %q", lesson, beat, p.Name(), part.Text, word)
							}
						}
					}
				}
			}
		}
	}
}
