package stuck_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/stuck"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

func TestDeadHolderWithOneServerDown(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3})
	addrs := e.Addrs()
	leader, err := e.Leader(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	follower, down := (leader+1)%3, (leader+2)%3
	if err := e.Kill(down); err != nil {
		t.Fatal(err)
	}
	dead, alive := connect(t, addrs[follower]), connect(t, addrs[follower])
	dead.mkdirs("", "dead", "alive")
	dead.create("/dead/lock", zk.Ephemeral)
	alive.create("/alive/lock", zk.Ephemeral)
	dead.disconnect()

	for _, c := range []struct {
		name, path        string
		servers           []string
		isNoted, hasTimes bool
	}{
		{"all servers listed", "/dead", addrs, true, true},
		{"only the leader listed", "/dead", []string{addrs[leader]}, true, true},
		{"only a follower listed", "/dead", []string{addrs[follower]}, true, false},
		{"connected holder", "/alive", addrs, false, false},
	} {
		// One scan of a busy leader can lack the session's time, and the report then gives none.
		var r *stuck.Report
		tier.Eventually(t, "the time of the expiry with "+c.name, func() bool {
			r, err = stuck.Inspect(t.Context(), c.servers, c.path, stuck.Options{})
			if err != nil || len(r.Locks) != 1 {
				t.Fatalf("%s: got %+v, %v", c.name, r, err)
			}
			return !c.hasTimes || r.Locks[0].Line[0].Ends != nil
		})
		l := r.Locks[0]
		i := slices.IndexFunc(l.Notes, func(note string) bool { return strings.Contains(note, "not connected to any server that") })
		ends := l.Line[0].Ends
		if r.HasProblems() || (i >= 0) != c.isNoted || (ends != nil) != c.hasTimes {
			t.Errorf("%s: got %+v", c.name, l)
		} else if c.hasTimes && !strings.Contains(l.Notes[i], "expires at "+ends.UTC().Format(time.TimeOnly)) {
			t.Errorf("%s: the note lacks the time %v: %s", c.name, ends, l.Notes[i])
		}
	}
}
