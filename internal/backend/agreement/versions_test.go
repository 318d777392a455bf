package agreement_test

import (
	"testing"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// requireKnownZooKeeper asks a temporary server for the installed version, because a comparison starts its own servers.
func requireKnownZooKeeper(t *testing.T) {
	t.Helper()
	server := testserver.ZooKeeper(t, ensemble.Config{})
	serverversion.ZooKeeper(t, server.Addrs()[0])
	if err := server.Stop(); err != nil {
		t.Fatal(err)
	}
}
