package svg

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

func TestOnlyHoldersHold(t *testing.T) {
	for _, lesson := range uitest.SampleLessons(t, "gc-pause") {
		for i, s := range scenes(t, lesson) {
			for _, shape := range Draw(s, Wide).Shapes {
				class := shape.Attrs["class"].(string)
				if !strings.HasPrefix(class, "owns grants") && !strings.HasPrefix(class, "claims grants") {
					continue
				}
				name := strings.Fields(shape.Attrs["data-key"].(string))[1]
				if !slices.ContainsFunc(s.Clients, func(c scene.Client) bool { return c.Name == name && c.State == scene.Holding }) {
					t.Errorf("%s, step %d: a line says that %s holds the lock: %s", lesson, i+1, name, s.Headline)
				}
			}
		}
	}
}

func TestLabelsOfKeySteps(t *testing.T) {
	for _, c := range []struct {
		lesson string
		step   int
		want   []string
	}{
		{"herd", 4, []string{"HOLDER", "watches"}},
		{"table", 4, []string{"no rows or locks"}},
		{"redis-semaphore", 6, []string{"lock: B#1=2"}},
		{"write", 7, []string{"proposal", `"old", behind`, `"new", 2/3 acks`}},
		{"redis-failover", 6, []string{"request lost: SET"}},
		{"gone-before-watch", 2, []string{"reply: [lock-1 lock-0]", "delayed"}},
		{"gone-before-watch", 3, []string{"lock-0", "deleted", "stale reply:", "[lock-1 lock-0]", "delayed"}},
		{"gone-before-watch", 4, []string{"lock-0", "deleted", "stale reply", "exists lock-0", "delayed"}},
		{"redis-failover", 2, []string{"Stored on r1"}},
		{"redis-failover", 8, []string{"Stored on r2"}},
		{"redlock", 5, []string{"Stored on r1, r2, r3 and r4"}},
		{"redlock-pause", 3, []string{"No entries on r1, r2, r3, r4 and r5"}},
		{"stale-read", 4, []string{"Stored on zk2 and zk3"}},
	} {
		s := scenes(t, c.lesson)[c.step-1]
		for _, width := range widths {
			got := texts(Draw(s, width).Shapes)
			for _, want := range c.want {
				if !slices.Contains(got, want) {
					t.Errorf("%s, step %d, width %d: %q is not among %q", c.lesson, c.step, width, want, got)
				}
			}
		}
	}
}
