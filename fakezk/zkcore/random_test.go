package zkcore

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/zkgen"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A randomDriver performs random operations on a core.
type randomDriver struct {
	core     *Core
	now      int64
	sessions []wire.ConnectReply
}

func newRandomDriver(o Options) *randomDriver {
	d := &randomDriver{core: New(o)}
	for range 3 {
		d.open()
	}
	return d
}

func (d *randomDriver) open() {
	reply, _ := d.core.Connect(d.now, &wire.ConnectRequest{Timeout: 10_000})
	d.sessions = append(d.sessions, reply)
}

// step performs one random operation and returns a description of it and its outcome.
func (d *randomDriver) step(r zkgen.Source) string {
	var events eventRecorder
	i := r.IntN(len(d.sessions))
	s := d.sessions[i]
	switch r.IntN(40) {
	case 0:
		d.now += int64(r.IntN(9000))
		expired := d.core.Expire(d.now, &events)
		return fmt.Sprintf("expire at %d: %x %v", d.now, expired, events)
	case 1:
		d.now += SweepInterval
		sweep(d.core, d.now, &events)
		return fmt.Sprint("sweep: ", events)
	case 2:
		d.core.Disconnect(s.Session)
		return fmt.Sprintf("disconnect %x", s.Session)
	case 3:
		password := s.Password
		password[0] ^= byte(r.IntN(2))
		reply, v := d.core.Connect(d.now, &wire.ConnectRequest{Session: s.Session, Password: password, Timeout: 10_000, LastZxid: d.core.Zxid() + int64(r.IntN(5)) - 3})
		return fmt.Sprint("connect: ", reply, v)
	case 4:
		d.sessions = append(d.sessions[:i:i], d.sessions[i+1:]...)
		d.open()
		hdr, _, next := d.core.Request(d.now, s.Session, 1, &wire.CloseRequest{}, &events)
		return fmt.Sprint("close: ", hdr, next, events)
	}
	req := zkgen.Gen{Source: r}.Request(d.core.Zxid())
	hdr, reply, next := d.core.Request(d.now, s.Session, 1, req, &events)
	if multi, ok := reply.(*wire.MultiReply); ok {
		text := ""
		for _, result := range multi.Results {
			text += fmt.Sprintf("{%v %v %+v}", result.Op, result.Err, result.Reply)
		}
		return fmt.Sprintf("%s %s: %v %s %d %v", req.Op(), describeRequest(req), hdr, text, next, events)
	}
	return fmt.Sprintf("%s %s: %v %+v %d %v", req.Op(), describeRequest(req), hdr, reply, next, events)
}

func randomOptions(t *rapid.T) Options {
	return Options{
		ServerID: 1, Epoch: epoch,
		Sorted:   rapid.Bool().Draw(t, "sorted"),
		Overflow: Overflow(rapid.IntRange(0, 1).Draw(t, "overflow")),
	}
}

// The same steps produce the same outcomes.
func TestDeterminism(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o, seed := randomOptions(t), rapid.Uint64().Draw(t, "seed")
		a, b := newRandomDriver(o), newRandomDriver(o)
		ra, rb := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, 0))
		for range 60 {
			if x, y := a.step(ra), b.step(rb); x != y {
				t.Fatalf("\n%s\n%s", x, y)
			}
		}
		if x, y := dumpState(a.core), dumpState(b.core); x != y {
			t.Fatalf("\n%s\n%s", x, y)
		}
	})
}

// FuzzCore checks the invariants after operations chosen by the fuzzer.
func FuzzCore(f *testing.F) {
	f.Add([]byte("\x00\x01\x02\x03\x10\x20\x30\x40\x50\x60"))
	f.Fuzz(func(t *testing.T, choices []byte) {
		d := newRandomDriver(Options{ServerID: 1})
		r := &byteSource{choices}
		for len(r.remaining) > 0 {
			d.step(r)
		}
		checkInvariants(t, d.core)
		if x, y := dumpState(d.core), dumpState(d.core.Clone()); x != y {
			t.Fatalf("\n%s\nand the clone\n%s", x, y)
		}
	})
}

type byteSource struct{ remaining []byte }

func (b *byteSource) IntN(n int) int {
	if len(b.remaining) == 0 {
		return 0
	}
	v := int(b.remaining[0])
	b.remaining = b.remaining[1:]
	return v % n
}

func describeRequest(r zk.Request) string {
	var ops []zk.Request
	switch r := r.(type) {
	case *wire.MultiRequest:
		ops = r.Ops
	case *wire.MultiReadRequest:
		ops = r.Ops
	default:
		return fmt.Sprintf("%+v", r)
	}
	s := ""
	for _, op := range ops {
		s += fmt.Sprintf("\n    %s %+v", op.Op(), op)
	}
	return s
}
