package stuck_test

import (
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/zookeeper/stuck"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func inspect(t *testing.T, addr, path string, o stuck.Options) (*stuck.Report, string) {
	t.Helper()
	r, err := stuck.Inspect(t.Context(), []string{addr}, path, o)
	if err != nil {
		t.Fatal(err)
	}
	return r, r.Text(time.Now(), func(_ bool, text string) string { return text })
}

// A large directory truncates the scan, but does not hide a lock elsewhere.
func TestTruncatedScan(t *testing.T) {
	defer stuck.SetMaxReads(20)()
	addr := startServer(t)
	a := connect(t, addr)
	a.mkdirs("", "big", "z", "z/1234567890")
	for i := range 50 {
		a.mkdirs("/big", fmt.Sprint(i))
	}
	a.enqueue("/z/1234567890/lock-", "")
	r, text := inspect(t, noCommandsProxy(t, addr), "/", stuck.Options{})
	if summarize(r, "", a) != "/z/1234567890: a first" || !strings.HasPrefix(text, "Incomplete") || !strings.Contains(text, "after 20 znodes") {
		t.Error(text)
	}
}

func TestProtectedZnodes(t *testing.T) {
	addr := startServer(t)
	a := connect(t, addr)
	a.mkdirs("", "open")
	a.enqueue("/open/lock-", "")
	acl := []zk.ACL{{Perms: zk.PermAll, Scheme: "auth"}}
	for _, req := range []zk.Request{
		&wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")},
		zk.NewCreate("/secret", nil, zk.Persistent, acl, 0),
		zk.NewCreate("/secret/lock-", nil, zk.EphemeralSequential, acl, 0),
	} {
		if _, err := a.call(req); err != nil {
			t.Fatal(err)
		}
	}
	const open, both = "/open: a first", "/open: a first; /secret: a first"
	strict := strictExistsProxy(t, addr)
	for server, want := range map[string]string{addr: both, strict: both, noCommandsProxy(t, strict): open} {
		r, text := inspect(t, server, "/", stuck.Options{Digests: []string{"u:wrong"}})
		if summarize(r, "", a) != want || !strings.HasPrefix(text, "Incomplete") {
			t.Errorf("want an incomplete report of %s, got\n%s", want, text)
		}
		if _, text := inspect(t, server, "/secret", stuck.Options{}); !strings.HasPrefix(text, "Incomplete") {
			t.Errorf("a protected root:\n%s", text)
		}
		if r, text := inspect(t, server, "/", stuck.Options{Digests: []string{"u:p"}}); summarize(r, "", a) != both || r.Incomplete != nil {
			t.Errorf("with credentials:\n%s", text)
		}
	}
}

// strictExistsProxy starts a proxy that answers exists with NoAuth, as ZooKeeper 3.8.4 and 3.9.2 do for a protected
// znode. The inspector calls exists only after getData has been denied.
func strictExistsProxy(t *testing.T, addr string) string {
	return startProxy(t, addr, func(first []byte, in io.Reader, client, server net.Conn) {
		if first[0] != 0 {
			io.Copy(server, in)
			return
		}
		for n := 0; ; n++ {
			frame, err := wire.ReadFrame(in, wire.MaxFrame)
			if err != nil {
				return
			}
			if xid, req, err := wire.DecodeRequest(frame); n > 0 && err == nil && req.Op() == zk.OpExists {
				client.Write(wire.AppendFrame(nil, wire.AppendReply(nil, wire.Header{Xid: xid, Err: zk.ErrNoAuth}, nil)))
			} else {
				server.Write(wire.AppendFrame(nil, frame))
			}
		}
	})
}

// The advice to list every server applies only if the connection string omits one.
func TestAdviceToListEveryServer(t *testing.T) {
	addr := startProxy(t, startServer(t), func(first []byte, in io.Reader, client, server net.Conn) {
		if first[0] != 0 {
			io.Copy(server, in)
			return
		}
		for n := 0; ; n++ {
			frame, err := wire.ReadFrame(in, wire.MaxFrame)
			if err != nil {
				return
			}
			xid, req, _ := wire.DecodeRequest(frame)
			if get, ok := req.(*wire.GetDataRequest); n > 0 && ok && get.Path == "/zookeeper/config" {
				config := &wire.DataReply{Data: []byte("server.1=a\nserver.2=b\n")}
				client.Write(wire.AppendFrame(nil, wire.AppendReply(nil, wire.Header{Xid: xid}, config)))
			} else {
				server.Write(wire.AppendFrame(nil, frame))
			}
		}
	})
	down := startProxy(t, addr, func([]byte, io.Reader, net.Conn, net.Conn) {}) // drops every connection
	for _, servers := range [][]string{{addr}, {addr, addr}, {addr, down}} {
		r, err := stuck.Inspect(t.Context(), servers, "/", stuck.Options{})
		if err != nil {
			t.Fatal(err)
		}
		text, complete := strings.Join(r.Unknown, "\n"), slices.Contains(servers, down)
		if strings.Contains(text, "List every server") == complete || strings.Contains(text, "could be opened on "+down) != complete {
			t.Errorf("%v:\n%s", servers, text)
		}
	}
}
