package live

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"lockstep/internal/service/account"
	"lockstep/lock"
	"lockstep/trace"
	"lockstep/zk"
)

// Env is the interface between a program and its process. [lock.Env] documents most of its methods.
type Env struct{ process *Process }

var _ lock.Env = Env{}

// Env returns the environment for the process's program.
func (p *Process) Env() Env { return Env{p} }

func (e Env) Name() string                                 { return e.process.Node.Name }
func (e Env) After(d time.Duration) zk.Source              { return e.process.startTimer(d, false) }
func (e Env) Pause(d time.Duration) zk.Source              { return e.process.startTimer(d, true) }
func (e Env) Passed(since lock.Mark, d time.Duration) bool { return time.Duration(e.Mark()-since) >= d }

func (e Env) Stop(timer zk.Source) {
	t := e.process.Enter()
	defer e.process.Leave()
	s, _ := timer.(*Source)
	if t.retryTimer != nil && t.retryTimer.source == s {
		t.retryTimer = nil
	}
	e.process.stopTimer(s)
}

func (e Env) Wait(sources ...zk.Source) zk.Source {
	p, list, path := e.process, make([]*Source, len(sources)), ""
	for i, s := range sources {
		if src, ok := s.(interface{ source() *Source }); ok && src.source().Process == p {
			list[i], path = src.source(), cmp.Or(path, src.source().Path)
		} else if s != nil {
			panic(fmt.Sprintf("live: %v is not a source of this process", s))
		}
	}
	t := p.Enter()
	defer p.Leave()
	if i := slices.IndexFunc(list, (*Source).consume); i >= 0 {
		t.Repeating = list[i].periodic
		return sources[i]
	}
	if t == p.main {
		p.Node.MarkWaiting(path, p.Cause)
	}
	t.waits = list
	t.Block()
	t.Repeating = t.wakeSource.periodic
	if t.wakeSource.kind == firedByOrder {
		p.Cause = -1
	}
	return sources[slices.Index(list, t.wakeSource)]
}

func (e Env) Unique() string {
	e.process.Enter()
	defer e.process.Leave()
	e.process.Node.uniqueCount++
	return fmt.Sprintf("%s#%d", e.Name(), e.process.Node.uniqueCount)
}

func (e Env) Mark() lock.Mark {
	e.process.Enter()
	defer e.process.Leave()
	return lock.Mark(e.process.world.Now())
}

// Now returns the client's wall clock, including clock jumps.
func (e Env) Now() time.Time {
	e.process.Enter()
	defer e.process.Leave()
	return time.Now().Add(e.process.Node.clockSkew)
}

func (e Env) Go(_ string, task func()) {
	e.process.Enter()
	defer e.process.Leave()
	e.process.spawn(task)
}

func (e Env) Stand(file string, line int) {
	e.process.Enter()
	defer e.process.Leave()
	e.process.Node.pos = trace.SourcePos{File: file, Line: int32(line)}
}

// Print records a line of the recipe's output in the trace.
func (e Env) Print(text string) {
	e.process.Enter()
	defer e.process.Leave()
	e.process.world.Add(trace.Event{Kind: trace.Work, Node: e.process.Node.ID, Peer: trace.NoNode, Cause: e.process.Cause,
		Work: trace.WorkInfo{Kind: trace.Prints, Path: text}})
}

func (e Env) Halt(reason error) {
	e.process.Enter()
	defer e.process.Leave()
	e.process.fail(reason)
	panic(killSignal{})
}

// Phase records the progress of the client's job; see [trace.Proc.Enter].
func (e Env) Phase(phase trace.ProcPhase, hold trace.Hold, reason string) {
	e.process.Enter().Repeating = false
	defer e.process.Leave()
	e.process.Node.pos = trace.SourcePos{}
	e.process.setPhase(phase, hold, reason)
}

// Order returns a source that fires once each time the script sends the client the named command.
func (e Env) Order(name string) zk.Source {
	e.process.Enter()
	defer e.process.Leave()
	return e.process.order(name)
}

// Use accesses the protected resource. The resource is in memory, so an access is immediate and unaffected by network
// faults.
func (e Env) Use(a account.Access) (value int64, err error) {
	e.process.Enter()
	defer e.process.Leave()
	w, client := e.process.world, e.process.Node.ID
	deliver := func(from, to trace.Node, msg trace.Msg) {
		e.process.Cause = w.Message(trace.Recv, to, from, w.Message(trace.Send, from, to, e.process.Cause, msg), msg)
	}
	result := w.account.Use(a)
	deliver(client, w.resource, a.Describe())
	deliver(w.resource, client, result.Describe())
	return result.Holds, result.Err()
}
