package fakedb

import (
	"strconv"
	"time"

	"lockstep/sim"
	"lockstep/trace"
)

// topic identifies the reply to a deferred statement.
func (m *statement) topic() string { return strconv.Itoa(m.id) }

// deferral tells a client that its statement waits for a lock, so that it does not take the silence for a broken
// connection. PostgreSQL sends no such message, and it is not counted.
type deferral struct {
	of    *statement
	on    string
	limit time.Duration // after which the server ends the wait, or 0
}

func (m *deferral) Tag() trace.Tag {
	return trace.Tag{Class: trace.UpkeepDone, Op: m.of.Tag().Op, Again: m.of.again}
}

func (m *deferral) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Aim: trace.Defer, Again: t.Again, Path: m.on}
}

func (m *deferral) Fingerprint(h *sim.Hash) { h.String(m.on) }

// cancellation is a request to cancel a statement, or its acknowledgement.
type cancellation struct {
	of    *statement
	class trace.Class
}

func (m *cancellation) Tag() trace.Tag { return trace.Tag{Class: m.class, Op: m.of.Tag().Op} }

func (m *cancellation) Describe() trace.Msg {
	return trace.Msg{Class: m.class, Op: m.Tag().Op, Aim: trace.Cancel, Path: m.of.row}
}

func (m *cancellation) Fingerprint(h *sim.Hash) { h.Int(int64(m.class)) }
