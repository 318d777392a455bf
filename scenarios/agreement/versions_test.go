package agreement_test

import (
	"testing"

	"lockstep/fakeredis/redistest"
	"lockstep/internal/real/serverversion"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
)

// A comparison starts its servers itself, so these functions ask a temporary server for the installed version.

func requireKnownZooKeeper(t *testing.T) {
	t.Helper()
	server := ensembletest.Start(t, ensemble.Config{})
	serverversion.ZooKeeper(t, server.Addrs()[0])
	if err := server.Stop(); err != nil {
		t.Fatal(err)
	}
}

func requireKnownRedis(t *testing.T) {
	t.Helper()
	server := redistest.Start(t)
	serverversion.Redis(t, server.Addr)
	server.Stop(t)
}
