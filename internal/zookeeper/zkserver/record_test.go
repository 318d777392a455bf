package zkserver

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/record/tracefile"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

var testLimits = RecordLimits{Events: 1000, Clients: 100, Locks: 10}

// enqueue creates the lock znode if necessary and joins its queue.
func (c *testClient) enqueue(lock string) {
	c.send(zk.NewCreate(lock, nil, zk.Persistent, nil, 0))
	c.next()
	c.send(zk.NewCreate(lock+"/lock-", nil, zk.EphemeralSequential, nil, 0))
	c.next()
}

// latestView returns the view at the end of the server's recording.
func latestView(s *Server) *view.View {
	t, _ := s.Recorded()
	c := t.Cursor()
	c.Seek(t.Len())
	return view.At(c)
}

// The recording identifies holders and waiters without any cooperation from clients.
func TestRecordInfersLockQueue(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(testLimits, "ready")
		first, second := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
		first.enqueue("/lock")
		second.enqueue("/lock")
		second.send(&wire.GetDataRequest{Path: "/lock/lock-0000000000", Watch: true})
		second.next()
		c1, c2 := trace.Node(1), trace.Node(2)
		if v := latestView(s); v.Owner() != c1 || v.Wait(c2).Claim.Owner != c1 {
			t.Errorf("holder is %v, and c2 waits for %+v", v.Owner(), v.Wait(c2))
		}
		first.nc.Close() // simulate a client crash
		time.Sleep(time.Minute)
		if v := latestView(s); v.Owner() != trace.NoNode {
			t.Errorf("holder is %v after a minute of inactivity", v.Owner())
		}
		tr, full := s.Recorded()
		transcript := transcriptOf(tr)
		for _, want := range []string{"its session stays open", "expires c1's session: last contact at 0.000, ", "event: NodeDeleted lock-0, because c1's session expired"} {
			if !strings.Contains(transcript, want) {
				t.Errorf("transcript lacks %q:\n%s", want, transcript)
			}
		}
		var events bytes.Buffer
		if err := trace.WriteJSON(&events, tr); err != nil || full {
			t.Error(err, full)
		}
		if password := string(first.connectReply.Password[:]); strings.Contains(events.String(), password) {
			t.Error("the trace has a session's password")
		}
	})
}

// The recording shows injected faults and the messages that they drop.
func TestRecordFaults(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(testLimits, "ready")
		c := connect(t, s.Dial(), wire.ConnectReply{})
		s.Inject(fault.DropReply, c.session, 0)
		c.send(zk.NewCreate("/order", nil, zk.Persistent, nil, 0))
		if got := c.next(); got != "ended" {
			t.Fatal(got)
		}
		c = connect(t, s.Dial(), c.connectReply)
		c.want("control", ctl(t, s, "expire c1"), faultAppliedMsg(fault.Fault{Kind: fault.Expire}, c.session)+"\n")
		c = connect(t, s.Dial(), wire.ConnectReply{})
		s.Inject(fault.Cut, c.session, 0)
		c.nc.Close()
		time.Sleep(time.Minute) // the session expires while partitioned
		c.want("control", ctl(t, s, "heal c2"), faultAppliedMsg(fault.Fault{Kind: fault.Heal}, c.session)+"\n")
		tr, _ := s.Recorded()
		if links := tr.Head().Links; len(links) > 0 {
			t.Errorf("links after healing = %v, want none", links)
		}
		lost, expired := 0, 0
		for cursor := tr.Cursor(); ; {
			e, ok := cursor.Next()
			if !ok {
				break
			}
			if e.Kind == trace.Lost && e.Msg.Op == trace.Create {
				lost++
			}
			if e.Kind == trace.Expired && cursor.At(e.Cause).Fault == fault.Expire {
				expired++
			}
		}
		if lost != 1 || expired != 1 || len(tr.Nodes) != 3 {
			t.Errorf("got %d lost replies, %d injected expiries and nodes %v, want 1, 1 and 3 nodes", lost, expired, tr.Nodes)
		}
	})
}

// When a recording limit is reached, the server keeps serving and reports that the recording is full.
func TestRecordStopsAtLimit(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(RecordLimits{Events: 20, Clients: 100, Locks: 10}, "ready")
		c := connect(t, s.Dial(), wire.ConnectReply{})
		for range 100 {
			c.send(&wire.ExistsRequest{Path: "/"})
			if got := c.next(); got != zk.OK.Error() {
				t.Fatal(got)
			}
		}
		if tr, full := s.Recorded(); !full || tr.Len() < 20 || tr.Len() > 30 {
			t.Errorf("%d events, full: %v", tr.Len(), full)
		}
	})
}

// call sends a request and waits for its reply.
func (c *testClient) call(r zk.Request) {
	c.send(r)
	c.next()
}

