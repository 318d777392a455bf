package follow

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// A frame is a reply or a watch event on its way from the server.
type frame struct {
	request zk.Request // nil for a watch event
	hdr     wire.Header
	body    zk.Reply
	event   zk.Event
	copies  int  // how often it is delivered
	hangsUp bool // the proxy closes the connection instead
}

// proxy returns a server that forwards to s, and calls change for each frame from s. The calls are not concurrent.
func (s server) proxy(t *testing.T, change func(*frame)) server { return s.proxyBoth(t, nil, change) }

// proxyBoth is like proxy, and also calls changeRequest for each request, unless it is nil.
func (s server) proxyBoth(t *testing.T, changeRequest func(zk.Request), change func(*frame)) server {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var connections sync.WaitGroup
	t.Cleanup(func() { l.Close(); connections.Wait() })
	var mu sync.Mutex
	rewrite := func(body []byte, xid int32, req zk.Request) []byte {
		if changeRequest == nil {
			return body
		}
		mu.Lock()
		defer mu.Unlock()
		changeRequest(req)
		return wire.AppendRequest(nil, xid, req)
	}
	connections.Go(func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			connections.Go(func() {
				defer client.Close()
				s.forward(client, rewrite, func(f *frame) { mu.Lock(); defer mu.Unlock(); change(f) })
			})
		}
	})
	return server(l.Addr().String())
}

func (s server) forward(client net.Conn, rewrite func([]byte, int32, zk.Request) []byte, change func(*frame)) {
	upstream, err := net.Dial("tcp", string(s))
	if err != nil {
		return
	}
	defer upstream.Close()
	var requests sync.Map // by xid
	go func() {
		defer upstream.Close()
		for isFirst := true; ; isFirst = false {
			body, err := wire.ReadFrame(client, zkclient.MaxReply) // rejects the question for the version
			if err != nil {
				return
			}
			if xid, req, err := wire.DecodeRequest(body); err == nil && !isFirst {
				body = rewrite(body, xid, req)
				requests.Store(xid, req)
			}
			upstream.Write(wire.AppendFrame(nil, body))
		}
	}()
	for isFirst := true; ; isFirst = false {
		body, err := wire.ReadFrame(upstream, zkclient.MaxReply)
		if err != nil {
			return
		}
		if isFirst {
			client.Write(wire.AppendFrame(nil, body))
		} else if forwardFrame(client, body, &requests, change) != nil {
			return
		}
	}
}

func forwardFrame(client io.Writer, body []byte, requests *sync.Map, change func(*frame)) (err error) {
	f := &frame{copies: 1}
	if f.hdr, err = wire.DecodeHeader(body); err != nil {
		return err
	}
	if request, isReply := requests.Load(f.hdr.Xid); isReply {
		f.request = request.(zk.Request)
		_, f.body, err = wire.DecodeReply(body, f.request.Op())
	} else {
		f.event, err = wire.DecodeEvent(body)
	}
	if err != nil {
		return err
	}
	change(f)
	if f.hangsUp {
		return io.EOF
	}
	body = wire.AppendEvent(nil, f.event)
	if f.request != nil {
		body = wire.AppendReply(nil, f.hdr, f.body)
	}
	_, err = client.Write(slices.Repeat(wire.AppendFrame(nil, body), f.copies))
	return err
}

// answers reports whether the frame is the reply to an operation on a path with the given ending.
func (f *frame) answers(op zk.Op, suffix string) bool {
	return f.request != nil && f.request.Op() == op && strings.HasSuffix(*wire.PathOf(f.request), suffix)
}

func (f *frame) isEvent() bool { return f.request == nil }

func (f *frame) stat() *zk.Stat { return &f.body.(*zk.StatReply).Stat }

// once returns a change for the first frame that matches.
func once(matches func(*frame) bool, change func(*frame)) func(*frame) {
	isDone := false
	return func(f *frame) {
		if !isDone && matches(f) {
			isDone = true
			change(f)
		}
	}
}

// twoHolders ends when c3, whose predecessor has expired, takes the lock that c1 holds.
const twoHolders = `processes: 3
script: [say: Two clients hold the lock., start: c1, until: c1 holds, start: c2, until: c2 waits, start: c3, until: c3 waits,
  crash: c2, expire: c2, until: c3 holds, until: settled, stop: End.]
expect: [max_holders == 2]
card: {term: T, means: M, saw: Two clients held the lock.}`

