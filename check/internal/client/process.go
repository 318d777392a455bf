package client

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"lockstep/check/internal/store"
	"lockstep/lock"
	"lockstep/lock/resource"
	"lockstep/trace"
)

// process runs a client's tasks as coroutines. It schedules them in the same order as the simulator.
type process struct {
	*Automaton
	connection
	tracker Tracker
	proc    trace.Proc
	locks   []*lock.Lock

	tasks   []*task // unfinished, oldest first
	ready   []*task
	current *task
	timers  []*source // pending, oldest first
	marks   []*source // deadlines by lock.Mark
	order   source
	access  *resource.Access
	refused bool // the account's latest answer

	// journal lists everything that the job has observed. Jobs are finite, so this is the job's position.
	journal []byte

	events  []Event // caused by the current input
	tokens  uint64
	work    int // operations caused by the current input
	halted  error
	stopped bool

	now       int64 // see Input.Now
	clockRead *trace.Spot
}

type task struct {
	main    bool
	resume  func() (struct{}, bool)
	yield   func(struct{}) bool
	stop    func()
	waits   []*source
	woken   *source
	cancels []*source // for its SQL statement
	at      trace.Spot
}

// unwind is the panic that ends the coroutine of a stopped process.
type unwind struct{}

func newProcess(a *Automaton) *process {
	p := &process{Automaton: a, order: source{kind: queue, name: "order"}}
	p.lost.name, p.broken.name = "lost", "disconnected"
	if a.Service.Sessions {
		p.proc.View, p.connected = trace.Connected, true
	}
	p.tracker = Tracker{Process: env{p}, Report: func(e Event) { p.events = append(p.events, e) }}
	return p
}

// feed handles an input and runs the tasks until all are blocked.
func (p *process) feed(in Input) {
	p.events, p.tokens, p.work = nil, in.Tokens, 0
	p.now, p.clockRead = in.Now, nil
	switch in.Kind {
	case Start:
		p.session = in.Session
		p.spawn(func() { p.Program(&p.tracker) }).main = true
	case Reply, Notify:
		p.deliver(in)
	case Receive:
		p.receive()
	case Fire:
		timer := p.timers[in.Arg]
		p.cancel(timer)
		if p.fire(timer); timer.kind == jobTimer {
			p.note("timer", timer.after)
		}
	case Proceed:
		p.fire(&p.order)
	case Accessed:
		p.access, p.refused = nil, in.Arg == 1
		p.ready = append(p.ready, p.tasks[0])
	case Hangup:
		p.hangup()
	case Reconnect:
		p.reconnect(in.Arg == 1)
	}
	for len(p.ready) > 0 && p.halted == nil {
		p.current, p.ready = p.ready[0], p.ready[1:]
		if _, blocked := p.current.resume(); !blocked {
			p.tasks = slices.DeleteFunc(p.tasks, func(t *task) bool { return t == p.current })
		}
	}
}

func (p *process) spawn(code func()) *task {
	t := &task{}
	t.resume, t.stop = iter.Pull(func(yield func(struct{}) bool) {
		defer func() {
			if r := recover(); r != nil && r != (unwind{}) {
				p.halted = fmt.Errorf("panic: %v", r)
			}
		}()
		t.yield = yield
		code()
	})
	p.tasks, p.ready = append(p.tasks, t), append(p.ready, t)
	return t
}

// block suspends the current task until it is ready again.
func (p *process) block() {
	if p.stopped || !p.current.yield(struct{}{}) {
		panic(unwind{})
	}
}

func (p *process) stop() {
	p.stopped = true
	for _, t := range p.tasks {
		t.stop()
	}
}

// maxWork bounds the operations of a client that never blocks, such as a loop around a watch that has fired.
const maxWork = 10_000

var errSpins = errors.New("the client loops without ever blocking")

func (p *process) spend() {
	if p.work++; p.work > maxWork {
		env{p}.Halt(errSpins)
	}
}

func (p *process) note(facts ...any) { p.journal = fmt.Appendln(p.journal, facts...) }

// call sends a request and blocks until it is answered or the connection breaks, in which case it returns nil.
func (p *process) call(r store.Request, watch *source) *store.Message {
	c := &call{task: p.current, watch: watch}
	c.request, c.key = p.request(r)
	c.stamped = p.clockRead != nil && store.HasTimestamp(c.key)
	p.calls = append(p.calls, c)
	p.block()
	return c.reply
}
