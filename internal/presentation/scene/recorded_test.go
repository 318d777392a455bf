package scene_test

import (
	"net"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/zookeeper/zkserver"
)

// A recorded client that watches its own queue may be a person at a prompt, or a program with several threads.
func TestRecordedClientIsNotDeadlocked(t *testing.T) {
	server := zkserver.New(zkcore.Options{ServerID: 1}, func(string) {})
	defer server.Close()
	server.Record(zkserver.RecordLimits{Events: 1000, Clients: 10, Locks: 10}, "")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	conn, _, err := gozk.Connect([]string{"127.0.0.1:2181"}, 20*time.Second, gozk.WithLogInfo(false),
		gozk.WithDialer(func(string, string, time.Duration) (net.Conn, error) { return server.Dial(), nil }))
	must(err)
	defer conn.Close()
	_, err = conn.Create("/lock", nil, 0, gozk.WorldACL(gozk.PermAll))
	must(err)
	for range 2 {
		_, err = conn.Create("/lock/lock-", nil, gozk.FlagEphemeral|gozk.FlagSequence, gozk.WorldACL(gozk.PermAll))
		must(err)
	}
	_, _, _, err = conn.ChildrenW("/lock")
	must(err)

	recorded, _ := server.Recorded()
	c := recorded.Cursor()
	c.Seek(recorded.Len())
	s := scene.NewLayout(recorded).At(c, 0)
	if want := "c1 is first in the queue, and has another znode in it."; s.Headline != want || s.Alarm || !s.Tree {
		t.Errorf("headline = %q, alarm = %v, tree = %v; want %q in a tree", s.Headline, s.Alarm, s.Tree, want)
	}
}
