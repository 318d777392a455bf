package realzk

import "time"

// connectTimeout limits the session handshake to the same duration as the library's dial timeout. Without it, the
// library would wait for the connect reply until its read timeout, which is many seconds.
const connectTimeout = time.Second

// A handshake times a connection's wait for the connect reply.
//
// A server writes a new session to disk before it replies, which is slow on a busy machine. If that time counted towards
// connectTimeout, the client would abandon the session and open another, which no fault of the scenario explains. A resume
// gets no such allowance: it writes nothing, and the client must find a server before its session expires.
type handshake struct {
	start     time.Time
	requested time.Time // when the server received the request for a new session, or zero
	answered  time.Time // when the server replied, or zero
}

// deadline returns the time at which the attempt fails, if the server may take up to allowance to create a session.
func (h handshake) deadline(allowance time.Duration) time.Time {
	switch {
	case h.requested.IsZero():
		allowance = 0
	case !h.answered.IsZero():
		allowance = min(allowance, h.answered.Sub(h.requested))
	}
	return h.start.Add(connectTimeout + allowance)
}

// connectDeadline returns the deadline for the connect reply.
func (cn *conn) connectDeadline() time.Time {
	if cn.world.serverFaulted {
		return cn.handshake.deadline(0) // the fault may be the reason for the server's delay
	}
	return cn.handshake.deadline(cn.world.cfg.Timeout)
}
