package live

import (
	"context"
	"slices"
	"sync"
	"time"

	"lockstep/trace"
)

// recorder buffers events until the driver writes them to the trace. The trace is therefore safe
// to read between the driver's calls, although the world keeps running.
type recorder struct {
	Epoch   time.Time // time zero of the trace
	Closing bool      // set by Shutdown; stops recording

	buffered   []entry
	eventCount int
	wake       chan struct{}

	// The following fields are written only by the driver, and are not guarded by World.Mu.
	traceMu    sync.Mutex // guards writes to trace against a concurrent Snapshot
	trace      *trace.Trace
	unwritten  []entry
	evaluating bool // RunUntil is in progress, so only it may write to the trace
}

// entry is an event and its state changes. If event is nil, the changes belong to the previous event.
type entry struct {
	event   *trace.Event
	changes []func(*trace.Trace)
	turn    turn // of a change of phase; otherwise the zero value
}

// A turn lasts from the moment at which a process starts to run until it blocks. It is one step of the simulator.
type turn struct {
	process *Process
	number  int
}

// finishTurn writes the events up to the last change of phase in a turn, so that a script sees no phase that a client
// only passes through. Only the driver may call it, without holding the mutex.
func (w *World) finishTurn(ctx context.Context, t turn) {
	if t.process == nil {
		return
	}
	for end := time.Now().Add(time.Second); time.Now().Before(end) && ctx.Err() == nil; w.sleep(ctx, time.Until(end)) {
		w.Mu.Lock()
		isOver := t.process.turns > t.number
		w.Mu.Unlock()
		if isOver {
			break
		}
	}
	w.collect()
	for slices.ContainsFunc(w.unwritten, func(e entry) bool { return e.turn == t }) {
		w.writeNext()
	}
}

// Now returns the time elapsed since the start of the run.
func (w *World) Now() trace.Time { return trace.Time(time.Since(w.Epoch)) }

// Add records an event at the current time and returns its number. After Shutdown has begun, the event is discarded.
func (w *World) Add(e trace.Event) int {
	if !w.Closing {
		w.injectDeferred(&e)
		e.At = w.Now()
		w.buffered = append(w.buffered, entry{event: &e})
		if e.Node >= 0 && int(e.Node) < len(w.Clients) {
			w.Clients[e.Node].recordPending(&e)
		}
		w.Notify()
	}
	w.eventCount++
	return w.eventCount - 1
}

// Message records that a node sent, received or lost a message, and returns the event's number.
func (w *World) Message(kind trace.EventKind, node, peer trace.Node, cause int, msg trace.Msg) int {
	return w.Add(trace.Event{Kind: kind, Node: node, Peer: peer, Cause: cause, Msg: msg})
}

// Change records a state change as an effect of the latest event.
func (w *World) Change(change func(*trace.Trace)) {
	if w.Closing {
		return
	}
	if len(w.buffered) == 0 {
		w.buffered = append(w.buffered, entry{})
	}
	last := &w.buffered[len(w.buffered)-1]
	last.changes = append(last.changes, change)
	w.Notify()
}

// Notify wakes the driver, so that it evaluates its condition again.
func (w *World) Notify() {
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// Flush writes all recorded events to the trace. Only the driver may call it, without holding the mutex.
func (w *World) Flush() {
	for w.collect(); len(w.unwritten) > 0; {
		w.writeNext()
	}
}

// collect moves the buffered entries to w.unwritten, and returns the first error passed to Halt, if any.
func (w *World) collect() error {
	w.Mu.Lock()
	defer w.Mu.Unlock()
	w.unwritten, w.buffered = append(w.unwritten, w.buffered...), nil
	return w.haltErr
}

func (w *World) writeNext() {
	w.traceMu.Lock()
	defer w.traceMu.Unlock()
	e := w.unwritten[0]
	w.unwritten = w.unwritten[1:]
	if e.event != nil {
		w.trace.Add(e.event)
	}
	for _, change := range e.changes {
		change(w.trace)
	}
}
