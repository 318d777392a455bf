package sim

import (
	"fmt"
	"iter"
	"time"

	"lockstep/internal/record/recipelog"
	"lockstep/internal/splitmix"
	"lockstep/trace"
)

// A Runtime is a program's interface to the simulator. Its methods block the calling task until the world answers. The
// state of a Runtime depends only on those answers.
type Runtime struct {
	// The fields that every step uses come first, for cache locality.
	proc         *Proc
	tasks        []*coroutine
	tasksBuf     [1]*coroutine // initial storage for tasks
	current      *coroutine
	lastSourceID uint32
	closing      bool
	panicErr     error // set if a task has panicked

	mainTask coroutine // the first task, stored inline because most processes have no other
	noTask   coroutine // current while no task runs; see refuseCall

	orders map[string]*Source // sources by order name; allocated on first use
	pos    trace.SourcePos    // source position set by Stand
}

// A coroutine runs one task. It yields each request and is resumed with the answer.
type coroutine struct {
	resume    func() (taskRequest, bool)
	yield     func(taskRequest) bool
	answer    Answer
	isRetry   bool        // the task is retrying; see Runtime.Again
	smallList [3]*Source  // storage for short lists; see Runtime.List
	wait      waitRequest // reused for each wait
	largeList []*Source   // storage for lists that do not fit in smallList
	stop      func()

	unfinishedPanic error // set while the task is blocked in a deferred call after a panic
}

func newRuntime(p *Proc) *Runtime {
	r := &Runtime{proc: p}
	r.noTask.yield = refuseCall
	r.tasks = r.tasksBuf[:0]
	r.addTask(&r.mainTask, func() { p.program(r) })
	return r
}

// addTask sets up co to run code as a new task.
func (r *Runtime) addTask(co *coroutine, code func()) {
	co.resume, co.stop = iter.Pull(func(yield func(taskRequest) bool) {
		co.yield = yield
		if !r.proc.skipsPanicChecks {
			co.yield = r.withPanicCheck(co, yield)
		}
		defer r.recoverTask()
		code()
	})
	r.tasks = append(r.tasks, co)
}

// makeCurrent makes a task current and stores its answer. The caller then resumes the task.
//
// makeCurrent and Call are kept small enough to be inlined. After a stack switch the CPU cannot predict returns, so each
// call frame between the world and a task would cost several nanoseconds.
func (r *Runtime) makeCurrent(t taskAnswer) *coroutine {
	co := r.tasks[t.task]
	r.current, co.answer = co, t.answer
	return co
}

// Call submits a request to the simulator or the process's library, and blocks until it is answered. The request is yielded
// to [Proc.run], which resumes the task once there is an answer.
func (r *Runtime) Call(req any) Answer {
	co := r.current
	if r.closing || !co.yield(req) {
		panic(unwindSignal{})
	}
	return co.answer
}

func (r *Runtime) close() {
	r.closing = true
	for _, co := range r.tasks {
		r.current = co // for its deferred calls
		co.stop()
	}
}

// Stand records the file and line from which the program makes its next call.
func (r *Runtime) Stand(file string, line int) {
	r.pos = trace.SourcePos{File: file, Line: int32(line)}
}

// Print records a line of the program's output in the trace.
func (r *Runtime) Print(text string) { r.Call(printRequest{text}) }

// Halt stops the simulation because of an error in the program. It does not return.
func (r *Runtime) Halt(err error) { r.Call(haltRequest{err}) }

// Phase records that the process has entered a phase of its job, with an optional reason. It also records the share of
// the lock that the process requests, has acquired or releases; see [trace.Proc.Enter].
func (r *Runtime) Phase(phase trace.ProcPhase, hold trace.Hold, reason string) {
	r.current.isRetry, r.pos = false, trace.SourcePos{}
	r.Call(phaseRequest{phase, hold, reason})
}

// Go starts a new task, which first runs when the calling task blocks.
func (r *Runtime) Go(code func()) {
	if r.closing {
		panic(unwindSignal{})
	}
	r.addTask(new(coroutine), code)
	r.Call(goRequest{})
}

// Mark returns the current virtual time, for use with [Runtime.Passed].
func (r *Runtime) Mark() int64 { return int64(r.Call(nowRequest{}).(intAnswer)) }

// Passed reports whether at least d has elapsed since a time returned by [Runtime.Mark]. Clock jumps do not affect it.
func (r *Runtime) Passed(since int64, d time.Duration) bool {
	return bool(r.Call(elapsedRequest{since, d}).(boolAnswer))
}

// Clock returns the process's wall clock, as an offset from the start of the run.
func (r *Runtime) Clock() time.Duration { return time.Duration(r.Call(clockRequest{}).(intAnswer)) }

// After returns a source that fires after d.
func (r *Runtime) After(d time.Duration) *Source {
	s := r.NewSource(Latch, "").Named(fmt.Sprintf("%v to pass", d))
	r.Call(afterRequest{s.id, d})
	return s
}

