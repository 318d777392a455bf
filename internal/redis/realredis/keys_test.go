package realredis

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/trace"
)

// The cause of an expiry is the last command that set the TTL, whatever has been written since.
func TestExpiryIsCausedByTheCommandThatSetTheTTL(t *testing.T) {
	const set = `set(my.lock, unique(), px = 1500)`
	for name, c := range map[string]struct {
		commands []string
		want     int // index of the command
	}{
		"keepttl": {[]string{set, `set(my.lock, unique(), keepttl = True)`}, 0},
		"renewal": {[]string{set, `pexpire(my.lock, 1500)`, `set(my.lock, unique(), keepttl = True)`}, 1},
		"new TTL": {[]string{set, set}, 1},
		"hash":    {[]string{`hset(my.lock, unique(), 1)`, `pexpire(my.lock, 1500)`, `hset(my.lock, "count", 2)`}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			recipe := "service = \"redis\"\ndef acquire(my):\n    " + strings.Join(c.commands, "\n    ") + "\ndef release(my):\n    delete(my.lock)\n"
			must(t, os.WriteFile(filepath.Join(dir, "ttl.star"), []byte(recipe), 0o600))
			scenario := "lock: ttl.star\nprocesses: 1\njob: [acquire, wait]\nscript: [start: c1]\n"
			must(t, os.WriteFile(filepath.Join(dir, "ttl.yaml"), []byte(scenario), 0o600))
			w := openWorld(t, loadPlan(t, filepath.Join(dir, "ttl.yaml"), nil).Setup(1, true))
			must(t, w.Start("c1"))
			requests, cause := awaitExpiry(t, w)
			if len(requests) != len(c.commands) || cause != requests[c.want] {
				t.Errorf("the expiry's cause is event %d, want index %d of the requests %v", cause, c.want, requests)
			}
		})
	}
}

// awaitExpiry runs until a key expires. It returns the events at which requests have arrived, and the expiry's cause.
func awaitExpiry(t *testing.T, b *world) (requests []int, cause int) {
	t.Helper()
	cursor, seen := b.Trace().Cursor(), 0
	met, err := b.RunUntil(t.Context(), func() bool {
		for ; seen < b.Trace().Len(); seen++ {
			switch e := cursor.At(seen); {
			case e.Kind == trace.Recv && e.Msg.Class == trace.Request:
				requests = append(requests, seen)
			case e.Kind == trace.Expired:
				cause = e.Cause
				return true
			}
		}
		return false
	})
	if !met {
		t.Fatalf("no key expired: %v", err)
	}
	return requests, cause
}
