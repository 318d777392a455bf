package main

import (
	"context"
	"sync"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// shared is the server that [sharedZooKeeper] starts.
var shared struct {
	once   sync.Once
	server *ensemble.Ensemble
	err    error
}

// sharedZooKeeper returns a standalone server that runs until the tests end. Other tests use it at the same time, so a test
// must not stop it or depend on the children of its root.
func sharedZooKeeper(t *testing.T) *ensemble.Ensemble {
	t.Helper()
	testserver.NeedZooKeeper(t)
	shared.once.Do(func() { shared.server, shared.err = ensemble.Start(context.Background(), ensemble.Config{}) })
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	return shared.server
}

func stopSharedZooKeeper() error {
	if shared.server == nil {
		return nil
	}
	return shared.server.Stop()
}
