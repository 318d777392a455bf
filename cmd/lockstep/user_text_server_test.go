package main

import (
	"io"
	"log"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/tier"
	"lockstep/zktest"
)

func TestTextFromAServer(t *testing.T) {
	tier.Slow(t)
	server := zktest.Start(t)
	conn, _, err := gozk.Connect([]string{server.Addr()}, 40*time.Second, gozk.WithLogger(log.New(io.Discard, "", 0)))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	const lockPath = "/odd" + reordering
	for _, znode := range []struct {
		path  string
		flags int32
	}{{lockPath, 0}, {lockPath + "/lock-", gozk.FlagEphemeralSequential}} {
		if _, err := conn.Create(znode.path, []byte(hostile), znode.flags, gozk.WorldACL(gozk.PermAll)); err != nil {
			t.Fatal(err)
		}
	}

	if stdout, stderr := printed(t, "", "locks", server.Addr()); !strings.Contains(stdout, "/odd"+shownStart) {
		t.Errorf("locks does not show the name:\n%s%s", stdout, stderr)
	}
	if stdout, _ := printed(t, "", "locks", server.Addr(), "--format", "json"); !slices.Contains(jsonStrings(t, stdout), lockPath) {
		t.Errorf("the JSON lacks the exact name:\n%s", stdout)
	}
	scenario := writeTemp(t, "mine.yaml", callingScenario("", `result = get(create("lock-", value = TEXT))`))
	stdout, stderr := printed(t, "", "run", scenario, "--on", "zk://"+server.Addr())
	if !strings.Contains(stdout, "HOLDS the lock: "+shownStart) {
		t.Errorf("a run on the server does not show the data:\n%s%s", stdout, stderr)
	}
}
