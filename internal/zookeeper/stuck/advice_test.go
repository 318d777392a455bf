package stuck_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/zookeeper/stuck"
	"lockstep/zk"
)

func TestAdviceForAncestorOfPersistentLock(t *testing.T) {
	addr := startServer(t)
	a, b := connect(t, addr), connect(t, addr)
	for _, top := range []string{"/watched", "/queued", "/idle"} {
		a.create(top, zk.Persistent)
		a.create(top+"/app", zk.Persistent)
	}
	a.create("/idle/app/lock", zk.Persistent)
	b.watch(a.create("/watched/app/lock", zk.Persistent))
	b.enqueue("/queued/app/lock-", a.create("/queued/app/lock-", zk.PersistentSequential))
	for path, want := range map[string]string{
		"/watched": "specify that path instead",
		"/queued":  "specify this lock's path instead",
		"/idle":    "such as one in /idle/app",
	} {
		for _, persistent := range []bool{false, true} {
			r, err := stuck.Inspect(t.Context(), []string{addr}, path, stuck.Options{Persistent: persistent})
			if err != nil {
				t.Fatal(err)
			}
			text := r.Text(time.Now(), func(_ bool, text string) string { return text })
			if strings.Contains(text, want) != persistent || strings.Contains(text, "add --persistent") == persistent {
				t.Errorf("%s, persistent = %v:\n%s", path, persistent, text)
			}
		}
	}
}
