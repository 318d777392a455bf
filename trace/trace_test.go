package trace

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/trace/fault"
)

// addRandomEvents appends up to the given number of random events, with random changes.
func addRandomEvents(r *rapid.T, t *Trace, events int) {
	var sends []int
	node := func(label string) Node { return Node(rapid.IntRange(0, len(t.Nodes)-1).Draw(r, label)) }
	at := t.End()
	for range events {
		at += Time(rapid.Int64Range(0, 1e9).Draw(r, "after"))
		e := Event{At: at, Kind: EventKind(rapid.IntRange(0, int(numKinds)-1).Draw(r, "kind")), Node: node("node"), Peer: node("peer"),
			Cause: rapid.IntRange(-1, t.Len()-1).Draw(r, "cause")}
		switch {
		case e.Kind == Send:
			e.Msg = Msg{Class: Class(rapid.IntRange(0, int(numClasses)-1).Draw(r, "class")),
				Op: Op(rapid.IntRange(0, int(numOps)-1).Draw(r, "op")), Path: rapid.SampledFrom([]string{"", "/a", "/b"}).Draw(r, "path"),
				Err: rapid.SampledFrom([]string{"", "NoNode"}).Draw(r, "err"), Zxid: rapid.Int64Range(0, 9).Draw(r, "zxid"),
				Again: rapid.Bool().Draw(r, "again"), Purpose: Purpose(rapid.IntRange(0, int(numPurposes)-1).Draw(r, "purpose")), Number: rapid.Int64Range(-1, 1).Draw(r, "number"),
				About: node("about"), Mode: ZnodeMode(rapid.IntRange(0, 2).Draw(r, "mode")), New: rapid.Bool().Draw(r, "new")}
			sends = append(sends, t.Len())
		case e.Kind.HasMsg():
			if len(sends) == 0 {
				continue
			}
			e.Cause = sends[0]
			sends = sends[1:]
		case e.Kind == Fault:
			e.Fault, e.By = fault.Kind(rapid.IntRange(0, 10).Draw(r, "fault")), time.Duration(rapid.Int64Range(0, 9).Draw(r, "by"))
		case e.Kind == Work:
			e.Work = WorkInfo{Kind: WorkKind(rapid.IntRange(0, int(numWorkKinds)-1).Draw(r, "work")), About: node("about"), Number: int64(node("number"))}
		default:
			e.Text = rapid.SampledFrom([]string{"", "text"}).Draw(r, "text")
		}
		t.Add(&e)
		for range rapid.IntRange(0, 3).Draw(r, "changes") {
			path := rapid.SampledFrom([]string{"/a", "/b", "/c"}).Draw(r, "changed")
			n := rapid.Int64Range(0, 2).Draw(r, "value")
			switch rapid.IntRange(0, 7).Draw(r, "register") {
			case 0:
				t.SetProc(node("proc"), Proc{Phase: ProcPhase(n), Health: Health(n), WaitOn: path, Session: n, Since: at})
			case 1:
				t.SetZnode(node("server"), path, Znode{Mode: ZnodeMode(n), Owner: n << 40, Creator: Node(n), Czxid: n, Mzxid: 2 * n, Pzxid: 3 * n})
			case 2:
				t.SetWatch(WatchKey{node("server"), n, path, DataWatch}, rapid.Bool().Draw(r, "armed"))
			case 3:
				t.SetSession(n, Session{State: SessionState(n), Deadline: at})
			case 4:
				t.SetLink(NewLinkKey(node("a"), node("b")), Link{Partitioned: n == 1, Delay: Time(n)})
			case 5:
				t.SetKey(node("server"), path, rapid.SampledFrom([]Key{{}, {StringKey, "t", node("owner"), at}, {HashKey, "f=1", NoNode, Forever}}).Draw(r, "key"))
			case 7:
				t.SetServerStatus(node("server"), rapid.SampledFrom([]ServerStatus{{}, {Mode: Refuses, Reason: "not now", At: at}, {Mode: LeaderMode, Clients: "0", Watches: 1, Listing: `{"/a":1}`}}).Draw(r, "report"))
			case 6:
				t.SetServerRole(node("server"), rapid.SampledFrom([]ServerRole{{}, {Leading, NoNode}, {Replica, node("of")}}).Draw(r, "role"))
			}
		}
	}
}

