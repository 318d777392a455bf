package zab

import (
	"fmt"
	"strings"
	"testing"
)

// startEnsemble starts n servers and waits until they have elected the one with the highest ID.
func startEnsemble(t *testing.T, n int, c Config) *cluster {
	t.Helper()
	w := newCluster(n, c)
	for i := range n {
		w.start(i)
	}
	w.run(2)
	expectLeader(t, w, ID(n), 1)
	return w
}

func expectLeader(t *testing.T, w *cluster, id ID, epoch int64) {
	t.Helper()
	l := w.leader()
	if l == nil {
		t.Fatalf("no leader, expected server %d", id)
	}
	if l.ID() != id || l.Status().Epoch != epoch {
		t.Fatalf("server %d leads epoch %d, expected server %d, epoch %d", l.ID(), l.Status().Epoch, id, epoch)
	}
	for i, p := range w.peers {
		if s := p.Status(); w.up[i] && s.Phase == Broadcast && s.Leader != id {
			t.Errorf("server %d is up to date with leader %d, expected %d", i+1, s.Leader, id)
		}
	}
	expectNoViolation(t, w)
}

func expectNoViolation(t *testing.T, w *cluster) {
	t.Helper()
	if w.violation != "" {
		t.Fatal(w.violation)
	}
}

func expectLog(t *testing.T, w *cluster, i int, want string) {
	t.Helper()
	if got := zxids(w.peers[i]); got != want {
		t.Errorf("server %d has %q in its log, expected %q", i+1, got, want)
	}
}

// transcript returns the events that occur while f runs, omitting ticks, pings and message arrivals.
func transcript(w *cluster, f func()) string {
	w.log = &strings.Builder{}
	f()
	lines := w.lines(func(s string) bool {
		return !strings.Contains(s, " gets ") && !strings.HasPrefix(s, "tick") && !strings.HasSuffix(s, " ping")
	})
	w.log = nil
	return lines
}

func expectTranscript(t *testing.T, got, want string) {
	t.Helper()
	if want = strings.TrimSpace(want); got != want {
		t.Errorf("got:\n%s\n\nwant:\n%s", got, want)
	}
}

func TestElection(t *testing.T) {
	type disk struct {
		epoch int64
		last  Zxid
	}
	for _, c := range []struct {
		name  string
		disks []disk
		want  ID
	}{
		{"single server", []disk{{0, 0}}, 1},
		{"id breaks ties", []disk{{0, 0}, {0, 0}, {0, 0}}, 3},
		{"zxid beats id", []disk{{1, 0x100000002}, {1, 0x100000001}, {1, 0x100000001}}, 1},
		{"epoch beats zxid", []disk{{1, 0x100000002}, {2, 0x100000001}, {1, 0x100000001}}, 2},
		{"five servers", []disk{{2, 0x100000001}, {2, 0x200000001}, {2, 0x200000001}, {1, 0x100000002}, {0, 0}}, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newCluster(len(c.disks), Config{})
			newest := int64(0)
			for i, d := range c.disks {
				w.peers[i].disk = Persistent{AcceptedEpoch: d.epoch, CurrentEpoch: d.epoch}
				for epoch := int64(1); epoch <= d.last.Epoch(); epoch++ {
					for z := MakeZxid(epoch, 1); z <= min(d.last, MakeZxid(epoch, 2)); z++ {
						w.peers[i].disk.Log.append(Entry{z, int(z)})
					}
				}
				newest = max(newest, d.epoch)
			}
			for i := range c.disks {
				w.start(i)
			}
			w.run(1)
			expectLeader(t, w, c.want, newest+1)
		})
	}
}

func TestElectionMessages(t *testing.T) {
	w := newCluster(2, Config{})
	expectTranscript(t, transcript(w, func() {
		w.start(0)
		w.start(1)
		w.run(1)
	}), `
start 1
1 is looking
1→2 vote for 1 (epoch 0, zxid 0x0), round 1
start 2
2 is looking
2→1 vote for 2 (epoch 0, zxid 0x0), round 1
1→2 vote for 1 (epoch 0, zxid 0x0), round 1
1→2 vote for 2 (epoch 0, zxid 0x0), round 1
1 is following 2, discovery, epoch 0
1→2 followerInfo, accepted epoch 0
2 is leading, discovery, epoch 0
2→1 leaderInfo, new epoch 1
1 is following 2, synchronization, epoch 0
1→2 ackEpoch, current epoch 0, last 0x0
2 is leading, synchronization, epoch 1
2→1 diff 0x0
2→1 newLeader 0x100000000
1→2 ack 0x100000000
2 is leading, broadcast, epoch 1
2→1 upToDate
1 is following 2, broadcast, epoch 1
`)
	expectNoViolation(t, w)
}

