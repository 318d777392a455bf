package live

import (
	"cmp"
	"fmt"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/text/termtext"
	"lockstep/trace"
)

// Process is one run of a client's program. It schedules the program's tasks.
type Process struct {
	Node  *Node
	Dead  bool // the process has crashed or the world has shut down
	Calls int  // number of tasks in Task.Call
	Cause int  // number of the trace event that the running task is handling, or -1

	world   *World
	main    *Task
	tasks   []*Task // unfinished tasks, oldest first
	running *Task
	ready   []*Task
	orders  map[string]*Source
	timers  map[*Source]*timer
	overdue []*timer // timers that expired and orders that were given during a pause
	turns   int      // number of times that a task has blocked or returned
}

// Task is one goroutine of a process.
type Task struct {
	// Repeating reports whether the task is retrying a request or renewing a lease. It is set when a wait ends because
	// an Env.Pause timer fired or a blocking command timed out on the server.
	Repeating bool

	retryTimer *timer // timer of the last Env.Pause or WillRetry, unless it was stopped
	process    *Process
	turn       chan struct{}
	waits      []*Source // sources awaited during Env.Wait; otherwise nil
	wakeSource *Source
	cause      int // number of the trace event that made the task ready, or -1

	unfinishedPanic error // set if the task made its latest call from a deferred function, after a panic
}

// killSignal is the panic value that unwinds the tasks of a dead process.
type killSignal struct{}

// Run starts program as the main task. It does nothing if the main task has already been started.
func (p *Process) Run(program func()) {
	if p.main == nil {
		p.main = p.spawn(program)
	}
}

// Runnable reports whether the process has work to do: it is reacting, a timer or an order is overdue, or the main task
// has yet to start.
func (p *Process) Runnable() bool { return p.main == nil || p.Reacting() || len(p.overdue) > 0 }

// Reacting reports whether a task is running or ready to run. Node.Cond is broadcast when a task blocks or returns.
func (p *Process) Reacting() bool { return p.running != nil || len(p.ready) > 0 }

// Finished reports whether the main task has started and all tasks have returned.
func (p *Process) Finished() bool { return p.main != nil && len(p.tasks) == 0 }

// Awaits reports whether the main task is waiting for s.
func (p *Process) Awaits(s *Source) bool { return p.main != nil && slices.Contains(p.main.waits, s) }

func (p *Process) spawn(fn func()) *Task {
	t := &Task{process: p, turn: make(chan struct{}, 1)}
	p.tasks = append(p.tasks, t)
	p.world.Goroutines.Go(func() {
		defer func() { t.exit(recover()) }()
		<-t.turn
		p.Enter()
		p.Leave()
		fn()
	})
	t.Wake(-1)
	return t
}

func (t *Task) exit(panicValue any) {
	p := t.process
	p.world.Mu.Lock()
	defer p.world.Mu.Unlock()
	if _, unwound := panicValue.(killSignal); panicValue != nil && !unwound && !p.Dead {
		p.stopWorld(termtext.PanicError(panicValue))
	}
	p.tasks = slices.DeleteFunc(p.tasks, func(other *Task) bool { return other == t })
	p.yield()
}

// stopWorld fails the process because of a panic, and suspends all processes until the world shuts down.
func (p *Process) stopWorld(panicErr error) {
	w := p.world
	w.panicErr = cmp.Or(w.panicErr, p.fail(panicErr))
}

// fail marks the process as failed and halts the run. It returns the reason with the name of the process and the time.
func (p *Process) fail(reason error) error {
	err := p.withOrigin(reason)
	p.world.Halt(err)
	p.setPhase(trace.Failed, trace.Hold{}, story.FirstLine(reason.Error()))
	return err
}

// withOrigin adds the name of the process and the time to an error.
func (p *Process) withOrigin(err error) error {
	return fmt.Errorf("%s, at %v s: %w", p.Node.Name, p.world.Now(), err)
}

// unfinishedPanic returns an error if a task has panicked, and is blocked in a deferred call.
func (p *Process) unfinishedPanic() error {
	if p == nil || p.Dead {
		return nil
	}
	for _, t := range p.tasks {
		if t != p.running && t.unfinishedPanic != nil {
			return p.withOrigin(t.unfinishedPanic)
		}
	}
	return nil
}