func newRandomTrace(r *rapid.T, maxEvents int) *Trace {
	t := New(true)
	t.AddNode("a", Process)
	t.AddNode("b", Process)
	t.AddNode("zk", Server)
	addRandomEvents(r, t, rapid.IntRange(0, maxEvents).Draw(r, "events"))
	return t
}

// Moving a cursor to the end must produce the writer's state. Seeking and moving backwards must produce the same states
// as moving forwards.
func TestCursorReplaysState(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		tr := newRandomTrace(r, 300)
		var states []string
		c := tr.Cursor()
		for {
			states = append(states, fmt.Sprint(*c.State()))
			if _, ok := c.Next(); !ok {
				break
			}
		}
		if got, want := states[tr.Len()], fmt.Sprint(*tr.Head()); got != want {
			r.Fatalf("at the end\n got %s\nhead %s", got, want)
		}
		for range 20 {
			c.Seek(rapid.IntRange(0, tr.Len()).Draw(r, "seek"))
			if got := fmt.Sprint(*c.State()); got != states[c.N()] {
				r.Fatalf("at %d\n got %s\nwant %s", c.N(), got, states[c.N()])
			}
		}
		for {
			if _, ok := c.Prev(); !ok {
				break
			}
			if got := fmt.Sprint(*c.State()); got != states[c.N()] {
				r.Fatalf("back at %d\n got %s\nwant %s", c.N(), got, states[c.N()])
			}
		}
	})
}

// A clone starts with the same events, and later writes to either trace do not affect the other.
func TestCloneIsIndependent(t *testing.T) {
	text := func(t *Trace) string {
		var b bytes.Buffer
		WriteJSON(&b, t)
		return b.String()
	}
	rapid.Check(t, func(r *rapid.T) {
		tr := newRandomTrace(r, 200)
		c := tr.Clone()
		before := text(tr)
		if got := text(c); got != before {
			r.Fatal("the clone's events differ from the original's")
		}
		addRandomEvents(r, c, 70)
		after := text(c)
		if got := text(tr); got != before {
			r.Fatal("writing to the clone changed the original")
		}
		addRandomEvents(r, tr, 70)
		if got := text(c); got != after || !strings.HasPrefix(got, before) {
			r.Fatal("writing to the original changed the clone")
		}
	})
}

// Snapshots must be much smaller than the events, and a trace that discards its events must store neither.
func TestStorageIsCompact(t *testing.T) {
	write := func(keep bool) *Trace {
		tr := New(keep)
		a, zk := tr.AddNode("a", Process), tr.AddNode("zk", Server)
		for i := range 200_000 {
			send := tr.Add(&Event{At: Time(i), Kind: Send, Node: a, Peer: zk, Cause: i - 1, Msg: Msg{Class: Request, Op: Exists, Path: "/lock/holder"}})
			tr.Add(&Event{At: Time(i), Kind: Recv, Node: zk, Peer: a, Cause: send, Msg: Msg{Class: Request, Op: Exists, Path: "/lock/holder"}})
			tr.SetZnode(zk, fmt.Sprintf("/lock/%d", i%1000), Znode{Mode: PersistentZnode, Czxid: int64(i + 1)})
		}
		return tr
	}
	tr := write(true)
	copies := 0
	for _, s := range tr.snapshots {
		copies += s.state.footprint()
	}
	if copies*3 > tr.Bytes() {
		t.Errorf("%d bytes of snapshots for %d bytes of events", copies, tr.Bytes())
	}
	if perEvent := tr.Bytes() / tr.Len(); perEvent > 40 {
		t.Errorf("got %d bytes per event, want at most 40", perEvent)
	}
	if got := write(false); got.Bytes() != 0 || len(got.snapshots) != 1 || got.Len() != tr.Len() || got.Head().Counts != tr.Head().Counts {
		t.Errorf("without keep: %d bytes, %d snapshots, %d events", got.Bytes(), len(got.snapshots), got.Len())
	}
}

