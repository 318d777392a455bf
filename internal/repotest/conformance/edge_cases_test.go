package conformance

import (
	"encoding/hex"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// An edgeCase lists requests on a new session and the expected responses, with lines joined by "; ". Zxid 1 created the
// root, and zxid 2 the session.
type edgeCase struct {
	name     string
	requests []zk.Request
	want     string
}

// rawRequest returns a request whose body is given in hexadecimal.
func rawRequest(op zk.Op, body string) zk.Request {
	data, err := hex.DecodeString(strings.ReplaceAll(body, " ", ""))
	if err != nil {
		panic(err)
	}
	return &wire.UnknownRequest{Code: op, Body: data}
}

func create(path string, mode zk.Mode) *zk.CreateRequest {
	return zk.NewCreate(rootPath+path, nil, mode, nil, 1000)
}

const (
	hexNull       = "ffffffff "
	hexZero       = "00000000 "
	hexMinusOne   = "ffffffff "
	hexSlash      = "00000001 2f "
	hexEndOfMulti = " ffffffff 01 ffffffff"
	hexOpenACL    = "0000001f 00000005 776f726c64 00000006 616e796f6e65 "
	hexDigest     = "00000006 646967657374 "
)

// zxidProbe is sent last to reveal how many zxids the earlier requests consumed.
var zxidProbe = create("/after", zk.Persistent)

var edgeCases = []edgeCase{
	{"a malformed multi consumes a zxid", []zk.Request{rawRequest(zk.OpMulti, ""), zxidProbe}, "3 MarshallingError; 4 ok ~/after"},
	{"a malformed read consumes no zxid", []zk.Request{rawRequest(zk.OpExists, ""), zxidProbe}, "2 MarshallingError; 3 ok ~/after"},
	{"a malformed multiRead consumes no zxid", []zk.Request{rawRequest(zk.OpMultiRead, ""), zxidProbe}, "2 MarshallingError; 3 ok ~/after"},

	{"a multi of a read", []zk.Request{rawRequest(zk.OpMulti, "00000004 00 ffffffff"+hexSlash+"00"+hexEndOfMulti), zxidProbe}, "3 MarshallingError; 4 ok ~/after"},
	{"a multi of an exists", []zk.Request{rawRequest(zk.OpMulti, "00000003 00 ffffffff"+hexSlash+"00"+hexEndOfMulti), zxidProbe}, "3 MarshallingError; 4 ok ~/after"},
	{"a multi of a write and a read", []zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("/a", 0), &wire.GetDataRequest{Path: "/"}}}, zxidProbe},
		"3 MarshallingError; 4 ok ~/after"},
	{"a multi in a multi", []zk.Request{&wire.MultiRequest{Ops: []zk.Request{&wire.MultiRequest{}}}}, "3 MarshallingError"},
	{"a multiRead of a read and a write", []zk.Request{&wire.MultiReadRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/"}, create("/a", 0)}}, zxidProbe},
		"2 MarshallingError; 3 ok ~/after"},
	{"a multiRead of a check", []zk.Request{&wire.MultiReadRequest{Ops: []zk.Request{&zk.CheckRequest{Path: "/", Version: -1}}}, zxidProbe},
		"2 MarshallingError 0 results; 3 ok ~/after"},
	{"a multiRead with a null path", []zk.Request{&wire.MultiReadRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: rootPath + "/no"}, nullPathRequest(zk.OpGetData)}}},
		"2 MarshallingError 1 results;   error NoNode"},
	{"a create with a TTL mode in a multi", []zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("/a", 0),
		&zk.CreateRequest{Code: zk.OpCreate, Path: rootPath + "/b", ACL: zk.OpenACL, Mode: zk.PersistentTTL}}}, &wire.ExistsRequest{Path: rootPath + "/a"}},
		"3 MarshallingError; 3 NoNode"},

	{"a failed multi", []zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("/a", 0), &zk.DeleteRequest{Path: rootPath + "/no"}, create("/b", 0)}}, zxidProbe},
		"3 ok 3 results;   error ok;   error NoNode;   error RuntimeInconsistency; 4 ok ~/after"},
	{"an empty multi", []zk.Request{&wire.MultiRequest{}, zxidProbe}, "3 ok 0 results; 4 ok ~/after"},

	{"an ACL entry with a null id", []zk.Request{rawRequest(zk.OpSetACL, hexSlash+"00000001 0000001f 00000005 776f726c64 "+hexNull+hexMinusOne)}, "3 MarshallingError"},
	{"an ACL entry with a null scheme", []zk.Request{rawRequest(zk.OpSetACL, hexSlash+"00000001 0000001f "+hexNull+"00000000"+hexMinusOne)}, "3 InvalidACL"},
	{"an ACL of -5 entries", []zk.Request{rawRequest(zk.OpSetACL, hexSlash+"fffffffb"+hexMinusOne)}, "3 InvalidACL"},
	{"an ACL of null", []zk.Request{rawRequest(zk.OpSetACL, hexSlash+hexNull+hexMinusOne)}, "3 InvalidACL"},

	{"auth of a null scheme", []zk.Request{rawRequest(zk.OpAuth, hexZero+hexNull+hexNull)}, "0 AuthFailed; closed"},
	{"auth of null data", []zk.Request{rawRequest(zk.OpAuth, hexZero+hexDigest+hexNull)}, "0 AuthFailed; closed"},
	{"auth of empty data", []zk.Request{rawRequest(zk.OpAuth, hexZero+hexDigest+hexZero)}, "0 ok"},
	{"auth of the address", []zk.Request{&wire.AuthRequest{Scheme: "ip"}}, "0 ok"},
	{"auth of an unknown scheme", []zk.Request{&wire.AuthRequest{Scheme: "nobody"}}, "0 AuthFailed; closed"},
	{"malformed auth", []zk.Request{rawRequest(zk.OpAuth, "")}, "closed"},

	{"sync of the empty path", []zk.Request{&wire.SyncRequest{}}, "2 ok {Path:}"},
	{"sync of null", []zk.Request{rawRequest(zk.OpSync, hexNull)}, "2 ok {Body:[255 255 255 255]}"},
	{"setData of the empty path", []zk.Request{&zk.SetDataRequest{}}, "3 BadArguments"},
	{"setData of null", []zk.Request{rawRequest(zk.OpSetData, hexNull+hexNull+hexMinusOne)}, "3 BadArguments"},
	{"setACL of the empty path", []zk.Request{&wire.SetACLRequest{ACL: zk.OpenACL}}, "3 BadArguments"},
	{"setACL of null", []zk.Request{rawRequest(zk.OpSetACL, hexNull+"00000001"+hexOpenACL+hexMinusOne)}, "3 BadArguments"},
	{"delete of the empty path", []zk.Request{&zk.DeleteRequest{}}, "3 BadArguments"},
	{"delete of null", []zk.Request{rawRequest(zk.OpDelete, hexNull+hexMinusOne)}, "3 MarshallingError"},
	{"addWatch of the empty path", []zk.Request{&wire.AddWatchRequest{}}, "2 ok {Err:ok}"},
	{"removeWatches of null", []zk.Request{rawRequest(zk.OpRemoveWatches, hexNull+"00000001")}, "2 NoWatcher"},
	{"getEphemerals of null", []zk.Request{rawRequest(zk.OpGetEphemerals, hexNull)}, "2 ok {Paths:[]}"},
	{"setWatches acts on the paths before a null list", []zk.Request{rawRequest(zk.OpSetWatches, hexZero+hexZero+"00000001 00000001 61"+hexZero+hexNull)},
		"event Deleted a; 2 MarshallingError"},
	{"exists of null", []zk.Request{rawRequest(zk.OpExists, hexNull+"00")}, "2 MarshallingError"},

	{"opcode 0", []zk.Request{rawRequest(0, "")}, "-1 Unimplemented; closed"},
	{"opcode -1", []zk.Request{rawRequest(-1, "")}, "-1 Unimplemented; closed"},
	{"opcode 999", []zk.Request{rawRequest(999, "")}, "-1 Unimplemented; closed"},
	{"reconfig", []zk.Request{rawRequest(zk.OpReconfig, hexNull+hexNull+hexNull+"0000000000000000"), zxidProbe}, "3 ZooKeeper error -123; 4 ok ~/after"},
	{"malformed reconfig", []zk.Request{rawRequest(zk.OpReconfig, hexNull+hexNull+hexNull+"00000000000000"), zxidProbe}, "2 MarshallingError; 3 ok ~/after"},
	{"createSession repeats the connect reply", []zk.Request{rawRequest(zk.OpCreateSession, "00001000"), zxidProbe}, "session 1, timeout 2000; 4 ok ~/after"},
	{"malformed createSession", []zk.Request{rawRequest(zk.OpCreateSession, ""), zxidProbe}, "3 MarshallingError; 4 ok ~/after"},
	{"sasl", []zk.Request{rawRequest(zk.OpSASL, hexZero)}, "0 ok {Body:[255 255 255 255]}"},
	{"sasl of null", []zk.Request{rawRequest(zk.OpSASL, hexNull)}, "closed"},
	{"malformed sasl", []zk.Request{rawRequest(zk.OpSASL, "")}, "closed"},

	{"characters above U+FFFF are invalid in paths", []zk.Request{create("/😀", 0), create("/x😀", zk.PersistentSequential)}, "3 BadArguments; 4 BadArguments"},
	{"closeSession with requests before it", []zk.Request{&wire.ExistsRequest{Path: rootPath}, &wire.CloseRequest{}}, "2 ok c1 m1 p1; 3 ok; closed"},
}

