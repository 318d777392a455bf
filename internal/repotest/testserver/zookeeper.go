package testserver

import (
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// This file starts real ZooKeeper servers for tests.

// StartZooKeeper starts servers and stops them when the test ends. It calls [RequireZooKeeper] first, and fails the test if the servers
// do not start.
func StartZooKeeper(t testing.TB, cfg ensemble.Config) *ensemble.Ensemble {
	t.Helper()
	RequireZooKeeper(t)
	e, err := ensemble.Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Stop(); err != nil {
			t.Error(err)
		}
	})
	return e
}

// RequireZooKeeper skips or fails the test, as [tier.NeedInstalled] does, if ZooKeeper or Java is not installed.
func RequireZooKeeper(t testing.TB) {
	t.Helper()
	_, err := ensemble.Find()
	tier.NeedInstalled(t, "a real ZooKeeper", err)
}
