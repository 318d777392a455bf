package wire_test

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// An exchange is one line of testdata/wire-3.8.0.jsonl: a frame sent to a fresh ZooKeeper 3.8.0 server and all frames
// received in response, in hex.
type exchange struct {
	Conn   string              `json:"conn"`
	Label  string              `json:"label"`
	Send   string              `json:"send"`
	Recv   []string            `json:"recv"`   // frames received by the sender
	Others map[string][]string `json:"others"` // frames received on other connections
}

func (x exchange) isConnect() bool { return x.Label == "connect" }

func goldenExchanges(t testing.TB) []exchange {
	t.Helper()
	text, err := os.ReadFile("testdata/wire-3.8.0.jsonl")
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

func unhex(t testing.TB, s string) []byte {
	t.Helper()
	b, err := hex.DecodeString(strings.ReplaceAll(s, " ", ""))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// unframe returns the body of a hex-encoded frame.
func unframe(t testing.TB, s string) []byte {
	t.Helper()
	r := bytes.NewReader(unhex(t, s))
	body, err := wire.ReadFrame(r, wire.MaxFrame)
	if err != nil || r.Len() != 0 {
		t.Fatalf("%s: error %v, %d bytes after the frame", s, err, r.Len())
	}
	return body
}

func checkEncoding(t *testing.T, frame string, body []byte) {
	t.Helper()
	if got := hex.EncodeToString(wire.AppendFrame(nil, body)); got != frame {
		t.Errorf("encoded again:\n got %s\nwant %s", got, frame)
	}
}

// Every frame in the golden file decodes, and encodes to the same bytes.
func TestGoldenFrames(t *testing.T) {
	all := goldenExchanges(t)
	if len(all) != 63 {
		t.Fatalf("%d exchanges, want 63", len(all))
	}
	for _, x := range all {
		t.Run(x.Conn+" "+strings.TrimSpace(x.Label), func(t *testing.T) {
			if x.isConnect() {
				checkGoldenConnect(t, x)
				return
			}
			op := checkGoldenRequest(t, x)
			for _, frame := range x.Recv {
				checkGoldenReply(t, frame, op)
			}
			for _, frames := range x.Others {
				for _, frame := range frames {
					checkGoldenReply(t, frame, op)
				}
			}
		})
	}
}

func checkGoldenConnect(t *testing.T, x exchange) {
	req, err := wire.DecodeConnectRequest(unframe(t, x.Send))
	if err != nil {
		t.Fatal(err)
	}
	checkEncoding(t, x.Send, wire.AppendConnectRequest(nil, req))
	reply, err := wire.DecodeConnectReply(unframe(t, x.Recv[0]))
	if err != nil {
		t.Fatal(err)
	}
	checkEncoding(t, x.Recv[0], wire.AppendConnectReply(nil, reply))
}

func checkGoldenRequest(t *testing.T, x exchange) zk.Op {
	xid, req, err := wire.DecodeRequest(unframe(t, x.Send))
	if strings.HasPrefix(x.Label, "truncated body") {
		want := &wire.RequestError{Xid: 0x2e, Op: zk.OpExists, Err: &wire.Error{
			Record: "exists request", Field: "path", Offset: 8, Problem: "0 bytes left, expected 4"}}
		if !reflect.DeepEqual(err, error(want)) {
			t.Fatalf("error %v, want %v", err, want)
		}
		return zk.OpExists
	}
	if err != nil {
		t.Fatal(err)
	}
	checkEncoding(t, x.Send, wire.AppendRequest(nil, xid, req))
	return req.Op()
}

func checkGoldenReply(t *testing.T, frame string, op zk.Op) {
	body := unframe(t, frame)
	hdr, err := wire.DecodeHeader(body)
	if err != nil {
		t.Fatal(err)
	}
	if hdr.Xid == wire.XidEvent {
		event, err := wire.DecodeEvent(body)
		if err != nil {
			t.Fatal(err)
		}
		checkEncoding(t, frame, wire.AppendEvent(nil, event))
		return
	}
	hdr, reply, err := wire.DecodeReply(body, op)
	if err != nil {
		t.Fatal(err)
	}
	checkEncoding(t, frame, wire.AppendReply(nil, hdr, reply))
}

// Selected frames in the golden file decode to the expected values.
func TestGoldenValues(t *testing.T) {
	requests := map[string]zk.Request{
		"persistent create": &zk.CreateRequest{Code: zk.OpCreate, Path: "/g", Data: []byte("hello"), ACL: zk.OpenACL},
		" createTTL": &zk.CreateRequest{Code: zk.OpCreateTTL, Path: "/g/t", Data: []byte{}, ACL: zk.OpenACL,
			Mode: zk.PersistentTTL, TTL: 100000},
		"bad flags create":  &zk.CreateRequest{Code: zk.OpCreate, Path: "/g/f", Data: []byte{}, ACL: zk.OpenACL, Mode: 9},
		"empty acl create":  &zk.CreateRequest{Code: zk.OpCreate, Path: "/g/f", Data: []byte{}, ACL: []zk.ACL{}},
		"null data setData": &zk.SetDataRequest{Path: "/g", Version: -1},
		"fail multi": &wire.MultiRequest{Ops: []zk.Request{
			&zk.CreateRequest{Code: zk.OpCreate, Path: "/g/m1", Data: []byte{}, ACL: zk.OpenACL},
			&zk.DeleteRequest{Path: "/g/none", Version: -1},
			&zk.CreateRequest{Code: zk.OpCreate, Path: "/g/m2", Data: []byte{}, ACL: zk.OpenACL},
		}},
		"empty multi": &wire.MultiRequest{Ops: []zk.Request{}},
		" multiRead": &wire.MultiReadRequest{Ops: []zk.Request{
			&wire.GetDataRequest{Path: "/g"}, &wire.GetChildrenRequest{Path: "/g"}, &wire.GetDataRequest{Path: "/zz"},
		}},
		"recursive addWatch": &wire.AddWatchRequest{Path: "/g", Mode: zk.WatchPersistentRecursive},
		" removeWatches":     &wire.RemoveWatchesRequest{Path: "/g", Type: zk.WatcherAny},
		" auth":              &wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")},
		"relZxid=1 setWatches": &wire.SetWatchesRequest{Code: zk.OpSetWatches, RelativeZxid: 1,
			Data: []string{"/g"}, Exist: []string{"/g/zz"}, Child: []string{"/g"}},
		"unknown opcode 999": &wire.UnknownRequest{Code: 999},
	}
	replies := map[string]zk.Reply{
		"persistent create": &zk.CreateReply{Path: "/g"},
		"exists err create": nil,
		"null data getData": &wire.DataReply{Stat: zk.Stat{Czxid: 3, Mzxid: 0x10, Ctime: 0x1a22d858117, Mtime: 0x1a22d8583b9,
			Version: 2, Cversion: 4, NumChildren: 4, Pzxid: 7}},
		"fail multi": &wire.MultiReply{Results: []zk.Result{
			{Op: zk.OpError, Err: zk.OK}, {Op: zk.OpError, Err: zk.ErrNoNode}, {Op: zk.OpError, Err: zk.ErrRuntimeInconsistency},
		}},
		"empty multi":           &wire.MultiReply{Results: []zk.Result{}},
		"recursive addWatch":    &wire.AddWatchReply{},
		" getEphemerals":        &wire.EphemeralsReply{Paths: []string{"/g/s-0000000003", "/g/e"}},
		" getAllChildrenNumber": &wire.ChildrenNumberReply{Number: 6},
		" whoAmI":               &wire.WhoAmIReply{IDs: []zk.ACL{{Scheme: "ip", ID: "127.0.0.1"}, {Scheme: "digest", ID: "u"}}},
		" sync":                 &wire.SyncReply{Path: "/g"},
		"empty setWatches2":     nil,
		"unknown opcode 999":    nil,
	}
	for _, x := range goldenExchanges(t) {
		if x.Conn == "C" && x.Label == " sync" {
			continue // another exchange has the same label
		}
		wantReq, checkReq := requests[x.Label]
		wantReply, checkReply := replies[x.Label]
		delete(requests, x.Label)
		delete(replies, x.Label)
		if !checkReq && !checkReply {
			continue
		}
		_, req, err := wire.DecodeRequest(unframe(t, x.Send))
		if err != nil {
			t.Errorf("%s: %v", x.Label, err)
			continue
		}
		if checkReq && !reflect.DeepEqual(req, wantReq) {
			t.Errorf("%s: request %+v, want %+v", x.Label, req, wantReq)
		}
		if checkReply {
			_, reply, err := wire.DecodeReply(unframe(t, x.Recv[len(x.Recv)-1]), req.Op())
			if err != nil || !reflect.DeepEqual(reply, wantReply) {
				t.Errorf("%s: reply %+v, %v, want %+v", x.Label, reply, err, wantReply)
			}
		}
	}
	if len(requests)+len(replies) > 0 {
		t.Errorf("not in the golden file: %v %v", requests, replies)
	}
}
