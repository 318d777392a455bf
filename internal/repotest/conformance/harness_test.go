package conformance

import (
	"bytes"
	"errors"
	"iter"
	"math/rand/v2"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// These tests check the harness itself, using a fake in place of the real server.

// seededSource is a deterministic zkgen.Source.
type seededSource struct{ *rand.Rand }

func newSeededSource(seed uint64) seededSource { return seededSource{rand.New(rand.NewPCG(seed, 0))} }

// sampleSeeds yields n of the seeds of each version of ZooKeeper, which has total.
func sampleSeeds(t *testing.T, n, total int) iter.Seq2[uint64, zk.Version] {
	return func(yield func(uint64, zk.Version) bool) {
		for _, round := range tier.Sample(t, n, tier.Range(0, total-1), t.Name()) {
			for i, version := range zk.Versions {
				if !yield(uint64(round*len(zk.Versions)+i), version) {
					return
				}
			}
		}
	}
}

func TestFakeMatchesItself(t *testing.T) {
	for seed, version := range sampleSeeds(t, 1, 10) {
		s := newSequence(newFake(version), newFake(version))
		for r := newSeededSource(seed); len(s.history) < 500; {
			if err := s.apply(randomStep(r, version)); err != nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, s.formatTable())
			}
		}
	}
}

// buggyServer returns the wrong error code when a created znode already exists.
type buggyServer struct{ *fakeServer }

func (b buggyServer) send(conn int, stream []byte, last finalFrameFunc) (readResult, error) {
	r, err := b.fakeServer.send(conn, stream, last)
	for i, frame := range r.frames {
		if hdr, err := wire.DecodeHeader(frame); err == nil && hdr.Err == zk.ErrNodeExists {
			hdr.Err = zk.ErrNotEmpty
			r.frames[i] = wire.AppendReply(nil, hdr, nil)
		}
	}
	return r, err
}

// A mismatch is detected, minimized and printed as a table.
func TestMismatchIsMinimized(t *testing.T) {
	var table string
	applyAll := func(steps []testStep) error {
		s := newSequence(newFake(zk.V380), buggyServer{newFake(zk.V380)})
		for _, step := range steps {
			if err := s.apply(step); err != nil {
				table = s.formatTable()
				return err
			}
		}
		return nil
	}
	steps := []testStep{
		rawConnectStep{Body: []byte{0}},
		sendAll(2, &wire.ExistsRequest{Path: rootPath}, create("/b", zk.Ephemeral)),
		openStep{Requests: sendAll(0, &wire.WhoAmIRequest{}).Requests},
		sendAll(1, zk.NewCreate(rootPath+"/a", []byte("x"), zk.Container, zk.ReadOnlyACL, 0)),
		disconnectStep{Client: 1},
		reconnectStep{Client: 1, Password: passwordWrong},
		sendAll(0, &wire.MultiRequest{Ops: []zk.Request{create("/c", zk.Persistent), create("/d", zk.Persistent)}}),
		reconnectStep{Client: 1, Requests: sendAll(0, &wire.SyncRequest{}).Requests},
		sendAll(0, &wire.ExistsRequest{Path: rootPath}, zk.NewCreate(rootPath+"/a", []byte("y"), zk.Ephemeral, nil, 0), &wire.SyncRequest{}),
		expireStep{Client: 0},
	}
	fails := func(steps []testStep) bool { return applyAll(steps) != nil }
	if err := applyAll(steps); err != errMismatch {
		t.Fatalf("after all steps: %v, want %v", err, errMismatch)
	}
	small := shrinkSteps(steps, fails, func() bool { return false })
	if err := applyAll(small); err != errMismatch {
		t.Fatalf("after shrinking: %v, want %v", err, errMismatch)
	}
	const want = `
   client  request                     real server                                    fake
   A       open a session              session 1, timeout 2000                        =
   A       create ~/a persistent null  3 ok ~/a                                       =
→  A       create ~/a persistent null  4 NodeExists                                   4 NotEmpty
                                       4 ok {IDs:[{Perms:0 Scheme:ip ID:127.0.0.1}]}  4 ok {IDs:[{Perms:0 Scheme:ip ID:127.0.0.1}]}
`
	if table != strings.TrimPrefix(want, "\n") {
		t.Errorf("the table is\n%s", table)
	}
	// Shrinking ends as soon as the stop function returns true.
	if got := shrinkSteps(steps, fails, func() bool { return true }); len(got) != len(steps) {
		t.Errorf("%d steps are left, although shrinking was stopped", len(got))
	}
}

// stalledServer always reports a possible accidental expiry, and fails its first *failures flushes.
type stalledServer struct {
	*fakeServer
	failures *int
}

func (s stalledServer) stalled() bool { return true }

