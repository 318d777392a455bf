package backend

import (
	"context"
	"errors"
	"slices"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

func TestOnlyFollowedRunPollsStatistics(t *testing.T) {
	var polls []bool
	errNoServer := errors.New("no server")
	recorder := zooKeeperDriver
	recorder.open = func(_ *Target, _ context.Context, _ *scenarios.Plan, _ scenarios.Setup, opts runOptions) (scenarios.LiveBackend, error) {
		polls = append(polls, opts.pollStats)
		return nil, errNoServer
	}
	drivers[recipe.ZooKeeper] = recorder
	defer func() { drivers[recipe.ZooKeeper] = zooKeeperDriver }()

	lesson, err := scenarios.Lesson("queue")
	if err != nil {
		t.Fatal(err)
	}
	p, err := lesson.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	target := &Target{addrs: []string{"unused"}}
	if _, _, err := target.Follow(t.Context(), p, 1); !errors.Is(err, errNoServer) {
		t.Fatal(err)
	}
	if _, err := target.Open(t.Context(), p, p.Setup(1, false)); !errors.Is(err, errNoServer) {
		t.Fatal(err)
	}
	if want := []bool{true, false}; !slices.Equal(polls, want) {
		t.Errorf("the runs poll: %v, want %v", polls, want)
	}
}
