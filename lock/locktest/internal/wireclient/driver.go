package wireclient

import (
	"net"
	"time"

	"lockstep/fakezk"
	"lockstep/lock"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

const (
	// requestedTimeout is the session timeout that the client asks for. It follows the one that the server grants.
	requestedTimeout = 30 * time.Second
	// maxCallsWithoutWait limits the calls that the tasks may make while no time passes and no frame arrives.
	maxCallsWithoutWait = 100_000
	// callOrder tells the main task that there is a call to run.
	callOrder = "call"
)

// A driver steps the world of a client. Its fields belong to the goroutine of run and to the tasks, of which one runs at a time.
type driver struct {
	client    *Client
	seed      uint64
	start     time.Time // the time at which the world's clock was 0
	world     *sim.World
	process   trace.Node
	transport transport
	receive   func(body []byte)

	current        *call // or nil
	callsSinceWait int
}

func newDriver(c *Client, name string, seed uint64, dial func() (net.Conn, error)) *driver {
	d := &driver{
		client:    c,
		seed:      seed,
		start:     time.Now(),
		world:     sim.New(trace.New(false), sim.Options{}),
		transport: transport{ctx: c.ctx, dial: dial},
	}
	d.process, d.receive = fakezk.AddRemoteProcess(d.world, name, d.runProgram, &d.transport, requestedTimeout)
	return d
}

// run drives the world until the client stops.
func (d *driver) run() {
	defer close(d.client.exited)
	defer d.world.Close()
	d.stopIfAborted(func() { // encoding an invalid request panics outside its task
		d.world.Start(d.process)
		for d.catchUp() {
			d.finishCall()
			d.handleNextInput()
		}
	})
}

// catchUp takes the steps that are due, and reports whether the client is still running.
func (d *driver) catchUp() bool {
	behind := time.Since(d.start) - time.Duration(d.world.Now())
	if err := d.world.RunFor(d.client.ctx, behind); err != nil {
		d.client.stop(&Stopped{Cause: err})
	}
	return d.client.Err() == nil
}

func (d *driver) finishCall() {
	if d.current != nil && d.current.hasReturned {
		close(d.current.done)
		d.current = nil
	}
}

// handleNextInput waits for a frame, a call or a timer. Timers that are due fire first, so that the choice of the select statement
// does not affect the order.
func (d *driver) handleNextInput() {
	var calls <-chan *call
	if d.current == nil {
		calls = d.client.calls
	}
	var timer <-chan time.Time
	if due, ok := d.world.NextAt(); ok {
		timer = time.After(time.Duration(due) - time.Since(d.start))
	}
	d.callsSinceWait = 0
	frames := d.transport.frames()
	select {
	case body := <-frames:
		if d.catchUp() && frames == d.transport.frames() { // a timer may have closed the connection
			d.receive(body)
		}
	case submitted := <-calls:
		if d.catchUp() {
			d.startCall(submitted)
		}
	case <-timer:
	case <-d.client.Done():
	}
}

func (d *driver) startCall(submitted *call) {
	d.current = submitted
	if err := d.world.Order(d.process, callOrder); err != nil {
		d.client.stop(&Stopped{Cause: err})
	}
}

// runProgram is the main task.
func (d *driver) runProgram(p *fakezk.Process) {
	g := &guard{fail: d.client.stop, onCall: func() { d.admitCall(p) }}
	d.stopIfAborted(func() {
		g.run(clientEnv{Env: p, driver: d}, p.ZK(), func(env lock.Env, client zk.Client) {
			p.ZK().(zk.StateWatcher).AwaitSession()
			for {
				p.Wait(p.Order(callOrder))
				p.Phase(trace.Idle, trace.Hold{}, "") // counts as progress in the simulator's loop detection
				d.current.f(env, client)
				d.current.hasReturned = true
			}
		})
	})
}

// admitCall precedes each call of a task to its Env or its client. It does not return if the client has stopped.
func (d *driver) admitCall(p *fakezk.Process) {
	d.callsSinceWait++
	if d.callsSinceWait == maxCallsWithoutWait {
		d.client.stop(stoppedHere(ErrLoop))
	}
	if err := d.client.Err(); err != nil {
		p.Halt(err)
	}
}

// stopIfAborted calls f, and stops the client if f panics or calls runtime.Goexit.
func (d *driver) stopIfAborted(f func()) {
	hasReturned := false
	defer func() {
		value := recover()
		switch {
		case hasReturned:
		case d.client.Err() != nil: // the world unwinds its tasks with a panic
		case value != nil:
			d.client.stop(stoppedHere(&Panic{value}))
		default:
			d.client.stop(stoppedHere(ErrGoexit))
		}
	}()
	f()
	hasReturned = true
}
