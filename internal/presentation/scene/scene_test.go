package scene_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

func eachStep(rec *scenarios.Recording, visit func(scenarios.Step, *trace.Cursor, *scene.Scene)) {
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		visit(step, c, layout.WithCalls(c, step.From, playback.CountedBefore(rec, step.From)))
	}
}

type relation struct {
	client trace.Node
	path   string
}

func edges(s *scene.Scene, kind scene.EdgeKind) map[relation]bool {
	all := map[relation]bool{}
	for _, e := range s.Edges {
		if e.Kind == kind {
			all[relation{s.Clients[e.Client].Node, s.Entries[e.Entry].Path}] = true
		}
	}
	return all
}

func TestEveryStepMatchesTrace(t *testing.T) {
	for _, name := range scenarios.Names() {
		t.Run(name, func(t *testing.T) {
			positions := map[string]string{}
			eachStep(uitest.Record(t, name), func(step scenarios.Step, c *trace.Cursor, s *scene.Scene) {
				checkOwners(t, c, s)
				checkWatches(t, c, s)
				checkRecipients(t, step, c, s)
				checkHolders(t, c, s)
				checkPositions(t, s.AsRow(), positions)
				if text := s.Text(); t.Failed() {
					t.Fatalf("after event %d: %s", step.End, text)
				}
			})
		})
	}
}

func checkOwners(t *testing.T, c *trace.Cursor, s *scene.Scene) {
	state, shown, want := c.State(), view.ServersAt(c).Shown, map[relation]bool{}
	for at, z := range state.Znodes {
		switch {
		case at.Server != shown:
		case z.Owner != 0 && z.Owner != state.Procs[z.Creator].Session: // an old session owns it
		case z.Owner != 0:
			want[relation{state.Client(z.Owner), at.Path}] = true
		case z.Creator == trace.NoNode || state.Procs[z.Creator].LatestHold.Lock == "": // its creator has requested no lock
		case z.Children == 0 && z.Pzxid <= z.Czxid && c.Trace().EnclosingLock(zk.Parent(at.Path)) != "":
			want[relation{z.Creator, at.Path}] = true
		}
	}
	for at, key := range state.Keys {
		isAborted := key.Kind.Transient() && state.Procs[at.Server].Health == trace.Crashed
		if slices.Contains(view.Masters(state), at.Server) && !isAborted {
			for _, n := range c.Trace().Owners(key) {
				want[relation{n, keyPath(c, at.Name, n)}] = true
			}
		}
	}
	if got := edges(s, scene.Owns); !maps.Equal(got, want) {
		t.Errorf("owners = %v, want %v", got, want)
	}
}

// keyPath returns the path of the entry for a client's key. Independent masters can store one key for different clients.
func keyPath(c *trace.Cursor, key string, owner trace.Node) string {
	if len(view.Masters(c.State())) > 1 {
		return key + " " + c.Trace().Name(owner)
	}
	return key
}

func checkWatches(t *testing.T, c *trace.Cursor, s *scene.Scene) {
	state, want := c.State(), map[relation]bool{}
	for w := range state.Watches {
		if state.Procs[w.Server].Health != trace.Crashed {
			want[relation{state.Client(w.Session), w.Path}] = true
		}
	}
	hasCrashedServer := slices.ContainsFunc(view.ServersAt(c).Nodes, func(n trace.Node) bool { return state.Procs[n].Health == trace.Crashed })
	for n, p := range state.Procs {
		// A watch that its server has lost is drawn until the client notices that it is disconnected.
		believesInWatch := p.Waits() && view.IsZnode(p.WaitOn) && p.ConnState == trace.Connected && p.Health != trace.Crashed
		_, exists := state.Znodes[trace.ZnodeKey{Server: view.ServersAt(c).Shown, Path: p.WaitOn}]
		if hasCrashedServer && believesInWatch && exists && state.Sessions[p.Session].State == trace.SessionOpen {
			want[relation{trace.Node(n), p.WaitOn}] = true
		}
		for at, key := range state.Keys {
			if p.Waits() && p.WaitOn != "" && len(c.Trace().Owners(key)) > 0 { // subscribed to a channel
				want[relation{trace.Node(n), at.Name}] = true
			}
		}
	}
	if got := edges(s, scene.Watches); !maps.Equal(got, want) {
		t.Errorf("watches = %v, want %v", got, want)
	}
}

