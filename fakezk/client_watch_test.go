package fakezk_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// The expected events in this file are those that ZooKeeper's Java client gets from a server of the same version.

// watchEvents creates /a and runs a program. It lists the events of the watches that the program returns, with a
// semicolon between watches.
func watchEvents(t *testing.T, version string, program func(zk.PersistentWatcher) []zk.Watch) string {
	t.Helper()
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer w.Close()
	server := w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{Version: must(zk.ParseVersion(version))}))
	w.Start(server)
	var all []string
	w.Start(w.Add("c1", trace.Process, fakezk.NewProcess(func(p *fakezk.Process) {
		c := p.ZK().(zk.PersistentWatcher)
		must(c.Create("/a", nil, zk.Persistent))
		for i, watch := range program(c) {
			var events []string
			for p.Wait(watch, p.After(time.Second)) == zk.Source(watch) {
				events = append(events, watch.Event().String())
				if i > 0 { // only the first watch is persistent, and the others stay fired
					break
				}
			}
			all = append(all, strings.Join(events, ", "))
		}
	}, []trace.Node{server}, 6*time.Second)))
	if err := w.RunFor(t.Context(), time.Minute); err != nil {
		t.Fatal(err)
	}
	return strings.Join(all, "; ")
}

func TestRemovedWatchesFire(t *testing.T) {
	const (
		plain, recursive = zk.WatchPersistent, zk.WatchPersistentRecursive
		allRemoved       = "PersistentWatchRemoved /a; DataWatchRemoved /a; ChildWatchRemoved /a"
		oneTimeKept      = "PersistentWatchRemoved /a; DataChanged /a; ChildrenChanged /a"
	)
	for _, test := range []struct {
		version string
		mode    zk.AddWatchMode
		remove  zk.WatcherType
		want    string
	}{
		{"3.9", plain, zk.WatcherPersistent, oneTimeKept},
		{"3.9", recursive, zk.WatcherPersistentRecursive, oneTimeKept},
		{"3.9", plain, zk.WatcherData, "DataChanged /a, ChildrenChanged /a; DataWatchRemoved /a; ChildrenChanged /a"},
		{"3.9", recursive, zk.WatcherChildren, "DataChanged /a, Created /a/b; DataChanged /a; ChildWatchRemoved /a"},
		{"3.9", plain, zk.WatcherAny, allRemoved},
		{"3.8.0", recursive, zk.WatcherAny, allRemoved},
		{"3.8.0", plain, zk.WatcherData, "ChildrenChanged /a; DataWatchRemoved /a; ChildrenChanged /a"},
	} {
		got := watchEvents(t, test.version, func(c zk.PersistentWatcher) []zk.Watch {
			_, _, data, _ := c.GetW("/a")
			_, children, _ := c.ChildrenW("/a")
			persistent := must(c.AddWatch("/a", test.mode))
			if err := c.RemoveWatches("/a", test.remove); err != nil {
				t.Error(err)
			}
			must(c.Set("/a", nil, -1))
			must(c.Create("/a/b", nil, zk.Persistent))
			return []zk.Watch{persistent, data, children}
		})
		if got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestRecursiveWatchIgnoresChildEvents(t *testing.T) {
	got := watchEvents(t, "3.9", func(c zk.PersistentWatcher) []zk.Watch {
		recursive := must(c.AddWatch("/a", zk.WatchPersistentRecursive))
		_, children, _ := c.ChildrenW("/a")
		must(c.Create("/a/b", nil, zk.Persistent))
		return []zk.Watch{recursive, children}
	})
	if want := "Created /a/b; ChildrenChanged /a"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
