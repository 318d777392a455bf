package program

import (
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file takes the servers away for a few seconds, as a leader election does. Every session survives. Unlike a burst, an
// outage lets no connection succeed, so a library fails requests with other errors, and a limited number of retries runs out.

const (
	// outageTime is measured in real time, as a lock's own retries are.
	outageTime = 3 * time.Second

	// noticeTime is how long a client without servers gets to notice that, or to begin a call.
	noticeTime = 200 * time.Millisecond
)

// A downtime is the state of a run's latest outage.
type downtime struct {
	hasBegun, isOn bool
	end            time.Time // zero if a script ends it
	client         int       // of the step that began it
}

// beginOutage performs the step st, which may lose a request or its reply. The outage lasts until end, unless that is zero.
func (r *run) beginOutage(st step, end time.Time) {
	r.downtime = downtime{hasBegun: true, isOn: true, end: end, client: st.client}
	r.mayBackOff = true
	running := r.filter(func(c *client) bool { return !c.Crashed })
	for _, c := range running {
		r.observe(c, judge.Event{Kind: judge.Outage, Msg: c.next()})
		r.updateDialer(c)
	}
	if st.op != trace.NoOp {
		r.inject(r.clients[st.client], st.loss())
	}
	r.server.RecordOutage(true)
	r.say(english.T("run.outage"))
	for _, c := range running {
		r.breakConnections(c)
	}
}

// breakConnections ends the connections of c, and loses the messages that it has not received.
func (r *run) breakConnections(c *client) {
	c.reconnecting = c.reconnecting || c.connected()
	c.background.notePrompt()
	for _, l := range c.links {
		l.Break()
	}
	c.discard()
	r.flush(c)
	r.stopWaiting(c)
}

// endOutageIfDue ends an outage that has had its time.
func (r *run) endOutageIfDue() {
	if d := r.downtime; d.isOn && !d.end.IsZero() && !time.Now().Before(d.end) {
		r.endOutage()
	}
}

func (r *run) endOutage() {
	r.downtime.isOn = false
	r.server.RecordOutage(false)
	for _, c := range r.clients {
		if !c.IsCut {
			r.observe(c, judge.Event{Kind: judge.Reachable})
		}
		r.updateDialer(c)
		r.touch(c)
	}
	r.resetStall()
}

// outageOptions returns the steps that the strategy may take during an outage.
func (s *strategy) outageOptions(r *run) []step {
	calls := slices.DeleteFunc(r.enabled(), func(st step) bool { return !st.action.makesCall() })
	if s.callsInFault && len(calls) > 0 {
		return calls
	}
	return []step{{client: r.downtime.client, action: awaitServers}}
}

// isOffline reports whether c cannot reach the servers.
func (r *run) isOffline(c *client) bool { return r.downtime.isOn || c.IsCut }

// updateDialer makes the dialer of a local client fail while the client is offline. The port of a process accepts the
// connection and closes it, as a server without a quorum does.
func (r *run) updateDialer(c *client) {
	if r.host.local != nil {
		r.host.local.processes[c.Index].port.refuses.Store(r.isOffline(c))
	}
}

// endsOutage reports whether a message resumes a session after an outage. Holding it back would prolong the outage.
func (r *run) endsOutage(m trace.Msg) bool { return r.downtime.hasBegun && m.Class == trace.Open }
