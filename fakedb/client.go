package fakedb

import (
	"errors"
	"time"

	"lockstep/database"
	"lockstep/lock/simenv"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Process is what a program sees of its process: the world it may ask, and its connection.
type Process struct {
	simenv.Env
	connection database.Client
}

// Database is the connection to the server.
func (p *Process) Database() database.Client { return p.connection }

// NewProcess makes a node that runs the program. It waits for an answer for so long; 0 is for ever.
func NewProcess(program func(*Process), server trace.Node, patience time.Duration) *sim.Proc {
	return sim.NewProc(func(rt *sim.Runtime) {
		program(&Process{simenv.Env{Runtime: rt}, &client{rt: rt, server: server, patience: patience}})
	})
}

// client is a database.Client: plain code of the process.
type client struct {
	rt       *sim.Runtime
	server   trace.Node
	patience time.Duration
	row      string // what the last statement was about
	open     bool   // there was a connection when it was carried out
	sent     int    // counts statements
}

func (c *client) Do(text string, values ...any) (database.Result, error) {
	return c.Run(database.Statement{Text: text, Values: values})
}

// Run sends a statement and returns its result. If the statement waits for a lock, it is canceled once one of the
// sources has fired.
func (c *client) Run(st database.Statement, cancel ...zk.Source) (database.Result, error) {
	if c.open && !c.rt.Connected(c.server) {
		c.open = false
		return database.Result{}, database.ErrConnectionLost
	}
	c.sent++
	s := newStatement(st, c.sent, c.rt.Again(), c.row)
	c.row = s.row
	m, err := c.rt.Ask(c.server, s, c.patience)
	if d, deferred := m.(*deferral); deferred {
		m, err = c.await(d, cancel)
	}
	c.open = err == nil
	switch {
	case errors.Is(err, sim.ErrSilence):
		return database.Result{}, database.ErrTimeout
	case err != nil:
		return database.Result{}, database.ErrConnectionLost
	}
	a := m.(*answer)
	return a.result, a.err
}

// await waits without a time limit for the reply to a deferred statement.
func (c *client) await(d *deferral, cancel []zk.Source) (sim.Message, error) {
	reply := simenv.Source{Source: c.rt.ListenForReply(c.server, d.of.topic(), d.on)}
	if d.limit > 0 {
		c.rt.WillBlock(d.limit)
	}
	env := simenv.Env{Runtime: c.rt}
	if env.Wait(append([]zk.Source{reply}, cancel...)...) != zk.Source(reply) {
		if _, err := c.rt.Ask(c.server, &cancellation{d.of, trace.Upkeep}, c.patience); err != nil {
			return nil, err
		}
		env.Wait(reply)
	}
	c.rt.Stop(reply.Source)
	a, ok := reply.Value().(*answer)
	if !ok {
		return nil, sim.ErrHungUp
	}
	c.rt.Unblocked(a.expired || d.of.again && a.err != database.ErrCanceled)
	return a, nil
}
