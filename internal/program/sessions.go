package program

import (
	"cmp"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file expires the sessions of a client, together or one at a time. A client that holds the lock in one session may
// listen for the expiry of another, and only a separate expiry shows that.

// maxSessions limits the sessions of one client that expire separately, because a step has one digit for the number.
const maxSessions = 9

// sessions returns the connection of each session of the client. A library connects in the background, so the order in which
// they were opened may differ in a replay. The sessions that have sent a request therefore come first, in that order.
func (c *client) sessions() []*link {
	links := slices.DeleteFunc(slices.Clone(c.links), func(l *link) bool { return l.Closed() || l.Session() == 0 })
	rank := func(l *link) int {
		if i := slices.Index(c.usedSessions, l.Session()); i >= 0 {
			return i
		}
		return len(c.usedSessions)
	}
	slices.SortStableFunc(links, func(a, b *link) int { return cmp.Compare(rank(a), rank(b)) })
	return links
}

// noteSession records the session in which the server is about to process q.
func (c *client) noteSession(q request) {
	if q.msg.Class != trace.Request || isRoutine(q.msg) {
		return
	}
	c.lastSession = q.link.Session()
	if !slices.Contains(c.usedSessions, c.lastSession) {
		c.usedSessions = append(c.usedSessions, c.lastSession)
	}
}

// sessionChoices returns the values of step.session that differ for a client with n sessions.
func sessionChoices(n int) []int {
	choices := []int{0}
	for i := 1; n > 1 && i <= min(n, maxSessions); i++ {
		choices = append(choices, i)
	}
	return choices
}

// expire ends a session of c, or all of them; see step.session.
func (r *run) expire(c *client, session int) {
	links := c.sessions()
	c.expiredAt = r.host.now()
	if session == 0 || len(links) < max(2, session) {
		c.unreplaced += len(links)
		r.inject(c, expire)
		return
	}
	l := links[session-1]
	e := judge.Event{Kind: judge.Expiry, Partial: true, KeepsWatch: c.lastSession != l.Session()}
	if len(c.requests) > 0 && c.requests[0].link == l {
		e.Msg = c.next()
	}
	r.observe(c, e)
	r.say(english.T("run.one-session", "who", c.name, "n", session, "total", len(links)))
	c.unreplaced++
	c.reconnecting = true
	c.background.notePrompt()
	l.Discard()
	r.server.Expire([]int64{l.Session()})
	r.observeZnodes(c)
	l.Discard() // the messages that the expiry itself has caused are lost too
	r.flush(c)
	r.stopWaiting(c)
}

// mayReplaceSession reports whether the library of c may be about to open a session in the place of an expired one.
func (r *run) mayReplaceSession(c *client) bool {
	return c.unreplaced > 0 && r.host.now()-c.expiredAt <= toTicks(reconnectTime)
}
