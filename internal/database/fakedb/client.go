package fakedb

import (
	"errors"
	"time"

	"lockstep/internal/database"
	"lockstep/internal/database/sqlclient"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Process provides a simulated client's program with its environment and its database connection.
type Process struct {
	simenv.Env
	connection sqlclient.Client
}

// Database returns the connection to the server.
func (p *Process) Database() sqlclient.Client { return p.connection }

// NewProcess returns a node that runs program as a client of server. A request times out after requestTimeout, or never
// if that is 0.
func NewProcess(program func(*Process), server trace.Node, requestTimeout time.Duration) *sim.Proc {
	return sim.NewProc(func(rt *sim.Runtime) {
		program(&Process{simenv.Env{Runtime: rt}, &client{rt: rt, server: server, requestTimeout: requestTimeout}})
	})
}

// client implements [sqlclient.Client]. It runs on the coroutine of its process.
type client struct {
	rt             *sim.Runtime
	server         trace.Node
	requestTimeout time.Duration
	lastRow        string // name of the row that the previous statement concerned
	connected      bool   // the previous statement received a reply, so a connection was open
	lastID         int    // ID of the latest statement; IDs count from 1
}

func (c *client) Do(text string, values ...any) (sqlclient.Result, error) {
	return c.Run(database.Statement{Text: text, Values: values})
}

// Run sends a statement and returns its result. If the statement waits for a lock, it is canceled once one of the
// cancel sources has fired.
func (c *client) Run(st database.Statement, cancel ...zk.Source) (sqlclient.Result, error) {
	if c.connected && !c.rt.Connected(c.server) {
		c.connected = false
		return sqlclient.Result{}, database.ErrConnectionLost
	}
	c.lastID++
	s := newStatement(st, c.lastID, c.rt.Again(), c.lastRow)
	c.lastRow = s.row
	m, err := c.rt.Request(c.server, s, c.requestTimeout)
	if d, deferred := m.(*deferral); deferred {
		m, err = c.awaitReply(d, cancel)
	}
	c.connected = err == nil
	switch {
	case errors.Is(err, sim.ErrTimeout):
		return sqlclient.Result{}, database.ErrTimeout
	case err != nil:
		return sqlclient.Result{}, database.ErrConnectionLost
	}
	a := m.(*response)
	return a.result, a.err
}

// awaitReply waits without a time limit for the reply to a deferred statement. If one of the cancel sources fires
// first, it asks the server to cancel the statement.
func (c *client) awaitReply(d *deferral, cancel []zk.Source) (sim.Message, error) {
	reply := simenv.Source{Source: c.rt.ListenForReply(c.server, d.request.topic(), d.lockName)}
	if d.limit > 0 {
		c.rt.WillBlock(d.limit)
	}
	env := simenv.Env{Runtime: c.rt}
	if env.Wait(append([]zk.Source{reply}, cancel...)...) != zk.Source(reply) {
		if _, err := c.rt.Request(c.server, &cancellation{d.request, trace.Upkeep}, c.requestTimeout); err != nil {
			return nil, err
		}
		env.Wait(reply)
	}
	c.rt.Stop(reply.Source)
	a, ok := reply.Value().(*response)
	if !ok {
		return nil, sim.ErrConnectionLost
	}
	c.rt.Unblocked(a.timedOut || d.request.repeated && a.err != database.ErrCanceled)
	return a, nil
}
