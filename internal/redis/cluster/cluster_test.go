package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/redis/redisconn"
	"lockstep/internal/repotest/redisclient"
	"lockstep/internal/repotest/tier"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newCluster(t *testing.T, cfg Config) *Cluster {
	t.Parallel()
	tier.Need(t, "a real Redis", CheckInstalled())
	c, err := New(cfg)
	must(t, err)
	t.Cleanup(func() {
		must(t, c.Close())
		if _, err := os.Stat(c.dir); !os.IsNotExist(err) {
			t.Errorf("%s remains: %v", c.dir, err)
		}
		if c.Restart(context.Background(), 0) == nil {
			t.Error("a closed cluster started a server")
		}
	})
	return c
}

func connect(t *testing.T, addr string) *redisclient.Client {
	client := redisclient.New(addr, redisclient.Options{})
	t.Cleanup(func() { client.Close() })
	return client
}

func TestFailover(t *testing.T) {
	c, ctx := newCluster(t, Config{Servers: 2, Sentinels: 1, Replicated: true, DownAfter: 2 * time.Second}), t.Context()
	must(t, c.Start(ctx))
	must(t, c.Pause(0))
	must(t, c.await(ctx, 1, func(replica query) bool { return replica("SET", "k", "v").Text == "OK" }))
	reply, err := connect(t, c.Addr(1)).Do("KEYS", "*")
	must(t, err)
	if keys := redisconn.Strings(reply); !slices.Equal(keys, []string{"k"}) {
		t.Errorf("the new master has keys %q", keys)
	}
}

func TestSentinelQuorum(t *testing.T) {
	c := newCluster(t, Config{Servers: 3, Sentinels: 3, Replicated: true})
	must(t, c.Start(t.Context()))
	reply, err := connect(t, c.Addr(5)).Do("sentinel", "ckquorum", MasterName)
	if !strings.HasPrefix(reply.Text, "OK 3 usable") {
		t.Errorf("got %q, %v", reply.Text, err)
	}
}

// A failover must not depend on how quickly a replica answers, so even a restarted sentinel keeps its INFO fresh.
func TestSentinelPollsEverySecond(t *testing.T) {
	c := newCluster(t, Config{Servers: 1, Sentinels: 1})
	must(t, c.Start(t.Context()))
	must(t, c.Kill(1))
	must(t, c.Restart(t.Context(), 1))
	reply, err := connect(t, c.Addr(1)).Do("SENTINEL", "DEBUG")
	must(t, err)
	if settings := redisconn.Strings(reply); !strings.Contains(strings.Join(settings, " ")+" ", "INFO-PERIOD 1000 ") {
		t.Errorf("the sentinel has the settings %q", settings)
	}
}

func TestRestartPersistence(t *testing.T) {
	for disk, want := range map[string]string{"never": "", "always": "v"} {
		t.Run(disk, func(t *testing.T) {
			c, ctx := newCluster(t, Config{Servers: 2, Disk: disk}), t.Context()
			must(t, c.Start(ctx))
			if got, err := connect(t, c.Addr(1)).Do("SET", "k", "v"); got.Text != "OK" || err != nil {
				t.Fatalf("SET returned %v, %v", got, err)
			}
			must(t, c.Kill(1))
			must(t, c.Restart(ctx, 1))
			if got, err := connect(t, c.Addr(1)).Do("GET", "k"); got.Text != want || err != nil {
				t.Errorf("got %q, %v; want %q", got.Text, err, want)
			}
		})
	}
}

func TestStartupErrorIncludesLog(t *testing.T) {
	err := newCluster(t, Config{Servers: 1, Options: []string{"no-such-option 1"}}).Start(t.Context())
	if !errors.Is(err, supervise.ErrExited) || !strings.Contains(err.Error(), "no-such-option") {
		t.Error(err)
	}
}

func TestFindsValkey(t *testing.T) {
	self, err := os.Executable()
	must(t, err)
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	for _, name := range []string{"valkey-server", "redis-server"} {
		must(t, os.Symlink(self, filepath.Join(dir, name)))
		if got, err := findProgram(); got != name {
			t.Errorf("findProgram() = %q, %v; want %s", got, err, name)
		}
	}
}
