package zab

import (
	"math/rand/v2"
	"testing"
)

// Arbitrary messages cause no panic and preserve the invariants of the persistent state.
func TestArbitraryMessages(t *testing.T) {
	zs := []Zxid{-1, 0, 1, 0x100000000, 0x100000001, 0x100000002, 0x200000000, 0x200000001, -1 << 63, 1<<63 - 1}
	epochs := []int64{notAnAck, 0, 1, 2, 3, -1 << 63}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 2))
		p, err := New(Config{ID: 2, Peers: []ID{1, 2, 3}, TickTime: 1, InitLimit: 2, SyncLimit: 2, CommitLog: 1})
		if err != nil {
			t.Fatal(err)
		}
		p.Start()
		for range 300 {
			switch r.IntN(10) {
			case 0:
				p.Tick()
			case 1:
				p.Propose(r.IntN(9))
			case 2:
				p.Lost(ID(r.IntN(5)))
			default:
				m := Message{
					Kind: Kind(r.IntN(int(numKinds) + 1)), Role: Role(r.IntN(4)), Leader: ID(r.IntN(5)), Round: int64(r.IntN(3)),
					Epoch: epochs[r.IntN(len(epochs))], Zxid: zs[r.IntN(len(zs))], Conn: p.conn - int64(r.IntN(2)),
				}
				_ = m.String()
				p.Step(ID(r.IntN(5)), m)
			}
			p.Ready()
			d := &p.disk
			for i, e := range d.Log.entries {
				if last := d.Log.base; i == 0 && e.Zxid <= last || i > 0 && e.Zxid <= d.Log.entries[i-1].Zxid {
					t.Fatalf("seed %d: zxids in the log do not increase: base %v, %s", seed, last, zxids(p))
				}
			}
			if _, ok := d.Log.After(d.Delivered); !ok || d.CurrentEpoch > d.AcceptedEpoch {
				t.Fatalf("seed %d: delivered %v, epochs %d and %d, log %s",
					seed, d.Delivered, d.CurrentEpoch, d.AcceptedEpoch, zxids(p))
			}
		}
	}
}

func TestMessageString(t *testing.T) {
	for _, c := range []struct {
		m    Message
		want string
	}{
		{Message{Kind: Notification, Leader: 3, Epoch: 1, Zxid: 0x100000003, Round: 2}, "vote for 3 (epoch 1, zxid 0x100000003), round 2"},
		{Message{Kind: Notification, Role: Leading, Leader: 3, Epoch: 2}, "leading, leader is 3, epoch 2"},
		{Message{Kind: Proposal, Zxid: 0x100000003}, "proposal 0x100000003"},
		{Message{Kind: Ping, Zxid: 0x100000003}, "ping"},
		{Message{Kind: AckEpoch, Epoch: notAnAck, Zxid: 1}, "ackEpoch, promised before, last 0x1"},
		{Message{Kind: numKinds}, "message kind 14 0x0"},
		{Message{Kind: Notification, Role: 9}, "role 9, leader is 0, epoch 0"},
	} {
		if got := c.m.String(); got != c.want {
			t.Errorf("%q, expected %q", got, c.want)
		}
	}
}

// BenchmarkWrite measures one write on three servers: two proposals, two acks and two commits.
func BenchmarkWrite(b *testing.B) {
	w := newCluster(3, Config{})
	for i := range 3 {
		w.start(i)
	}
	w.run(2)
	l, f1, f2 := w.peers[2], w.peers[0], w.peers[1]
	txn := any("x")
	b.ReportAllocs()
	for b.Loop() {
		l.Propose(txn)
		for len(l.ready) > 0 {
			for _, e := range l.Ready() {
				if e.Action != Send {
					continue
				}
				f := f1
				if e.To == 2 {
					f = f2
				}
				f.Step(3, e.Msg)
				for _, e := range f.Ready() {
					if e.Action == Send {
						l.Step(f.ID(), e.Msg)
					}
				}
			}
		}
	}
}
