//go:build unix

package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// The first client connects to the first server, which is a follower here.
func TestRealLeaderExpiresSession(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: time.Second})
	leader, err := e.Leader(tier.WaitContext(t))
	if err != nil {
		t.Fatal(err)
	}
	addrs := e.Addrs()
	leaderLast := slices.Concat(addrs[leader+1:], addrs[:leader+1])
	out, _ := workDir(t.TempDir()).run(t, 0, "run crash-ephemeral --set servers=3 --on zk://"+strings.Join(leaderLast, ","))
	if !regexp.MustCompile(`zk3 +expires c1's session`).MatchString(out) {
		t.Errorf("the leader, zk3, does not expire c1's session:\n%s", out)
	}
}

func TestRealFailoverNamesNewLeader(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	out, _ := workDir(t.TempDir()).run(t, 0, "run leader-failover --set n=2 --on real")
	checkLastLines(t, out, "This run used 3 real ZooKeeper VERSION servers, which Lockstep started.")
	crashed := regexp.MustCompile(`✗ crash (zk\d)`).FindStringSubmatch(out)
	elected := regexp.MustCompile(`(zk\d) was elected leader\.`).FindStringSubmatch(out)
	if crashed == nil || elected == nil || crashed[1] == elected[1] {
		t.Errorf("got the crash %q and the election %q, want two different servers:\n%s", crashed, elected, out)
	}
}
