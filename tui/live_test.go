package tui

import (
	"net"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	gozk "github.com/go-zookeeper/zk"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/scenarios"
)

// serverRun adapts a server to the [LiveRun] interface.
type serverRun struct{ *zkserver.Server }

func (s serverRun) Look() (*scenarios.Recording, bool, error) {
	t, full := s.Recorded()
	return scenarios.FromCapture(t, 2*time.Second, nil), full, nil
}

type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// The live view shows real clients as they queue. If the user steps back, the view stays there while the clients
// continue.
func TestWatchClients(t *testing.T) {
	s := zkserver.New(zkcore.Options{ServerID: 1}, func(text string) { t.Log(text) })
	defer s.Close()
	s.Record(zkserver.RecordLimits{Events: 10_000, Clients: 10, Locks: 10}, "Clients are awaited.")
	client := func() *gozk.Conn {
		c, _, err := gozk.Connect([]string{"127.0.0.1:2181"}, 20*time.Second, gozk.WithLogger(discardLogger{}),
			gozk.WithDialer(func(string, string, time.Duration) (net.Conn, error) { return s.Dial(), nil }))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		return c
	}
	enqueue := func(c *gozk.Conn) string {
		path, err := c.Create("/jobs/lock-", nil, gozk.FlagEphemeral|gozk.FlagSequence, gozk.WorldACL(gozk.PermAll))
		if err != nil {
			t.Fatal(err)
		}
		return path
	}
	d := &driver{t, Watch(t.Context(), serverRun{s}, Options{NoQuiz: true}), false}
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	d.press("x", "Clients are awaited.", "no requests yet", "● live")
	refresh := func(want ...string) {
		t.Helper()
		d.App.Update(refreshMsg{d.top().(*livePlayer)}) // normally sent by a timer
		for _, w := range want {
			if screen := uitest.Plain(d.View()); !strings.Contains(screen, w) {
				t.Fatalf("there is no %q:\n%s", w, screen)
			}
		}
	}

	first := client()
	if _, err := first.Create("/jobs", nil, 0, gozk.WorldACL(gozk.PermAll)); err != nil {
		t.Fatal(err)
	}
	path := enqueue(first)
	refresh("c1  lock-0  is first in line")
	second := client()
	enqueue(second)
	_, _, deleted, err := second.GetW(path)
	if err != nil {
		t.Fatal(err)
	}
	refresh("c1  lock-0  is first in line", "c2  lock-1  waits for c1")

	d.press("left", "c2 is the client at")
	if err := first.Delete(path, 0); err != nil {
		t.Fatal(err)
	}
	receive(t, "the watch to fire", deleted)
	refresh("c2 is the client at", "c1  lock-0  is first in line")
	d.press("end", "c2  lock-1  is first in line", "the znode lock-0 was deleted.")

	d.press("T", "c2 is first in the queue.", "lock-0000000001", "FIRST")
	d.press("T")
	d.press("f")
	d.press("end", "the server", "c crash zk")
	d.press("2", "c2 is first in line", "e expire c2")
	d.press("e", "has expired")
	refresh("✗ expire c2", "the queue is empty")
}
