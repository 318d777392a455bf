package pane_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/scenarios"
	"lockstep/zk"
)

// The player's panes and the l command of --step agree about a recorded single-znode lock.
func TestRecordedSingleZnodeLock(t *testing.T) {
	server := zkserver.New(zkcore.Options{ServerID: 1}, func(string) {})
	defer server.Close()
	server.Record(zkserver.RecordLimits{Events: 1000, Clients: 10, Locks: 10}, "ready")
	for _, req := range []zk.Request{zk.NewCreate("/leader", nil, zk.Ephemeral, nil, 0), &wire.ExistsRequest{Path: "/leader", Watch: true}} {
		client, err := new(zkclient.Dialer).Open(t.Context(), server.Dial(), wire.ConnectRequest{Timeout: 40_000}, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer client.Disconnect()
		if _, _, err := client.Do(req); err != nil {
			t.Fatal(err)
		}
	}
	recorded, _ := server.Recorded()
	rec := scenarios.FromCapture(recorded, 2*time.Second, nil)
	m := uitest.At(rec, len(rec.Beats))
	for name, text := range map[string]string{
		"queue":  uitest.Text(pane.NewQueue().View(m, 80, 4)),
		"znodes": uitest.Text(pane.NewZnodes().View(m, 80, 4)),
		"--step": m.Narrator.Status(m.Cursor),
	} {
		if holder := strings.Index(text, "c1"); holder < 0 || strings.Index(text, "c2") < holder {
			t.Errorf("%s does not show holder c1 and then waiter c2:\n%s", name, text)
		}
	}
}
