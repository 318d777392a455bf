package client

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/service/account"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
)

// process runs a client's tasks as coroutines. It schedules them in the same order as the simulator.
type process struct {
	*Automaton
	connection
	tracker Tracker
	proc    trace.Proc
	locks   []*recipe.Lock

	tasks         []*task // unfinished tasks, oldest first
	ready         []*task
	current       *task
	timers        []*source // pending timers, oldest first
	marks         []*source // deadlines, indexed by lock.Mark
	jobTimer      *source   // the job's latest timer, such as the timeout of an acquire, or nil if it has none in this phase
	orders        source
	access        *account.Access
	accessRefused bool // the account refused the latest request

	// journal lists everything that the job has observed so far. It identifies the client's position in the job, and it
	// cannot grow without bound because jobs are finite.
	journal []byte

	events  []Event   // events caused by the current input
	noticed []timerID // timeouts and deadlines that the current input has let the recipe see
	tokens  uint64
	ops     int // number of operations caused by the current input
	haltErr error
	stopped bool

	now       int64 // wall clock in Unix milliseconds; see Input.Now
	clockRead *trace.SourcePos
}

type task struct {
	isMain  bool
	resume  func() (struct{}, bool)
	yield   func(struct{}) bool
	stop    func()
	waits   []*source
	wokenBy *source
	cancels []*source // sources that cancel the task's SQL statement
	pos     trace.SourcePos
	origin  trace.SourcePos // position of the call that started a background task
}

// unwind is the panic value that ends the coroutine of a stopped process.
type unwind struct{}

func newProcess(a *Automaton) *process {
	p := &process{Automaton: a, orders: source{kind: queue, name: "order"}}
	p.sessionLost.name = "lost"
	p.disconnected.name = "disconnected"
	if a.Service.Sessions {
		p.proc.ConnState = trace.Connected
		p.connected = true
		p.renews = a.NewSession
	}
	p.tracker = Tracker{Process: env{p}, Report: func(e Event) { p.events = append(p.events, e) }}
	return p
}

// handleInput applies an input to the process, and then runs its tasks until none is ready or the process halts.
func (p *process) handleInput(in Input) {
	p.events = nil
	p.noticed = nil
	p.tokens = in.Tokens
	p.ops = 0
	p.now = in.Now
	p.clockRead = nil
	switch in.Kind {
	case Start:
		p.session = in.Session
		p.spawn(func() { p.Program(&p.tracker) }).isMain = true
	case Reply, Notify:
		p.deliver(in)
	case Receive:
		p.receive()
	case Fire:
		timer := p.timers[in.Arg]
		p.cancelTimer(timer)
		p.fire(timer)
		if timer.kind == jobTimer {
			p.appendJournal("timer", timer.delay)
		}
	case Proceed:
		p.fire(&p.orders)
	case AccountReply:
		p.access = nil
		p.accessRefused = in.Arg == 1
		p.ready = append(p.ready, p.tasks[0])
	case Disconnect:
		p.disconnect()
	case Hangup:
		p.hungUp = true
	case Reconnect:
		p.reconnect(in.Arg == 1, in.Session)
	}
	for len(p.ready) > 0 && p.haltErr == nil {
		p.current, p.ready = p.ready[0], p.ready[1:]
		if _, blocked := p.current.resume(); !blocked {
			p.tasks = slices.DeleteFunc(p.tasks, func(t *task) bool { return t == p.current })
		}
	}
}

func (p *process) spawn(fn func()) *task {
	t := &task{}
	t.resume, t.stop = iter.Pull(func(yield func(struct{}) bool) {
		defer func() {
			if r := recover(); r != nil && r != (unwind{}) {
				p.haltErr = fmt.Errorf("panic: %v", r)
			}
		}()
		t.yield = yield
		GrowStack()
		fn()
	})
	p.tasks = append(p.tasks, t)
	p.ready = append(p.ready, t)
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

// maxOps is the maximum number of operations that one input may cause. It stops a client that never blocks, such as one
// that loops on a watch that has already fired.
const maxOps = 10_000

var errBusyLoop = errors.New("the client loops without ever blocking")

func (p *process) countOp() {
	p.ops++
	if p.ops > maxOps {
		env{p}.Halt(errBusyLoop)
	}
}

func (p *process) appendJournal(values ...any) { p.journal = fmt.Appendln(p.journal, values...) }

// call sends a request and blocks until the reply arrives. It returns nil if the connection breaks first.
func (p *process) call(r store.Request, watch *source) *store.Message {
	if _, closes := r.ZK.(*wire.CloseRequest); closes {
		p.renews = false
	}
	sent := p.requests.intern(r)
	c := &call{task: p.current, watch: watch, request: sent.request, key: sent.key}
	c.hasTimestamp = p.clockRead != nil && store.HasTimestamp(c.key)
	p.calls = append(p.calls, c)
	p.block()
	return c.reply
}