func TestBroadcastMessageSequence(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	expectTranscript(t, transcript(w, func() {
		w.propose(2)
		w.settle()
	}), `
3 proposes 0x100000001
3→1 proposal 0x100000001
3→2 proposal 0x100000001
1→3 ack 0x100000001
2→3 ack 0x100000001
3→1 commit 0x100000001
3→2 commit 0x100000001
3 delivers 0x100000001
1 delivers 0x100000001
2 delivers 0x100000001
`)
	expectNoViolation(t, w)
}

func TestSingleServerCommits(t *testing.T) {
	w := startEnsemble(t, 1, Config{})
	expectTranscript(t, transcript(w, func() { w.propose(0) }), `
1 proposes 0x100000001
1 delivers 0x100000001
`)
}

func TestOnlyTheLeaderProposes(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	if z, ok := w.peers[0].Propose(1); ok {
		t.Errorf("a follower has proposed %v", z)
	}
}

func TestLateFollowerGetsDiff(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	w.crash(0, 0)
	w.settle()
	w.propose(2)
	w.propose(2)
	w.settle()
	expectTranscript(t, transcript(w, func() {
		w.start(0)
		w.propose(2) // committed before server 1 has joined, so it is part of the diff
		w.settle()
	}), `
start 1
1 is looking
1→2 vote for 1 (epoch 1, zxid 0x0), round 1
1→3 vote for 1 (epoch 1, zxid 0x0), round 1
3 proposes 0x100000003
3→2 proposal 0x100000003
2→1 following, leader is 3, epoch 1
3→1 leading, leader is 3, epoch 1
2→3 ack 0x100000003
1 is following 3, discovery, epoch 1
1→3 followerInfo, accepted epoch 1
3→2 commit 0x100000003
3 delivers 0x100000003
3→1 leaderInfo, new epoch 1
2 delivers 0x100000003
1 is following 3, synchronization, epoch 1
1→3 ackEpoch, promised before, last 0x0
3→1 diff 0x0
3→1 proposal 0x100000001
3→1 commit 0x100000001
3→1 proposal 0x100000002
3→1 commit 0x100000002
3→1 proposal 0x100000003
3→1 commit 0x100000003
3→1 newLeader 0x100000000
1→3 ack 0x100000000
3→1 upToDate
1 delivers 0x100000001
1 delivers 0x100000002
1 delivers 0x100000003
1 is following 3, broadcast, epoch 1
`)
	expectNoViolation(t, w)
}

// syncMessages runs f and returns the synchronization messages sent in one direction, such as "2→3".
func syncMessages(w *cluster, direction string, f func()) string {
	var all []string
	for line := range strings.SplitSeq(transcript(w, f), "\n") {
		if _, m, ok := strings.Cut(line, direction+" "); ok && !strings.Contains(line, "delivers") {
			switch word, _, _ := strings.Cut(m, " "); word {
			case "diff", "trunc", "snap", "proposal", "newLeader":
				all = append(all, m)
			}
		}
	}
	return strings.Join(all, ", ")
}

// An isolated leader logs proposals that no other server has. On rejoining it gets trunc, or snap if the others have
// written since.
func TestDivergedLeader(t *testing.T) {
	for _, c := range []struct {
		name   string
		writes int
		sync   string
		log    string
	}{
		{"nothing new", 0, "trunc 0x100000001, newLeader 0x200000000", "0x100000001"},
		{"another write", 1, "snap 0x200000001, newLeader 0x200000000", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := startEnsemble(t, 3, Config{})
			w.propose(2)
			w.settle()
			w.isolate(2, true)
			w.propose(2)
			w.propose(2)
			expectLog(t, w, 2, "0x100000001 0x100000002 0x100000003")
			w.run(65)
			expectLeader(t, w, 2, 2)
			for range c.writes {
				w.propose(1)
			}
			w.settle()
			sync := syncMessages(w, "2→3", func() {
				w.isolate(2, false)
				w.run(100)
			})
			if sync != c.sync {
				t.Errorf("the old leader got: %s, expected: %s", sync, c.sync)
			}
			expectLog(t, w, 2, c.log)
			if p := w.peers[2]; p.phase != Broadcast || p.leader != 2 || w.delivered[2] != len(w.committed) {
				t.Errorf("the old leader is in %v with leader %d and has delivered %d of %d",
					p.phase, p.leader, w.delivered[2], len(w.committed))
			}
			expectNoViolation(t, w)
		})
	}
}

