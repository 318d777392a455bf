package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// The servers pane opens when the narration mentions the servers or when a server is affected by an event.
func TestServersPaneOpens(t *testing.T) {
	d := openLesson(t, "leader-failover", Options{NoQuiz: true}, "n", "2")
	d.m.SetSize(110, 34)
	d.expect("╭ servers", "zk1 follower", "zk3 leader").focus(serversPane).expect("▸ servers").press("esc").expectAbsent("╭ servers")
	d = openLesson(t, "leader-failover", Options{NoQuiz: true}, "n", "2")
	d.m.SetSize(110, 40)
	d.stepUntil("crash zk3")
	d.expect("╭ servers", "zk1 no leader", "zk3 down", "The leader, zk3, crashes.")
	d.stepUntil("zk2 leader")
	d.expect("zk1 follower", "zk2 leader")
	if text := flatten(d.screen()); !strings.Contains(text, "zk2 wins the election and becomes the leader") {
		t.Errorf("the election is not explained:\n%s", d.screen())
	}
	d.press("end").expect("zk2 leader", "zk3 down")

	s, err := scenarios.Parse("silent.yaml", []byte("title: T\nchapter: C\ngoal: G\nprocesses: 2\nworld: {servers: 3}\nlock: queue\nscript:\n"+
		"  - start: all\n  - until: settled\n  - say: c1 holds the lock, and c2 waits.\n  - wait: 1s\n  - crash: leader\n  - wait: 1s\n"))
	if err != nil {
		t.Fatal(err)
	}
	d = openRecording(t, uitest.RecordScenario(t, s), Options{NoQuiz: true})
	d.m.SetSize(110, 40)
	for !strings.Contains(d.screen(), "crash zk3") {
		d.expectAbsent("╭ servers").press("right")
	}
	d.expect("╭ servers")
}

// The > and < keys stop at every message between servers, and each message has its own explanation.
func TestMessagesBetweenServers(t *testing.T) {
	d := openLesson(t, "failover", Options{NoQuiz: true}, "service", "zookeeper")
	d.m.SetSize(110, 34)
	d.press("right", "right")
	want := []struct {
		op   trace.Op
		text string
	}{ // the messages of the first create
		{trace.Forward, "Only the leader can order writes, so zk1 forwards this one to zk3."},
		{trace.Forward, "zk3 receives a message from zk1 ("},
		{trace.Propose, "The leader, zk3, logs the write as zxid 0x100000002 and proposes it to zk1."},
		{trace.Propose, "proposes it to zk2. The write commits once 2 of 3 servers have logged it."},
		{trace.Propose, "zk1 receives a message from zk3 (proposal 0x100000002"},
		{trace.Ack, "zk1 has logged 0x100000002 and sends an acknowledgment to zk3."},
		{trace.Propose, "zk2 receives a message from zk3 (proposal 0x100000002"},
		{trace.Ack, "zk2 has logged 0x100000002 and sends an acknowledgment to zk3."},
		{trace.Ack, "zk3 receives a message from zk1 (ack 0x100000002)."},
		{trace.Commit, "A quorum (2 of 3 servers) has logged 0x100000002, so it is committed. zk3 applies the write and tells zk1 to do the same."},
		{trace.Commit, "and tells zk2 to do the same."},
		{trace.Ack, "zk3 receives a message from zk2 (ack 0x100000002)."},
		{trace.Commit, "zk1 receives a message from zk3 (commit 0x100000002)."},
	}
	d.m.currentBranch().seek(scenarios.Step{})
	for range 200 {
		if e := d.m.currentBranch().cursor.At(max(0, d.m.currentBranch().eventCount()-1)); e.Msg.Op == trace.Forward && e.Msg.Path != "" {
			break
		}
		d.press(">")
	}
	for i, w := range want {
		e := d.m.currentBranch().cursor.At(d.m.currentBranch().eventCount() - 1)
		if e.Msg.Op != w.op {
			t.Fatalf("message %d is %v, want %v", i, e.Msg.Op, w.op)
		}
		if got := d.m.moment().Narrator.Explain(d.m.currentBranch().cursor, d.m.currentBranch().step.From); !strings.Contains(got, w.text) {
			t.Errorf("message %d, %q, is explained by\n%s\nwant\n%s", i, w.op, got, w.text)
		}
		d.press(">")
	}
	n := d.m.currentBranch().eventCount()
	d.press("<", "<", ">", ">")
	if d.m.currentBranch().eventCount() != n {
		t.Errorf("stepping back and forward ends at %d events, want %d", d.m.currentBranch().eventCount(), n)
	}
}

// The fault picker shows each server's role and how losing it affects the others.
func TestServerFaults(t *testing.T) {
	d := openLesson(t, "failover", Options{NoQuiz: true}, "service", "zookeeper")
	d.press("right", "right", "f", "end", "left", "left").expect("zk2 follows zk3").selectMove("x cut zk2").press(" ").expect("After ").expectAbsent("{")
	d.press("home").expect("what happens next?").press("1").expect("c1 holds")
	d.m.SetSize(100, 60)
	d.press("0").expect("zk3 is the leader").selectMove("x cut zk3").press(" ").expect("zk2 becomes the leader")
}

// Sessions do not expire while there is no leader. No pane may show a countdown, and the explanation must not say that
// c1 deletes its znode.
func TestNoCountdownWithoutLeader(t *testing.T) {
	d := openLesson(t, "minority", Options{NoQuiz: true})
	d.m.panes.all[sessionsPane].opened = true
	d.focus(serversPane)
	d.m.SetSize(100, 40)
	d.stepUntil("c1 tries to release the lock")
	for !strings.Contains(d.screen(), "restart zk2 ✓") {
		d.expect("c1 disconnected timer stopped", "c2 disconnected timer stopped", "zk1 no leader  no clients").
			expectAbsent("expiring", " left", "by deleting")
		d.press("right")
	}
	d.press("right").expect("c1 connected", " s left", "zk1 follower  serves c1;", "zk2 leader    serves c2")
}
