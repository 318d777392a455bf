package follow

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/zk"
)

// Several sessions watch one path in these runs, which the request checkWatches of ZooKeeper 3.8 cannot tell apart.
func TestWatchesAreComparedBySession(t *testing.T) {
	s := server(testserver.ZooKeeper(t, ensemble.Config{Servers: 1}).Addrs()[0])
	source, err := os.ReadFile("testdata/paused-waiter.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{
		"a paused waiter":       string(source),
		"on three servers":      string(source) + "world: {servers: 3}\n",
		"two paused waiters":    strings.Replace(string(source), "- pause: c2", "- pause: c2\n  - pause: c3", 1),
		"the other one crashes": strings.Replace(string(source), "- stop:", "- crash: c3\n  - crash: c4\n  - wait: 100ms\n  - stop:", 1),
	} {
		t.Run(name, func(t *testing.T) {
			scenario, err := scenarios.Parse("paused-waiter.yaml", []byte(text))
			s.agree(t, record(t, scenario, err))
		})
	}

	t.Run("several watches of one session", func(t *testing.T) {
		const recipe = "def acquire(my):\n    watch('/lock')\n    watch_data('/lock')\n    wait(watch_children('/lock')[1])\ndef release(my):\n    pass\n"
		s.agree(t, simulate(t, recipe, "processes: 2\nscript: [start: all, until: settled, stop: End.]"))
	})

	t.Run("another session's watch is no evidence", func(t *testing.T) {
		rec := simulate(t, "herd", "processes: 3\nscript: [start: c1, until: c1 holds, start: c2, until: c2 waits, start: c3, until: settled, stop: End.]")
		// The server loses c2's watch before c3 sets one on the same path.
		confirmed := s.withoutFirstWatch(t).confirm(t, rec)
		expectText(t, confirmed, "did not confirm", "was not watched by c2 on ZooKeeper")
	})
}

// withoutFirstWatch returns a proxy that clears the flag of the first exists request that sets a watch.
func (s server) withoutFirstWatch(t *testing.T) server {
	isDone := false
	return s.proxyBoth(t, func(req zk.Request) {
		if exists, ok := req.(*wire.ExistsRequest); ok && exists.Watch && !isDone {
			exists.Watch = false
			isDone = true
		}
	}, func(*frame) {})
}