// A follower whose ack was lost with its connection acknowledges the proposal again when it reconnects.
func TestLostAcksAreRepeated(t *testing.T) {
	w := startEnsemble(t, 5, Config{})
	w.setPartitioned(4, 2, true)
	w.setPartitioned(4, 3, true)
	w.propose(4)
	for i := range 2 {
		w.transmit(4, i)
		w.disconnect(4, i, 0)
	}
	sync := syncMessages(w, "5→1", func() { w.run(3) })
	if want := "trunc 0x0, proposal 0x100000001, newLeader 0x100000000"; sync != want {
		t.Errorf("the reconnected follower got: %s, expected: %s", sync, want)
	}
	expectLeader(t, w, 5, 1)
	if d := w.peers[4].disk.Delivered; d != 0x100000001 {
		t.Errorf("the leader has delivered up to %v", d)
	}
}

func TestLaggingFollowerGetsSnapshot(t *testing.T) {
	w := startEnsemble(t, 3, Config{CommitLog: 2})
	w.crash(0, 0)
	for range 5 {
		w.propose(2)
		w.settle()
	}
	expectLog(t, w, 2, "0x100000003 0x100000004 0x100000005")
	sync := syncMessages(w, "3→1", func() {
		w.start(0)
		w.settle()
	})
	if want := "snap 0x100000005, newLeader 0x100000000"; sync != want {
		t.Errorf("the restarted server got: %s, expected: %s", sync, want)
	}
	if w.delivered[0] != 5 {
		t.Errorf("it has delivered %d of 5", w.delivered[0])
	}
	expectNoViolation(t, w)
}

// A leader's crash closes its connections, so the followers start an election without waiting for a timeout.
func TestLeaderCrash(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	w.propose(2)
	w.settle()
	w.crash(2, 0)
	w.settle()
	for i := range 2 {
		if r := w.peers[i].Status().Role; r != Looking {
			t.Errorf("server %d is %v immediately after the crash, expected looking", i+1, r)
		}
	}
	w.run(1)
	expectLeader(t, w, 2, 2)
	if z, ok := w.peers[1].Propose("x"); !ok || z != 0x200000001 {
		t.Errorf("the first proposal of epoch 2 is %v %v, expected 0x200000001", z, ok)
	}
}

// A proposal logged only by the crashed leader is lost. It survives if a follower that takes part in the election also
// logged it.
func TestCrashedLeaderProposal(t *testing.T) {
	for _, c := range []struct {
		name   string
		reach  []int
		newest Zxid
	}{
		{"logged by no follower", nil, 0x100000001},
		{"logged by one follower", []int{0}, 0x100000002},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := startEnsemble(t, 3, Config{})
			w.propose(2)
			w.settle()
			w.propose(2)
			for _, to := range c.reach {
				w.transmit(2, to)
			}
			for from := range 2 {
				w.crash(2, 0)
				w.links[from][2] = link{}
			}
			w.run(2)
			l := w.leader()
			if l == nil || l.disk.Delivered != c.newest {
				t.Fatalf("leader %v, expected one that has delivered up to %v", l, c.newest)
			}
			expectNoViolation(t, w)
		})
	}
}

// A partition is detected only by timeout, after syncLimit.
func TestIsolatedLeader(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	w.isolate(2, true)
	w.run(45)
	if l := w.peers[2]; l.role != Leading || w.peers[0].role != Following {
		t.Errorf("before syncLimit the leader is %v, a follower %v", l.role, w.peers[0].role)
	}
	w.propose(2)
	w.run(15)
	if l := w.peers[2]; l.role != Looking || l.disk.Delivered != 0 {
		t.Errorf("after syncLimit the old leader is %v and has delivered up to %v", l.role, l.disk.Delivered)
	}
	expectLeader(t, w, 2, 2)
}

func TestMinorityHasNoLeader(t *testing.T) {
	w := startEnsemble(t, 5, Config{})
	w.propose(4)
	w.settle()
	for _, i := range []int{0, 1, 2} {
		w.crash(i, 0)
	}
	w.run(300)
	if l := w.leader(); l != nil {
		t.Fatalf("server %d leads two of five", l.ID())
	}
	w.start(0)
	w.run(600)
	if w.leader() == nil {
		t.Fatal("three of five have no leader")
	}
	expectNoViolation(t, w)
}