func (s stalledServer) flush(conns []int) ([]readResult, error) {
	*s.failures--
	if *s.failures >= 0 {
		return nil, errors.New("gone")
	}
	return s.fakeServer.flush(conns)
}

func TestRunRetriesAfterStall(t *testing.T) {
	for fails, want := range map[int]error{0: nil, 1: nil, maxRetries: nil, maxRetries + 1: errStalled} {
		starts := 0
		run, err := newRetryingRun(func() (*sequence, error) {
			starts++
			return newSequence(stalledServer{newFake(zk.V380), &fails}, newFake(zk.V380)), nil
		})
		if err != nil {
			t.Fatal(err)
		}
		failures := fails
		for range 3 {
			if err = run.apply(openStep{}); err != nil {
				break
			}
		}
		if err != want {
			t.Errorf("%d failures: %v, want %v", failures, err, want)
		}
		if wantStarts := min(failures, maxRetries) + 1; starts != wantStarts {
			t.Errorf("%d failures: started %d times, want %d", failures, starts, wantStarts)
		}
	}
}

// Root names are distinct and have the same Java hash code.
func TestRootNamesShareHashCode(t *testing.T) {
	hash := func(name []byte) (h int32) {
		for _, b := range name {
			h = 31*h + int32(b)
		}
		return h
	}
	seen := map[string]bool{}
	for n := range 5000 {
		name := nthRootName(n)
		if seen[string(name)] || len(name) != len(rootPath) || hash(name) != hash([]byte(rootPath)) {
			t.Fatalf("root name %d is %s: a duplicate, or a different length or hash code", n, name)
		}
		seen[string(name)] = true
	}
	if !seen[rootPath] {
		t.Error("name 0 is not rootPath")
	}
	frame := []byte("x" + rootPath + "/a" + rootPath)
	name := nthRootName(77)
	renamed := rename(frame, []byte(rootPath), name)
	if restored := rename(renamed, name, []byte(rootPath)); bytes.Equal(renamed, frame) || !bytes.Equal(restored, frame) {
		t.Errorf("%s was renamed to %s and restored to %s", frame, renamed, restored)
	}
}

// Responses are equal if they differ only in normalized values.
func TestNormalizeResponses(t *testing.T) {
	stat := func(zxid, owner int64, time int64) zk.Stat {
		return zk.Stat{Czxid: zxid, Mzxid: zxid, Pzxid: zxid, Ctime: time, Mtime: time, EphemeralOwner: owner}
	}
	reply := func(zxid int64, s zk.Stat) []byte {
		return wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: zxid}, &zk.StatReply{Stat: s})
	}
	exists := &wire.ExistsRequest{Path: rootPath}
	read := func(frame []byte, r zk.Request, base int64) response {
		l := normalizer{base, map[int64]int64{}}
		l.session(77)
		return l.frame(frame, &[]request{{xid: 1, req: r}})
	}
	one := read(reply(110, stat(105, 77, 5)), exists, 100)
	for _, c := range []struct {
		name  string
		frame []byte
		want  bool
	}{
		{"other ids and times", reply(1010, stat(1005, 77, 9)), true},
		{"another zxid", reply(1011, stat(1005, 77, 9)), false},
		{"another zxid in the Stat", reply(1010, stat(1006, 77, 9)), false},
		{"another owner", reply(1010, stat(1005, 78, 9)), false},
		{"no owner", reply(1010, stat(1005, 0, 9)), false},
		{"before the sequence", reply(1010, stat(3, 77, 9)), false},
		{"trailing byte", append(reply(1010, stat(1005, 77, 9)), 0), false},
		{"a byte missing", reply(1010, stat(1005, 77, 9))[:80], false},
	} {
		if got := read(c.frame, exists, 1000).equal(one); got != c.want {
			t.Errorf("%s: equal %v, want %v", c.name, got, c.want)
		}
	}
	// The tree's root is shared by all sequences, so its Stat is ignored.
	if all := (&wire.ExistsRequest{Path: "/"}); !read(reply(110, stat(5, 0, 5)), all, 100).equal(read(reply(1010, stat(1005, 0, 9)), all, 1000)) {
		t.Error("the root of the tree is compared")
	}
}

func TestWrapCell(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", ""},
		{"short", "short"},
		{"two\nlines", "two|lines"},
		{strings.Repeat("a", 60), strings.Repeat("a", 56) + "|    aaaa"},
		{strings.Repeat("word ", 20), "word word word word word word word word word word word|    word word word word word word word word word "},
		{strings.Repeat("世", 57), strings.Repeat("世", 56) + "|    世"},
	} {
		if got := strings.Join(wrapCell(c.text), "|"); got != c.want {
			t.Errorf("%q: %q, want %q", c.text, got, c.want)
		}
	}
	if got, want := escapeUnprintable("a\x00世\xff\nb"), "a\\u0000世�\nb"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
