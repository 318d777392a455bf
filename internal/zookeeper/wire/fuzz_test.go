package wire_test

import (
	"bytes"
	"reflect"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// The fuzz targets feed arbitrary bytes to each decoder. A decoded value must survive a round trip. Where lengths are
// compared, its encoding must be no longer than the input, which shows that no length prefix was trusted beyond the
// data.

func FuzzDecodeRequest(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		f.Add(unframe(f, x.Send))
	}
	for _, c := range rawRequests {
		f.Add(unhex(f, c.body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		xid, req, err := wire.DecodeRequest(body)
		if err != nil {
			return
		}
		encoded := wire.AppendRequest(nil, xid, req)
		checkNoLonger(t, body, encoded)
		xid2, req2, err := wire.DecodeRequest(encoded)
		if err != nil || xid2 != xid || !reflect.DeepEqual(req2, req) {
			t.Fatalf("round trip of xid %d %#v: got %d, %#v, %v", xid, req, xid2, req2, err)
		}
		checkStable(t, encoded, wire.AppendRequest(nil, xid2, req2))
	})
}

func FuzzDecodeReply(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		if x.isConnect() {
			continue
		}
		op := int32(unframe(f, x.Send)[7])
		for _, frame := range x.Recv {
			f.Add(op, unframe(f, frame))
		}
	}
	f.Fuzz(func(t *testing.T, code int32, body []byte) {
		op := zk.Op(code)
		hdr, reply, err := wire.DecodeReply(body, op)
		if err != nil {
			return
		}
		encoded := wire.AppendReply(nil, hdr, reply)
		checkNoLonger(t, body, encoded)
		hdr2, reply2, err := wire.DecodeReply(encoded, op)
		if err != nil || hdr2 != hdr || !reflect.DeepEqual(reply2, reply) {
			t.Fatalf("round trip of %+v %#v: got %+v, %#v, %v", hdr, reply, hdr2, reply2, err)
		}
		checkStable(t, encoded, wire.AppendReply(nil, hdr2, reply2))
		if peeked, err := wire.DecodeHeader(body); err != nil || peeked != hdr {
			t.Fatalf("DecodeHeader = %+v, %v; want %+v", peeked, err, hdr)
		}
	})
}

func FuzzDecodeEvent(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		for _, frames := range x.Others {
			for _, frame := range frames {
				f.Add(unframe(f, frame))
			}
		}
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		event, err := wire.DecodeEvent(body)
		if err != nil {
			return
		}
		encoded := wire.AppendEvent(nil, event)
		checkNoLonger(t, body, encoded)
		if event2, err := wire.DecodeEvent(encoded); err != nil || event2 != event {
			t.Fatalf("round trip of %#v: got %#v, %v", event, event2, err)
		}
	})
}

func FuzzDecodeConnectRequest(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		f.Add(unframe(f, x.Send))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		req, err := wire.DecodeConnectRequest(body)
		if err != nil {
			return
		}
		encoded := wire.AppendConnectRequest(nil, req)
		if req2, err := wire.DecodeConnectRequest(encoded); err != nil || *req2 != *req {
			t.Fatalf("round trip of %+v: got %+v, %v", req, req2, err)
		}
	})
}

func FuzzDecodeConnectReply(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		f.Add(unframe(f, x.Recv[0]))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		reply, err := wire.DecodeConnectReply(body)
		if err != nil {
			return
		}
		encoded := wire.AppendConnectReply(nil, reply)
		if reply2, err := wire.DecodeConnectReply(encoded); err != nil || *reply2 != *reply {
			t.Fatalf("round trip of %+v: got %+v, %v", reply, reply2, err)
		}
	})
}

func FuzzReadFrame(f *testing.F) {
	for _, x := range goldenExchanges(f) {
		f.Add(unhex(f, x.Send))
	}
	f.Add([]byte("ruok"))
	f.Fuzz(func(t *testing.T, stream []byte) {
		r := bytes.NewReader(stream)
		body, err := wire.ReadFrame(r, 1000)
		if err != nil {
			return
		}
		read := stream[:len(stream)-r.Len()]
		checkStable(t, read, wire.AppendFrame(nil, body))
	})
}

func checkNoLonger(t *testing.T, body, encoded []byte) {
	t.Helper()
	if len(encoded) > len(body) {
		t.Fatalf("input of %d bytes re-encodes to %d:\n%x\n%x", len(body), len(encoded), body, encoded)
	}
}

func checkStable(t *testing.T, once, twice []byte) {
	t.Helper()
	if !bytes.Equal(once, twice) {
		t.Fatalf("encoded once %x, twice %x", once, twice)
	}
}