func checkRecipients(t *testing.T, step scenarios.Step, c *trace.Cursor, s *scene.Scene) {
	notified, awaited := map[trace.Node]bool{}, map[trace.Node]bool{}
	for n := step.From; n < step.End; n++ {
		e := c.At(n)
		if slices.Contains(c.Trace().Summary().Landmarks, trace.Landmark{Event: n, At: e.At, Kind: trace.ReleasedMark, Node: e.Node}) {
			clear(notified)
		}
		if e.Kind == trace.Recv && e.Msg.Class == trace.Notice {
			notified[e.Node] = true
		}
	}
	var got, want [][2]trace.Node
	for _, n := range slices.Sorted(maps.Keys(c.State().InFlight)) {
		e := c.At(n)
		if class := e.Msg.Class; class.IsLockTraffic() || class == trace.Peer || class == trace.Access || class == trace.Accessed {
			want = append(want, [2]trace.Node{e.Node, e.Peer})
			canArrive := !c.State().Links[trace.NewLinkKey(e.Node, e.Peer)].Partitioned && c.State().Procs[e.Peer].Health == trace.Alive
			if class == trace.Notice && canArrive && !reportsOverwrittenData(c, e) {
				notified[e.Peer], awaited[e.Peer] = true, true
			}
		}
	}
	for _, m := range s.Messages {
		got = append(got, [2]trace.Node{m.From, m.To})
	}
	if !slices.Equal(got, want) {
		t.Errorf("messages = %v, want %v", got, want)
	}
	for _, client := range s.Clients {
		// A client that has handled its notification and waits again is only a waiter.
		waitsAgain := client.State == scene.Waiting && !awaited[client.Node]
		if client.Notified != (notified[client.Node] && !waitsAgain) {
			t.Errorf("%s: Notified = %v", client.Name, client.Notified)
		}
	}
}

// reportsOverwrittenData reports whether a notification is about data that its server has changed again since.
func reportsOverwrittenData(c *trace.Cursor, notice trace.Event) bool {
	if notice.Msg.Op != trace.Set {
		return false
	}
	then := c.Trace().Cursor()
	then.Seek(notice.N + 1)
	key := trace.ZnodeKey{Server: notice.Node, Path: notice.Msg.Path}
	return c.State().Znodes[key].Version > then.State().Znodes[key].Version
}

func checkHolders(t *testing.T, c *trace.Cursor, s *scene.Scene) {
	conflict := false
	for _, client := range s.Clients {
		conflict = conflict || client.Conflict
		if (client.State == scene.Holding || client.State == scene.Stale) != c.State().Procs[client.Node].IsHolder() {
			t.Errorf("%s: State = %v", client.Name, client.State)
		}
	}
	if conflict != c.Trace().ExceedsPermits(c.State().Procs) || conflict && !s.Alarm {
		t.Errorf("conflict = %v, alarm = %v", conflict, s.Alarm)
	}
}

func checkPositions(t *testing.T, s *scene.Scene, earlier map[string]string) {
	taken := map[string]bool{}
	displaced := map[string]bool{} // directories in which a znode has left its owner's column to keep the queue in order
	for _, edge := range s.Edges {
		if e := s.Entries[edge.Entry]; edge.Kind == scene.Owns && !e.Shared && e.Slot != edge.Client {
			displaced[zk.Parent(e.Path)] = true
		}
	}
	for _, e := range s.Entries {
		for _, other := range s.Entries {
			if a, b := zk.SequenceNumber(e.Path), zk.SequenceNumber(other.Path); a != "" && a < b && zk.Parent(e.Path) == zk.Parent(other.Path) &&
				slices.Compare([]int{e.Slot, e.Row}, []int{other.Slot, other.Row}) >= 0 {
				t.Errorf("%s is not to the left of %s", e.Path, other.Path)
			}
		}
		at := fmt.Sprint(e.Shared, e.Slot, e.Row, s.SharedSlots, s.PrivateRows)
		if was, seen := earlier[e.Path]; taken[at] || seen && was != at && !displaced[zk.Parent(e.Path)] {
			t.Errorf("%s is at %s (taken: %v), and was at %s", e.Path, at, taken[at], was)
		}
		taken[at], earlier[e.Path] = true, at
	}
}

func TestNotificationsPerRelease(t *testing.T) {
	for lesson, want := range map[string]int{"herd": 99, "queue": 1} {
		maxNotified := 0
		eachStep(uitest.Record(t, lesson, "n", "100"), func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
			maxNotified = max(maxNotified, len(edges(s, scene.Notifies)))
		})
		if maxNotified != want {
			t.Errorf("%s: at most %d clients are notified, want %d", lesson, maxNotified, want)
		}
	}
}

func TestTextAlternative(t *testing.T) {
	for lesson, want := range map[string]string{
		"herd":             "c1 holds the lock. Next to wake: c2, c3, c4 and c5.",
		"queue":            "lock-1: ephemeral. c2 owns it. c3 watches it.",
		"crash-persistent": "only a client can delete",
		"crash-ephemeral":  "Its session times out in",
		"session-expiry":   "2 HOLDERS: c1 and c2",
		"redis-failover":   "r1: master, key: A. r2: replica, no key.",
		"two-locks":        "DEADLOCK",
	} {
		var all strings.Builder
		eachStep(uitest.Record(t, lesson), func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) { fmt.Fprintln(&all, s.Text()) })
		if !strings.Contains(all.String(), want) {
			t.Errorf("%s: no step contains %q:\n%s", lesson, want, &all)
		}
	}
}
