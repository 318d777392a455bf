package realzk

import (
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// What becomes due during a pause takes effect afterwards in its original order, and the program reacts to each item
// before the next. The clock is fake, so whichever of the program and the library is slower loses every race.
func TestBacklogKeepsItsOrder(t *testing.T) {
	for _, backlog := range []string{
		"hangup order", "order hangup", "deadline order", "order deadline",
		"hangup timer", "timer hangup", "deadline timer", "timer deadline",
		"reply hangup", "reply order", "order reply", "timer order", "order timer reply order hangup order",
	} {
		t.Run(backlog, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				want := strings.Fields(backlog)
				for _, libraryDelay := range []time.Duration{0, 2 * programDelay} {
					if got := playBacklog(t, want, libraryDelay); !slices.Equal(got, want) {
						t.Errorf("with a library that takes %v, the client handled %v", libraryDelay, got)
					}
				}
			})
		})
	}
}

// programDelay is the time that the program takes to react to an item.
const programDelay = time.Millisecond

// playBacklog makes the items due during a pause, one second apart, and returns the order in which the client handles them.
func playBacklog(t *testing.T, items []string, libraryDelay time.Duration) []string {
	var mu sync.Mutex
	var handled []string
	note := func(item string) {
		mu.Lock()
		defer mu.Unlock()
		handled = append(handled, item)
	}
	react := func(item string) {
		time.Sleep(programDelay)
		note(item)
	}
	dueIn := func(item string) time.Duration {
		if i := slices.Index(items, item); i >= 0 {
			return time.Duration(i+1) * time.Second
		}
		return time.Hour
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	f := newTap(t)
	c := f.m.client
	c.libClosed, c.ready, c.state = false, true, zk.StateConnected
	f.w.cfg.Program = func(p *Process) {
		p.Wait(p.Order("begin"))
		p.Go("request", func() {
			if _, err := c.Do(&wire.SyncRequest{Path: "/"}); err == nil {
				react("reply")
			}
		})
		timer := p.After(dueIn("timer"))
		for {
			if p.Wait(p.Order("go"), timer) == timer {
				timer = p.After(time.Hour)
				react("timer")
			} else {
				react("order")
			}
		}
	}
	f.open()
	must(f.w.Order("c1", "begin"))
	xid, _, err := wire.DecodeRequest(f.receive())
	must(err)
	f.conn.SetReadDeadline(time.Now().Add(dueIn("deadline")))
	go readLikeLibrary(f.conn, libraryDelay, note)
	synctest.Wait()

	must(f.w.Inject(fault.Fault{Kind: fault.Pause, Node: "c1"}))
	for _, item := range items {
		time.Sleep(time.Second)
		switch item {
		case "order":
			must(f.w.Order("c1", "go"))
		case "reply":
			f.send(wire.AppendReply(nil, wire.Header{Xid: xid}, &wire.SyncReply{Path: "/top"}))
		case "hangup":
			must(f.server.Close())
		}
		synctest.Wait()
	}
	must(f.w.Inject(fault.Fault{Kind: fault.Resume, Node: "c1"}))
	time.Sleep(time.Second)
	mu.Lock()
	got := slices.Clone(handled)
	mu.Unlock()
	must(f.conn.Close())
	time.Sleep(time.Second) // lets the library finish
	return got
}

// readLikeLibrary reads frames until the connection fails, notes why it did, and reports the disconnection to the client.
func readLikeLibrary(cn *conn, delay time.Duration, note func(item string)) {
	var err error
	for err == nil {
		_, err = wire.ReadFrame(cn, zkclient.MaxReply)
	}
	time.Sleep(delay)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		note("deadline")
	} else {
		note("hangup")
	}
	cn.Close()
	cn.client.handleEvent(gozk.Event{Type: gozk.EventSession, State: gozk.StateDisconnected})
}
