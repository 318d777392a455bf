package realzk_test

import (
	"testing"

	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// closeBehindRequest partitions c1, lets it send a create, and closes its session. It returns once the close request has
// been sent too. The result of the create is stored in err before c1 is done.
func closeBehindRequest(t testing.TB, addrs []string, err *error) driver {
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: func(p *realzk.Process) {
		p.Wait(p.Order("create"))
		_, *err = p.ZK().Create("/lock/a", nil, zk.Ephemeral)
		p.Wait(p.ZK().Lost())
		p.Phase(trace.Done, trace.Hold{}, "")
	}})
	hasSent := func(class trace.Class) func() bool {
		return func() bool {
			_, found := d.find(func(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == class })
			return found
		}
	}
	d.start("c1")
	d.settle()
	d.inject(fault.Cut, "c1")
	d.order("c1", "create")
	d.runUntil("c1 sends the create", hasSent(trace.Request))
	d.inject(fault.Close, "c1")
	d.runUntil("c1 sends the close", hasSent(trace.Close))
	return d
}

// A close does not wait for the reply to an earlier request, and that request still gets its reply.
func testCloseBehindRequest(t testing.TB, addrs []string) {
	var err error
	d := closeBehindRequest(t, addrs, &err)
	d.inject(fault.Heal, "c1")
	d.runUntil("c1 is done", func() bool { return d.proc("c1").Phase == trace.Done })
	if closed := d.Trace().Head().Counts.Closed; err != nil || closed != 1 {
		t.Errorf("the create returned %v and %d sessions were closed, want no error and 1\n%s", err, closed, d.dump())
	}
}

// A client whose close request is lost does not reconnect, so its session expires.
func testLostClose(t testing.TB, addrs []string) {
	var err error
	d := closeBehindRequest(t, addrs, &err)
	d.runUntil("c1 is done", func() bool { return d.proc("c1").Phase == trace.Done })
	if view := d.proc("c1").ConnState; err != zk.ErrConnectionLoss || view != trace.SessionClosed {
		t.Errorf("the create returned %v and the client is %v, want a connection loss and a closed session", err, view)
	}
	d.runUntil("the session expires", func() bool { return d.Trace().Head().Counts.Expired == 1 })
	if _, resumed := d.find(func(e *trace.Event) bool { return e.Msg.Class == trace.Open && !e.Msg.New }); resumed {
		t.Errorf("c1 tried to resume its session\n%s", d.dump())
	}
}
