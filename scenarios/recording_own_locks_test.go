package scenarios

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
)

// The explanation of a learner's lock must not presuppose what the bundled locks do.
func TestExplanationOfOtherLocks(t *testing.T) {
	const release = "\ndef release(my):\n    delete('node')\n"
	for name, c := range map[string]struct{ code, want, wrong string }{
		"watches before it creates": {"def acquire(my):\n    w = watch('node')\n    if w:\n        wait(w)\n    create('node', EPHEMERAL)" + release,
			"c1 finds that the znode “node” does not exist", "was deleted before c1"},
		"ignores a failed create": {"def acquire(my):\n    create('node', EPHEMERAL)" + release,
			"c2 gets NodeExists for “node”, but its acquire returns anyway", "c2 creates"},
		"keeps its znode": {"def acquire(my):\n    create('node', PERSISTENT)\ndef release(my):\n    pass",
			"c1's release returns at once, and “node” still exists", "c1 releases the lock"},
		"deletes the wrong name": {"def acquire(my):\n    create('node-', EPHEMERAL_SEQUENTIAL)" + release,
			"tries to delete “node” but gets NoNode", "no longer exists"},
		"lists without a queue": {"def acquire(my):\n    while children() or not create('node', EPHEMERAL):\n        pause(100)" + release,
			"c2 lists “node”", "in the queue"},
		"queues again on each wakeup": {`def acquire(my):
    for _ in range(2):
        my.node = create('n-', EPHEMERAL_SEQUENTIAL)
        first = sorted(children())[0]
        if first == my.node:
            return
        wait(watch(first))
def release(my):
    delete(my.node)
`, "c2 wakes up because the znode n-0 was deleted", "again to create n-0"},
	} {
		text := "title: t\nchapter: c\ngoal: g\nprocesses: 2\nscript: [{start: c1}, {wait: 1s}, {start: c2}, {wait: 1s}, {release: c1}, {wait: 1s}]\nlock: |\n  " +
			strings.ReplaceAll(c.code, "\n", "\n  ")
		s, err := Parse("mine.yaml", []byte(text))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		plan, err := s.Bind(nil)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		r, err := Record(t.Context(), plan, 0, nil, nil)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got, cursor := "", r.Trace.Cursor()
		for _, step := range r.Steps() {
			cursor.Seek(step.End)
			got += step.Explain(story.Of(r.Trace), cursor) + "\n"
		}
		if !strings.Contains(got, c.want) || strings.Contains(got, c.wrong) {
			t.Errorf("%s: want %q and not %q in:\n%s", name, c.want, c.wrong, got)
		}
	}
}
