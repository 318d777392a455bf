package sim

import "lockstep/trace"

// A Choice is a step that could be taken next: a message delivery or a timer.
type Choice struct {
	Due     trace.Time
	Node    trace.Node
	From    trace.Node // sender of a message; NoNode for a timer
	Message Message    // nil for a timer
	Timer   Timer
	Cause   int // number of the message's Send event, or of the event that caused the timer to be set
	seq     uint64
}

// Choices returns the steps that could be taken next, in the order in which [World.Step] would take them. They are the
// first message in each direction of each link, and each node's earliest timer that is neither [Stale] nor left over
// from before a crash. Steps of paused nodes are omitted.
func (w *World) Choices() []Choice {
	type source struct{ node, from trace.Node }
	seen := map[source]bool{}
	var choices []Choice
	for _, it := range w.all() {
		from := source{it.node, it.from}
		if seen[from] || w.nodes[it.node].health == trace.Paused {
			continue
		}
		if it.msg == nil && (it.incarnation != w.nodes[it.node].incarnation || w.timerLabel(it.node, it.timer) == Stale) {
			continue
		}
		seen[from] = true
		choices = append(choices, it.choice())
	}
	return choices
}

// TimerLabel returns a one-word label for the choice's timer. It returns "" for a message, or if the node is not a
// [TimerLabeler].
func (w *World) TimerLabel(c Choice) string {
	if c.Message != nil {
		return ""
	}
	return w.timerLabel(c.Node, c.Timer)
}

func (w *World) timerLabel(n trace.Node, t Timer) string {
	if labeler, ok := w.nodes[n].node.(TimerLabeler); ok {
		return labeler.TimerLabel(t)
	}
	return ""
}

// A TimerLabeler is a [Node] or [Library] that can describe its timers. TimerLabel returns a one-word label for the
// timer's purpose, or [Stale].
type TimerLabeler interface {
	TimerLabel(Timer) string
}

// Stale is the label of a timer that will have no effect when it fires.
const Stale = "stale"

// Take performs the chosen step. The choice must have been returned by [World.Choices] in the current state of this
// world.
func (w *World) Take(c Choice) {
	if taken := w.take(func(it *item) bool { return it.seq == c.seq }); len(taken) == 1 {
		w.step = taken[0]
		w.perform(&w.step)
		return
	}
	panic("sim: choice is no longer available")
}
