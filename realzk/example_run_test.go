package realzk_test

import (
	"maps"
	"slices"
	"testing"

	"lockstep/internal/repotest/waittest"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
)

// The example is only compiled, because it needs ZooKeeper. This test runs its function. It is the one test of the quick
// tier that starts servers.
func TestServersPlayTheExample(t *testing.T) {
	t.Parallel()
	servers := ensembletest.Start(t, ensemble.Config{Servers: 3})
	fake, real, err := playOnBoth(waittest.Context(t), "queue", servers.Addrs())
	if err != nil {
		t.Fatal(err)
	}
	if !fake.OK() || !real.OK() || len(real.Acquired) == 0 {
		t.Errorf("expectations: fake %v, real %v", fake.Expectations, real.Expectations)
	}
	if !slices.Equal(fake.Acquired, real.Acquired) || !maps.Equal(fake.Requests, real.Requests) {
		t.Errorf("fake: %v, %v\nreal: %v, %v", fake.Acquired, fake.Requests, real.Acquired, real.Requests)
	}
}
