package realzk_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/lock"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// An example cannot depend on ZooKeeper, so this test runs the functions that need it. It is the one test of the quick
// tier that starts servers.
func TestServersPlayTheExample(t *testing.T) {
	t.Parallel()
	servers := testserver.StartZooKeeper(t, ensemble.Config{Servers: 3})
	t.Run("lesson", func(t *testing.T) { testLessonOnBoth(t, servers.Addrs()) })
	t.Run("lock in Go", func(t *testing.T) { testLockInGo(t, servers.Addrs()) })
}

func testLockInGo(t *testing.T, addrs []string) {
	fake, err := runOnFake(t.Context(), workUnderLock)
	if err != nil {
		t.Fatal(err)
	}
	real, err := runOnEnsemble(tier.WaitContext(t), workUnderLock, addrs)
	if err != nil || !slices.Equal(real, fake) {
		t.Errorf("got %q, %v on real servers, want %q", real, err, fake)
	}
}

func TestExampleEndsIfItsLockIsWrong(t *testing.T) {
	for _, c := range []struct {
		name    string
		program clientProgram
		want    string
	}{
		{"error", func(lock.Env, zk.Client, func(string)) error { return errors.New("out of luck") }, "out of luck"},
		{"panic", func(lock.Env, zk.Client, func(string)) error { panic("on purpose") }, "panic: on purpose"},
		{"persistent znode", func(env lock.Env, client zk.Client, report func(string)) error {
			return workUnderLock(env, persistentClient{client}, report)
		}, `"c1 crashes"]`},
	} {
		if _, err := runOnFake(t.Context(), c.program); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want an error with %q", c.name, err, c.want)
		}
	}
}

// A persistentClient creates persistent znodes instead of ephemeral ones.
type persistentClient struct{ zk.Client }

func (c persistentClient) Create(path string, data []byte, mode zk.Mode, opts ...zk.CreateOption) (string, error) {
	if mode == zk.EphemeralSequential {
		mode = zk.PersistentSequential
	}
	return c.Client.Create(path, data, mode, opts...)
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
