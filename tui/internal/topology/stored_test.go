package topology

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

func TestPictureShowsWhatServersStore(t *testing.T) {
	for _, c := range []struct {
		lesson  string
		edition int
		step    int
		want    []string
	}{
		{"table", 2, 4, []string{"no rows or locks"}},
		{"redis-semaphore", 2, 6, []string{"B#1=2"}},
		{"redlock-clock", 2, 5, []string{"2/5 masters, invalid", "3/5 masters 9.99 s"}},
		{"write", 1, 3, []string{`"new", ack sent`, `"old", behind`, `"new", 2/3 acks`, "zk3 ┄▷ zk2 (proposal, commit)"}},
		{"write", 1, 7, []string{"zk2 ┄▷ zk3 (ack)", `"old", now "new"`}},
	} {
		run := scenesOf(uitest.RecordEdition(t, c.lesson, c.edition))
		for _, size := range []Size{Compact, Boxed} {
			const width = 80
			_, text := draw(t, run[c.step-1], uitest.PlainLook(false), width, PaneHeight(width, size), run...)
			for _, want := range c.want {
				if !strings.Contains(text, want) {
					t.Errorf("%s, step %d lacks %q:\n%s", c.lesson, c.step, want, text)
				}
			}
		}
	}
}
