package sim

import (
	"cmp"
	"fmt"
	"strings"

	"lockstep/internal/record/label"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Program is the blocking code that a process runs. It must act only through its [Runtime], and its behavior must
// depend only on the answers it receives. If it panics, the world stops, and [World.Err] returns the panic with its stack.
type Program func(*Runtime)

// A Library is the event-driven part of a process: a client for some server, with its connections and timers. The
// program calls it through [Runtime.Call]. Start, Recv and Fire correspond to the methods of [Node].
type Library interface {
	Start(*Proc)
	// Call handles a task's request. The task stays blocked until the library calls [Proc.Answer].
	Call(p *Proc, task int, request any)
	Recv(p *Proc, from trace.Node, m Message)
	Fire(p *Proc, t Timer)
	// Connections returns the library's open and opening connections.
	Connections() []Connection
}

// An Answer is the result of a task's call. It must not be nil.
type Answer any

// A Proc is a [Node] that simulates a process. It consists of a [Library] and of tasks that run on coroutines.
type Proc struct {
	// The fields that every step uses come first, for cache locality. Consecutive messages go to different processes,
	// and thousands of processes do not fit in the CPU's inner caches.
	lib          Library
	Handle                     // handle for the current step
	runtime      *Runtime      // nil unless the program has been started
	conns        []rpcConn     // connections used by Runtime.Request; see rpc.go
	ready        []taskAnswer  // answers whose tasks have not been resumed yet
	readyBuf     [1]taskAnswer // initial storage for ready
	wakePending  bool          // the main task has stopped waiting, but the trace does not show it yet
	stats        clientStats   // call counts for loop detection
	firedSources []firedSource // firings saved for a later wait; see FireSource
	tasks        []taskState
	tasksBuf     [1]taskState // initial storage for tasks

	lastConn      int   // number of connections opened so far
	lastRequestID int64 // ID of the latest RPC request

	program Program
	failure string // message of the program's first failure, or ""

	skipsPanicChecks bool // see SkipPanicChecks
}

// A taskAnswer is an answer addressed to a task.
type taskAnswer struct {
	task   int
	answer Answer
}

// timerWake is the kind of timer that fires a source. Its Arg is the source ID. Libraries use non-negative kinds.
const timerWake int32 = -1

// MakeProc returns a process that runs the program with the given library. It returns a value so that the caller can
// allocate the process and its library together.
func MakeProc(program Program, lib Library) Proc {
	return Proc{program: program, lib: lib}
}

// NewProc returns a process without a library. Its program can contact other nodes with [Runtime.Request].
func NewProc(program Program) *Proc { return &Proc{program: program, lib: noLibrary{}} }

// Connections returns the open and opening connections of the process, including those of its library.
func (p *Proc) Connections() []Connection {
	all := p.lib.Connections()
	for _, c := range p.conns {
		if c.conn != 0 {
			all = append(all, Connection{c.peer, c.conn})
		}
	}
	return all
}

// Start runs the program from the beginning, discarding any state from before a crash.
func (p *Proc) Start(h Handle) {
	p.close()
	// Keep the connection counter, so that messages in flight to the previous incarnation are not mistaken for new
	// ones.
	*p = Proc{program: p.program, lib: p.lib, Handle: h, lastConn: p.lastConn, skipsPanicChecks: p.skipsPanicChecks}
	p.runtime = newRuntime(p)
	p.tasks, p.ready = p.tasksBuf[:], p.readyBuf[:0]
	p.lib.Start(p)
	p.ready = append(p.ready, taskAnswer{0, emptyAnswer{}})
	p.run()
}

// Recv passes a message to its RPC connection or to the library, and then runs the tasks that it unblocked.
func (p *Proc) Recv(h Handle, from trace.Node, m Message) {
	p.Handle = h
	if len(p.conns) == 0 || !p.handleRPC(from, m) {
		p.lib.Recv(p, from, m)
	}
	p.run()
}

// Fire handles one of the process's own timers or passes it to the library, and then runs the tasks that it unblocked.
func (p *Proc) Fire(h Handle, t Timer) {
	p.Handle = h
	switch t.Kind {
	case timerWake:
		p.FireSource(uint32(t.Arg), nil)
	case timerRequestTimeout:
		p.timeOutRequest(t.Arg)
	default:
		p.lib.Fire(p, t)
	}
	p.run()
}

// TimerLabel implements [TimerLabeler].
func (p *Proc) TimerLabel(t Timer) string {
	switch t.Kind {
	case timerWake:
		return label.WakeTimer
	case timerRequestTimeout:
		if p.connForRequest(t.Arg) == nil {
			return Stale
		}
		return "patience"
	}
	if lib, ok := p.lib.(TimerLabeler); ok {
		return lib.TimerLabel(t)
	}
	return ""
}

// A faultLibrary is a library that implements service-specific faults.
type faultLibrary interface {
	Can(*Proc, fault.Fault) error
	Inject(*Proc, fault.Fault) error
}

// Can implements [FaultHandler] by delegating to the library.
func (p *Proc) Can(h Handle, f fault.Fault) error {
	p.Handle = h
	if s, ok := p.lib.(faultLibrary); ok {
		return s.Can(p, f)
	}
	return fmt.Errorf("%v: this client does not support the fault", f)
}

// Inject implements [FaultHandler] by delegating to the library.
func (p *Proc) Inject(h Handle, f fault.Fault) error {
	p.Handle = h
	err := p.lib.(faultLibrary).Inject(p, f)
	p.run()
	return err
}

// State returns the state of the process as recorded in the trace.
func (p *Proc) State() trace.Proc { return *p.traceState() }

func (p *Proc) traceState() *trace.Proc { return &p.Trace().Head().Procs[p.Node()] }

// SetState applies change to the state of the process in the trace.
func (p *Proc) SetState(change func(*trace.Proc)) {
	s := p.State()
	change(&s)
	p.Trace().SetProc(p.Node(), s)
}

// Answer unblocks a task that made a call. The task resumes after the library has finished the current step.
func (p *Proc) Answer(task int, a Answer) { p.ready = append(p.ready, taskAnswer{task, a}) }

// run resumes tasks until all are blocked or finished, or the simulation fails. A resumed task returns here with the
// request of its next [Runtime.Call].
func (p *Proc) run() {
	for len(p.ready) > 0 && p.world.err == nil {
		next := p.ready[0]
		p.ready = p.ready[:copy(p.ready, p.ready[1:])]
		for next.answer != nil {
			req, blocked := p.runtime.makeCurrent(next).resume()
			p.runtime.current = &p.runtime.noTask
			if p.runtime.panicErr != nil {
				p.halt(p.runtime.panicErr)
			}
			if !blocked {
				break
			}
			p.countCall(req)
			if p.world.err != nil {
				break
			}
			next.answer = p.handle(next.task, req)
			p.syncTrace()
		}
	}
}

// halt stops the world because of an error in the program.
func (p *Proc) halt(err error) {
	text, _, _ := strings.Cut(err.Error(), "\n")
	p.fail(text)
	p.world.err = p.withOrigin(err)
}

// withOrigin adds the name of the process and the time to an error.
func (p *Proc) withOrigin(err error) error {
	return fmt.Errorf("%s, at %v s: %w", p.Trace().Name(p.Node()), p.Now(), err)
}

// fail marks the process as failed in the trace. Only the first failure is recorded.
func (p *Proc) fail(reason string) {
	if p.failure != "" {
		return
	}
	p.failure = reason
	p.Event(trace.Event{Kind: trace.Phase, Peer: trace.NoNode, Text: reason})
	p.SetState(func(s *trace.Proc) { *s = s.Enter(trace.Failed, trace.Hold{}, p.Now()) })
}

// noLibrary is the library of a process created by [NewProc].
type noLibrary struct{}

func (noLibrary) Start(*Proc)                     {}
func (noLibrary) Recv(*Proc, trace.Node, Message) {}
func (noLibrary) Fire(*Proc, Timer)               {}
func (noLibrary) Connections() []Connection       { return nil }
func (noLibrary) Call(_ *Proc, _ int, request any) {
	panic(fmt.Sprintf("sim: unsupported call %T", request))
}

// close stops the coroutines. Calls that the program makes while it unwinds have no effect.
func (p *Proc) close() {
	if p.runtime != nil {
		p.world.err = cmp.Or(p.world.err, p.unfinishedPanic()) // unwinding the task discards its panic
		p.runtime.close()
		p.runtime = nil
	}
	p.ready = nil
}