// candidate returns server 1 of three, just elected with the vote of server 2.
func candidate(t *testing.T, disk Persistent) *Peer {
	t.Helper()
	p, err := New(Config{ID: 1, Peers: []ID{1, 2, 3}})
	if err != nil {
		t.Fatal(err)
	}
	p.disk = disk
	p.Start()
	vote := p.notification()
	p.Step(2, vote)
	p.Tick()
	if p.role != Leading {
		t.Fatalf("server 1 is %v after a quorum has voted for it", p.role)
	}
	p.Ready()
	return p
}

func expectSent(t *testing.T, p *Peer, want string) {
	t.Helper()
	var all []string
	for _, e := range p.Ready() {
		if e.Action == Send {
			all = append(all, fmt.Sprintf("to %d: %v", e.To, &e.Msg))
		}
	}
	if got := strings.Join(all, "; "); got != want {
		t.Errorf("server %d sends %q, expected %q", p.ID(), got, want)
	}
}

// A candidate elected by stale votes rejects a follower with a newer history.
func TestFollowerAheadIsRejected(t *testing.T) {
	p := candidate(t, Persistent{})
	p.Step(2, Message{Kind: FollowerInfo, Conn: 1})
	expectSent(t, p, "to 2: leaderInfo, new epoch 1")
	p.Step(2, Message{Kind: AckEpoch, Conn: 1, Zxid: 0x100000001})
	expectSent(t, p, "to 2: close")
	if p.phase != Discovery {
		t.Errorf("the candidate is in %v", p.phase)
	}
}

func TestNewEpochExceedsAcceptedEpochs(t *testing.T) {
	p := candidate(t, Persistent{AcceptedEpoch: 2})
	p.Step(2, Message{Kind: FollowerInfo, Conn: 1, Epoch: 5})
	expectSent(t, p, "to 2: leaderInfo, new epoch 6")
	if p.disk.AcceptedEpoch != 6 || p.disk.CurrentEpoch != 0 {
		t.Errorf("the candidate has acceptedEpoch %d and currentEpoch %d, expected 6 and 0", p.disk.AcceptedEpoch, p.disk.CurrentEpoch)
	}
}

// A repeated promise does not count, because the follower may have made it to a rival candidate.
func TestRepeatedPromiseDoesNotCount(t *testing.T) {
	p := candidate(t, Persistent{})
	p.Step(2, Message{Kind: FollowerInfo, Conn: 1})
	p.Step(2, Message{Kind: AckEpoch, Conn: 1, Epoch: notAnAck})
	expectSent(t, p, "to 2: leaderInfo, new epoch 1")
	if p.phase != Discovery {
		t.Errorf("the candidate is in %v without a valid promise", p.phase)
	}
}

// follower returns server 1 of three, which has just started to follow server 3.
func follower(t *testing.T, disk Persistent) *Peer {
	t.Helper()
	p := candidate(t, disk)
	p.follow(3)
	p.Ready()
	return p
}

func TestFollowerHandlesLeaderInfo(t *testing.T) {
	for _, c := range []struct {
		name  string
		epoch int64
		sends string
	}{
		{"a new epoch", 6, "to 3: ackEpoch, current epoch 4, last 0x0"},
		{"the accepted epoch", 5, "to 3: ackEpoch, promised before, last 0x0"},
		{"an old epoch", 4, "to 3: close; to 2: vote for 1 (epoch 4, zxid 0x0), round 2; to 3: vote for 1 (epoch 4, zxid 0x0), round 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := follower(t, Persistent{AcceptedEpoch: 5, CurrentEpoch: 4})
			p.Step(3, Message{Kind: LeaderInfo, Epoch: c.epoch, Conn: p.conn})
			expectSent(t, p, c.sends)
			if want := max(c.epoch, 5); p.disk.AcceptedEpoch != want {
				t.Errorf("acceptedEpoch is %d, expected %d", p.disk.AcceptedEpoch, want)
			}
		})
	}
}

