//go:build unix

package libraries

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// TestLateRelease shows the lesson after-expiry with Curator on a real server: a holder whose session has expired releases
// in a new one.
func TestLateRelease(t *testing.T) {
	server := testserver.ZooKeeper(t, ensemble.Config{TickTime: 100 * time.Millisecond, TimeoutRange: zk.TimeoutRange{Max: longTimeout}})
	curator := startCuratorTokens(t)

	t.Run("one name", func(t *testing.T) {
		l := newRealLock(t, server, curator)
		former, next, third := l.newClient(), l.newClient(), l.newClient()
		former.do("single-lock")
		expired := former.do("session")
		former.expire()
		next.do("single-lock")
		if err := third.client.call("single-lock"); err == nil || !strings.Contains(err.Error(), "NodeExists") {
			t.Fatalf("while the lock is held, another acquire returns %v", err)
		}
		former.do("single-unlock")
		if former.do("session") == expired {
			t.Error("the former holder has no new session")
		}
		third.do("single-lock") // although next has not released
	})

	t.Run("InterProcessMutex", func(t *testing.T) {
		l := newRealLock(t, server, curator)
		former, next := l.newClient(), l.newClient()
		former.do("lock")
		former.expire()
		next.do("lock")
		former.do("unlock")
		if !l.exists(next.do("znode")) {
			t.Error("the late release has deleted the next holder's znode")
		}
	})
}