func TestRecordSingleZnodeLock(t *testing.T) {
	for _, path := range []string{"/leader", "/nightly-job", "/1234567890"} {
		withEachBackend(t, func(t *testing.T, s *Server) {
			s.Record(testLimits, "ready")
			a, b := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
			b.call(zk.NewCreate("/config", nil, zk.Persistent, nil, 0))
			b.call(zk.NewCreate("/member-b", nil, zk.Ephemeral, nil, 0))
			a.call(&wire.ExistsRequest{Path: "/member-b", Watch: true})
			a.call(zk.NewCreate(path, nil, zk.Ephemeral, nil, 0))
			if path != "/leader" { // /leader is recognized as a lock by its name alone
				b.call(zk.NewCreate(path, nil, zk.Ephemeral, nil, 0))
			}
			b.call(&wire.ExistsRequest{Path: path, Watch: true})
			if v := latestView(s); len(v.Claims()) != 1 || v.Owner() != 1 || v.Wait(2).Claim.Lock != path || v.Wait(1).Way != view.NotWaiting {
				t.Errorf("%s: claims %+v, c2 waits for %+v", path, v.Claims(), v.Wait(2))
			}
		})
	}
}

func TestRecordExpiryDeletesAllZnodes(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(testLimits, "ready")
		a, b := connect(t, s.Dial(), wire.ConnectReply{}), connect(t, s.Dial(), wire.ConnectReply{})
		for _, lock := range []string{"/x", "/y", "/z"} {
			a.enqueue(lock)
			b.call(&wire.ExistsRequest{Path: lock + "/lock-0000000000", Watch: true})
		}
		if err := s.Inject(fault.Expire, a.session, 0); err != nil {
			t.Fatal(err)
		}
		tr, _ := s.Recorded()
		deleted, cursor := 0, tr.Cursor()
		for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
			for _, change := range e.Changes {
				if z, ok := change.(*trace.ZnodeChange); ok && e.Kind == trace.Expired && z.New.Mode == trace.NoZnode {
					deleted++
				}
			}
		}
		if deleted != 3 {
			t.Errorf("the expiry deleted %d znodes, want 3", deleted)
		}
	})
}

// No request may make a recording impossible to save or open.
func TestRecordUnusualPaths(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(testLimits, "ready")
		c := connect(t, s.Dial(), wire.ConnectReply{})
		for _, path := range []string{"/\ufeffbom", "/crlf\r", "/\xff", "/my lock", "/订单"} {
			c.enqueue(path)
			c.call(&wire.ExistsRequest{Path: path, Watch: true})
			c.call(&wire.GetChildrenRequest{Path: "/"})
		}
		tr, _ := s.Recorded()
		var file bytes.Buffer
		if err := tracefile.Write(&file, tr, nil); err != nil {
			t.Fatal(err)
		}
		if _, _, err := tracefile.Read(&file); err != nil {
			t.Fatal(err)
		}
	})
}

// A client that has timed out may resume its session before the server notices the end of the old connection.
func TestRecordResumeWhileConnected(t *testing.T) {
	withEachBackend(t, func(t *testing.T, s *Server) {
		s.Record(testLimits, "ready")
		old := connect(t, s.Dial(), wire.ConnectReply{})
		connect(t, s.Dial(), old.connectReply).enqueue("/lock")
		tr, _ := s.Recorded()
		if text := transcriptOf(tr); !strings.Contains(text, "reconnects and keeps its session") {
			t.Errorf("the transcript lacks the reconnection:\n%s", text)
		}
	})
}

func transcriptOf(tr *trace.Trace) string {
	var transcript strings.Builder
	c := tr.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if l, ok := (story.Narrator{}).Line(c, e); ok {
			transcript.WriteString(l.Format(0) + "\n")
		}
	}
	return transcript.String()
}

// A recording never contains passwords or credentials, and contains znode data only on request.
func TestRecordingOmitsSecrets(t *testing.T) {
	for _, data := range []bool{false, true} {
		withEachBackend(t, func(t *testing.T, s *Server) {
			if data {
				s.RecordData()
			}
			s.Record(testLimits, "ready")
			c := connect(t, s.Dial(), wire.ConnectReply{})
			for _, r := range []zk.Request{
				&wire.AuthRequest{Scheme: "digest", Auth: []byte("user:credential")}, zk.NewCreate("/a", []byte("secret"), zk.Ephemeral, nil, 0),
				&zk.SetDataRequest{Path: "/a", Data: []byte("secret"), Version: -1}, &wire.GetDataRequest{Path: "/a"}, &wire.CloseRequest{},
			} {
				c.want("reply", c.roundTrip(r), "ok")
			}
			tr, _ := s.Recorded()
			var text bytes.Buffer
			if err := trace.WriteJSON(&text, tr); err != nil {
				t.Fatal(err)
			}
			if err := tracefile.Write(&text, tr, nil); err != nil {
				t.Fatal(err)
			}
			for secret, wantPresent := range map[string]bool{string(c.connectReply.Password[:]): false, "credential": false, "secret": data, "/a": true} {
				if strings.Contains(text.String(), secret) != wantPresent {
					t.Errorf("with Data = %v: recording contains %q = %v", data, secret, !wantPresent)
				}
			}
		})
	}
}
