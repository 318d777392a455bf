package zkcore

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// An exchange is a request recorded against a new ZooKeeper 3.8.0 server, with the frames received before the next
// request. Frames are in hexadecimal.
type exchange struct {
	Conn   string              `json:"conn"`
	Label  string              `json:"label"`
	Send   string              `json:"send"`
	Recv   []string            `json:"recv"`   // frames received on Conn
	Others map[string][]string `json:"others"` // frames received on other connections
}

func goldenExchanges(t *testing.T) []exchange {
	t.Helper()
	text, err := os.ReadFile("../../internal/zookeeper/wire/testdata/wire-3.8.0.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	var all []exchange
	for line := range strings.Lines(string(text)) {
		var x exchange
		if err := json.Unmarshal([]byte(line), &x); err != nil {
			t.Fatal(err)
		}
		all = append(all, x)
	}
	return all
}

// frameBody decodes a hexadecimal frame and strips its length prefix.
func frameBody(t *testing.T, frame string) []byte {
	t.Helper()
	b, err := hex.DecodeString(frame)
	if err != nil || len(b) < 4 {
		t.Fatalf("frame %q: %v", frame, err)
	}
	return b[4:]
}

// The core reproduces the recorded exchanges byte for byte, except for session IDs, passwords and times.
func TestGoldenExchanges(t *testing.T) {
	c := New(Options{ServerID: 1, Epoch: 1700000000000})
	now := int64(0)
	real, fake := map[string]int64{}, map[string]int64{} // session IDs by connection

	for _, x := range goldenExchanges(t) {
		now += 7
		name := x.Conn + " " + strings.TrimSpace(x.Label)
		if x.Label == "connect" {
			r, err := wire.DecodeConnectRequest(frameBody(t, x.Send))
			if err != nil {
				t.Fatal(name, err)
			}
			want, err := wire.DecodeConnectReply(frameBody(t, x.Recv[0]))
			if err != nil {
				t.Fatal(name, err)
			}
			got, result := c.Connect(now, r)
			if result != (ConnectResult{Status: Opened}) {
				t.Errorf("%s: %v", name, result)
			}
			real[x.Conn], fake[x.Conn] = want.Session, got.Session
			want.Session, want.Password = got.Session, got.Password
			if got != *want {
				t.Errorf("%s: got %+v, want %+v", name, got, *want)
			}
			continue
		}

		xid, req, err := wire.DecodeRequest(frameBody(t, x.Send))
		if bad, ok := errors.AsType[*wire.RequestError](err); ok {
			req = &wire.UnknownRequest{Code: bad.Op}
		} else if err != nil {
			t.Fatal(name, err)
		}
		var events eventRecorder
		hdr, reply, next := c.Request(now, fake[x.Conn], xid, req, &events)

		got := map[string][]string{}
		for _, e := range events {
			for conn, session := range fake {
				if session == e.session {
					got[conn] = append(got[conn], hex.EncodeToString(wire.AppendEvent(nil, e.Event)))
				}
			}
		}
		got[x.Conn] = append(got[x.Conn], hex.EncodeToString(wire.AppendReply(nil, hdr, normalizeReply(reply, real, fake))))

		want := map[string][]string{}
		for _, frame := range x.Recv {
			want[x.Conn] = append(want[x.Conn], hex.EncodeToString(stripTimes(t, frameBody(t, frame), req.Op())))
		}
		for conn, frames := range x.Others {
			for _, frame := range frames {
				want[conn] = append(want[conn], hex.EncodeToString(frameBody(t, frame)))
			}
		}
		for _, conn := range []string{"A", "B", "C"} {
			if g, w := strings.Join(got[conn], "\n"), strings.Join(want[conn], "\n"); g != w {
				t.Errorf("%s: connection %s got\n%s\nwant\n%s", name, conn, g, w)
			}
		}
		wantNext := Keep
		if req.Op() == zk.OpCloseSession || req.Op() == 999 {
			wantNext = Close
		}
		if next != wantNext {
			t.Errorf("%s: next is %d, want %d", name, next, wantNext)
		}
	}
}

// stripTimes returns a recorded reply with its timestamps set to zero.
func stripTimes(t *testing.T, body []byte, op zk.Op) []byte {
	t.Helper()
	if hdr, err := wire.DecodeHeader(body); err != nil || hdr.Xid == wire.XidEvent {
		return body
	}
	hdr, reply, err := wire.DecodeReply(body, op)
	if err != nil {
		t.Fatal(err)
	}
	eachStat(reply, func(s *zk.Stat) { s.Ctime, s.Mtime = 0, 0 })
	return wire.AppendReply(nil, hdr, reply)
}

// normalizeReply zeroes the timestamps in reply and replaces its session IDs with the recorded ones.
func normalizeReply(reply zk.Reply, real, fake map[string]int64) zk.Reply {
	eachStat(reply, func(s *zk.Stat) {
		s.Ctime, s.Mtime = 0, 0
		for conn, session := range fake {
			if s.EphemeralOwner == session {
				s.EphemeralOwner = real[conn]
				break
			}
		}
	})
	return reply
}

func eachStat(reply zk.Reply, f func(*zk.Stat)) {
	switch r := reply.(type) {
	case *zk.CreateReply:
		f(&r.Stat)
	case *zk.StatReply:
		f(&r.Stat)
	case *wire.DataReply:
		f(&r.Stat)
	case *wire.ChildrenReply:
		f(&r.Stat)
	case *wire.ACLReply:
		f(&r.Stat)
	case *wire.MultiReply:
		for _, result := range r.Results {
			eachStat(result.Reply, f)
		}
	}
}
