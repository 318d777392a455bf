package fakedb

import (
	"strconv"
	"time"

	"lockstep/trace"
)

// topic returns the topic under which the server pushes the reply to a deferred statement.
func (m *statement) topic() string { return strconv.Itoa(m.id) }

// deferral notifies a client that its statement is waiting for a lock, so that the client does not time out. PostgreSQL
// sends no such message, so it is left out of the message counts.
type deferral struct {
	request  *statement
	lockName string
	limit    time.Duration // time after which the server ends the wait, or 0
}

func (m *deferral) Tag() trace.Tag {
	return trace.Tag{Class: trace.UpkeepDone, Op: m.request.Tag().Op, Again: m.request.repeated}
}

func (m *deferral) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Purpose: trace.Defer, Again: t.Again, Path: m.lockName}
}

// cancellation is a request to cancel a statement, or its acknowledgement.
type cancellation struct {
	request *statement
	class   trace.Class
}

func (m *cancellation) Tag() trace.Tag { return trace.Tag{Class: m.class, Op: m.request.Tag().Op} }

func (m *cancellation) Describe() trace.Msg {
	return trace.Msg{Class: m.class, Op: m.Tag().Op, Purpose: trace.Cancel, Path: m.request.row}
}