func TestSummaryRecordsViolations(t *testing.T) {
	tr := New(false)
	tr.Permits["/lock"] = 1
	a, b := tr.AddNode("a", Process), tr.AddNode("b", Process)
	set := func(at Time, n Node, p Proc) {
		tr.Add(&Event{At: at, Kind: Phase, Node: n, Peer: NoNode, Cause: -1})
		tr.SetProc(n, p)
	}
	set(1, a, Proc{Holds: "/lock", ConnState: Connected})
	set(2, a, Proc{Holds: "/lock", ConnState: Disconnected}) // a disconnected client is still a holder
	set(3, b, Proc{Holds: "/lock", ConnState: Connected})
	set(7, a, Proc{Holds: "/lock", ConnState: SessionExpired}) // a learns of the expiry
	set(8, b, Proc{ConnState: Connected})                      // b releases the lock
	set(9, a, Proc{Holds: "/lock", ConnState: Connected, Health: Paused})
	set(10, b, Proc{Holds: "/lock", ConnState: Connected})
	set(11, b, Proc{Holds: "/lock", ConnState: Connected, Health: Crashed})
	s := tr.Summary()
	if s.MaxHolders != 2 || len(s.Violations) != 2 {
		t.Fatalf("max holders %d, violations %v", s.MaxHolders, s.Violations)
	}
	if v := s.Violations[0]; v.From != 3 || v.To != 7 || v.Event != 2 || fmt.Sprint(v.Holders) != "[0 1]" {
		t.Errorf("first violation %+v", v)
	}
	if v := s.Violations[1]; v.From != 10 || v.To != 11 {
		t.Errorf("second violation %+v", v)
	}
}

func TestProcWaits(t *testing.T) {
	for p, want := range map[Proc]bool{
		{Phase: Acquiring, Waiting: true}:                          true,
		{Phase: Acquiring, Waiting: true, Health: Paused}:          true,
		{Phase: Acquiring, Waiting: true, ConnState: Disconnected}: true,
		{Phase: Acquiring, Waiting: true, Health: Crashed}:         false,
		{Phase: Acquiring}:              false,
		{Phase: Holding, Waiting: true}: false, // a holder's wait does not count
	} {
		if p.Waits() != want {
			t.Errorf("%+v: %v, want %v", p, !want, want)
		}
	}
}

// Each line must be valid JSON that refers to nodes by name.
func TestJSONLines(t *testing.T) {
	tr := New(true)
	a, zk := tr.AddNode("a", Process), tr.AddNode("zk", Server)
	tr.Add(&Event{At: 5, Kind: Send, Node: a, Peer: zk, Cause: -1, Msg: Msg{Class: Request, Op: Create, Path: "/x", Mode: EphemeralZnode}})
	tr.Add(&Event{At: 9, Kind: Recv, Node: zk, Peer: a, Cause: 0, Msg: Msg{Class: Request, Op: Create, Path: "/x", Mode: EphemeralZnode}})
	tr.SetZnode(zk, "/x", Znode{Mode: EphemeralZnode, Owner: 0x19b76daa8000001, Czxid: 7, Mzxid: 7, Pzxid: 7})
	tr.SetWatch(WatchKey{zk, -1, "/x", DataWatch}, true) // session IDs are negative if the server ID exceeds 127
	var b bytes.Buffer
	if err := WriteJSON(&b, tr); err != nil {
		t.Fatal(err)
	}
	want := `{"n":0,"time_ns":5,"kind":"send","node":"a","peer":"zk","message":{"class":"request","op":"create","path":"/x","mode":"ephemeral","text":"ephemeral"}}
{"n":1,"time_ns":9,"kind":"recv","node":"zk","peer":"a","cause":0,"message":{"class":"request","op":"create","path":"/x","mode":"ephemeral","text":"ephemeral"},"changes":[{"register":"znode","node":"zk","path":"/x","old":null,"new":{"mode":"ephemeral","owner":"0x19b76daa8000001","maker":"a","czxid":7,"mzxid":7,"pzxid":7,"version":0,"children":0,"size":0}},{"register":"watch","node":"zk","path":"/x","kind":"data","session":"0xffffffffffffffff","old":false,"new":true}]}
`
	if b.String() != want {
		t.Errorf("got\n%swant\n%s", &b, want)
	}
	for line := range strings.SplitSeq(strings.TrimSpace(b.String()), "\n") {
		if !json.Valid([]byte(line)) {
			t.Errorf("not JSON: %s", line)
		}
	}
}

func TestTimeStringAndAdd(t *testing.T) {
	for at, want := range map[Time]string{0: "0.000", 1e6: "0.001", 999: "0.000", 61_002e6: "61.002", -5e6: "-0.005"} {
		if got := at.String(); got != want {
			t.Errorf("%d: %s, want %s", int64(at), got, want)
		}
	}
	if Forever.Add(5) != Forever || Time(1).Add(5) != 6 {
		t.Error("Add must return the sum, or Forever on overflow")
	}
}