func TestRequestEdgeCases(t *testing.T) {
	for _, version := range zk.Versions {
		t.Run("fake "+version.String(), func(t *testing.T) {
			for _, tc := range edgeCasesFor(version) {
				t.Run(tc.name, func(t *testing.T) {
					tc.check(t, newSequence(newFake(version), newFake(version)))
				})
			}
		})
	}
	t.Run("real", func(t *testing.T) {
		l := newLauncher(t, fastJVMOptions)
		for _, tc := range edgeCasesFor(l.version) {
			t.Run(tc.name, func(t *testing.T) {
				run := l.startRun()
				defer l.finishRun(run, nil)
				tc.check(t, run.sequence)
			})
		}
	})
}

func (tc edgeCase) check(t *testing.T, s *sequence) {
	t.Helper()
	steps := []testStep{openStep{}, sendAll(0, tc.requests...)}
	for _, step := range steps {
		if err := s.apply(step); err != nil {
			t.Fatalf("%v\n%s", err, s.formatTable())
		}
	}
	for i, side := range []string{"real server", "fake"} {
		got := strings.ReplaceAll(s.history[1].responseText(i), rootPath, "~")
		if got = strings.ReplaceAll(got, "\n", "; "); got != tc.want {
			t.Errorf("%s:\n got %s\nwant %s", side, got, tc.want)
		}
	}
}

