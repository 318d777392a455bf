package sim

import (
	"time"

	"lockstep/trace"
)

// Requests that the simulator handles itself. Proc.handle passes unknown types to the library.
type (
	taskRequest any
	waitRequest struct {
		ids        []uint32
		idsBuf     [4]uint32 // initial storage for ids
		firedLatch int       // index in ids of the first latch known to have fired, or -1
		path       string    // path of the first source that has one
	}
	afterRequest struct {
		id uint32
		d  time.Duration
	}
	stopRequest  struct{ id uint32 }
	phaseRequest struct {
		phase trace.ProcPhase
		hold  trace.Hold
		text  string
	}
	nowRequest     struct{}
	uniqueRequest  struct{}
	clockRequest   struct{}
	elapsedRequest struct {
		start int64
		d     time.Duration
	}
	goRequest    struct{}
	printRequest struct{ text string }
	haltRequest  struct{ err error }
)

// Answers to the requests above.

type (
	emptyAnswer struct{} // resumes a task without a value
	intAnswer   int64
	boolAnswer  bool
	waitResult  struct {
		id      uint32
		value   Answer
		isRetry bool // see Runtime.Again
	}
)

// handle executes a task's request and returns the answer, or nil if the task must block. Requests for the library
// return nil, and the library answers them through [Proc.Answer].
func (p *Proc) handle(task int, r taskRequest) Answer {
	switch r := r.(type) {
	case *waitRequest:
		return p.wait(task, r)
	case afterRequest:
		if isPause(r.id) {
			p.tasks[task].pause = pause{r.id, p.Now(), p.Now().Add(r.d)}
		}
		p.After(r.d, Timer{timerWake, int64(r.id)}, isPause(r.id))
		return emptyAnswer{}
	case blockRequest:
		p.tasks[task].pause = pause{pauseBit, p.Now(), p.Now().Add(r.limit)}
		return emptyAnswer{}
	case *rpcRequest:
		p.sendRequest(task, r)
		return nil
	case connectedRequest:
		c := p.findConn(r.peer)
		return boolAnswer(c != nil && c.conn != 0)
	case listenRequest:
		p.listen(r)
		return emptyAnswer{}
	case uniqueRequest:
		p.world.nodes[p.node].uniqueCount++
		return intAnswer(p.world.nodes[p.node].uniqueCount)
	case stopRequest:
		if r.id&tokenBit != 0 {
			p.unlisten(r.id)
		} else {
			p.world.stopTimer(p.node, Timer{timerWake, int64(r.id)})
			if last := &p.tasks[task].pause; last.source == r.id {
				*last = pause{}
			}
		}
		p.Unfire(r.id)
		return emptyAnswer{}
	case phaseRequest:
		p.Event(trace.Event{Kind: trace.Phase, Peer: trace.NoNode, Text: r.text})
		p.SetState(func(s *trace.Proc) { *s = s.Enter(r.phase, r.hold, p.Now()) })
		return emptyAnswer{}
	case printRequest:
		p.EventWithCause(p.Cause(), trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.Prints, Path: r.text}})
		return emptyAnswer{}
	case haltRequest:
		p.halt(r.err)
		return nil
	case nowRequest:
		return intAnswer(p.Now())
	case clockRequest:
		return intAnswer(p.Clock())
	case elapsedRequest:
		return boolAnswer(p.Now().Sub(trace.Time(r.start)) >= r.d)
	case goRequest:
		p.tasks = append(p.tasks, taskState{})
		p.ready = append(p.ready, taskAnswer{len(p.tasks) - 1, emptyAnswer{}})
		return emptyAnswer{}
	}
	p.lib.Call(p, task, r)
	return nil
}
