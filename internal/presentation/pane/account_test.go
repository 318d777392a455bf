package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
)

// A lost update is highlighted as a fault on the balance and on the affected client, for every service.
func TestAccountShowsLostUpdate(t *testing.T) {
	for _, c := range []struct {
		fenced string
		w      int
		want   string
	}{
		{"false", 38, "✗ balance 150, should be 170\n  c1  read 100, wrote 150\n✗ c2  read 100, wrote 120; 20 is lost\n"},
		{"false", 30, "✗ balance 150, should be 170\n  c1  read 100, wrote 150\n✗ c2  wrote 120; 20 is lost\n"},
		{"false", 26, "✗ 150 instead of 170\n  c1  read 100, wrote 150\n✗ c2  20 is lost\n"},
		{"true", 38, "  balance 120\n  c1  rejected: stale fencing token\n  c2  read 100, wrote 120\n"},
	} {
		for _, service := range []string{"zookeeper", "redis"} {
			r := uitest.Record(t, "gc-pause", "service", service, "fenced", c.fenced)
			checkContains(t, pane.NewAccount(), uitest.At(r, 0), c.w, 4, "not accessed yet")
			m := uitest.At(r, len(r.Beats))
			if got := uitest.Text(pane.NewAccount().View(m, c.w, 4)); got != c.want {
				t.Errorf("%s, fenced %s, in %d cells:\n%s\nwant\n%s", service, c.fenced, c.w, got, c.want)
			}
			m.Look = uitest.ColourLook(look.BlackBackground)
			for _, line := range pane.NewAccount().View(m, c.w, 4) {
				text := strings.TrimRight(uitest.Plain(line), " ")
				if bad := strings.HasPrefix(line, m.Look.Paint(look.Bad, text)); text != "" && bad != strings.HasPrefix(text, "✗") {
					t.Errorf("the colour of a fault is %v for %q", bad, text)
				}
			}
		}
	}
}

// A lost update stays visible when the clients' rows do not fit.
func TestAccountInShortPane(t *testing.T) {
	r := uitest.Record(t, "gc-pause")
	checkContains(t, pane.NewAccount(), uitest.At(r, len(r.Beats)), 30, 1, "✗ balance 150, should be 170")
	checkContains(t, pane.NewAccount(), uitest.At(r, len(r.Beats)), 30, 2, "✗ balance 150, should be 170", "… 2 more")
}
