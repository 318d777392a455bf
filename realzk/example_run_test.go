package realzk_test

import (
	"maps"
	"slices"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// An example cannot depend on ZooKeeper, so this test runs the functions that need it. It is the one test of the quick
// tier that starts a server.
func TestServersPlayTheExample(t *testing.T) {
	t.Parallel()
	cfg := ensemble.Config{Servers: 3}
	if tier.IsQuick(t) {
		cfg.Servers = 1
	}
	servers := testserver.StartZooKeeper(t, cfg)
	t.Run("lesson", func(t *testing.T) { testLessonOnBoth(t, servers.Addrs()) })
	t.Run("client", func(t *testing.T) { testClientOnBoth(t, servers.Addrs()) })
}

func testClientOnBoth(t *testing.T, addrs []string) {
	fake, err := joinOnFake(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if real, err := joinOnServers(tier.WaitContext(t), addrs); err != nil || real != fake {
		t.Errorf("got %q, %v on real servers, want %q", real, err, fake)
	}
}

func testLessonOnBoth(t *testing.T, addrs []string) {
	fake, real, err := playOnBoth(tier.WaitContext(t), "queue", addrs)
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