// Pause is like [Runtime.After], for the delay in a retry or polling loop. A pending pause does not keep a run from
// ending.
func (r *Runtime) Pause(d time.Duration) *Source {
	s := r.NewSource(Latch, "").Named(fmt.Sprintf("%v to pass", d))
	s.id |= pauseBit
	r.Call(afterRequest{s.id, d})
	return s
}

// Again reports whether the calling task is retrying an operation. A task is retrying if it was last woken by a source
// from [Runtime.Pause], unless the timer was fired manually with [World.Fire]. [Runtime.Phase] resets the result to
// false, and [Runtime.Unblocked] sets it explicitly.
func (r *Runtime) Again() bool { return r.current.isRetry }

// Name returns the name of the process.
func (r *Runtime) Name() string { return r.proc.Trace().Name(r.proc.node) }

// Find returns the node with the given name, or [trace.NoNode].
func (r *Runtime) Find(name string) trace.Node {
	return r.proc.Trace().Lookup(name)
}

// Unique returns a string of the form "name#n" that is unique in the run, even across restarts.
func (r *Runtime) Unique() string {
	return fmt.Sprintf("%s#%d", r.Name(), r.Call(uniqueRequest{}).(intAnswer))
}

// Stop cancels a source returned by After, Pause or Listen. No task may wait for it afterwards.
func (r *Runtime) Stop(s *Source) { r.Call(stopRequest{s.id}) }

// Order returns a source that fires once for each call of [World.Order] with this process and name.
func (r *Runtime) Order(name string) *Source {
	s := r.orders[name]
	if s == nil {
		s = &Source{id: orderID(name), kind: Token, text: "the order to " + name}
		if r.orders == nil {
			r.orders = map[string]*Source{}
		}
		r.orders[name] = s
	}
	return s
}

// List returns an empty slice with room for n sources, for the calling task's next wait. Each task reuses one slice, to
// avoid an allocation per wait.
func (r *Runtime) List(n int) []*Source {
	co := r.current
	if n <= len(co.smallList) {
		return co.smallList[:0]
	}
	if cap(co.largeList) < n {
		co.largeList = make([]*Source, n)
	}
	return co.largeList[:0]
}

// Wait blocks until one of the sources has fired, and returns its index. Nil sources never fire.
func (r *Runtime) Wait(sources ...*Source) int {
	req := &r.current.wait
	*req = waitRequest{firedLatch: -1}
	req.ids = req.idsBuf[:0]
	for i, s := range sources {
		if s == nil {
			req.ids = append(req.ids, 0) // no source has ID 0
			continue
		}
		req.ids = append(req.ids, s.id)
		if s.fired && req.firedLatch < 0 {
			req.firedLatch = i
		}
		if s.isPath && req.path == "" {
			req.path = s.text
		}
	}
	w := r.Call(req).(*waitResult)
	r.current.isRetry = w.isRetry
	for i, s := range sources {
		if s != nil && s.id == w.id {
			if !s.fired {
				s.fired, s.value = s.kind == Latch, w.value
			}
			return i
		}
	}
	panic("sim: woken by a source that was not waited for")
}

// giveOrder fires the source of the named order and runs the tasks that it unblocks.
func (p *Proc) giveOrder(h Handle, name string) {
	p.Handle = h
	p.FireSource(orderID(name), nil)
	p.run()
}

// The high bits of a source ID mark it as a Token, a Level, an order (see orderID) or a pause.
const (
	tokenBit = 1 << 31
	levelBit = 1 << 30
	orderBit = 1 << 29
	pauseBit = 1 << 28
)

func isPause(id uint32) bool { return id&(orderBit|pauseBit) == pauseBit }

// orderID derives a source ID from an order's name, so that the order can be given before the process waits for it.
func orderID(name string) uint32 {
	var sum uint64
	for i := range len(name) {
		sum = splitmix.Mix(sum ^ uint64(name[i]))
	}
	return uint32(sum)&(orderBit-1) | orderBit | tokenBit
}

// maxNodesWithAsides excludes large runs, whose asides would take far more memory than their encoded events.
const maxNodesWithAsides = 32

// AsideRecorder returns a function that stores an aside of the process in the trace, or nil if the run keeps none.
func (r *Runtime) AsideRecorder() func(recipelog.Aside) {
	if !r.proc.keepsAsides() {
		return nil
	}
	return r.proc.recordAside
}

func (p *Proc) keepsAsides() bool {
	return p.Trace().Kept() && len(p.Trace().Nodes) <= maxNodesWithAsides
}

func (p *Proc) recordAside(a recipelog.Aside) {
	t := p.Trace()
	a.Node, a.Before = int32(p.Node()), t.Len()
	t.Asides = append(t.Asides, a)
}
