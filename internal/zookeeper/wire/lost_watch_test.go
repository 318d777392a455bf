package wire_test

import (
	"fmt"
	"slices"
	"testing"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// eventLog is a zkcore.Sink that lists the events, without their zxids.
type eventLog []string

func (l *eventLog) Event(_ int64, e zk.Event) { *l = append(*l, e.String()) }
func (l *eventLog) Expiring(int64)            {}

// eventsAfter sends requests to a new server with the znode /w, and returns the paths reported as lost. It then uses
// up any one-time watches, and returns the events of further changes at and below /w.
func eventsAfter(v zk.Version, requests ...zk.Request) (events eventLog, lost []string) {
	core := zkcore.New(zkcore.Options{Version: v})
	session, _ := core.Connect(0, &wire.ConnectRequest{})
	send := func(r zk.Request) zk.Error {
		header, _, _ := core.Request(0, session.Session, 1, r, &events)
		return header.Err
	}
	send(zk.NewCreate("/w", nil, zk.Persistent, nil, 0))
	watches := wire.PersistentWatches{}
	for _, r := range requests {
		lost = append(lost, watches.Update(r, send(r))...)
	}
	for _, child := range []string{"/w/a", "/w/b"} {
		events = nil
		send(&zk.SetDataRequest{Path: "/w", Version: zk.AnyVersion})
		send(zk.NewCreate(child, nil, zk.Persistent, nil, 0))
		send(&zk.DeleteRequest{Path: child, Version: zk.AnyVersion})
	}
	return events, lost
}

// A loss is reported exactly if 3.8.0 delivers other events than 3.9, which keeps every watch.
func TestLossMatchesCore(t *testing.T) {
	requests := []zk.Request{
		&wire.ExistsRequest{Path: "/w"},
		&wire.ExistsRequest{Path: "/w", Watch: true},
		&wire.ExistsRequest{Path: "/w/a", Watch: true},
		&wire.GetDataRequest{Path: "/w"},
		&wire.GetDataRequest{Path: "/w", Watch: true},
		&wire.GetChildrenRequest{Path: "/w"},
		&wire.GetChildrenRequest{Path: "/w", Watch: true},
		&wire.AddWatchRequest{Path: "/w", Mode: zk.WatchPersistent},
		&wire.AddWatchRequest{Path: "/w", Mode: zk.WatchPersistentRecursive},
		&wire.AddWatchRequest{Path: "/w", Mode: 7},
		&wire.RemoveWatchesRequest{Path: "/w", Type: zk.WatcherData},
		&wire.RemoveWatchesRequest{Path: "/w", Type: zk.WatcherChildren},
		&wire.RemoveWatchesRequest{Path: "/w", Type: zk.WatcherAny},
		&wire.SetWatchesRequest{Code: zk.OpSetWatches2, Persistent: []string{"/w"}},
		&wire.SetWatchesRequest{Code: zk.OpSetWatches2, Recursed: []string{"/w"}},
	}
	for _, mode := range []zk.AddWatchMode{zk.WatchPersistent, zk.WatchPersistentRecursive} {
		add := &wire.AddWatchRequest{Path: "/w", Mode: mode}
		for _, r := range requests {
			for _, order := range [][]zk.Request{{add, r}, {r, add}} {
				old, lost := eventsAfter(zk.V380, order...)
				kept, _ := eventsAfter(zk.V39, order...)
				if differ := !slices.Equal(old, kept); differ != (len(lost) > 0) {
					t.Errorf("%#v, %#v: lost %q, but 3.8.0 delivers %q and 3.9 %q", order[0], order[1], lost, old, kept)
				}
			}
		}
	}
}

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"3.8": "3.8.0", "3.8.0": "3.8.0", "3.9": "3.9", "3.9.3": "3.9",
		"": "error", "3": "error", "3.8.4": "error", "3.90": "error", "v3.9": "error", "localhost:2181": "error",
	} {
		v, err := zk.ParseVersion(text)
		got := fmt.Sprint(v)
		if err != nil {
			got = "error"
		}
		if got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
