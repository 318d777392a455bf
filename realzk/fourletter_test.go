package realzk_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
)

// The reported statistics are the same whether the server allows all four-letter commands or only srvr, which is
// ZooKeeper's default.
func TestServersReportStats(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{TickTime: tick})
	for _, allowed := range []string{"*", "srvr"} {
		t.Run(allowed, func(t *testing.T) {
			restartWithWhitelist(t, e, allowed)
			d := newWorld(t, realzk.Config{Servers: e.Addrs(), Processes: clientNames(3), Program: contender("queue"), Ask: true})
			for _, name := range clientNames(3) {
				d.start(name)
				d.settle()
			}
			var got trace.ServerStatus
			want := trace.ServerStatus{Mode: trace.StandaloneMode, Clients: "0 1 2", Watches: 2, Sessions: 3, Owners: 3}
			for range 50 {
				got = d.Trace().Head().ServerStatuses[d.Trace().Server()]
				got.At = 0
				if got == want {
					return
				}
				if err := d.RunFor(t.Context(), 100*time.Millisecond); err != nil {
					t.Fatal(err)
				}
			}
			t.Errorf("the server reports %+v, want %+v", got, want)
		})
	}
}

// restartWithWhitelist restarts the server with a different 4lw.commands.whitelist.
func restartWithWhitelist(t *testing.T, e *ensemble.Ensemble, allowed string) {
	t.Helper()
	config := filepath.Join(e.Dir(), "server1", "zoo.cfg")
	text, err := os.ReadFile(config)
	if err == nil {
		text = regexp.MustCompile(`(?m)^(4lw\.commands\.whitelist=).*$`).ReplaceAll(text, []byte("${1}"+allowed))
		err = os.WriteFile(config, text, 0o600)
	}
	if err == nil {
		err = e.Kill(0)
	}
	if err == nil {
		err = e.Restart(t.Context(), 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	// Open a session to test readiness, because the whitelist may forbid the commands that report it.
	tier.Eventually(t, "the restarted server to accept a session", func() bool {
		w, err := realzk.New(t.Context(), realzk.Config{Servers: e.Addrs(), Processes: clientNames(1), Program: emptyProgram, Locks: map[string]int{"/": 1}, Timeout: timeout})
		if err == nil {
			w.Close()
		}
		return err == nil
	})
}