// sendAll returns a step that pipelines the requests.
func sendAll(client int, requests ...zk.Request) sendStep {
	step := sendStep{Client: client}
	for i, r := range requests {
		step.Requests = append(step.Requests, request{xid: int32(i + 1), req: r})
	}
	return step
}

// handshakeCases covers connect requests, including those with wrong credentials.
var handshakeCases = []struct {
	name  string
	steps []testStep
	want  string // response to the last step
}{
	{"right password", []testStep{openStep{}, disconnectStep{}, reconnectStep{}}, "session 1, timeout 2000"},
	{"while connected", []testStep{openStep{}, reconnectStep{}}, "session 1, timeout 2000"},
	{"wrong password", []testStep{openStep{}, reconnectStep{Password: passwordWrong}}, "session unknown; closed"},
	{"no password", []testStep{openStep{}, reconnectStep{Password: passwordNull}}, "session unknown; closed"},
	{"a password of three bytes", []testStep{openStep{}, reconnectStep{Password: passwordShort}}, "session unknown; closed"},
	{"all-zero password", []testStep{openStep{}, reconnectStep{Password: passwordZeros}}, "session unknown; closed"},
	{"closed session", []testStep{openStep{}, sendAll(0, &wire.CloseRequest{}), reconnectStep{}}, "session unknown; closed"},
	{"expired session", []testStep{openStep{}, expireStep{}, reconnectStep{}}, "session unknown; closed"},
	{"expired while disconnected", []testStep{openStep{}, expireStep{Disconnect: true}, reconnectStep{}}, "session unknown; closed"},
	{"future zxid", []testStep{openStep{}, reconnectStep{LastZxid: zxidFuture}}, "closed"},
	{"no session, no password", []testStep{rawConnect(0, "", "\x00")}, "session 1, timeout 1000"},
	{"no session, a password of three bytes", []testStep{rawConnect(0, "abc", "\x00")}, "session 1, timeout 1000"},
	{"unknown session, a password of three bytes", []testStep{rawConnect(77, "abc", "\x00")}, "session unknown; closed"},
	{"client older than 3.4", []testStep{rawConnect(0, "0123456789abcdef", "")}, "session 1, timeout 1000"},
	{"truncated frame", []testStep{truncatedConnect(30)}, "closed"},
	{"empty frame", []testStep{truncatedConnect(0)}, "closed"},
	{"current zxid", []testStep{openStep{}, reconnectStep{LastZxid: zxidCurrent}}, "session 1, timeout 2000"},
}

