package main

import (
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/testserver"
	"lockstep/scenarios"
)

func TestNamedServiceIsPlayedAlone(t *testing.T) {
	testserver.NeedRedis(t)
	t.Parallel()
	lesson, err := scenarios.Lesson("failover")
	if err != nil {
		t.Fatal(err)
	}
	target, err := backend.Parse("real")
	if err != nil {
		t.Fatal(err)
	}
	for setting, want := range map[string]int{"down_after=3s": 3, "service=redis": 0, "service=zookeeper": 0} {
		flags := &runFlags{set: []string{setting}}
		plan, err := flags.bind(lesson)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(comparedServices(plan, flags.set, target)); got != want {
			t.Errorf("--set %s: the overview has %d runs, want %d", setting, got, want)
		}
	}
}
