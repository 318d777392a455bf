package topology

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

// randomScene returns a scene that no lesson has: any client may own or watch any entry.
func randomScene(random *rand.Rand) *scene.Scene {
	s := &scene.Scene{Service: "ZooKeeper", Vacancy: "no znodes", SharedColumns: random.IntN(3)}
	states := []scene.State{scene.Idle, scene.Active, scene.Waiting, scene.Holding, scene.Stale, scene.Crashed}
	names := []string{"c", "worker-", "客户端"}
	if random.IntN(2) == 0 {
		s.Account = &view.Account{Holds: 120, Due: 120 + 50*random.Int64N(2)}
		s.MaxToken = "max token 4294967298"
	}
	for i := range 1 + random.IntN(7) {
		c := scene.Client{Node: trace.Node(i), Name: fmt.Sprint(names[random.IntN(len(names))], i+1), State: states[random.IntN(len(states))],
			Label: "STALE HOLDER", Brief: "STALE", Expired: random.IntN(3) == 0, CutOff: random.IntN(9) == 0}
		if s.Account != nil {
			c.Token = "token 4294967297"
			s.Account.Shares = append(s.Account.Shares,
				view.AccountUsage{Node: c.Node, Read: 100, Wrote: 150 * random.Int64N(2), Lost: 50 * random.Int64N(2), Refused: random.IntN(5) == 0})
		}
		s.Clients = append(s.Clients, c)
	}
	for i := range 1 + random.IntN(7) {
		s.Servers = append(s.Servers, scene.Server{Node: trace.Node(100 + i), Name: fmt.Sprint("zk", i+1), Label: "follower",
			Down: random.IntN(5) == 0, Note: strings.Repeat("key: c1", random.IntN(2))})
	}
	kinds := []scene.EdgeKind{scene.Owns, scene.Watches, scene.Suspended, scene.Polls, scene.Notifies}
	for i := range random.IntN(12) {
		e := scene.Entry{Path: fmt.Sprintf("/lock/lock-%010d", i), Name: fmt.Sprint("lock-", i), Label: "ephemeral",
			Slot: random.IntN(len(s.Clients)), Missing: random.IntN(6) == 0}
		if random.IntN(5) == 0 {
			e.Path, e.Shared, e.Slot = fmt.Sprint("/a-long-shared-name-", i), true, s.SharedSlots
			e.Name = e.Path
			s.SharedSlots++
		}
		s.Entries = append(s.Entries, e)
		for range random.IntN(3) {
			s.Edges = append(s.Edges, scene.Edge{Kind: kinds[random.IntN(len(kinds))], Client: random.IntN(len(s.Clients)), Entry: i})
		}
	}
	return s
}

func TestRandomScenesFit(t *testing.T) {
	tier.Slow(t)
	seeds := tier.Sample(t, 400, tier.Range(1, 2000), "scenes")
	routed := 0
	for _, seed := range seeds {
		random := rand.New(rand.NewPCG(uint64(seed), 2))
		s, w := randomScene(random), minWidth+random.IntN(130)
		draw(t, s, uitest.TruncationLook(), w, PaneHeight(w, Compact))
		draw(t, s, uitest.TruncationLook(), w, PaneHeight(w, Boxed))
		if checkWires(t, s, w) {
			routed++
		}
	}
	if routed < len(seeds)/4 {
		t.Errorf("only %d scenes have wires to check", routed)
	}
}

// The clients of a game keep their declared order, whichever of them joins the queue first.
func TestQueueReadsFromLeftToRight(t *testing.T) {
	s := &scene.Scene{
		Clients: []scene.Client{{Node: 1, Name: "c1"}, {Node: 2, Name: "c2"}},
		Entries: []scene.Entry{{Path: "/lock/lock-0000000000", Name: "lock-0", Slot: 1}, {Path: "/lock/lock-0000000001", Name: "lock-1"}},
		Edges:   []scene.Edge{{Kind: scene.Owns, Client: 1}, {Kind: scene.Watches}, {Kind: scene.Owns, Entry: 1}},
	}
	_, text := draw(t, s, uitest.TruncationLook(), 80, PaneHeight(80, Compact))
	if strings.Index(text, "lock-0") > strings.Index(text, "lock-1") || strings.Index(text, "c1") > strings.Index(text, "c2") {
		t.Errorf("the znodes or the clients are out of order:\n%s", text)
	}
	if !checkWires(t, s, 80) {
		t.Errorf("the wires are missing:\n%s", text)
	}
}