// Messages from an earlier connection are rejected.
func TestStaleConnectionIsRejected(t *testing.T) {
	p := follower(t, Persistent{})
	p.Step(3, Message{Kind: LeaderInfo, Epoch: 1, Conn: p.conn - 3})
	expectSent(t, p, "to 3: close")
	if p.disk.AcceptedEpoch != 0 || p.phase != Discovery {
		t.Errorf("the follower is in %v with acceptedEpoch %d", p.phase, p.disk.AcceptedEpoch)
	}
	p = candidate(t, Persistent{})
	p.Step(2, Message{Kind: FollowerInfo, Conn: 4})
	p.Ready()
	p.Step(2, Message{Kind: AckEpoch, Conn: 1})
	expectSent(t, p, "to 2: close")
	if p.phase != Discovery {
		t.Errorf("the candidate is in %v", p.phase)
	}
}

// A follower that is refused makes five attempts in all, one per call to Tick.
func TestRefusedFollowerRetries(t *testing.T) {
	p := follower(t, Persistent{})
	for range connectTries - 1 {
		p.Step(3, Message{Kind: Close, Conn: p.conn})
		expectSent(t, p, "")
		p.Tick()
		expectSent(t, p, "to 3: followerInfo, accepted epoch 0")
	}
	p.Step(3, Message{Kind: Close, Conn: p.conn})
	if p.role != Looking {
		t.Errorf("it is %v after %d refusals", p.role, connectTries)
	}
}

// When the zxid counter overflows, the leader steps down and the next epoch starts at counter 1.
func TestCounterOverflow(t *testing.T) {
	w := startEnsemble(t, 3, Config{})
	for _, p := range w.peers {
		p.disk.Log.base = MakeZxid(1, maxCounter)
		p.disk.Delivered = p.disk.Log.base
	}
	if z, ok := w.peers[2].Propose(1); ok {
		t.Fatalf("%v was proposed after %v", z, MakeZxid(1, maxCounter))
	}
	w.processReady(2)
	w.run(2)
	expectLeader(t, w, 3, 2)
	if z, ok := w.peers[2].Propose(1); !ok || z != MakeZxid(2, 1) {
		t.Errorf("%v %v was proposed, expected %v", z, ok, MakeZxid(2, 1))
	}
}

func TestConnectedResendsVote(t *testing.T) {
	w := newCluster(2, Config{})
	w.start(0)
	w.tick(0)
	p := w.peers[0]
	p.Ready()
	p.Connected(2)
	if sent := p.Ready(); len(sent) != 1 || sent[0].To != 2 || sent[0].Msg.Kind != Notification {
		t.Errorf("a looking server produced %v when connected, expected its vote to 2", sent)
	}
}

// A message that no correct leader could send makes the follower start an election, with its disk unchanged.
func TestFollowerRejectsInvalidMessages(t *testing.T) {
	for _, c := range []struct {
		name string
		m    Message
	}{
		{"proposal after a gap", Message{Kind: Proposal, Zxid: 0x100000002}},
		{"commit of an unknown proposal", Message{Kind: Commit, Zxid: 0x100000001}},
		{"ping after a missed proposal", Message{Kind: Ping, Zxid: 0x100000001}},
		{"leaderInfo during broadcast", Message{Kind: LeaderInfo, Epoch: 7}},
		{"diff during broadcast", Message{Kind: Diff}},
		{"newLeader during broadcast", Message{Kind: NewLeader, Zxid: 0x100000000}},
		{"upToDate again", Message{Kind: UpToDate}},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := startEnsemble(t, 3, Config{})
			p := w.peers[0]
			c.m.Conn = p.conn
			p.Step(3, c.m)
			if p.role != Looking || p.disk.Log.Last() != 0 || p.disk.AcceptedEpoch != 1 {
				t.Errorf("it is %v, log up to %v, epoch %d", p.role, p.disk.Log.Last(), p.disk.AcceptedEpoch)
			}
			if first := p.Ready()[0]; first.To != 3 || first.Msg.Kind != Close {
				t.Errorf("the first effect is %v, expected a close to 3", first)
			}
		})
	}
}

func TestInvalidConfig(t *testing.T) {
	for _, c := range []struct {
		config Config
		want   string
	}{
		{Config{ID: 4, Peers: []ID{1, 2, 3}}, "zab: server 4 is not a member of the ensemble [1 2 3]"},
		{Config{ID: 1, Peers: []ID{2, 1, 1}}, "zab: duplicate server ID in the ensemble [1 1 2]"},
		{Config{ID: 1, Peers: []ID{1}, SyncLimit: -1}, "zab: SyncLimit is -1, expected a positive value, or 0 for the default of 5"},
	} {
		if _, err := New(c.config); err == nil || err.Error() != c.want {
			t.Errorf("%+v: %v, expected %s", c.config, err, c.want)
		}
	}
}
