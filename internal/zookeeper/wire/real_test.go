package wire_test

import (
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// A real server answers with MarshallingError if and only if the request fails to decode here, or is an operation list
// that it can decode but not execute.
func TestServerRejectsMalformedRequests(t *testing.T) {
	e := testserver.ZooKeeper(t, ensemble.Config{})
	version := serverversion.ZooKeeper(t, e.Addrs()[0])
	for _, c := range rawRequests {
		if strings.HasPrefix(c.name, "sasl") {
			continue // the server closes the connection on an invalid SASL request
		}
		hdr, err := wire.DecodeHeader(askServer(t, e.Addrs()[0], unhex(t, c.body)))
		if err != nil {
			t.Fatal(err)
		}
		if got, want := hdr.Err == zk.ErrMarshalling, c.wantErr != "" || isInvalidMulti(c.want); got != want {
			t.Errorf("%s: the server answers %v, but the expected decoding error is %q", c.name, hdr.Err, c.wantErr)
		}
		_, isCheck := c.want.(*zk.CheckRequest)
		if got, want := hdr.Err == zk.ErrUnimplemented, isCheck && version.ForbidsStandaloneCheck(); got != want {
			t.Errorf("%s: ZooKeeper %v answers %v", c.name, version, hdr.Err)
		}
	}
}

// askServer sends a request and returns the reply. It uses a new session, because a request can end its connection.
func askServer(t *testing.T, addr string, request []byte) (reply []byte) {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(30 * time.Second))
	for _, body := range [][]byte{wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 10000}), request} {
		if _, err := conn.Write(wire.AppendFrame(nil, body)); err != nil {
			t.Fatal(err)
		}
		if reply, err = wire.ReadFrame(conn, wire.MaxFrame); err != nil {
			t.Fatal(err)
		}
	}
	return reply
}

// isInvalidMulti reports whether r is an operation list that servers cannot execute.
func isInvalidMulti(r zk.Request) bool {
	switch r := r.(type) {
	case *wire.MultiRequest:
		return slices.ContainsFunc(r.Ops, func(op zk.Request) bool { return !slices.Contains(writeOps, op.Op()) || isUnknown(op) })
	case *wire.MultiReadRequest:
		return slices.ContainsFunc(r.Ops, func(op zk.Request) bool { return !slices.Contains(readOps, op.Op()) || isUnknown(op) })
	}
	return false
}

func isUnknown(r zk.Request) bool {
	_, ok := r.(*wire.UnknownRequest)
	return ok
}

// In a multi, a createContainer is answered with its Stat. So is a create2 in ZooKeeper 3.9, whereas 3.8.0 answers it
// like a create.
func TestServerAnswersCreatesInMulti(t *testing.T) {
	addr := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()[0]
	wantFirst := zk.OpCreate
	if serverversion.ZooKeeper(t, addr).MultiKeepsCreateOpcode() {
		wantFirst = zk.OpCreate2
	}
	body := askServer(t, addr, wire.AppendRequest(nil, 1, &wire.MultiRequest{Ops: []zk.Request{
		&zk.CreateRequest{Code: zk.OpCreate2, Path: "/a", ACL: zk.OpenACL},
		&zk.CreateRequest{Code: zk.OpCreateContainer, Path: "/b", ACL: zk.OpenACL, Mode: zk.Container},
	}}))
	_, reply, err := wire.DecodeReply(body, zk.OpMulti)
	if err != nil {
		t.Fatal(err)
	}
	results := reply.(*wire.MultiReply).Results
	if len(results) != 2 || results[0].Op != wantFirst || results[1].Op != zk.OpCreate2 {
		t.Fatalf("results %+v, want a %v and a create2", results, wantFirst)
	}
	for _, result := range results {
		if r := result.Reply.(*zk.CreateReply); r.HasStat != (result.Op == zk.OpCreate2) {
			t.Errorf("the %v has the reply %+v, want a Stat only for a create2", result.Op, r)
		}
	}
}
