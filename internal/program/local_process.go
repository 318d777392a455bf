package program

import (
	"context"
	"errors"
	"fmt"
	"net"
	"reflect"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// An Opener creates a client of a lock in a Go test.
type Opener func(Connector) (*Lock, error)

// A Connector connects one client to the servers of its run.
type Connector struct {
	Name string // of the client, such as "c1"
	Dial func() (net.Conn, error)

	// Halt ends the run, because the lock's code cannot go on. stack is that of the responsible goroutine, in the format of
	// [debug.Stack], or "". Halt may be called from any goroutine, and only its first call counts.
	Halt func(cause error, stack string)
}

// A Lock holds the calls of one client. Each runs on a goroutine of its own.
type Lock struct {
	Acquire    func(ctx context.Context) error
	Release    func() error
	HasTimeout bool // Acquire should give up when its context ends

	Holds func() bool // may be nil
	Value any         // whose method Holds that calls, so that a failure can name its line

	// Close, which may be nil, is called when the run has ended. isIdle is false if the client holds the lock or is in a call,
	// as a crashed one may be.
	Close func(isIdle bool)
}

// ErrGoexit is the cause of a halt if a call has ended its goroutine.
var ErrGoexit = errors.New("the lock has called runtime.Goexit, as t.Fatal does; return an error instead")

// lastLabel numbers the local processes. Goroutines inherit their labels, so a label finds all goroutines of a client.
var lastLabel atomic.Int64

// A localProcess runs one client in goroutines.
type localProcess struct {
	ctx    context.Context // of its calls
	cancel func()
	host   *host
	name   string
	label  string
	open   Opener
	fail   func(error)
	port   localPort

	mu       sync.Mutex
	lock     *Lock // nil until it is open
	onAnswer func(answer)
	isIdle   bool    // it has no call, and does not hold the lock
	halt     error   // see Connector.Halt
	raised   []stack // the stack of the halt
}

func newLocalProcess(ctx context.Context, h *host, name string, open Opener, fail func(error)) *localProcess {
	p := &localProcess{host: h, name: name, label: strconv.FormatInt(lastLabel.Add(1), 10), open: open, fail: fail}
	p.ctx, p.cancel = context.WithCancel(context.WithoutCancel(ctx)) // in virtual time, its channel must belong to the bubble
	return p
}

// locked calls f under the mutex.
func (p *localProcess) locked(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
}

func (p *localProcess) call(_, call string) {
	name, argument, _ := strings.Cut(call, " ")
	if name == "close" { // stop does that
		return
	}
	p.locked(func() { p.isIdle = false })
	go p.runCall(func() {
		a := p.perform(name, argument)
		var handle func(answer)
		p.locked(func() {
			hasAcquired := (name == "acquire" || name == "try") && a.result == "ok"
			p.isIdle = !hasAcquired && name != "holds"
			if p.halt == nil {
				handle = p.onAnswer
			}
		})
		if handle != nil {
			handle(a)
		}
	})
	p.host.awaitIdle()
}

// runCall runs code of the lock with the client's label, and halts the client if that does not return.
func (p *localProcess) runCall(call func()) {
	pprof.SetGoroutineLabels(pprof.WithLabels(p.ctx, pprof.Labels(labelKey, p.label)))
	hasReturned := false
	defer func() {
		if value := recover(); value != nil {
			p.haltWith(fmt.Errorf("panic: %v", value), string(debug.Stack()))
		} else if !hasReturned {
			p.haltWith(ErrGoexit, string(debug.Stack()))
		}
	}()
	call()
	hasReturned = true
}

// perform makes a call of the protocol, and returns its answer.
func (p *localProcess) perform(name, argument string) answer {
	var lock *Lock
	p.locked(func() { lock = p.lock })
	switch name {
	case "open":
		lock, err := p.open(Connector{Name: p.name, Dial: p.port.dial, Halt: p.haltWith})
		p.locked(func() { p.lock = lock })
		return answerFor(err)
	case "acquire":
		return answerFor(lock.Acquire(p.ctx))
	case "try":
		milliseconds, _ := strconv.Atoi(argument) // the run has formatted it
		return p.try(lock, time.Duration(milliseconds)*time.Millisecond)
	case "release":
		return answerFor(lock.Release())
	}
	if lock.Holds() {
		return answer{result: "yes"}
	}
	return answer{result: "no"}
}

// try acquires the lock with a timeout.
func (p *localProcess) try(lock *Lock, timeout time.Duration) answer {
	if !lock.HasTimeout {
		return answer{result: "unsupported"}
	}
	ctx, cancel := context.WithTimeout(p.ctx, timeout)
	defer cancel()
	err := lock.Acquire(ctx)
	if err != nil && ctx.Err() != nil {
		return answer{result: "timeout"}
	}
	return answerFor(err)
}

func answerFor(err error) answer {
	if err != nil {
		return answer{result: "error", text: strings.Join(strings.Fields(err.Error()), " ")}
	}
	return answer{result: "ok"}
}

func (p *localProcess) haltWith(cause error, trace string) {
	p.locked(func() {
		if p.halt == nil {
			p.halt = cause
			p.raised = []stack{{label: "raised", frames: ParseGoroutine(trace).frames}}
		}
	})
}

func (p *localProcess) subscribe(_ string, onAnswer func(answer), _ func(string)) {
	p.locked(func() { p.onAnswer = onAnswer })
}

func (p *localProcess) offersHolds() (offers bool) {
	p.locked(func() { offers = p.lock != nil && p.lock.Holds != nil })
	return offers
}

// holdsFrames returns the position of the lock's method Holds, or nil if an embedded field hides it.
func (p *localProcess) holdsFrames() []Frame {
	var value any
	p.locked(func() { value = p.lock.Value })
	method, _ := reflect.TypeOf(value).MethodByName("Holds") // the lock has answered that call
	f := runtime.FuncForPC(method.Func.Pointer())
	file, line := f.FileLine(f.Entry())
	if !strings.HasSuffix(file, ".go") {
		return nil
	}
	return []Frame{{Function: f.Name(), File: file, Line: line}}
}

// callRunners lists the functions that make the calls of a lock: directly, and on the main task of a lock.Env.
var callRunners = []string{
	"lockstep/internal/program.(*localProcess).runCall",
	"lockstep/lock/locktest/internal/wireclient.(*driver).runProgram",
}

func (p *localProcess) where(context.Context, string, time.Duration) (stacks []stack) {
	p.host.awaitReaction() // a line of the transcript is matched with its request by time
	for _, g := range Goroutines() {
		if g.label != p.label {
			continue
		}
		label := "thread"
		if slices.ContainsFunc(callRunners, g.IsIn) {
			label = "call"
		}
		stacks = append(stacks, stack{label, g.frames})
	}
	return stacks
}

func (p *localProcess) lastOutput() []string { return nil }

func (p *localProcess) hasExited() bool { return p.exitError() != nil }

func (p *localProcess) exitStatus() string { return p.exitError().Error() }

func (p *localProcess) exitError() (err error) {
	p.locked(func() { err = p.halt })
	return err
}

func (p *localProcess) exitStacks() (stacks []stack) {
	p.locked(func() { stacks = p.raised })
	return stacks
}

func (p *localProcess) errorf(format string, args ...any) error { return fmt.Errorf(format, args...) }

func (p *localProcess) abort(format string, args ...any) { p.fail(p.errorf(format, args...)) }

// stop closes the client, and then its connections. Go cannot end a call, so one that remains blocks forever in its next
// request. Its context stays alive, because a lock with a bug could spin once that has ended.
func (p *localProcess) stop() {
	defer p.port.shut()
	var lock *Lock
	var isIdle bool
	p.locked(func() { lock, isIdle = p.lock, p.isIdle })
	if isIdle {
		p.cancel()
	}
	if lock == nil || lock.Close == nil {
		return
	}
	closed := make(chan struct{})
	go p.runCall(func() {
		defer close(closed)
		lock.Close(isIdle)
	})
	select {
	case <-closed:
	case <-time.After(closeTime):
	}
}
