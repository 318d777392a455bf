package zkserver

import (
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// startTCPServer starts a server on a local TCP port and returns it with its address and its log messages.
func startTCPServer(t *testing.T) (s *Server, addr string, logs chan string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	logs = make(chan string, 100)
	s = New(zkcore.Options{ServerID: 1}, func(text string) { logs <- text })
	t.Cleanup(s.Close)
	s.Serve(l)
	return s, l.Addr().String(), logs
}

func dial(t *testing.T, addr string) net.Conn {
	t.Helper()
	nc, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	return nc
}

func TestFourLetterCommands(t *testing.T) {
	_, addr, _ := startTCPServer(t)
	a := connect(t, dial(t, addr), wire.ConnectReply{})
	a.want("create", a.roundTrip(ephemeral("/a")), "ok")
	a.want("watch", a.roundTrip(&wire.ExistsRequest{Path: "/a", Watch: true}), "ok")
	ask := func(word string) string { return sendText(t, dial(t, addr), word) }

	if got := ask("ruok"); got != "imok" {
		t.Errorf("ruok: %q", got)
	}
	if got := ask("wchp\n"); got != fmt.Sprintf("/a\n\t%s\n\n", label.SessionID(a.session)) {
		t.Errorf("wchp: %q", got)
	}
	if got := ask("wchc"); got != fmt.Sprintf("%s\n\t/a\n\n", label.SessionID(a.session)) {
		t.Errorf("wchc: %q", got)
	}
	if n, err := fourletter.Watches(ask("wchs")); n != 1 || err != nil {
		t.Errorf("wchs: %d %v", n, err)
	}
	dump := ask("dump")
	if got := fourletter.Connections(ask("cons")); len(got) != 1 || got[0].Session != a.session || got[0].From != a.nc.LocalAddr().String() {
		t.Errorf("cons: %v", got)
	}
	for what, got := range map[string][]int64{
		"dump": fourletter.Sessions(dump), "owners": fourletter.WithEphemerals(dump),
	} {
		if !slices.Equal(got, []int64{a.session}) {
			t.Errorf("%s: %x, want %x", what, got, a.session)
		}
	}
	monitor := fourletter.Monitor(ask("mntr"))
	for name, want := range map[string]string{"znode_count": "6", "ephemerals_count": "1", "watch_count": "1", "global_sessions": "1"} {
		if got := monitor["zk_"+name]; got != want {
			t.Errorf("mntr: %s is %s, want %s", name, got, want)
		}
	}
	if got := ask("conf"); !strings.Contains(got, "minSessionTimeout=4000\nmaxSessionTimeout=40000\n") {
		t.Errorf("conf: %s", got)
	}
	if got := ask("gtmk"); got != "gtmk is not executed because it is not in the whitelist.\n" {
		t.Errorf("unknown command: %q", got)
	}
	stats, ok := gozk.FLWSrvr([]string{addr}, 20*time.Second)
	if !ok || stats[0].NodeCount != 6 || stats[0].Mode != gozk.ModeStandalone {
		t.Errorf("srvr as parsed by go-zookeeper: %+v", stats[0])
	}
}

// Control commands produce the expected replies.
func TestControlCommands(t *testing.T) {
	_, addr, _ := startTCPServer(t)
	connect(t, dial(t, addr), wire.ConnectReply{}).roundTrip(zk.NewCreate("/queue", nil, zk.Persistent, nil, 0))
	a, b := connect(t, dial(t, addr), wire.ConnectReply{}), connect(t, dial(t, addr), wire.ConnectReply{})
	a.roundTrip(ephemeral("/queue/z-1"))
	b.roundTrip(ephemeral("/queue/a-2"))
	client := b.nc.LocalAddr().String()
	for _, c := range []struct{ line, want string }{
		{"delay /queue by 2ms", "session A has 2ms of added latency in each direction"},
		{"cut " + client, "session B is partitioned from the server"},
		{"heal all", "all clients can reach the server again"},
		{"delay #B by 0s", "session B has 0s of added latency in each direction"},
		{"expire 0", "error: unknown client 0; .*"},
		{"drop reply B", "session B will be disconnected after its next request is applied, without a reply"},
		{"expire /queue", "session A has expired"},
		{"expire /queue", "session B has expired"},
		{"expire /queue", "error: no session holds /queue: neither that znode nor any of its children is ephemeral"},
		{"expire B", "error: unknown client B; expected a lock path, \"all\", or a session such as .* from 127.0.0.1:.*"},
		{"expire 127.0.0.1", "session .* has expired"},
		{"expire 127.0.0.1", "error: unknown client 127.0.0.1: there are no open sessions"},
		{"pause all", "error: pause is not supported; expected expire, cut, heal, delay, drop request, drop reply, disconnect, crash or restart"},
		{"crash all", "error: crash applies only to the server; use \"crash server\""},
		{"restart server", "error: the server is already running"},
		{"delay all by -1s", "error: the delay must not be negative"},
		{"delay all", "error: delay all: missing or invalid duration \\(example: delay all by 50ms\\)"},
		{"hurt all", `error: "hurt all": expected a fault and a target, such as "cut c1"; available faults: crash, .*`},
	} {
		names := strings.NewReplacer("#B", fmt.Sprint(b.session), " A", " "+label.SessionID(a.session), " B", " "+label.SessionID(b.session))
		got := sendText(t, dial(t, addr), "ctl "+names.Replace(c.line)+"\n")
		if !regexp.MustCompile("^" + names.Replace(c.want) + "\n$").MatchString(got) {
			t.Errorf("%s: %q, want %q", c.line, got, c.want)
		}
	}
}

// A client that sends garbage or does not read affects only its own connection.
func TestMisbehavingClientIsIsolated(t *testing.T) {
	s, addr, logs := startTCPServer(t)
	good := connect(t, dial(t, addr), wire.ConnectReply{})
	for _, c := range []struct{ sent, want string }{
		{"\x16\x03\x01\x02\x00\x01", "uses TLS, which this server does not"},
		{"\xff\xff\xff\xff", "a frame of -1 bytes, but the limit is 1048575"},
		{"\x00\x00\x00\x02xx", ""},
		{"\x00", ""},
		{"GET / HTTP/1.1\r\n\r\n", "a frame of 1195725856 bytes"},
	} {
		nc := dial(t, addr)
		nc.Write([]byte(c.sent))
		nc.(*net.TCPConn).CloseWrite()
		if n, err := nc.Read(make([]byte, 1)); n > 0 || err == nil {
			t.Errorf("%q got a reply, want a closed connection", c.sent)
		}
		nc.Close()
		if c.want != "" {
			select {
			case got := <-logs:
				if !strings.Contains(got, c.want) {
					t.Errorf("%q: the server logged %q, want %q", c.sent, got, c.want)
				}
			case <-time.After(time.Minute):
				t.Fatalf("%q: the server logged nothing, want %q", c.sent, c.want)
			}
		}
	}

	// The server stops reading from a client that ignores its replies, and disconnects it once too many events are
	// queued.
	path := "/" + strings.Repeat("x", 1<<19)
	good.want("create", good.roundTrip(zk.NewCreate(path, nil, zk.Persistent, nil, 0)), "ok")
	lazy := connect(t, dial(t, addr), wire.ConnectReply{})
	lazy.want("watch", lazy.roundTrip(&wire.AddWatchRequest{Path: path, Mode: zk.WatchPersistent}), "ok")
	var many []byte
	for range 1000 {
		many = wire.AppendFrame(many, wire.AppendRequest(nil, 1, &wire.GetChildrenRequest{Path: "/"}))
	}
	lazy.nc.Write(many)
	const maxEvents = 1000 // 500 MB, far more than the limit and the sockets' buffers
	for events, done := 0, false; !done; events++ {
		if events == maxEvents {
			t.Fatalf("the client that does not read was not disconnected after %d events", events)
		}
		good.want("set", good.roundTrip(&zk.SetDataRequest{Path: path, Version: -1}), "ok")
		select {
		case got := <-logs:
			done = true
			if !strings.Contains(got, "16 MB of data is waiting") {
				t.Errorf("the server logged %q", got)
			}
		default:
		}
		s.do(func() {
			for c := range s.conns {
				if len(c.buf) > maxBacklog+1<<20 {
					t.Fatalf("%d bytes are queued for one client", len(c.buf))
				}
			}
		})
	}
	good.want("final ping", good.roundTrip(ping), "ok")
}