func (s server) testChangedFrames(t *testing.T) {
	rec := simulate(t, "queue-unchecked", twoHolders)
	expectText(t, s.proxy(t, func(*frame) {}).agree(t, rec), "ZooKeeper gave the same 8 replies, and c1 and c3 thought they held the lock at the same time.")

	isCreate := func(f *frame) bool { return f.answers(zk.OpCreate, "/lock-") }
	isListing := func(f *frame) bool { return f.answers(zk.OpGetChildren, "/lock") }
	isWatch := func(f *frame) bool { return f.answers(zk.OpExists, "/lock-0000000001") }
	for _, c := range []struct {
		matches func(*frame) bool
		change  func(*frame)
		replies int
		want    string
	}{
		{isCreate, func(f *frame) { f.body.(*zk.CreateReply).Path += "7" }, 0,
			"The reply to c1's create /lock/lock- was /lock/lock-00000000007 from ZooKeeper, but /lock/lock-0000000000 from the simulator."},
		{isListing, func(f *frame) { f.body.(*wire.ChildrenReply).Children = []string{"other"} }, 1, "was [other] from ZooKeeper, but [lock-0000000000] from"},
		{isWatch, func(f *frame) { f.hdr.Err, f.body = zk.ErrNoNode, nil }, 7, "c3's exists /lock/lock-0000000001 was \"" + zk.ErrNoNode.Error()},
		{isWatch, func(f *frame) { f.stat().Version++ }, 7, "was version=1 from ZooKeeper, but version=0"},
		{isWatch, func(f *frame) { f.stat().EphemeralOwner = 0 }, 7, "was ephemeralOwner=0x0 from"},
		{isWatch, func(f *frame) { f.stat().Czxid-- }, 7, "was czxid="},
		{(*frame).isEvent, func(f *frame) { f.copies = 0 }, 8, "The next notification for c3 was none from ZooKeeper, but NodeDeleted /lock/lock-0000000001"},
		{(*frame).isEvent, func(f *frame) { f.event.Type = zk.EventDataChanged }, 8, "was NodeDataChanged /lock/lock-0000000001 from"},
	} {
		confirmed := s.proxy(t, once(c.matches, c.change)).confirm(t, rec)
		expectText(t, confirmed, "did not confirm this run", c.want)
		expectNoClaim(t, confirmed)
		if v := confirmed.Result.Verdict; v.Replies != c.replies || confirmed.Result.MaxHolders > 1 || strings.Contains(text(confirmed), "both") {
			t.Errorf("want %d replies and at most one holder: %s", c.replies, text(confirmed))
		}
	}

	// This difference follows the violation, which is therefore real.
	confirmed := s.proxy(t, once((*frame).isEvent, func(f *frame) { f.copies = 2 })).confirm(t, rec)
	expectText(t, confirmed, "did not confirm", "but none from the simulator", "Before that, c1 and c3 thought they held the lock at the same time.")
}

// testChangedState checks that a deadlock needs the evidence of the server.
func (s server) testChangedState(t *testing.T) {
	rec := lesson(t, "crash-persistent")
	lacksWatch := once(func(f *frame) bool { return f.answers(zk.OpRemoveWatches, "") }, func(f *frame) { f.hdr.Err = zk.ErrNoWatcher })
	lacksZnode := func(f *frame) {
		if f.answers(zk.OpExists, "/lock-node") && !f.request.(*wire.ExistsRequest).Watch {
			f.hdr.Err, f.body = zk.ErrNoNode, nil
		}
	}
	for want, change := range map[string]func(*frame){"was not watched by c2 on ZooKeeper": lacksWatch, "/lock/lock-node was none on ZooKeeper": lacksZnode} {
		confirmed := s.proxy(t, change).confirm(t, rec)
		expectText(t, confirmed, want)
		expectNoClaim(t, confirmed)
	}

	rec = simulate(t, "def acquire(my):\n    create('box', CONTAINER)\n    exists('box')\ndef release(my):\n    pass\n", "processes: 1\nscript: [start: c1, until: c1 holds]")
	swept := s.proxy(t, func(f *frame) {
		if f.answers(zk.OpExists, "/box") {
			f.hdr.Err, f.body = zk.ErrNoNode, nil
		}
	})
	if d := swept.confirm(t, rec).Result.Verdict.Difference; d == nil || d.Kind != realverdict.Sweep || d.Subject != "/lock/box" {
		t.Errorf("a container that disappears gives %+v", d)
	}
}

// testInterrupts cancels a run, and breaks its connection, at each frame. The caller checks that no znode is left.
func (s server) testInterrupts(t *testing.T) {
	rec := simulate(t, "queue-unchecked", twoHolders)
	isLastOfRun := func(f *frame) bool { return f.answers(zk.OpExists, "/lock-0000000002") } // ends the final comparison
	frames, lastOfRun := 0, 0
	s.proxy(t, func(f *frame) {
		frames++
		if isLastOfRun(f) {
			lastOfRun = frames
		}
	}).agree(t, rec)
	if lastOfRun < 15 {
		t.Fatalf("the run has %d frames", lastOfRun)
	}
	for at := 1; at <= lastOfRun; at++ {
		seen := 0
		// A run has one frame less if a watch event arrives before it is needed, so the number alone could miss the run.
		isDue := func(f *frame) bool { seen++; return seen == at || isLastOfRun(f) }
		ctx, cancel := context.WithCancel(t.Context())
		_, err := s.proxy(t, once(isDue, func(*frame) { cancel() })).try(ctx, rec)
		cancel()
		if !errors.Is(err, context.Canceled) {
			t.Errorf("an interrupt at frame %d gives %v", at, err)
		}
		seen = 0
		confirmed, err := s.proxy(t, once(isDue, func(f *frame) { f.hangsUp = true })).try(t.Context(), rec)
		if err == nil && !confirmed.Result.Verdict.Agrees() { // some frames, such as the reply to a close, are not needed
			t.Errorf("a broken connection at frame %d gives a verdict: %s", at, text(confirmed))
		}
	}
}
