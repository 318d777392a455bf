package agreement_test

import (
	"sync"
	"testing"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// installed remembers that the version of ZooKeeper has been accepted.
var installed struct {
	sync.Mutex
	isKnown bool
}

// requireKnownZooKeeper asks a temporary server for the installed version, because a comparison starts its own servers.
func requireKnownZooKeeper(t *testing.T) {
	t.Helper()
	testserver.NeedZooKeeper(t)
	installed.Lock()
	defer installed.Unlock()
	if installed.isKnown {
		return
	}
	server := testserver.ZooKeeper(t, ensemble.Config{})
	serverversion.ZooKeeper(t, server.Addrs()[0])
	if err := server.Stop(); err != nil {
		t.Fatal(err)
	}
	installed.isKnown = true
}