func TestHandshakeEdgeCases(t *testing.T) {
	l := newLauncher(t, fastJVMOptions)
	for _, tc := range handshakeCases {
		t.Run(tc.name, func(t *testing.T) {
			run := l.startRun()
			last := 0
			for _, step := range tc.steps {
				last = len(run.history)
				mustApply(t, run, step)
			}
			if got := strings.ReplaceAll(run.history[last].responseText(0), "\n", "; "); got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
			l.finishRun(run, nil)
		})
	}
}

// rawConnect returns a step that sends a connect request with a password of arbitrary length.
func rawConnect(session int64, password string, readOnly string) testStep {
	body := wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 1000, Session: session})[:24]
	return rawConnectStep{append(append(append(body, bigEndian(int32(len(password)))...), password...), readOnly...)}
}

// A frame of 1,048,575 bytes is accepted, and a larger one closes the connection.
func TestLargestFrame(t *testing.T) {
	l := newLauncher(t, fastJVMOptions)
	set := &zk.SetDataRequest{Path: rootPath, Version: -1}
	set.Data = make([]byte, wire.MaxFrame-len(wire.AppendRequest(nil, 1, &zk.SetDataRequest{Path: rootPath, Data: []byte{}})))
	larger := &zk.SetDataRequest{Path: rootPath, Data: make([]byte, len(set.Data)+1), Version: -1}
	for _, c := range []struct {
		r    zk.Request
		want string
	}{
		{set, "3 ok c1 m3 p1 v1 len1048514"},
		{larger, "closed"},
	} {
		run := l.startRun()
		mustApply(t, run, openStep{})
		mustApply(t, run, sendAll(0, c.r))
		if got := run.history[1].responseText(0); got != c.want {
			t.Errorf("%s, want %s", got, c.want)
		}
		l.finishRun(run, nil)
	}
}

func truncatedConnect(n int) testStep {
	return rawConnectStep{wire.AppendConnectRequest(nil, &wire.ConnectRequest{})[:n]}
}
