package zkserver

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"testing/synctest"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

func TestBannerOfDefaultVersion(t *testing.T) {
	const want = "3.8.0-lockstep, built on 02/25/2022 08:49 UTC"
	if got := zk.V380.Banner(); got != want {
		t.Errorf("got %q, want the released %q", got, want)
	}
}

// A client with a persistent watch sets a one-time watch before the first two of four changes.
func TestOneTimeWatchBesidePersistentWatch(t *testing.T) {
	for _, c := range []struct {
		version          zk.Version
		events, warnings int
		recordedWatches  string
	}{
		{version: zk.V380, events: 2, warnings: 1, recordedWatches: "[]"},
		{version: zk.V39, events: 4, warnings: 0, recordedWatches: fmt.Sprint([]trace.WatchKind{trace.PersistentWatch})},
	} {
		synctest.Test(t, func(t *testing.T) {
			var lines []string
			s := New(zkcore.Options{Version: c.version}, func(text string) { lines = append(lines, text) })
			defer s.Close()
			s.Record(RecordLimits{Events: math.MaxInt, Clients: math.MaxInt, Locks: math.MaxInt}, "")
			client := connect(t, s.Dial(), wire.ConnectReply{})
			get, set := &wire.GetDataRequest{Path: "/w", Watch: true}, &zk.SetDataRequest{Path: "/w", Version: zk.AnyVersion}
			for _, r := range []zk.Request{ephemeral("/w"), &wire.AddWatchRequest{Path: "/w"}, get, set, get, set, set, set} {
				client.want(r.Op().String(), client.roundTrip(r), "ok")
			}
			if len(client.events) != c.events {
				t.Errorf("%v: got the events %q, want %d", c.version, client.events, c.events)
			}
			warnings := strings.Count(strings.Join(lines, "\n"), "persistent watch on /w, because ZooKeeper 3.8.0 lets getData")
			if warnings != c.warnings {
				t.Errorf("%v: logged %q, want %d warnings", c.version, lines, c.warnings)
			}
			var recorded []trace.WatchKind
			s.do(func() {
				for key := range s.recorder.trace.Head().Watches {
					recorded = append(recorded, key.Kind)
				}
			})
			client.want("recorded watches", fmt.Sprint(recorded), c.recordedWatches)
		})
	}
}