// isSuspended reports whether the tasks must not run, because the process is paused or a program has panicked.
func (p *Process) isSuspended() bool { return p.Node.Life == trace.Paused || p.world.panicErr != nil }

func (p *Process) setPhase(phase trace.ProcPhase, hold trace.Hold, reason string) {
	p.Cause = p.world.Add(trace.Event{Kind: trace.Phase, Node: p.Node.ID, Peer: trace.NoNode, Cause: p.Cause, Text: reason})
	if w := p.world; !w.Closing {
		w.buffered[len(w.buffered)-1].turn = turn{p, p.turns}
	}
	p.Node.UpdateState(func(s *trace.Proc) { *s = s.Enter(phase, hold, p.world.Now()) })
}

// Enter must be called, without the mutex, at the start of every call that a program makes. It acquires the mutex,
// blocks while the process is suspended, and returns the calling task. If the process is dead, Enter unwinds the task
// instead. The caller must defer Leave.
func (p *Process) Enter() *Task {
	unfinishedPanic := termtext.UnfinishedPanic()
	p.world.Mu.Lock()
	t := p.running
	if t != nil {
		t.unfinishedPanic = unfinishedPanic
	}
	if !p.Dead && t != nil && p.isSuspended() {
		p.ready = slices.Insert(p.ready, 0, t)
		p.yield()
		t.awaitTurn()
	}
	switch {
	case p.Dead:
		p.Leave()
		panic(killSignal{})
	case t == nil:
		p.Leave()
		panic("live: called by a goroutine that is not a task of the process")
	}
	return t
}

// Leave releases the mutex.
func (p *Process) Leave() { p.world.Mu.Unlock() }

// Block suspends the running task until Wake is called. Wake must be called even if the process dies.
func (t *Task) Block() {
	t.process.yield()
	t.resume()
}

// BlockUntilKilled suspends the running task for the rest of its process's life, and then unwinds it. It does not return.
func (t *Task) BlockUntilKilled() {
	t.waits = []*Source{{Process: t.process}} // kill wakes the tasks that await a source, and nothing fires this one
	t.Block()
}

// Wake makes a blocked task ready. The cause is the number of the trace event that woke it, or -1.
func (t *Task) Wake(cause int) {
	t.waits, t.cause = nil, cause
	t.process.ready = append(t.process.ready, t)
	t.process.dispatch()
}

// Call runs a function that may block in a client library, and lets other tasks run meanwhile. The function must
// release the mutex while it blocks, and must return the number of the trace event that completed it.
func (t *Task) Call(call func() (cause int)) {
	t.process.Calls++
	t.process.yield()
	t.Wake(call())
	t.process.Calls--
	t.resume()
}

func (t *Task) resume() {
	t.awaitTurn()
	if t.process.Dead {
		panic(killSignal{})
	}
}

func (t *Task) awaitTurn() {
	t.process.world.Mu.Unlock()
	<-t.turn
	t.process.world.Mu.Lock()
	if t.cause >= 0 {
		t.process.Cause, t.cause = t.cause, -1
	}
}

func (p *Process) yield() {
	p.running = nil
	p.turns++
	p.dispatch()
	p.Node.Cond.Broadcast()
	p.world.Notify()
}

// dispatch runs the next ready task. It does nothing if a task is already running, or if the process is suspended and not
// dead.
func (p *Process) dispatch() {
	if p.running == nil && len(p.ready) > 0 && (!p.isSuspended() || p.Dead) {
		p.running, p.ready = p.ready[0], p.ready[1:]
		p.running.turn <- struct{}{}
	}
}

// kill marks the process as dead, cancels its timers and unwinds its tasks. Any call into the process from a deferred
// function panics again instead of taking effect.
func (p *Process) kill() {
	if err := p.unfinishedPanic(); err != nil { // unwinding the task discards its panic
		p.world.panicErr = cmp.Or(p.world.panicErr, err)
		p.world.Halt(err)
	}
	p.Dead, p.overdue = true, nil
	for s := range p.timers {
		p.stopTimer(s)
	}
	for _, t := range p.tasks {
		if t.waits != nil {
			t.Wake(-1)
		}
	}
	p.dispatch()
	p.Node.Cond.Broadcast()
}
