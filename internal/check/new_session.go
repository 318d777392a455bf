package check

import (
	"lockstep/internal/check/client"
	"lockstep/trace"
)

// If a plan sets World.NewSession, a client continues in a new session after an expiry. The expiry then excuses only a hold
// that began before the client learned of it. To enter later without a znode, or to delete that of a valid holder, is a bug.

// noteNewSession records that client i has learned of its expiry and will continue.
func (pc *propertyChecker) noteNewSession(i int) {
	c := &pc.history[i]
	c.staleHold = len(pc.holds[i]) > 0
	isWaiter := c.acquiring && !c.staleHold
	pc.faultAffectsAll = pc.faultAffectsAll || !isWaiter // see expiry.go
	c.sessionExpired = false
	c.lostRecords = ""
}

// reconnect lets client i reach the server again. A new session takes two such moves: the client learns of its expiry in the
// first, and opens the session in the second.
func (m *model) reconnect(w *world, i int) {
	expired := w.history[i].sessionExpired
	if c := &w.clients[i]; expired && c.Renews {
		c.formerSessions++
		w.noteNewSession(i)
	}
	m.applyInput(w, i, client.Input{Kind: client.Reconnect, Arg: boolToUint32(expired)})
}

// noteNewSessions calls noteNewSession once for each expiry of which a client has learned.
func (m *monitor) noteNewSessions() {
	if !m.plan.World.NewSession {
		return
	}
	for i := range m.holds {
		reopening := m.proc(i).Reopening
		if reopening && !m.betweenSessions[i] {
			m.noteNewSession(i)
		}
		m.betweenSessions[i] = reopening
	}
}

// hasEndedLastSession reports whether client i knows that its session is over, and will open no other.
func (m *monitor) hasEndedLastSession(i int) bool {
	p := m.proc(i)
	if p.ConnState == trace.SessionExpired {
		return !p.Reopening
	}
	return p.ConnState == trace.SessionClosed
}

// expiryAssumptions says what a ZooKeeper client does after its session has expired.
func (out *LockVerdict) expiryAssumptions() []string {
	mayExpire := out.Budget[Expiry] > 0 || out.faults[partition] > 0
	continues := out.Plan.World.NewSession
	switch {
	case !serviceOf(out.Plan).Sessions:
		return nil
	case mayExpire && continues:
		return []string{msg.T("assume.new-session")}
	case mayExpire:
		return []string{msg.T("assume.one-session")}
	case continues && out.Mistake == nil:
		return []string{msg.T("assume.no-expiry")}
	}
	return nil
}
